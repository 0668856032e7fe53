package dev.outrigger.backup.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.RealTempDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParallelFileSyncTest {

    @TempDir(factory = RealTempDirectories.class)
    private Path directory;

    private final CountedFileSystem fileSystem = new CountedFileSystem();

    @AfterEach
    void noThreadIsLeft() {
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("outrigger-disk"));
    }

    @Test
    void moreFilesThanTheQueueHoldsAreForced() throws Exception {
        try (ParallelFileSync disk = new ParallelFileSync(directory)) {
            for (int i = 0; i < 3_000; i++) {
                disk.add(file("f" + i));
            }
            disk.add("");
            disk.await();
        }
    }

    @Test
    void withoutFilesNoThreadIsStarted() throws Exception {
        ParallelFileSync disk = new ParallelFileSync(directory.resolve("not there yet"));

        disk.await();
        disk.close();
    }

    @Test
    void aFileThatCannotBeForcedFailsTheCall() throws Exception {
        try (ParallelFileSync disk = new ParallelFileSync(directory)) {
            disk.add(file("f1"));
            disk.add("f2");

            assertThatThrownBy(disk::await).isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    void aFileThatCannotBeForcedFailsLaterAdditions() {
        try (ParallelFileSync disk = new ParallelFileSync(directory)) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100_000; i++) {
                            disk.add("missing");
                        }
                    })
                    .isInstanceOf(NoSuchFileException.class);
        }
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkIsNotFollowed() throws Exception {
        Files.createSymbolicLink(directory.resolve("link"), Path.of(file("f")));
        try (ParallelFileSync disk = new ParallelFileSync(directory)) {
            disk.add("link");

            assertThatThrownBy(disk::await).isInstanceOf(IOException.class);
        }
    }

    @Test
    void anInterruptWhileFilesAreForcedIsNotLost() throws Exception {
        try (ParallelFileSync disk = new ParallelFileSync(directory)) {
            disk.add(file("f"));
            Thread.currentThread().interrupt();

            assertThatThrownBy(disk::await).isInstanceOf(InterruptedException.class);
            assertThat(Thread.interrupted()).isFalse();
        }
    }

    @Test
    void closingKeepsTheInterruptOfTheCaller() throws Exception {
        ParallelFileSync disk = new ParallelFileSync(directory);
        disk.add(file("f"));
        Thread.currentThread().interrupt();

        disk.close();

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void upToAHundredFilesAreForcedOneByOne() throws Exception {
        try (ParallelFileSync disk = new ParallelFileSync(directory, Optional.of(fileSystem))) {
            for (int i = 0; i < 100; i++) {
                disk.add(file("f" + i));
            }
            disk.await();
        }

        assertThat(fileSystem.questions).isZero();
        assertThat(fileSystem.syncs).hasValue(0);
        assertThat(fileSystem.closes).hasValue(1);
    }

    @Test
    void onAnUnreliableFileSystemAllFilesAreForcedOneByOne() throws Exception {
        fileSystem.isReliable = false;
        try (ParallelFileSync disk = new ParallelFileSync(directory, Optional.of(fileSystem))) {
            for (int i = 0; i < 110; i++) {
                disk.add("");
            }
            disk.add("missing");

            assertThatThrownBy(disk::await).isInstanceOf(NoSuchFileException.class);
        }
        assertThat(fileSystem.questions).isOne();
        assertThat(fileSystem.syncs).hasValue(0);
    }

    @Test
    void withMoreFilesTheFileSystemIsSyncedAfterTheLastOne() throws Exception {
        try (ParallelFileSync disk = new ParallelFileSync(directory, Optional.of(fileSystem))) {
            for (int i = 0; i < 1_000; i++) {
                disk.add(i < 100 ? file("f" + i) : "not looked at");
            }
            assertThat(fileSystem.syncs).hasValue(0);
            disk.await();

            assertThat(fileSystem.syncs).hasValue(1);
            assertThat(fileSystem.closes).hasValue(0);
        }
        assertThat(fileSystem.closes).hasValue(1);
    }

    @Test
    void withVeryManyFilesTheFileSystemIsSyncedInBetween() throws Exception {
        try (ParallelFileSync disk = new ParallelFileSync(directory, Optional.of(fileSystem))) {
            for (int i = 0; i < 3_101; i++) {
                disk.add(i < 100 ? file("f" + i) : "not looked at");
            }
            disk.await();
        }

        assertThat(fileSystem.syncs).hasValue(3);
    }

    @Test
    void aFailedSyncOfTheFileSystemFailsTheCall() throws Exception {
        fileSystem.failure = new IOException("syncfs: error 5");
        try (ParallelFileSync disk = new ParallelFileSync(directory, Optional.of(fileSystem))) {
            for (int i = 0; i < 101; i++) {
                disk.add(file("f" + i));
            }

            assertThatThrownBy(disk::await).isSameAs(fileSystem.failure);
        }
        assertThat(fileSystem.closes).hasValue(1);
    }

    @Test
    void aFailureOfTheFirstFilesIsReportedEvenIfTheFileSystemIsSynced() throws Exception {
        try (ParallelFileSync disk = new ParallelFileSync(directory, Optional.of(fileSystem))) {
            disk.add("missing");

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 200; i++) {
                            disk.add("");
                        }
                        disk.await();
                    })
                    .isInstanceOf(NoSuchFileException.class);
        }
    }

    private static final class CountedFileSystem implements FileSystemSync {

        private final AtomicInteger syncs = new AtomicInteger();
        private final AtomicInteger closes = new AtomicInteger();
        private volatile @Nullable IOException failure;
        private boolean isReliable = true;
        private int questions;

        @Override
        public boolean isReliable() {
            questions++;
            return isReliable;
        }

        @Override
        public void sync() throws IOException {
            syncs.incrementAndGet();
            IOException thrown = failure;
            if (thrown != null) {
                throw thrown;
            }
        }

        @Override
        public void close() {
            closes.incrementAndGet();
        }
    }

    private String file(String name) throws IOException {
        Files.createFile(directory.resolve(name));
        return name;
    }
}
