package dev.outrigger.backup.internal.store.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStoreContract;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.StressRun;
import dev.outrigger.testing.TmpfsMount;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs on a file system of 1 MiB and 16 files, if this process may mount one. */
@EnabledOnOs(OS.LINUX)
@Tag("integration")
class FullDiskTest {

    private static final ObjectName NAME = new ObjectName("shard-0-users-b1.tar.zst");
    private static final byte[] MORE_THAN_FITS = data(2 * 1024 * 1024);

    @TempDir
    private Path temporary;

    private Optional<TmpfsMount> disk = Optional.empty();

    @AfterEach
    void unmount() throws Exception {
        if (disk.isPresent()) {
            disk.get().close();
        }
    }

    @Test
    void theSystemsErrorsForAFullDiskAreRecognized() {
        assertThatThrownBy(() -> {
                    try (FileOutputStream full = new FileOutputStream("/dev/full")) {
                        full.write(1);
                    } catch (IOException e) {
                        throw DiskErrors.translate(e, DiskErrors.Access.READ, new FileLocation("/dev"));
                    }
                })
                .isInstanceOf(StoreFullException.class)
                .hasMessageStartingWith("Cannot read /dev: the disk is full. ")
                .hasMessageEndingWith("Even the deletion of a backup needs a little free space.");
    }

    /** The C library translates its messages, and Java passes them on. */
    @Test
    void aFullDiskIsRecognizedInAProcessThatSpeaksGerman() throws Exception {
        Path locale = temporary.resolve("de_DE.UTF-8");
        assumeTrue(
                Files.exists(Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo"))
                        && Files.exists(Path.of("/usr/bin/localedef")),
                "this system has no German");
        assertThat(run(new ProcessBuilder("localedef", "-i", "de_DE", "-f", "UTF-8", locale.toString())))
                .isEmpty();
        ProcessBuilder german = ChildJvm.of(German.class).processBuilder();
        german.environment().putAll(Map.of("LOCPATH", temporary.toString(), "LC_ALL", "de_DE.UTF-8"));
        assertThat(run(german)).contains("kein Speicherplatz").endsWith("recognized: true");
    }

    private static String run(ProcessBuilder builder) throws Exception {
        Process process = builder.redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    }

    static final class German {

        private German() {}

        public static void main(String[] arguments) {
            try (FileOutputStream full = new FileOutputStream("/dev/full")) {
                full.write(1);
            } catch (IOException e) {
                StressRun.print(e.getMessage() + "\nrecognized: " + DiskErrors.isFull(e));
            }
        }
    }

    @Test
    void anObjectThatDoesNotFitLeavesNothing() throws Exception {
        DirectoryStore store = smallStore();
        store.putIfAbsent(new ObjectName("small"), "hello".getBytes(UTF_8));
        assertThatThrownBy(() -> {
                    try (ObjectSink sink = store.create(NAME, ObjectStoreContract.MAX_BYTES)) {
                        sink.write(MORE_THAN_FITS);
                        sink.commit();
                    }
                })
                .isInstanceOf(StoreFullException.class);
        assertThatThrownBy(() -> store.putIfAbsent(NAME, MORE_THAN_FITS)).isInstanceOf(StoreFullException.class);
        assertThatThrownBy(() -> store.replace(NAME, MORE_THAN_FITS)).isInstanceOf(StoreFullException.class);
        assertThat(store.list("", "", 10))
                .extracting(object -> object.name().value())
                .containsExactly("small");
        assertThat(store.removeUnfinished("", true)).isZero();
        store.putIfAbsent(NAME, data(500_000));
    }

    @Test
    void aSinkThatFailedDoesNotCommitOnceThereIsSpaceAgain() throws Exception {
        DirectoryStore store = smallStore();
        store.putIfAbsent(new ObjectName("large"), data(900_000));
        try (ObjectSink sink = store.create(NAME, ObjectStoreContract.MAX_BYTES)) {
            assertThatThrownBy(() -> sink.write(data(200_000))).isInstanceOf(StoreFullException.class);
            store.delete(new ObjectName("large"));
            assertThatThrownBy(() -> sink.write(new byte[10])).isInstanceOf(IOException.class);
            assertThatThrownBy(sink::commit).isInstanceOf(IOException.class);
        }
        assertThat(store.list("", "", 10)).isEmpty();
        assertThat(store.removeUnfinished("", true)).isZero();
    }

    @Test
    void withoutAFreeInodeTheStoreIsFullToo() throws Exception {
        DirectoryStore store = smallStore();
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 20; i++) {
                        store.putIfAbsent(new ObjectName("object-" + i), new byte[0]);
                    }
                })
                .isInstanceOf(StoreFullException.class);
        assertThat(store.removeUnfinished("", true)).isZero();
    }

    /** Returns data that needs space. Zeroes would become holes. */
    private static byte[] data(int length) {
        byte[] data = new byte[length];
        Arrays.fill(data, (byte) 1);
        return data;
    }

    private DirectoryStore smallStore() throws Exception {
        TmpfsMount small = TmpfsMount.mount(temporary, "size=1m,nr_inodes=16");
        disk = Optional.of(small);
        assumeTrue(small.isMounted(), "this process may not mount a file system");
        FileLocation root = new FileLocation(temporary.toRealPath().toString());
        return new DirectoryStore(root, AllowedLocations.of(List.of(root)));
    }
}
