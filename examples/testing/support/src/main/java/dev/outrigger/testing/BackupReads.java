package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures how much some processes read during each backup of a series. It uses {@code rchar} of Linux, which also counts what a storage
 * engine reads or copies, and what comes from the page cache. It does not count mapped files.
 */
public final class BackupReads {

    /** RocksDB compacts after four flushes. With 30, the mean also covers one reading of each unchanged file. */
    private static final int LATER_BACKUPS = Integer.getInteger("reads.backups", 4);

    /** A backup remembers only files that are two seconds old. */
    private static final long AGE_MILLIS = 2_100;

    private final Path data;
    private final int megabytes;
    private final List<Long> processes;

    /**
     * @param data the directory with the live files
     * @param megabytes the size of the data, in millions of bytes
     * @param processes the ids of the processes that take part in a backup
     */
    public BackupReads(Path data, int megabytes, List<Long> processes) {
        this.data = data;
        this.megabytes = megabytes;
        this.processes = List.copyOf(processes);
    }

    /** One step before or in a backup. The first backup has the number 0. */
    @FunctionalInterface
    public interface Step {

        void run(int backup) throws Exception;
    }

    /** Returns the size of the data that the property {@code reads.megabytes} asks for, or else the usual one. */
    public static int megabytes(int usual) {
        return Integer.getInteger("reads.megabytes", usual);
    }

    /** Returns the number of the last backup. */
    public static int lastBackup() {
        return LATER_BACKUPS;
    }

    /**
     * Makes the backups, and prints the bytes read as a share of the data.
     *
     * @param write writes all data before the first backup, and about 1 % of it before each later one
     * @return the least share of a later backup. Others can be high because the engine has rewritten its files
     */
    public double measure(String name, Step write, Step backUp) throws Exception {
        double[] shares = new double[1 + LATER_BACKUPS];
        for (int backup = 0; backup < shares.length; backup++) {
            write.run(backup);
            awaitAge();
            long before = bytesRead();
            backUp.run(backup);
            shares[backup] = (bytesRead() - before) / (megabytes * 1e6);
        }
        double[] later = Arrays.stream(shares).skip(1).sorted().toArray();
        System.out.println(String.format(
                Locale.ROOT,
                "%s, %d MB: the first backup read %.0f%%, and %d later ones %.1f%% on average (median %.1f%%, from %.1f%% to %.1f%%)",
                name,
                megabytes,
                100 * shares[0],
                later.length,
                100 * Arrays.stream(later).average().orElseThrow(),
                100 * (later[later.length / 2] + later[(later.length - 1) / 2]) / 2,
                100 * later[0],
                100 * later[later.length - 1]));
        assertThat(shares[0])
                .as("the share of the first backup, which is too low if files are mapped instead of read")
                .isGreaterThan(0.95);
        return later[0];
    }

    /** Waits until the files are as old as they are in a nightly backup. Compactions and merges have then ended too. */
    private void awaitAge() {
        await("files of two seconds")
                .pollInterval(Duration.ofMillis(100))
                .until(() -> System.currentTimeMillis() - lastWrite(data.toFile()) > AGE_MILLIS);
    }

    /** Leaves out small files and the write-ahead logs of RocksDB, to which even a health check writes. {@link File} tolerates a deletion meanwhile. */
    private static long lastWrite(File file) {
        File[] children = file.listFiles();
        if (children == null) {
            return file.length() < 1 << 20 || file.getName().matches("\\d{6}\\.log") ? 0 : file.lastModified();
        }
        return Stream.of(children).mapToLong(BackupReads::lastWrite).max().orElse(0);
    }

    private long bytesRead() {
        return processes.stream().mapToLong(BackupReads::bytesRead).sum();
    }

    private static long bytesRead(long process) {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(process), "io"))) {
            String line =
                    lines.filter(each -> each.startsWith("rchar: ")).findFirst().orElseThrow();
            return Long.parseLong(line.substring("rchar: ".length()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
