package dev.outrigger.internal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.OtherProcess;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void name() {
        file = directory.resolve(".lock");
    }

    @Test
    void aSecondOwnerInTheSameProcessIsRefused() throws IOException {
        try (LockFile lock = LockFile.tryLock(file).orElseThrow()) {
            assertThat(LockFile.tryLock(file)).isEmpty();
            assertThat(lock).isNotNull();
        }
        try (LockFile next = LockFile.tryLock(file).orElseThrow()) {
            assertThat(next).isNotNull();
        }
    }

    @Test
    @NeedsUnix("inodes")
    void aLinkToTheFileIsTheSameLock() throws IOException {
        try (LockFile lock = LockFile.tryLock(file).orElseThrow()) {
            Path link = Files.createLink(directory.resolve("link"), file);
            assertThat(LockFile.tryLock(link)).isEmpty();
            assertThat(lock).isNotNull();
        }
    }

    @Test
    @NeedsUnix("deleting a locked file")
    void anOwnerNoticesThatAnotherOneHasDeletedTheFile() throws IOException {
        try (LockFile lock = LockFile.tryLock(file).orElseThrow()) {
            assertThat(lock.isDeleted()).isFalse();
            Files.delete(file);
            assertThat(lock.isDeleted()).isTrue();
            try (LockFile next = LockFile.tryLock(file).orElseThrow()) {
                assertThat(next.isDeleted()).isFalse();
                assertThat(lock.isDeleted()).isTrue();
            }
        }
    }

    /** If the JVM closed its channel, the system could give the identity of the file to another one, which would then be refused. */
    @Test
    @NeedsUnix("deleting a locked file")
    void aLockThatNobodyRefersToDoesNotAffectOtherFiles() throws IOException {
        WeakReference<LockFile> lost =
                new WeakReference<>(LockFile.tryLock(file).orElseThrow());
        Files.delete(file);
        await().until(() -> {
            System.gc();
            return lost.get() == null;
        });
        for (int i = 0; i < 100; i++) {
            try (LockFile other =
                    LockFile.tryLock(directory.resolve("other" + i)).orElseThrow()) {
                assertThat(other.isDeleted()).isFalse();
            }
        }
    }

    @Test
    void aDeletedFileCanBeLockedAgain() throws IOException {
        LockFile.tryLock(file).orElseThrow().delete();
        assertThat(file).doesNotExist();
        try (LockFile next = LockFile.tryLock(file).orElseThrow()) {
            assertThat(next.isDeleted()).isFalse();
        }
    }

    @Test
    void theLockStaysAfterAnAttemptOfAnotherCopyOfTheLibrary() throws Exception {
        URL[] classPath = {
            LockFile.class.getProtectionDomain().getCodeSource().getLocation(),
            Attempt.class.getProtectionDomain().getCodeSource().getLocation()
        };
        try (URLClassLoader other = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            Object attempt = other.loadClass(Attempt.class.getName())
                    .getConstructor(Path.class)
                    .newInstance(file);
            try (LockFile lock = LockFile.tryLock(file).orElseThrow()) {
                assertThat(((Callable<?>) attempt).call()).isEqualTo("refused");
                assertThat(((Callable<?>) attempt).call()).isEqualTo("refused");
                assertThat(OtherProcess.errorOf(Attempt.class, file)).contains("IllegalStateException: refused");
                assertThat(lock).isNotNull();
            }
            assertThat(((Callable<?>) attempt).call()).isEqualTo("locked");
        }
    }

    /** Tries to lock a file once, and says whether that was possible. */
    public static final class Attempt implements Callable<String> {

        private final Path file;

        public Attempt(Path file) {
            this.file = file;
        }

        @Override
        public String call() throws IOException {
            try (LockFile lock = LockFile.tryLock(file).orElse(null)) {
                return lock == null ? "refused" : "locked";
            }
        }

        public static void main(String[] arguments) throws IOException {
            if (!new Attempt(Path.of(arguments[0])).call().equals("locked")) {
                throw new IllegalStateException("refused");
            }
        }
    }
}
