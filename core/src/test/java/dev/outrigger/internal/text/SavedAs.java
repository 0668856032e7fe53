package dev.outrigger.internal.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** How editors and shells save a text. */
public enum SavedAs {
    CLEAN("", "\n"),
    CR_LF("", "\r\n"),
    CR("", "\r"),
    UTF_8_WITH_MARK("\ufeff", "\n"),
    UTF_8_OF_POWERSHELL("\ufeff", "\r\n");

    private final String mark;
    private final String lineEnd;

    SavedAs(String mark, String lineEnd) {
        this.mark = mark;
        this.lineEnd = lineEnd;
    }

    public Path write(Path file, String text) throws IOException {
        return Files.writeString(file, mark + text.replace("\n", lineEnd));
    }
}
