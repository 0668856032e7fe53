package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.Ticker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.ChangedObjectException;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.LostUploadException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ResumingInputStream;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers at a directory whose disk goes away and comes back. */
class UnmountedDiskTest {

    private static final ObjectName MANIFEST = new BackupNames(new BackupId("b1")).manifest();
    private static final ObjectName FILE = new ObjectName("file");
    private static final byte[] CONTENT = {1, 2, 3, 4, 5};

    @TempDir
    Path directory;

    /** What happens to the disk while a request waits, by the second. */
    private final NavigableMap<Long, Event> events = new TreeMap<>();

    private long nanos;
    private Path root;
    private ObjectStore plain;
    private ObjectStore store;
    private ObjectStore newJob;

    @FunctionalInterface
    private interface Event {

        void happen() throws IOException;
    }

    @BeforeEach
    void open() throws IOException {
        root = Files.createDirectory(directory.resolve("backups"));
        FileLocation location = (FileLocation) Location.parse(root.toUri().toString());
        plain = DirectoryStore.open(location, AllowedLocations.of(List.of(location)));
        plain.putIfAbsent(MANIFEST, CONTENT);
        Ticker ticker = new Ticker() {
            @Override
            public long nanoTime() {
                return nanos;
            }

            @Override
            public void sleep(long more) {
                nanos += more;
                try {
                    while (!events.isEmpty()
                            && events.firstKey() <= Duration.ofNanos(nanos).toSeconds()) {
                        events.pollFirstEntry().getValue().happen();
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        OutageTracker outages = new OutageTracker(ticker, OutageTracker.MAX_DURATION);
        newJob = RetryingStore.of(location, plain, outages.retries(JobControl.NONE));
        store = RetryingStore.of(location, plain, outages.retries(JobControl.NONE));
        store.read(MANIFEST, 100);
    }

    private void unmountFor(long seconds) throws IOException {
        Path away = Files.move(root, directory.resolve("away"));
        events.put(seconds, () -> {
            Files.deleteIfExists(root);
            Files.move(away, root);
        });
    }

    @Test
    void anArchiveThatIsWrittenWaitsForItsLink() throws IOException {
        try (ObjectSink sink = store.create(FILE, 100)) {
            sink.write(CONTENT);
            unmountFor(8);
            sink.commit();
        }

        assertThat(plain.read(FILE, 100).orElseThrow()).isEqualTo(CONTENT);
        assertThat(plain.unfinished()).isEmpty();
    }

    @Test
    void anArchiveWaitsForItsLinkWhileTheMountPointIsEmpty() throws IOException {
        try (ObjectSink sink = store.create(FILE, 100)) {
            sink.write(CONTENT);
            unmountFor(100);
            Files.createDirectory(root);
            sink.commit();
        }

        assertThat(plain.read(FILE, 100).orElseThrow()).isEqualTo(CONTENT);
    }

    @Test
    void anArchiveThatAnotherProcessHasRemovedIsNoOutage() throws IOException {
        try (ObjectSink sink = store.create(FILE, 100)) {
            sink.write(CONTENT);
            plain.removeUnfinished(List.of(FILE));

            assertThatThrownBy(sink::commit).isInstanceOf(LostUploadException.class);
        }

        assertThat(Duration.ofNanos(nanos)).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void anEmptyMountPointMakesNoFileMissing() throws IOException {
        plain.putIfAbsent(FILE, CONTENT);
        unmountFor(100);
        events.put(5L, () -> Files.createDirectory(root));

        assertThat(store.status(FILE)).isPresent();
    }

    @Test
    void theFirstBackupIsNotCommittedToAnEmptyMountPoint() throws IOException {
        BackupNames names = new BackupNames(new BackupId("b2"));
        newJob.putIfAbsent(names.lock(), CONTENT);
        unmountFor(100);
        events.put(5L, () -> Files.createDirectory(root));
        newJob.putIfAbsent(names.manifest(), CONTENT);

        assertThat(plain.list("", "", 10)).hasSize(3);
    }

    /** The ticker stands in for another thread, whose first try comes while a request waits. */
    @Test
    void anotherThreadWritesNothingIntoAnEmptyMountPoint() throws IOException {
        unmountFor(100);
        events.put(5L, () -> Files.createDirectory(root));
        events.put(6L, () -> store.putIfAbsent(FILE, CONTENT));
        store.status(MANIFEST);

        assertThat(nanos).isGreaterThan(Duration.ofSeconds(100).toNanos());
        assertThat(plain.read(FILE, 100)).isPresent();
    }

    @Test
    void anotherThreadMissesNoFileInAnEmptyMountPoint() throws IOException {
        plain.putIfAbsent(FILE, CONTENT);
        unmountFor(100);
        events.put(5L, () -> Files.createDirectory(root));
        events.put(6L, () -> assertThat(store.status(FILE)).isPresent());

        assertThat(store.status(MANIFEST)).isPresent();
    }

    @Test
    void aLockThatAManifestHasReplacedIsNoSignOfAnEmptyMountPoint() throws IOException {
        BackupNames names = new BackupNames(new BackupId("b2"));
        newJob.putIfAbsent(names.lock(), CONTENT);
        plain.putIfAbsent(names.manifest(), CONTENT);
        plain.delete(names.lock());
        unmountFor(8);

        assertThat(newJob.putIfAbsent(names.manifest(), CONTENT).bytes()).isEqualTo(CONTENT.length);
    }

    @Test
    void anEmptyMountPointMakesNoListingEmpty() throws IOException {
        unmountFor(100);
        events.put(5L, () -> Files.createDirectory(root));
        List<ObjectName> names = new ArrayList<>();
        store.forEach(object -> names.add(object.name()));

        assertThat(names).containsExactly(MANIFEST);
    }

    @Test
    @NeedsUnix("replacing an open file")
    void aFileIsOpenedAgainAtTheSameByteUnlessItWasReplaced() throws IOException {
        plain.putIfAbsent(FILE, CONTENT);
        try (InputStream in = plain.read(FILE).orElseThrow()) {
            assertThat(in.readNBytes(2)).containsExactly(1, 2);
            ((ResumingInputStream) in).resume();
            assertThat(in.readNBytes(2)).containsExactly(3, 4);

            plain.replace(FILE, CONTENT);
            assertThatThrownBy(((ResumingInputStream) in)::resume).isInstanceOf(ChangedObjectException.class);
        }
    }
}
