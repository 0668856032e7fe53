package dev.outrigger.backup;

import static dev.outrigger.testing.Systems.fileUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Seeds;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How much of a log a backup reads. The log has 60 segments, and keeps all of them open for writing, as Kafka does. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class ReadShareTest {

    private static final int SEGMENTS = 60;
    private static final int SEGMENT_BYTES = 1_100_000;
    private static final int BYTES = SEGMENTS * SEGMENT_BYTES;
    private static final String READ = "read: ";

    private final Random random = Seeds.newRandom();
    private final List<FileChannel> segments = new ArrayList<>();

    @TempDir
    Path home;

    private long writes;

    /** Makes a backup, prints how much it has read, and waits to be killed. */
    public static void main(String[] arguments) throws IOException {
        DirectoryNode node = start(Path.of(arguments[0]), policy -> policy, Throttle.NONE);
        String line = READ + backUp(node, arguments[1]).longValue("read_bytes") + "\n";
        try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
            out.write(line.getBytes(UTF_8));
            System.in.readAllBytes();
        }
    }

    private static DirectoryNode start(Path home, UnaryOperator<BackupPolicy> schedule, Throttle throttle)
            throws IOException {
        ReentrantLock lock = new ReentrantLock();
        BackupPolicy policy = BackupPolicy.at(fileUrl(home.resolve("backups"))).incremental(100);
        return new DirectoryNode(
                home,
                DirectoryTables.builder(home.resolve("data"), name -> {}, name -> {})
                        .writeLock(name -> lock)
                        .appendOnly(name -> true)
                        .immutable(name -> true),
                builder -> builder.policy(schedule.apply(policy)).throttle(throttle));
    }

    private static JsonObject backUp(DirectoryNode node, String id) {
        return node.backUp(id, ",\"rule\":\"default\"");
    }

    @AfterEach
    void closeSegments() throws IOException {
        for (FileChannel segment : segments) {
            segment.close();
        }
    }

    @Test
    void unchangedFilesCostAtMostFivePerCentAfterTheProcessWasKilled() throws Exception {
        append(BYTES);
        assertThat(shareOfKilledProcess("b1")).isEqualTo(1);
        assertThat(shareOfKilledProcess("b2")).isLessThanOrEqualTo(0.05);
    }

    private double shareOfKilledProcess(String id) throws IOException {
        Process process = ChildJvm.of(ReadShareTest.class, home, id)
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = process.inputReader()) {
            String line = output.lines()
                    .filter(any -> any.startsWith(READ))
                    .findFirst()
                    .orElseThrow();
            return share(Long.parseLong(line.substring(READ.length())));
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void onePerCentOfNewRecordsCostsAtMostEightPerCent() throws Exception {
        append(BYTES - SEGMENT_BYTES / 4);
        try (DirectoryNode node = start(home, policy -> policy, Throttle.NONE)) {
            backUp(node, "b0");
            for (int backup = 1; backup <= 10; backup++) {
                append(BYTES / 100);
                assertThat(share(backUp(node, "b" + backup).longValue("read_bytes")))
                        .isLessThanOrEqualTo(0.08);
            }
            assertRestoresTheLog(node, "b10");
        }
    }

    @Test
    void anHourlyScheduleSpreadsTheRereadsOverAWeek() throws Exception {
        append(BYTES);
        try (DirectoryNode node =
                start(home, policy -> policy.backupEvery(Duration.ofHours(1), Duration.ZERO), Throttle.NONE)) {
            backUp(node, "b0");
            long read = 0;
            for (int backup = 1; backup <= 14; backup++) {
                read += backUp(node, "b" + backup).longValue("read_bytes");
            }
            assertThat(read / SEGMENT_BYTES).as("28 without a schedule").isLessThanOrEqualTo(5);
        }
    }

    /** The snapshot has no checksum of the ends of a closed segment, so only the known checksum shows the truncation. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSegmentThatIsTruncatedAndGrowsAgainDuringTheBackupIsCopied(boolean isClosed) throws Exception {
        append(SEGMENT_BYTES);
        AtomicInteger truncations = new AtomicInteger();
        Throttle truncates = bytes -> {
            if (truncations.getAndDecrement() > 0) {
                rewriteTheEnd(segment(0));
            }
            return Duration.ZERO;
        };
        if (isClosed) {
            closeSegments();
        }
        try (DirectoryNode node = start(home, policy -> policy, truncates)) {
            backUp(node, "b1");
            truncations.set(1);
            assertThat(node.backUp("full", "").optionalStrings("warnings").orElseThrow())
                    .singleElement()
                    .asString()
                    .contains("0.log");
            assertThat(FileTree.list(home.resolve("backups")))
                    .noneMatch(file -> file.toString().contains("~changed~"));
            assertRestoresTheLog(node, "full");
        }
    }

    private static void rewriteTheEnd(Path segment) {
        try (FileChannel channel = FileChannel.open(segment, WRITE)) {
            channel.truncate(SEGMENT_BYTES - 100).write(ByteBuffer.allocate(200), SEGMENT_BYTES - 100);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void assertRestoresTheLog(DirectoryNode node, String id) throws IOException {
        List<byte[]> contents = new ArrayList<>();
        for (int i = 0; i < segments.size(); i++) {
            contents.add(Files.readAllBytes(segment(i)));
        }
        closeSegments();
        node.restore(id);
        for (int i = 0; i < segments.size(); i++) {
            assertThat(ByteBuffer.wrap(Files.readAllBytes(segment(i)))).isEqualTo(ByteBuffer.wrap(contents.get(i)));
        }
    }

    private static double share(long read) {
        return (double) read / BYTES;
    }

    /** Appends to the log, and dates each write back as if an hour had passed before the backup. */
    private void append(int bytes) throws IOException {
        Files.createDirectories(segment(0).getParent());
        for (int left = bytes; left > 0; ) {
            if (segments.isEmpty() || segments.get(segments.size() - 1).size() == SEGMENT_BYTES) {
                segments.add(FileChannel.open(segment(segments.size()), CREATE, WRITE));
            }
            FileChannel last = segments.get(segments.size() - 1);
            byte[] records = new byte[(int) Math.min(left, SEGMENT_BYTES - last.size())];
            random.nextBytes(records);
            left -= last.write(ByteBuffer.wrap(records));
            Files.setLastModifiedTime(segment(segments.size() - 1), FileTime.fromMillis(1_000_000_000_000L + writes++));
        }
    }

    private Path segment(int number) {
        return home.resolve("data/log").resolve(number + ".log");
    }
}
