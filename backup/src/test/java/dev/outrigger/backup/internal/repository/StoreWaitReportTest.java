package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.file.TestDirectoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreWaitReportTest {

    @Test
    void eachFileOfADirectoryEndsASilenceEvenIfItIsNotWanted(@TempDir Path root) throws IOException {
        AtomicLong now = new AtomicLong();
        StoreWaitTracker storeWaits = new StoreWaitTracker(() -> now.addAndGet(StoreWaitTracker.MAX_SILENCE.toNanos()));
        Location location = Location.parse(root.toString());
        ObjectStore store =
                storeWaits.run(() -> RetryingStore.open(any -> TestDirectoryStore.open(root), location, 1, name -> {}));
        ObjectStore pieces = store.pieces();
        for (int i = 0; i < 5; i++) {
            pieces.putIfAbsent(new ObjectName("file-" + i), new byte[1]);
        }
        long before = storeWaits.endedWaits();

        assertThat(pieces.list("other", "", 1)).isEmpty();

        assertThat(storeWaits.endedWaits() - before).isGreaterThan(5);
    }
}
