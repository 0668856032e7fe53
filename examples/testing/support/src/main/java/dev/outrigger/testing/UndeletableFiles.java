package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Makes files below a directory that not even root can delete. As with files of another user, the directories around them can be renamed. */
public final class UndeletableFiles implements AutoCloseable {

    private final Path root;
    private volatile boolean hasFiles;

    public UndeletableFiles(Path root) {
        this.root = root;
    }

    /** Writes such a file, or skips the calling test if this process may not. */
    public void write(Path file) throws IOException {
        TestFiles.write(file, "left");
        protect(file);
    }

    /** Protects an existing file, or skips the calling test if this process may not. */
    public void protect(Path file) {
        boolean isProtected;
        try {
            isProtected =
                    Running.toEnd(List.of("chattr", "+i", file.toString()), "").code() == 0;
        } catch (UncheckedIOException e) { // This system has no such program.
            isProtected = false;
        }
        assumeTrue(isProtected, "this process may not make a file immutable");
        hasFiles = true;
    }

    /** Makes all files deletable again, wherever they are by now. */
    @Override
    public void close() {
        if (hasFiles) {
            Running.Outcome outcome = Running.toEnd(
                    List.of("find", root.toString(), "-type", "f", "-exec", "chattr", "-i", "{}", "+"), "");
            assertThat(outcome.code()).as(outcome.output()).isZero();
            hasFiles = false;
        }
    }
}
