package dev.outrigger.backup.tool.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The only file of a table.
 *
 * @param process that has opened the table last
 * @param side changes when the table is created or restored
 * @param rows the acknowledged writes
 */
record Table(int process, String side, String rows) {

    static final String FILE = "rows";

    private static final String CREATED = "created by ";

    static Table createdBy(int process) {
        return new Table(0, CREATED + process, "");
    }

    static Table read(Path directory) throws IOException {
        String[] lines = Files.readString(directory.resolve(FILE)).split("\n", -1);
        return new Table(Integer.parseInt(lines[0]), lines[1], lines[2]);
    }

    boolean isRestored() {
        return !side.startsWith(CREATED);
    }

    void write(Path directory) throws IOException {
        Files.deleteIfExists(Files.createDirectories(directory).resolve(FILE)); // A snapshot may have a link to it.
        Files.writeString(directory.resolve(FILE), process + "\n" + side + "\n" + rows);
    }
}
