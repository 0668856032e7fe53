package dev.outrigger.backup;

import static dev.outrigger.testing.Systems.fileUrl;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.node.JobStateStores;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node on a real file system goes through random writes, restarts, restores, copies of its volume and damage to its cache of known files. Each
 * backup must restore the files that the table had, and none may report a change. Most files have the same length and ends, so that a backup which
 * confuses two of them does not notice it.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class RandomRestartsTest {

    private static final int BACKUPS = 40;
    private static final int BYTES = 1 << 20;

    private final Random random = Seeds.newRandom();
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Map<String, Sha256>> snapshots = new LinkedHashMap<>();
    private final List<Path> volumes = new ArrayList<>();

    @TempDir
    Path home;

    private Path table;
    private DirectoryNode node;
    private int writes;
    private int skipsAfterRestart;

    @AfterEach
    void stop() throws Exception {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    @RepeatedTest(5)
    void eachBackupRestoresTheFilesOfItsSnapshot() throws Exception {
        table = Files.createDirectories(home.resolve("data/orders"));
        for (int i = 0; i < 5; i++) {
            write(newName());
        }
        while (snapshots.size() < BACKUPS) {
            backUp();
            for (int steps = random.nextInt(4); steps > 0; steps--) {
                step();
            }
        }
        for (String id : snapshots.keySet()) {
            restore(id);
        }
        assertThat(files(home.resolve("backups")))
                .noneMatch(file -> file.toString().contains("~changed~"));
        assertThat(skipsAfterRestart).isPositive();
    }

    private void step() throws Exception {
        Path file = any(tableFiles());
        switch (random.nextInt(13)) {
            case 0 -> write(newName());
            case 1 -> write(file);
            case 2 -> age(Files.write(file, new byte[] {1}, APPEND));
            case 3 -> Files.move(file, newName());
            case 4 -> {
                Files.delete(file); // Frees its inode.
                write(random.nextBoolean() ? file : newName());
            }
            case 5 -> restore(any(List.copyOf(snapshots.keySet())));
            case 6 -> copyVolume();
            case 7 -> revertVolume();
            case 8 -> damageCache();
            default -> stop();
        }
    }

    private void start() throws IOException {
        if (node == null) {
            node = new DirectoryNode(
                    home,
                    DirectoryTables.builder(home.resolve("data"), name -> {}, name -> {})
                            .writeLock(name -> lock)
                            .appendOnly(name -> true)
                            .immutable(name -> true),
                    builder -> builder.policy(BackupPolicy.at(fileUrl(home.resolve("backups")))
                            .keepLast(BACKUPS)
                            .incremental(15)));
        }
    }

    private void backUp() throws IOException {
        boolean isRestarted = node == null;
        start();
        String id = "b" + snapshots.size();
        snapshots.put(id, contents());
        JsonObject result = node.backUp(id, random.nextInt(8) == 0 ? "" : ",\"rule\":\"default\"");
        long read = result.optionalLong("read_bytes").orElse(Long.MAX_VALUE);
        if (isRestarted && read < (long) BYTES * tableFiles().size()) {
            skipsAfterRestart++;
        }
    }

    private void restore(String id) throws IOException {
        start();
        node.restore(id);
        assertThat(contents()).as(id).isEqualTo(snapshots.get(id));
        for (Path file : tableFiles()) {
            age(file);
        }
    }

    /** A snapshot of a volume keeps the inodes, as a hard link does. A copy of its files does not. */
    private void copyVolume() throws Exception {
        stop();
        Path volume = home.resolve("volume-" + volumes.size());
        copy(home.resolve("data"), volume.resolve("data"), random.nextBoolean());
        copy(home.resolve("ops"), volume.resolve("ops"), false);
        volumes.add(volume);
    }

    /** The data and the state directory may be on different volumes. */
    private void revertVolume() throws Exception {
        stop();
        if (!volumes.isEmpty()) {
            Path volume = any(volumes);
            for (String name : any(List.of(List.of("data"), List.of("ops"), List.of("data", "ops")))) {
                FileTree.delete(home.resolve(name));
                copy(volume.resolve(name), home.resolve(name), name.equals("data"));
            }
        }
    }

    private static void copy(Path from, Path to, boolean links) throws IOException {
        for (Path file : files(from)) {
            Path copy = to.resolve(from.relativize(file));
            Files.createDirectories(copy.getParent());
            if (links) {
                Files.createLink(copy, file);
            } else {
                Files.copy(file, copy, COPY_ATTRIBUTES);
                Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
            }
        }
    }

    private void damageCache() throws Exception {
        stop();
        for (Path file : files(JobStateStores.knownFiles(home.resolve("ops")))) {
            byte[] content = Files.readAllBytes(file);
            if (random.nextInt(4) == 0) {
                content = Arrays.copyOf(content, random.nextInt(content.length + 1));
            } else if (content.length > 0) {
                content[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(8));
            }
            Files.write(file, content);
        }
    }

    private Path newName() {
        return table.resolve(random.nextInt(1_000) + "-" + writes++ + ".log");
    }

    private void write(Path file) throws IOException {
        byte[] content = new byte[BYTES];
        ByteBuffer.wrap(content).putLong(BYTES / 2, random.nextLong());
        age(Files.write(file, content));
    }

    /** Gives a file a time of its own in the past, so that it is at rest at once. */
    private void age(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L + writes++));
    }

    private Map<String, Sha256> contents() throws IOException {
        Map<String, Sha256> contents = new TreeMap<>();
        for (Path file : tableFiles()) {
            contents.put(file.getFileName().toString(), Sha256.of(Files.readAllBytes(file)));
        }
        return contents;
    }

    private List<Path> tableFiles() throws IOException {
        return FileTree.list(table).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .toList();
    }

    private static List<Path> files(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
