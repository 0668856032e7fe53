package dev.outrigger.backup;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.Method;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The ways in which a file has changed without another backup tool noticing it. Either the next backup has the new content, or the case is
 * listed under "Changes that a backup misses" in the manual, and the next reading reports it. Most files have the same length and time.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@ParameterizedClass(name = "checkpoint: {0}")
@ValueSource(booleans = {false, true})
class UnnoticedChangesTest {

    private static final int BYTES = 1_100_000;
    private static final int MIDDLE = BYTES / 2;
    private static final int BACKUPS_PER_READING = 30;
    private static final FileTime OLD = FileTime.fromMillis(1_000_000_000_000L);
    private static final String FILE = "1.sst";
    private static final byte[] FIRST = random(1);
    private static final byte[] OTHER = random(2);
    private static final byte[] OTHER_MIDDLE = flipped(MIDDLE);

    private final ReentrantLock lock = new ReentrantLock();
    private final boolean isCheckpoint;

    @TempDir
    Path home;

    private Path table;
    private Path file;
    private DirectoryTablesBuilder layout;
    private DirectoryNode node;
    private int backups;

    /** A new series reads all files, so the next reading comes soon. */
    private int seriesLength = 5;

    UnnoticedChangesTest(boolean isCheckpoint) {
        this.isCheckpoint = isCheckpoint;
    }

    private static byte[] random(long seed) {
        byte[] bytes = new byte[BYTES];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static byte[] flipped(int position) {
        byte[] bytes = FIRST.clone();
        bytes[position] ^= 1;
        return bytes;
    }

    @BeforeEach
    void writeOneFile() throws IOException {
        table = Files.createDirectories(home.resolve("data/orders"));
        file = write(FILE, FIRST);
        layout = DirectoryTables.builder(home.resolve("data"), name -> {}, name -> {})
                .writeLock(name -> lock)
                .immutable(name -> name.endsWith(".sst"));
        if (isCheckpoint) {
            layout.checkpoint(this::link);
        }
    }

    private void link(TableName name, Path copy) throws IOException {
        try (Stream<Path> found = Files.walk(table)) {
            for (Path live : found.filter(Files::isRegularFile).toList()) {
                Path link = copy.resolve(table.relativize(live));
                Files.createDirectories(link.getParent());
                Files.createLink(link, live);
            }
        }
    }

    @AfterEach
    void stop() throws Exception {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    /** restic read everything again after a new hard link, which changes the ctime. Without this, the other tests would show nothing. */
    @Test
    void aNewLinkOrNameIsNoChange() throws Exception {
        backUpUntilSkipped();
        Files.createLink(home.resolve("link"), file);
        Files.move(file, table.resolve("2.sst"));

        backUpUntilSkipped();
        assertThat(backups).isLessThanOrEqualTo(4);
        assertNextBackupHas(Map.of("2.sst", FIRST));
    }

    /** Medusa took the file of a secondary index for that of its table. */
    @Test
    void aFileWithTheNameAndLengthOfAnotherIsBackedUp() throws Exception {
        backUpUntilSkipped();
        Files.createDirectory(table.resolve(".index"));
        write(".index/" + FILE, OTHER_MIDDLE);
        assertNextBackupHas(Map.of(FILE, FIRST, ".index/" + FILE, OTHER_MIDDLE));
    }

    @Test
    void twoFilesThatSwapTheirNamesAreBackedUp() throws Exception {
        Path second = write("2.sst", OTHER_MIDDLE);
        backUpUntilSkipped();
        Path aside = Files.move(file, home.resolve("aside"));
        Files.move(second, file);
        Files.move(aside, second);
        assertNextBackupHas(Map.of(FILE, OTHER_MIDDLE, "2.sst", FIRST));
    }

    /** Cassandra counts from the beginning after a truncation. */
    @Test
    void aFileNumberThatIsUsedAgainAfterATruncationIsBackedUp() throws Exception {
        backUpUntilSkipped();
        Files.delete(file);
        Files.setLastModifiedTime(
                write(FILE, OTHER), FileTime.from(OLD.toInstant().plusSeconds(1)));
        assertNextBackupHas(Map.of(FILE, OTHER));
    }

    /** RocksDB counts on from the restored state. */
    @Test
    void aFileNumberThatIsUsedAgainAfterARestoreIsBackedUp() throws Exception {
        String before = backUp();
        write("2.sst", OTHER);
        backUpUntilSkipped();
        node.restore(before);
        write("2.sst", OTHER_MIDDLE);
        assertNextBackupHas(Map.of(FILE, FIRST, "2.sst", OTHER_MIDDLE));
    }

    /** RocksDB's cache took a new file for a deleted one. */
    @Test
    void aFileThatGetsTheInodeOfADeletedOneIsBackedUp() throws Exception {
        backUpUntilSkipped();
        replaceWithinInode(OTHER);
        Files.move(file, table.resolve("2.sst"));
        assertNextBackupHas(Map.of("2.sst", OTHER));
    }

    /** It cannot be told from a file that the disk has filled with other data. */
    @Test
    void aFileWithTheInodeTimeAndNameOfADeletedOneIsBackedUpAndReported() throws Exception {
        backUpUntilSkipped();
        replaceWithinInode(OTHER);
        assertNextBackupReports(OTHER);
    }

    /** Cassandra rewrites the summary of a table file. */
    @Test
    void anImmutableFileThatIsRewrittenIsBackedUp() throws Exception {
        backUpUntilSkipped();
        Files.write(file, OTHER_MIDDLE);
        Files.setLastModifiedTime(file, FileTime.from(OLD.toInstant().plusNanos(1000)));
        assertNextBackupHas(Map.of(FILE, OTHER_MIDDLE));
    }

    /** Kafka's log cleaner does that. */
    @Test
    void aFileThatIsSwappedInWithTheOldTimeIsBackedUp() throws Exception {
        backUpUntilSkipped();
        Files.move(write("cleaned", OTHER_MIDDLE), file, ATOMIC_MOVE);
        assertNextBackupHas(Map.of(FILE, OTHER_MIDDLE));
    }

    /** restic missed a file whose time a program had set back. */
    @Test
    void aHeaderThatChangesUnderTheOldTimeIsBackedUpAndReported() throws Exception {
        backUpUntilSkipped();
        write(FILE, flipped(0));
        assertNextBackupReports(flipped(0));
    }

    @Test
    void aFooterThatChangesUnderTheOldTimeIsBackedUpAndReported() throws Exception {
        backUpUntilSkipped();
        write(FILE, flipped(BYTES - 1));
        assertNextBackupReports(flipped(BYTES - 1));
    }

    @Test
    void aFileThatGrowsUnderTheOldTimeIsBackedUp() throws Exception {
        backUpUntilSkipped();
        write(FILE, Arrays.copyOf(FIRST, BYTES + 1));
        assertNextBackupHas(Map.of(FILE, Arrays.copyOf(FIRST, BYTES + 1)));
    }

    /** Borg could miss a write that followed its read within one step of a coarse clock. */
    @Test
    void aWriteWithinTheSameTimestampIsBackedUp() throws Exception {
        layout.appendOnly(name -> true); // Otherwise the snapshot would copy so young a file.
        backUp();
        Instant step = Instant.now();
        Files.setLastModifiedTime(file, FileTime.from(step));
        backUp();
        assumeTrue(Instant.now().isBefore(step.plusSeconds(2)), "the backup was too slow");
        Files.setLastModifiedTime(Files.write(file, OTHER_MIDDLE), FileTime.from(step));
        await().until(() -> Instant.now().isAfter(step.plusMillis(2100)));
        assertNextBackupHas(Map.of(FILE, OTHER_MIDDLE));
    }

    /** A follower of Kafka truncates its log, and then appends the records of the new leader. */
    @Test
    void anOpenSegmentThatIsRewrittenToTheSameLengthIsBackedUp() throws Exception {
        layout.appendOnly(name -> true);
        try (FileChannel writer = FileChannel.open(file, WRITE)) {
            backUpUntilSkipped();
            writer.truncate(MIDDLE).write(ByteBuffer.wrap(OTHER_MIDDLE, MIDDLE, BYTES - MIDDLE), MIDDLE);
            Files.setLastModifiedTime(file, FileTime.from(OLD.toInstant().plusSeconds(1))); // It is at rest again.
            backUp();
        }
        assertThat(records()).isEmpty();
        assertRestores("b" + backups, Map.of(FILE, OTHER_MIDDLE));
    }

    /** Some file systems set the time only when the file is closed. */
    @Test
    void aWriteThroughADescriptorThatWasOpenDuringTheBackupIsBackedUp() throws Exception {
        FileChannel writer = FileChannel.open(file, APPEND); // The snapshot would copy a file that is open otherwise.
        try (writer) {
            backUp();
            write(FILE, OTHER_MIDDLE);
        }
        assertNextBackupHas(Map.of(FILE, OTHER_MIDDLE));
    }

    @Test
    void aSecondWriteThroughAMappingIsBackedUp() throws Exception {
        layout.appendOnly(name -> true);
        MappedByteBuffer mapping;
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            mapping = channel.map(FileChannel.MapMode.READ_WRITE, MIDDLE, 1);
        }
        mapping.put(0, FIRST[MIDDLE]);
        Files.setLastModifiedTime(file, OLD);
        backUp();
        mapping.put(0, OTHER_MIDDLE[MIDDLE]);
        assertNextBackupHas(Map.of(FILE, OTHER_MIDDLE));
    }

    @Test
    void aKnownSegmentIsReadOnceItIsMapped() throws Exception {
        layout.appendOnly(name -> true);
        backUpUntilSkipped();
        String before = skippedBytes();
        try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
            MappedByteBuffer mapping = channel.map(FileChannel.MapMode.READ_WRITE, MIDDLE, 1);
            backUp();
            assertThat(mapping.get(0)).isEqualTo(FIRST[MIDDLE]);
        }
        assertThat(skippedBytes()).isEqualTo(before);
    }

    @Test
    void aWriteThroughTheMappingOfAnotherProcessIsReported() throws Exception {
        try (MappingProcess other = new MappingProcess(file, MIDDLE)) {
            other.write(FIRST[MIDDLE]);
            Files.setLastModifiedTime(file, OLD);
            backUpUntilSkipped();
            other.write(OTHER_MIDDLE[MIDDLE]);
        }
        assumeTrue(Files.getLastModifiedTime(file).equals(OLD), "the system has written the page back in between");
        assertNextReadingReports(OTHER_MIDDLE);
    }

    /** Borg, Kopia and Duplicati kept old versions of VeraCrypt's containers. */
    @Test
    void aMiddleThatChangesUnderTheOldTimeIsReported() throws Exception {
        byte[] changed = FIRST.clone();
        System.arraycopy(OTHER, 4096, changed, 4096, BYTES - 2 * 4096);
        backUpUntilSkipped();
        write(FILE, changed);
        assertNextReadingReports(changed);
    }

    @Test
    void aFileWithTheInodeTimeAndEndsOfADeletedOneIsReported() throws Exception {
        backUpUntilSkipped();
        replaceWithinInode(OTHER_MIDDLE);
        assertNextReadingReports(OTHER_MIDDLE);
    }

    /** restic either hides it or backs it up silently. */
    @Test
    void bitRotIsReportedWithinALongSeries() throws Exception {
        seriesLength = 100;
        backUpUntilSkipped();
        write(FILE, OTHER_MIDDLE);
        assertNextReadingReports(OTHER_MIDDLE);
    }

    @Test
    void bitRotThatIsFirstReadAfterARestartIsReported() throws Exception {
        backUpUntilSkipped();
        stop();
        write(FILE, OTHER_MIDDLE);
        assertNextReadingReports(OTHER_MIDDLE);
    }

    @Test
    void aFileThatIsCopiedOverWithItsTimeWhileTheNodeIsStoppedIsBackedUpAndReported() throws Exception {
        seriesLength = 100;
        backUpTwoFilesAndStop();
        write(FILE, OTHER_MIDDLE);

        assertNextBackupReports(OTHER_MIDDLE);
    }

    @Test
    void aRestartAloneMakesNoFileSuspect() throws Exception {
        seriesLength = 100;
        backUpTwoFilesAndStop();

        backUp();

        assertThat(skippedBytes()).isEqualTo("outrigger_backup_skipped_bytes_total " + 2 * BYTES);
    }

    private void backUpTwoFilesAndStop() throws Exception {
        write("2.sst", OTHER);
        backUpUntilSkipped();
        stop();
        FileTime stopped = Files.getLastModifiedTime(Files.createFile(home.resolve("stopped")));
        await("the next step of the file system's clock")
                .until(() -> Files.getLastModifiedTime(Files.writeString(home.resolve("now"), "x"))
                                .compareTo(stopped)
                        > 0);
    }

    /** Overwrites a file that exists. */
    private Path write(String name, byte[] content) throws IOException {
        return Files.setLastModifiedTime(Files.write(table.resolve(name), content), OLD);
    }

    /** Deletes the file, and creates files until one gets its inode. Where none does, the file is overwritten, which looks the same. */
    private void replaceWithinInode(byte[] content) throws IOException {
        Path probe = Files.createFile(table.resolve("probe"));
        Object free = Files.getAttribute(probe, "unix:ino");
        Files.delete(probe);
        boolean reusesInodes =
                Files.getAttribute(Files.createFile(probe), "unix:ino").equals(free);
        Files.delete(probe);
        if (reusesInodes) {
            Object inode = Files.getAttribute(file, "unix:ino");
            Files.delete(file);
            for (int i = 0;
                    i < 1000
                            && !Files.getAttribute(Files.createFile(file), "unix:ino")
                                    .equals(inode);
                    i++) {
                Files.move(file, home.resolve("other-" + i));
            }
            assumeTrue(Files.exists(file), "another process has got the inode");
        }
        write(FILE, content);
    }

    private String backUp() throws IOException {
        if (node == null) {
            node = new DirectoryNode(
                    home,
                    layout,
                    builder -> builder.policy(
                            BackupPolicy.at(location()).keepLast(200).incremental(seriesLength)));
        }
        node.backUp("b" + ++backups, ",\"rule\":\"default\"");
        return "b" + backups;
    }

    private String location() {
        return "file://" + home.resolve("backups");
    }

    private void backUpUntilSkipped() throws IOException {
        if (node == null) {
            backUp();
        }
        String before = skippedBytes();
        for (int i = 0; i < 3 && skippedBytes().equals(before); i++) {
            backUp();
        }
        assertThat(skippedBytes()).isNotEqualTo(before);
    }

    private String skippedBytes() {
        return MetricsText.of(node.sidecar, ExpositionFormat.TEXT_0_0_4).stream()
                .filter(line -> line.startsWith("outrigger_backup_skipped_bytes_total "))
                .findAny()
                .orElseThrow();
    }

    private List<JsonObject> records() {
        TestRequest request = TestRequest.of(Method.GET, "/api/v1/changed-files?location=" + location(), "");
        return TestNode.json(TestNode.awaitResponse(node.sidecar.send(request))).objects("records");
    }

    /** A record would show that the backup took the file for the old one, and has read it only as a part of its share. */
    private void assertNextBackupHas(Map<String, byte[]> files) throws IOException {
        String id = backUp();
        assertThat(records()).isEmpty();
        assertRestores(id, files);
    }

    private void assertNextBackupReports(byte[] content) throws IOException {
        backUp();
        assertThat(records()).isNotEmpty();
        assertNextReadingReports(content);
    }

    private void assertNextReadingReports(byte[] content) throws IOException {
        for (int i = 0; i < BACKUPS_PER_READING && (node == null || records().isEmpty()); i++) {
            backUp();
        }
        assertThat(records()).hasSize(1);
        JsonObject change = records().get(0).object("change");
        assertThat(change.optionalStrings("files").orElseThrow()).containsExactly(FILE);
        assertThat(change.string("found_by")).isEqualTo("b" + backups);
        await().until(
                        () -> node.sidecar.checks.get("backup-upkeep").check(),
                        result -> result.status() != HealthStatus.HEALTHY
                                && result.message().orElseThrow().contains(FILE));
        assertRestores(change.string("found_by"), Map.of(FILE, content));
        assertRestores(change.string("earlier_backup"), Map.of(FILE, FIRST));
    }

    private void assertRestores(String id, Map<String, byte[]> files) throws IOException {
        node.restore(id);
        for (Map.Entry<String, byte[]> expected : files.entrySet()) {
            byte[] restored = Files.readAllBytes(table.resolve(expected.getKey()));
            assertThat(Arrays.mismatch(restored, expected.getValue()))
                    .as("the first wrong byte of %s in %s", expected.getKey(), id)
                    .isEqualTo(-1);
        }
    }
}
