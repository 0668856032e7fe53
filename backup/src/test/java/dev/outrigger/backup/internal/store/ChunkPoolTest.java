package dev.outrigger.backup.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChunkPoolTest {

    @Test
    void readersGiveWayToAWriterAndCannotStopIt() {
        ChunkPool readers = new ChunkPool(1, 8);
        List<byte[]> read = new ArrayList<>();
        readers.tryTake(6, read);

        try (ChunkPool writer = readers.lend(1, 8)) {
            assertThat(takeAll(writer)).isEqualTo(4);
            readers.release(read);
            readers.tryTake(1, read);
            assertThat(read).isEmpty();
            assertThat(takeAll(writer)).isEqualTo(4);
        }

        readers.tryTake(8, read);
        readers.tryTake(1, read);
        assertThat(read).hasSize(8);
    }

    /** With the interrupt, the first call that would wait fails. */
    private static int takeAll(ChunkPool pool) {
        int count = 0;
        Thread.currentThread().interrupt();
        try {
            while (true) {
                pool.take();
                count++;
            }
        } catch (InterruptedIOException e) {
            Thread.interrupted();
            return count;
        }
    }
}
