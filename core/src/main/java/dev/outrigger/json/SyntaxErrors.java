package dev.outrigger.json;

/** Words the syntax errors of Jackson. Its own messages contain parts of the document, which may be secret. */
final class SyntaxErrors {

    /** A phrase of Jackson 2.13 and newer, and its cause. The first match counts. Each phrase has a space, which no quoted word has. */
    private static final String CAUSES = """
            Unexpected end-of-input|the document ends before all quotes and brackets are closed
            Unrecognized token|a word without double quotes
            Non-standard token|a word without double quotes
            character escape|a backslash that is not doubled and begins no escape
            Illegal unquoted character|a line break or another control character in a text
            (code 39)|a single quote in place of a double quote
            (code 8220|a typographic quote in place of a double quote
            (code 8221|a typographic quote in place of a double quote
            (code 8222|a typographic quote in place of a double quote
            (code 160)|a no-break space
            (code 65279|a byte order mark
            (CTRL-CHAR, code 0)|a zero byte, as in UTF-16 in place of UTF-8
            (code 47)|a comment, or a slash outside of a text
            (code 35)|a comment
            numeric value|a malformed number
            Number value length|a number is too long
            Unexpected close marker|a closing bracket that does not match
            (code 125)): was expecting double-quote|a comma before the closing bracket
            was expecting double-quote|a field name without double quotes
            was expecting comma|a comma is missing, or a quote in a text has no backslash
            was expecting a colon|a colon is missing
            (code 93)|a comma before the closing bracket, or a value is missing
            expected a val|a value is missing or malformed
            """;

    private SyntaxErrors() {}

    static String cause(String messageOfJackson) {
        return CAUSES.lines()
                .map(line -> line.split("\\|", 2))
                .filter(phraseAndCause -> messageOfJackson.contains(phraseAndCause[0]))
                .map(phraseAndCause -> phraseAndCause[1])
                .findFirst()
                .orElse("malformed");
    }
}
