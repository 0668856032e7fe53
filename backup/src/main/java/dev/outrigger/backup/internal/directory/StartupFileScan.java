package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.FilesAtStart;
import dev.outrigger.backup.internal.host.RestoreMarkerFile;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds which entries of the data directory have files, before the engine or the backup tool creates any. The result is stored until a node
 * has processed it, since the process may end in between. Safe for use by many threads.
 */
final class StartupFileScan implements FilesAtStart {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final String NAME = "files-at-start.json";
    private static final int FORMAT_VERSION = 1;

    private final DataDirectory data;
    private volatile Optional<Set<TableName>> found = Optional.empty();

    StartupFileScan(DataDirectory data) {
        this.data = data;
    }

    /** Scans the directory and stores the result. An entry that an earlier start has found empty still counts as empty. */
    void take() {
        try {
            Set<TableName> tables = withFiles();
            readEarlier().ifPresent(tables::retainAll);
            found = Optional.of(Set.copyOf(tables));
            DurableFile.commit(
                    file(),
                    JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                            .strings(
                                    "tables",
                                    tables.stream()
                                            .map(TableName::value)
                                            .sorted()
                                            .toList())));
        } catch (IOException e) {
            LOG.debug("{} cannot be written", file(), e); // Then the engine is unlikely to create files.
        }
    }

    private Path file() {
        return data.own.resolve(NAME);
    }

    private Optional<Set<TableName>> readEarlier() {
        try {
            return JsonReader.object(Files.readAllBytes(file()), Integer.MAX_VALUE)
                    .optionalStrings("tables")
                    .map(names -> names.stream().map(TableName::new).collect(Collectors.toSet()));
        } catch (IOException | JsonFormatException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<Set<TableName>> found(List<Path> reserved) {
        return found.map(tables ->
                tables.stream().filter(table -> isFilledTable(table, reserved)).collect(Collectors.toSet()));
    }

    @Override
    public Set<TableName> filled(List<Path> reserved) throws IOException {
        return data.markerFiles().stream()
                .map(RestoreMarkerFile::table)
                .filter(table -> isFilledTable(table, reserved))
                .collect(Collectors.toSet());
    }

    /** Tells whether an entry is a table with files. Compares paths first, since the start must not wait for the volume of a backup root. */
    private boolean isFilledTable(TableName table, List<Path> reserved) {
        try {
            Path directory = data.directory(table).toAbsolutePath().normalize();
            return !table.value().equals(ReservedDirectories.LOST_AND_FOUND)
                    && reserved.stream()
                            .noneMatch(
                                    other -> other.startsWith(directory) || other.startsWith(data.realDirectory(table)))
                    && data.settings
                            .tables
                            .map(tables -> tables.test(table.value()))
                            .orElse(true)
                    && isFilled(directory);
        } catch (TableException | RuntimeException e) {
            return true; // The next backup reports it.
        }
    }

    /** Returns the entries that have files. An entry with a mount point is included without being read, since it may hold backups and hang. */
    private Set<TableName> withFiles() throws IOException {
        MountPoints mounts = MountPoints.read(data.settings.process);
        Set<TableName> tables = new HashSet<>();
        for (RestoreMarkerFile entry : data.markerFiles()) {
            if ((!data.settings.isOneTable
                            && mounts.find(data.realDirectory(entry.table())).isPresent())
                    || isFilled(entry.directory())) {
                tables.add(entry.table());
            }
        }
        return tables;
    }

    /** Tells whether an entry is a directory with files. A symbolic link does not count, since no backup has the files behind it. */
    private static boolean isFilled(Path entry) {
        return Files.isDirectory(entry, NOFOLLOW_LINKS) && hasFile(entry);
    }

    /** Hidden entries do not count, since {@code rm -r *} leaves them. */
    private static boolean hasFile(Path directory) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if (!name.startsWith(".")
                        && !name.equals(ReservedDirectories.LOST_AND_FOUND)
                        && !RunFiles.isName(name)
                        && (!Files.isDirectory(entry, NOFOLLOW_LINKS) || hasFile(entry))) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException e) {
            return true; // What cannot be read is not known to be gone.
        }
    }

    @Override
    public void forget() throws IOException {
        found = Optional.empty();
        try {
            if (Files.deleteIfExists(file())) {
                DurableFile.forceDirectory(data.own);
            }
        } catch (IOException e) {
            data.leftovers.report(file(), e);
            throw e; // The next start would read the file, so the caller must not count it as gone.
        }
    }
}
