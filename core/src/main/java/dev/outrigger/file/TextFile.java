package dev.outrigger.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.text.TypedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads a file that a person wrote, for a value that the host passes on: the token for its peers, or the password of a key store. */
public final class TextFile {

    private TextFile() {}

    /**
     * Returns the text of a file in UTF-8. The text has no byte order mark, its lines are separated by {@code \n}, and
     * the last line has no line break. Spaces and {@code #} stay. Any thread may call this.
     *
     * @throws UnusableFileException if the file is missing, unreadable, larger than 1 MiB or in another encoding; the
     *     message contains nothing of the text
     */
    public static String read(Path file) {
        List<String> lines;
        try {
            lines = TypedText.lines(new String(BoundedInput.read(file, BoundedInput.MAX_BYTES), UTF_8));
        } catch (IOException e) {
            throw new UnusableFileException(FileFailures.explain("Cannot read " + file, e), e);
        }
        for (int i = 0; i < lines.size(); i++) {
            Optional<String> fault = TypedText.fault(lines.get(i));
            if (fault.isPresent()) {
                throw new UnusableFileException(file + ", line " + (i + 1) + ": The line has " + fault.get());
            }
        }
        return String.join("\n", lines);
    }
}
