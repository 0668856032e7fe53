package dev.outrigger.backup.internal.disk;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** When a file is at rest. */
@EnabledOnOs(OS.LINUX)
class IdleFileCheckTest {

    private static final Path PROCESS = Path.of("/proc/self");

    private final ManualClock clock = new ManualClock();

    @TempDir
    Path directory;

    private Path file;
    private FileIdentity identity;

    @BeforeEach
    void writeAnOldFile() throws IOException {
        file = Files.writeString(directory.resolve("file"), "content");
        setAge(Duration.ofHours(1));
    }

    private void setAge(Duration age) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(clock.instant().minus(age)));
        identity = ((ImmutableFile) ShardFile.immutable("file", file).opener())
                .identity()
                .orElseThrow();
    }

    private boolean isAtRest() {
        return isAtRest(new IdleFileCheck(PROCESS, clock));
    }

    private boolean isAtRest(IdleFileCheck survey) {
        return survey.isAtRest(identity, Duration.ZERO);
    }

    @Test
    void aFileIsAtRestWhenItIsTwoSecondsOld() throws IOException {
        setAge(Duration.ofMillis(1999));
        assertThat(isAtRest()).isFalse();
        clock.advance(Duration.ofMillis(1));
        assertThat(isAtRest()).isTrue();
    }

    @Test
    void aFileFromTheFutureIsNotAtRest() throws IOException {
        setAge(Duration.ofDays(-400));
        assertThat(isAtRest()).isFalse();
    }

    @Test
    void theClockOfTheFileSystemDecides() {
        IdleFileCheck survey = new IdleFileCheck(PROCESS, clock);
        assertThat(survey.isAtRest(identity, Duration.ofMinutes(-59))).isTrue();
        assertThat(survey.isAtRest(identity, Duration.ofHours(-1))).isFalse();
    }

    @Test
    void aFileThatIsOpenForWritingIsNotAtRest() throws IOException {
        for (OpenOption option : List.of(READ, WRITE, APPEND)) {
            FileChannel channel = FileChannel.open(file, option);
            try (channel) {
                assertThat(isAtRest()).as("%s", option).isEqualTo(option == READ);
            }
        }
        assertThat(isAtRest()).isTrue();
    }

    @Test
    void anAppendOnlyFileMayBeOpenButNotYoung() throws IOException {
        FileChannel channel = FileChannel.open(file, WRITE);
        try (channel) {
            assertThat(isAtRestIfAppendOnly()).isTrue();
            setAge(Duration.ofMillis(1999));
            assertThat(isAtRestIfAppendOnly()).isFalse();
        }
    }

    private boolean isAtRestIfAppendOnly() {
        return new IdleFileCheck(PROCESS, clock).isAtRest(identity, Duration.ZERO, true);
    }

    @Test
    void aWriterCountsUnderANameThatIsGone() throws IOException {
        Path other = Files.createLink(directory.resolve("other"), file);
        FileChannel channel = FileChannel.open(other, WRITE);
        try (channel) {
            Files.delete(other);
            assertThat(isAtRest()).isFalse();
        }
    }

    @Test
    void onlyAMappingThatWritesToTheFileCounts() throws IOException {
        for (MapMode mode : List.of(MapMode.READ_ONLY, MapMode.PRIVATE, MapMode.READ_WRITE)) {
            MappedByteBuffer mapping;
            try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
                mapping = channel.map(mode, 0, 3);
            }
            try {
                assertThat(isAtRest()).as("%s", mode).isEqualTo(!mode.equals(MapMode.READ_WRITE));
                assertThat(isAtRestIfAppendOnly()).as("%s", mode).isEqualTo(!mode.equals(MapMode.READ_WRITE));
            } finally {
                Reference.reachabilityFence(mapping);
            }
        }
    }

    @Test
    void oneLookServesManyFilesAndIsRepeatedLater() throws IOException {
        IdleFileCheck survey = new IdleFileCheck(PROCESS, clock);
        FileChannel channel = FileChannel.open(file, WRITE);
        try (channel) {
            assertThat(isAtRest(survey)).isFalse();
        }
        assertThat(isAtRest(survey)).isFalse();
        clock.advance(Duration.ofHours(1));
        assertThat(isAtRest(survey)).isTrue();
    }

    @Test
    void theAgeCountsAtTheTimeOfTheLook() throws IOException {
        setAge(Duration.ofMillis(1500));
        IdleFileCheck survey = new IdleFileCheck(PROCESS, clock);
        assertThat(isAtRest(survey)).isFalse();
        clock.advance(Duration.ofMillis(900));
        assertThat(isAtRest(survey)).isFalse();
    }

    @Test
    void aClockThatIsSetBackCausesANewLook() {
        IdleFileCheck survey = new IdleFileCheck(PROCESS, clock);
        assertThat(isAtRest(survey)).isTrue();
        clock.jump(Duration.ofHours(-1));
        assertThat(isAtRest(survey)).isFalse();
    }

    @Test
    void nothingIsAtRestWhereTheSystemDoesNotTellWhatIsOpen() {
        IdleFileCheck survey = new IdleFileCheck(directory.resolve("no-proc"), clock);
        assertThat(survey.isKnown()).isFalse();
        assertThat(new IdleFileCheck().isKnown()).isTrue();
        assertThat(isAtRest(survey)).isFalse();
    }

    @Test
    void nothingIsAtRestIfTheDescriptorsCannotBeListed() throws IOException {
        Path process = Files.createDirectories(directory.resolve("proc/fdinfo")).getParent();
        Files.createFile(process.resolve("maps"));
        assertThat(isAtRest(new IdleFileCheck(process, clock))).isFalse();
    }

    @Test
    void aKernelThatNamesNoInodeInItsDetailsWillDo() throws IOException {
        Path process = Files.createDirectories(directory.resolve("proc/fdinfo")).getParent();
        Files.createFile(process.resolve("maps"));
        Files.createDirectory(process.resolve("fd"));
        assertThat(isAtRest(new IdleFileCheck(process, clock))).isTrue();

        Files.createSymbolicLink(process.resolve("fd/3"), file);
        Files.writeString(process.resolve("fdinfo/3"), "pos:\t0\nflags:\t0100001\n");
        assertThat(isAtRest(new IdleFileCheck(process, clock))).isFalse();
    }
}
