package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.host.DirectoryMetadata;
import dev.outrigger.backup.internal.host.TableFileModes;
import dev.outrigger.backup.internal.host.UnixFileAttributes;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import java.util.List;
import java.util.function.Consumer;

/** Records the modes of a snapshot in the description of its table. Used by one thread, once. */
final class SnapshotModes {

    private final TableFileModes.Recorder files = new TableFileModes.Recorder();
    private final TableFileModes.Recorder directories = new TableFileModes.Recorder();

    /** @param table the directory of the live table */
    void addDirectory(String name, UnixFileAttributes directory, UnixFileAttributes table) {
        directories.add(name, directory, table);
    }

    /** @param table the directory of the live table */
    void addFile(String name, UnixFileAttributes file, UnixFileAttributes table) {
        files.add(name, file, table);
    }

    TableDescription describe(TableName name, List<String> emptyDirectories, Consumer<String> warnings) {
        FileNamesText omitted = new FileNamesText();
        TableDescription description = DirectoryMetadata.describe(emptyDirectories, files, directories, omitted::add);
        if (!omitted.isEmpty()) {
            warnings.accept(
                    "Table " + name + " has too many empty directories to record them all. A restore does not create "
                            + omitted + ". Remove the empty directories that the application does not need.");
        }
        if (!files.isExact() || !directories.isExact()) {
            warnings.accept("Table " + name + " has too many files with different modes to record them all."
                    + " A restore may give their group fewer permissions, and their owner more."
                    + " To avoid that, give most files the same mode.");
        }
        return description;
    }
}
