package dev.outrigger.backup.tool.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The content of a table.
 *
 * @param process that has opened the table last
 * @param side changes when the table is created or restored
 * @param rows the acknowledged writes
 * @param bulk the length of a second file, which has only zeros
 */
record Table(int process, String side, String rows, long bulk) {

    /** Under a tenth of {@link #HUGE}, but not of {@link #LARGE}. */
    static final long SMALL = 200_000;

    /** Over half of {@link #LARGE}, but too small to count as an earlier copy. */
    static final long MEDIUM = 700_000;

    /** Over 1 MiB, and under half of {@link #HUGE}. */
    static final long LARGE = 1_100_000;

    static final long HUGE = 2_300_000;

    static final String FILE = "rows";

    /** A file that backups exclude. */
    static final String NOTES = "notes";

    private static final String BULK = "bulk";
    private static final String CREATED = "created by ";

    static Table createdBy(int process) {
        return new Table(0, CREATED + process, "", 0);
    }

    static Table read(Path directory) throws IOException {
        String[] lines = Files.readString(directory.resolve(FILE)).split("\n", -1);
        return new Table(Integer.parseInt(lines[0]), lines[1], lines[2], bulkIn(directory));
    }

    private static long bulkIn(Path directory) throws IOException {
        return Files.exists(directory.resolve(BULK)) ? Files.size(directory.resolve(BULK)) : 0;
    }

    boolean isRestored() {
        return !side.startsWith(CREATED);
    }

    /** Returns a text that no other state of any table has. */
    String notes(String name) {
        return name + " " + this;
    }

    void write(Path directory) throws IOException {
        Files.deleteIfExists(Files.createDirectories(directory).resolve(FILE)); // A snapshot may have a link to it.
        Files.writeString(directory.resolve(FILE), process + "\n" + side + "\n" + rows);
        Files.deleteIfExists(directory.resolve(NOTES));
        Files.writeString(
                directory.resolve(NOTES), notes(directory.getFileName().toString()));
        if (bulk != bulkIn(directory)) {
            Files.deleteIfExists(directory.resolve(BULK));
            Files.write(directory.resolve(BULK), new byte[(int) bulk]);
        }
    }
}
