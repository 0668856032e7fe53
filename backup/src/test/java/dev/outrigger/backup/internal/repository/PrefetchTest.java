package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.Throttle;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class PrefetchTest {

    private final MemoryStore store = new MemoryStore();
    private final List<BackupFile> files = new ArrayList<>();
    private final List<String> requested = new CopyOnWriteArrayList<>();
    private JobControl control = JobControl.NONE;

    @Test
    void theFirstReaderFetchesABatchAndEachFileCostsOneRequest() throws IOException {
        BackupRepository repository = prefetching(300, 10, Throttle.NONE);

        read(repository, 1);
        assertThat(requested).hasSize(256);
        for (int file = 2; file < 300; file++) {
            read(repository, file);
        }
        read(repository, 0);
        assertThat(requested).hasSize(300).doesNotHaveDuplicates();
    }

    @Test
    void aThrottledJobIsAtMostAMebibyteAhead() throws IOException {
        read(prefetching(20, 128 << 10, Throttle.bytesPerSecond(1)), 0);

        assertThat(requested).hasSize(8);
    }

    @Test
    void largeShardsWaitForTheirTurn() throws IOException {
        read(prefetching(3, (1 << 20) + 1, Throttle.NONE), 0);

        assertThat(requested).hasSize(1);
    }

    @Test
    void filesThatNobodyReadsLeaveTheMemory() throws IOException {
        BackupRepository repository = prefetching(513, 10, Throttle.NONE);
        for (int file : List.of(0, 256, 512)) {
            read(repository, file);
        }
        requested.clear();

        read(repository, 1);
        assertThat(requested).hasSize(1);
    }

    @Test
    void aSecondReadAsksTheStore() throws IOException {
        BackupRepository repository = prefetching(2, 10, Throttle.NONE);
        read(repository, 0);
        store.delete(files.get(0).name());

        assertThat(repository.read(files.get(0))).isEmpty();
    }

    @Test
    void aFileOfAnotherLengthReachesItsReaderAsItIs() throws IOException {
        BackupRepository repository = prefetching(2, 10, Throttle.NONE);
        store.replace(files.get(0).name(), new byte[9]);
        store.replace(files.get(1).name(), new byte[11]);

        assertThat(read(repository, 0)).hasSize(9);
        assertThat(read(repository, 1)).hasSize(11);
    }

    @Test
    void aStoppedJobEndsWithinABatch() throws IOException {
        control = new RecordingControl(10, JobStoppedException.Reason.CANCELED);
        BackupRepository repository = prefetching(100, 10, Throttle.NONE);

        assertThatThrownBy(() -> read(repository, 0)).isInstanceOf(JobStoppedException.class);
        assertThat(requested).hasSizeLessThan(10);
    }

    private byte[] read(BackupRepository repository, int file) throws IOException {
        try (InputStream in = repository.read(files.get(file)).orElseThrow()) {
            return in.readAllBytes();
        }
    }

    private BackupRepository prefetching(int count, int bytes, Throttle throttle) throws IOException {
        byte[] content = new byte[bytes];
        Sha256 hash = Sha256.of(content);
        List<Prefetch.Item> items = new ArrayList<>();
        for (int id = 0; id < count; id++) {
            BackupFile file =
                    new BackupFile(new ObjectName("shard-" + id + "-t-b1.tar.zst"), bytes, hash, Recipients.NONE);
            store.putBack(file.name(), "v1", content);
            files.add(file);
            items.add(
                    Prefetch.Item.of(new ManifestShard(id, Optional.empty(), file, bytes, 1, "n1", Optional.empty())));
        }
        store.allowParallelRequests(4);
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                requested.add(name);
            }
        });
        return new Prefetch(items, throttle).at(TestRepository.repository(store), control);
    }
}
