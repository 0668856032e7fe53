package dev.outrigger.backup.internal.format.encryption;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.text.TypedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text of a file with age keys, which a person may have edited. Immutable. No message quotes any of it. */
public final class KeyFileText {

    private static final int MAX_NAMED_LINES = 10;

    /** Editors add a byte order mark, and a key that is copied from a page can have spaces of no width. */
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");

    private static final Pattern SPACE = Pattern.compile("\\h");
    private static final Pattern COMMENT = Pattern.compile("(?s)(^| )#.*");
    private static final Pattern QUOTED = Pattern.compile("^([\"'])(.*)\\1$");

    private final String name;
    private final String text;

    /** @param name what messages call this text */
    KeyFileText(String name, String text) {
        this.name = name;
        this.text = text;
    }

    /** A line without its comment, and without the spaces and quotes around it. The first has the number 1. */
    record Line(int number, String text) {

        @Override
        public String toString() {
            return "line " + number;
        }
    }

    /** Returns the lines that are neither empty nor a comment. */
    List<Line> lines() {
        List<Line> lines = new ArrayList<>();
        int number = 0;
        for (String line : TypedText.lines(INVISIBLE.matcher(text).replaceAll(""))) {
            number++;
            String content = COMMENT.matcher(SPACE.matcher(line).replaceAll(" ").strip())
                    .replaceFirst("")
                    .strip();
            if (!content.isEmpty()) {
                lines.add(new Line(number, QUOTED.matcher(content).replaceFirst("$2")));
            }
        }
        return lines;
    }

    /** Returns the exception for an unusable line. If the line has a wrong encoding, the message gives that as the cause instead. */
    UnusableFileException refusal(Line line, String found, String remedy) {
        return TypedText.fault(line.text())
                .map(fault -> new UnusableFileException("Cannot use " + name + ": " + line + " has " + fault))
                .orElseGet(() -> refusal(line + " has " + found, remedy));
    }

    UnusableFileException refusal(String cause, String remedy) {
        return new UnusableFileException("Cannot use " + name + ": " + cause + ". " + remedy);
    }

    /** Returns the warning about lines with keys of other types, if there are any. */
    Optional<String> noteOn(List<Line> skipped) {
        if (skipped.isEmpty()) {
            return Optional.empty();
        }
        String named =
                skipped.stream().limit(MAX_NAMED_LINES).map(Line::toString).collect(Collectors.joining(", "));
        return Optional.of("Keys of another type than X25519 are skipped in " + name + ": " + named
                + (skipped.size() > MAX_NAMED_LINES ? " and more" : "") + ". They open no backup.");
    }
}
