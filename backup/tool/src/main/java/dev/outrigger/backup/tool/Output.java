package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.store.file.DiskErrors;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.json.JsonWriter;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The standard output: lines for people, or one JSON object. A command reports in both forms, and one of them is dropped. Both are written
 * as they come, so their length needs no memory. The object is well-formed wherever the command fails.
 *
 * <p>All text is {@linkplain #printable escaped}, since much of it comes from the location. Used by one thread at a time.
 */
final class Output {

    private final Writer out;
    private final boolean json;
    private final List<String> notes = new ArrayList<>();

    private String separator = "{";
    private boolean inArray;
    private boolean hasLines;

    Output(OutputStream out, boolean json) {
        this.out = new BufferedWriter(new OutputStreamWriter(out, UTF_8));
        this.json = json;
    }

    /** Escapes all characters that a terminal could take for a command, as JSON does. So it does not change the meaning of a JSON string. */
    static String printable(String text) {
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            switch (Character.getType(c)) {
                case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> {
                    for (char unit : Character.toChars(c)) {
                        shown.append("\\u").append(HexFormat.of().toHexDigits(unit));
                    }
                }
                default -> shown.appendCodePoint(c);
            }
        });
        return shown.toString();
    }

    /** Writes a line for people. */
    void line(String text) {
        if (!json) {
            hasLines = true;
            write(printable(text) + "\n");
        }
    }

    /** Writes rows for people, in columns that are as wide as their cells. */
    void table(List<List<String>> rows) {
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], printable(row.get(i)).length());
            }
        }
        for (List<String> row : rows) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                String cell = printable(row.get(i));
                text.append(cell).append(" ".repeat(widths[i] - cell.length() + 2));
            }
            line(text.toString().stripTrailing());
        }
    }

    /** Writes at least one field of the object. */
    void fields(JsonWriter.Part fields) {
        if (json) {
            String object = encode(fields);
            member(object.substring(1, object.length() - 1));
        }
    }

    /** Begins a field with an array, which ends with the next field. */
    void array(String name) {
        if (json) {
            member("\"" + name + "\":[");
            inArray = true;
            separator = "";
        }
    }

    /** Adds an object to the array. */
    void element(JsonWriter.Part fields) {
        if (json) {
            write(separator + encode(fields));
            separator = ",";
        }
    }

    /** Adds a note, which is written at the end. */
    void note(String sentence) {
        notes.add(sentence);
    }

    /** Writes the notes and, in JSON, how the command has ended. */
    void end(Optional<ToolException> failure) {
        if (hasLines && !notes.isEmpty()) {
            line("");
        }
        notes.forEach(this::line);
        fields(fields -> fields.strings("notes", notes)
                .optionalObject(
                        "error",
                        failure,
                        (error, e) -> error.field("kind", e.code().label()).field("message", e.getMessage()))
                .field(
                        "exit_code",
                        failure.map(ToolException::code).orElse(ExitCode.OK).number()));
        write(json ? "}\n" : "");
        try {
            out.flush();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private void member(String text) {
        write((inArray ? "]," : separator) + text);
        inArray = false;
        separator = ",";
    }

    private static String encode(JsonWriter.Part fields) {
        return printable(new String(JsonWriter.object(fields), UTF_8));
    }

    private void write(String text) {
        try {
            out.write(text);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Java reports a closed pipe only as a text, in the language of the process. */
    private static ToolException unwritable(IOException failure) {
        IoCause cause = IoCause.of(failure);
        return new ToolException(
                DiskErrors.isFull(failure) ? ExitCode.TARGET : ExitCode.CLOSED_PIPE,
                cause != IoCause.BROKEN && cause != IoCause.UNKNOWN
                        ? ToolException.explain("The output cannot be written", failure)
                        : "The output cannot be written: its reader has ended. Check the next command of the pipe.",
                failure);
    }
}
