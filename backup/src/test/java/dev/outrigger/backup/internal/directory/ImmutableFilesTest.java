package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.directory.TestHost.ORDERS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.disk.ImmutableFile;
import dev.outrigger.backup.internal.disk.OpenFiles;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which files of a snapshot a backup may skip. */
@EnabledOnOs(OS.LINUX)
class ImmutableFilesTest {

    private static final String FILE = "orders/1.sst";

    private final ReentrantLock lock = new ReentrantLock();

    @TempDir
    Path directory;

    private TestHost host;
    private CheckpointHost engine;
    private DirectoryTablesBuilder settings;
    private DirectoryTables tables;
    private Path file;

    enum Kind {
        PLAIN,
        CHECKPOINT
    }

    @BeforeEach
    void writeTwoFiles() throws IOException {
        engine = new CheckpointHost(directory);
        host = engine.host;
        host.write(FILE, "first");
        file = host.root.resolve(FILE);
        settings = host.builder().writeLock(table -> lock).immutable(name -> name.endsWith(".sst"));
    }

    @AfterEach
    void close() throws IOException {
        tables.close();
    }

    private TableSnapshot snapshot(Kind kind) throws Exception {
        if (tables == null) {
            tables = (kind == Kind.CHECKPOINT ? settings.checkpoint(engine::link) : settings).open();
        }
        return tables.snapshot(ORDERS).orElseThrow();
    }

    private static List<ShardFile> declared(TableSnapshot snapshot) throws Exception {
        return snapshot.shards().get(0).files().stream()
                .filter(found -> found.opener() instanceof ImmutableFile)
                .toList();
    }

    private static ImmutableFile only(TableSnapshot snapshot) throws Exception {
        assertThat(declared(snapshot)).hasSize(1);
        return (ImmutableFile) declared(snapshot).get(0).opener();
    }

    private Optional<FileIdentity> identityAtRest(Kind kind) throws Exception {
        try (TableSnapshot snapshot = snapshot(kind)) {
            ImmutableFile found = only(snapshot);
            return found.identity().filter(identity -> found.isAtRest(identity, new IdleFileCheck()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDeclaredFileKeepsItsIdentityInLaterSnapshotsAndUnderAnotherName(Kind kind) throws Exception {
        FileIdentity first = identityAtRest(kind).orElseThrow();
        Files.move(file, file.resolveSibling("2.sst"));
        assertThat(identityAtRest(kind)).contains(first);
    }

    @ParameterizedTest
    @EnumSource
    void appendOnlyDeclaresNothing(Kind kind) throws Exception {
        settings = host.builder().appendOnly(name -> true);
        try (TableSnapshot snapshot = snapshot(kind)) {
            assertThat(declared(snapshot)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void changedInPlaceWins(Kind kind) throws Exception {
        settings.changedInPlace("1.sst"::equals);
        try (TableSnapshot snapshot = snapshot(kind)) {
            assertThat(declared(snapshot)).isEmpty();
            assertThat(snapshot.exclusiveBytes()).hasValue(5);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatIsAlsoAppendOnlyMayGrowAndIsAtRestWhileItIsOpen(Kind kind) throws Exception {
        settings.appendOnly(name -> true);
        FileChannel writer = FileChannel.open(file, WRITE);
        try (writer) {
            assertThat(identityAtRest(kind)).isPresent();
        }
        try (TableSnapshot snapshot = snapshot(kind)) {
            Files.writeString(file, " and more", APPEND);
            assertThat(only(snapshot).identity()).isEmpty();
            assertThat(TestHost.read(snapshot)).containsEntry("1.sst", "first");
        }
        assertThat(host.closings).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatIsOnlyOpenForAppendingIsNotAtRest(Kind kind) throws Exception {
        FileChannel writer = FileChannel.open(file, APPEND);
        try (writer) {
            assertThat(identityAtRest(kind)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theSnapshotAfterAStaleOneLinksTheOpenSegmentsThatHaveStoppedGrowing(Kind kind) throws Exception {
        settings.appendOnly(name -> name.endsWith(".sst"));
        host.write("orders/2.sst", "second");
        try (TableSnapshot snapshot = snapshot(kind)) {
            host.write("orders/rows", "r");
            assertThatThrownBy(() -> TestHost.read(snapshot)).isInstanceOf(StaleSnapshotException.class);
        }
        FileChannel full = FileChannel.open(file, WRITE);
        FileChannel growing = FileChannel.open(file.resolveSibling("2.sst"), WRITE);
        Files.setLastModifiedTime(
                file.resolveSibling("2.sst"), FileTime.from(Instant.now().plusSeconds(600)));
        try (full;
                growing;
                TableSnapshot snapshot = snapshot(kind)) {
            assertThat(declared(snapshot)).extracting(ShardFile::path).containsExactly("1.sst");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatTheSnapshotCopiesIsAlwaysRead(Kind kind) throws Exception {
        FileChannel writer = host.openFile(FILE, WRITE);
        try (writer;
                TableSnapshot snapshot = snapshot(kind)) {
            assertThat(declared(snapshot)).isEmpty();
        }
    }

    @Test
    void aFileThatTheEngineCopiesIsAlwaysReadEvenIfTheCopyHasTwoNames() throws Exception {
        settings.checkpoint((table, copy) -> {
            Files.copy(file, Files.createDirectory(copy).resolve("1.sst"), StandardCopyOption.COPY_ATTRIBUTES);
            Files.createLink(copy.resolve("2.sst"), Files.copy(file, copy.resolveSibling("beside")));
        });
        tables = settings.open();
        try (TableSnapshot snapshot = tables.snapshot(ORDERS).orElseThrow()) {
            assertThat(TestHost.read(snapshot)).containsOnlyKeys("1.sst", "2.sst");
            assertThat(declared(snapshot)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatHasChangedSinceTheSnapshotHasNoIdentityAndItsReadFails(Kind kind) throws Exception {
        try (TableSnapshot snapshot = snapshot(kind)) {
            Files.writeString(file, "other");
            assertThat(only(snapshot).identity()).isEmpty();
            assertThatThrownBy(() -> TestHost.read(snapshot)).isInstanceOf(StaleSnapshotException.class);
        }
    }

    @Test
    void aLinkOfACheckpointWhoseEndsHaveChangedUnderItsOldTimeHasNoIdentity() throws Exception {
        try (TableSnapshot snapshot = snapshot(Kind.CHECKPOINT)) {
            host.write(FILE, "other");
            assertThat(only(snapshot).identity()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFileThatIsMappedAfterTheSnapshotHasNoIdentity(Kind kind) throws Exception {
        try (TableSnapshot snapshot = snapshot(kind);
                FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            MappedByteBuffer mapping = channel.map(FileChannel.MapMode.READ_WRITE, 0, 3);
            try {
                assertThat(only(snapshot).identity()).isEmpty();
            } finally {
                Reference.reachabilityFence(mapping);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void readingTheEndsKeepsALockThatComesAfterTheSnapshot(Kind kind) throws Exception {
        TableSnapshot snapshot = snapshot(kind);
        try (FileChannel channel = FileChannel.open(file, READ)) {
            channel.lock(0, 1, true);
            assertThat(only(snapshot).identity())
                    .isPresent()
                    .isEqualTo(only(snapshot).identity());
            snapshot.close();

            Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            OpenFiles open = OpenFiles.readDescriptors(Path.of("/proc/self"), file);
            assertThat(open.of(key).locks()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theSnapshotAfterAStaleOneCopiesOnlyTheImmutableFilesThatHaveChanged(Kind kind) throws Exception {
        host.write("orders/2.sst", "second");
        host.write("orders/3.sst", "third");
        try (TableSnapshot snapshot = snapshot(kind)) {
            host.write("orders/2.sst", "2");
            host.write("orders/3.sst", "3");
            assertThatThrownBy(() -> TestHost.read(snapshot)).isInstanceOf(StaleSnapshotException.class);
        }
        host.write("orders/4.sst", "new since then");
        try (TableSnapshot snapshot = snapshot(kind)) {
            assertThat(declared(snapshot)).extracting(ShardFile::path).containsExactlyInAnyOrder("1.sst", "4.sst");
            assertThat(snapshot.exclusiveBytes()).hasValue("live23".length());
        }
        try (TableSnapshot snapshot = snapshot(kind)) {
            assertThat(snapshot.exclusiveBytes()).hasValue(0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theSnapshotAfterAStaleOneCopiesAnImmutableFileThatIsStillWritten(Kind kind) throws Exception {
        host.write("orders/2.sst", "second");
        try (TableSnapshot snapshot = snapshot(kind)) {
            host.write("orders/rows", "r");
            assertThatThrownBy(() -> TestHost.read(snapshot)).isInstanceOf(StaleSnapshotException.class);
        }
        FileChannel log = host.openFile("orders/2.sst", APPEND);
        try (log;
                TableSnapshot snapshot = snapshot(kind)) {
            assertThat(declared(snapshot)).extracting(ShardFile::path).containsExactly("1.sst");
        }
    }
}
