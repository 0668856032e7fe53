package dev.outrigger.backup.internal.operation.replacement;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LineageFileTest {

    @Test
    void anInterruptedThreadStoresTheStateAndStaysInterrupted(@TempDir Path directory) throws IOException {
        boolean isInterrupted;
        Thread.currentThread().interrupt();
        try {
            new LineageFile(directory, true).write(LineageState.ofNewData(Instant.EPOCH));
        } finally {
            isInterrupted = Thread.interrupted();
        }

        assertThat(isInterrupted).isTrue();
        assertThat(directory.resolve(LineageFile.NAME)).content().contains("format_version");
    }
}
