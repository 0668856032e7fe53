package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.host.ClosedTables;
import dev.outrigger.backup.internal.host.FilesAtStart;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.internal.host.RestoreMarkerFile;
import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.host.UnixFileAttributes;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.file.FileTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Knows where the tables of the host and the files of the library are. Safe for use by many threads. */
abstract sealed class DataDirectory implements TableLayout permits MultiTableDirectory, SingleTableDirectory {

    /** The name of the directory of the library within the data directory. */
    static final String OWN = ".outrigger";

    /** Without inodes, a snapshot cannot tell a link from a copy, nor which files the engine still changes. */
    private static final RestoreObstacle NOT_UNIX = new RestoreObstacle(
            "Tables in directories can be neither backed up nor restored on Windows, since that needs the inodes and file modes of Unix",
            "Run the node on Linux. To get the files of a backup here, use extract of the backup tool");

    final DirectorySettings settings;

    /** The directory of the library, on the file system of the tables. */
    final Path own;

    final Path realOwn;
    final StagingDirectory staging;
    final TableActions actions;
    final TableReopener reopening;
    final UnclosedFileCheck unclosed;
    final ReplacedTableCopies replaced;
    final Leftovers leftovers = new Leftovers();
    final StartupFileScan startupScan = new StartupFileScan(this);

    private final HardLinkFinder hardLinks = new HardLinkFinder();

    DataDirectory(DirectorySettings settings, Path own, Path realOwn) {
        this.settings = settings;
        this.own = own;
        this.realOwn = realOwn;
        this.staging = new StagingDirectory(own.resolve("restores"));
        this.actions = new TableActions(settings, this);
        this.reopening = new TableReopener(settings, this);
        this.unclosed = new UnclosedFileCheck(settings, this);
        this.replaced = new ReplacedTableCopies(this);
    }

    abstract List<TableName> tables() throws IOException;

    /** Tells whether a table exists whose name passes a test. */
    abstract boolean hasTable(Predicate<TableName> counts) throws IOException;

    abstract boolean exists(TableName table) throws IOException;

    /** Tells whether there is data to back up under this name. Fails if there is data that no snapshot can include. */
    abstract boolean hasData(TableName table) throws IOException;

    /** Tells whether the host has dropped a table by deleting its directory. */
    abstract boolean isDeleted(TableName table) throws IOException;

    /** Returns the directory of a table, which may not exist. */
    abstract Path directory(TableName table) throws TableException;

    /** Returns the real path of a table's directory, as it appears in the system's lists of open files and mounts. */
    abstract Path realDirectory(TableName table);

    /** Returns the obstacles to a restore that can be found without closing a table. */
    abstract List<RestoreObstacle> obstaclesOnDisk() throws IOException;

    /** Returns why a restore cannot replace a table. Assumes that the operating system supports restores. */
    abstract Optional<String> whyNotReplaceable(TableName table) throws IOException;

    /** Tells whether this operating system supports snapshots and restores. The host can run even if it does not. */
    final boolean isSupportedSystem() {
        return UnixFileAttributes.isSupported(own);
    }

    final void requireSupportedSystem() throws TableException {
        if (!isSupportedSystem()) {
            throw new TableException(NOT_UNIX.describe());
        }
    }

    /** Returns a directory that exists on the file system of the tables. */
    final Path volume() {
        return own.resolveSibling("");
    }

    @Override
    public final Optional<String> whyNotRestorable(TableName table) throws IOException {
        return isSupportedSystem() ? whyNotReplaceable(table) : Optional.of(NOT_UNIX.describe());
    }

    @Override
    public final List<RestoreObstacle> obstacles() throws IOException {
        if (!isSupportedSystem()) {
            return List.of(NOT_UNIX);
        }
        return Stream.concat(obstaclesOnDisk().stream(), unclosed.obstacles().stream())
                .toList();
    }

    @Override
    public final Set<Long> touchedFiles(TableName table) {
        return TouchedFiles.of(this, table);
    }

    /** Returns the directory for the links and copies of snapshots. It may not exist. */
    final Path temporary() {
        return own.resolve("temporary");
    }

    @Override
    public final List<RestoreMarkerFile> markerFiles() throws IOException {
        List<RestoreMarkerFile> files = new ArrayList<>();
        if (settings.isOneTable) {
            for (TableName table : tables()) {
                files.add(new RestoreMarkerFile(table, directory(table)));
            }
            return files;
        }
        for (Path entry : FileTree.list(settings.root)) {
            try {
                TableName table = new TableName(String.valueOf(entry.getFileName()));
                files.add(new RestoreMarkerFile(table, directory(table)));
            } catch (IllegalArgumentException | TableException e) {
                // No restore makes an entry with this name.
            }
        }
        return files;
    }

    @Override
    public List<Path> dataDirectories() {
        return List.of(settings.root);
    }

    @Override
    public List<FilesAtStart> filesAtStart() {
        return List.of(startupScan);
    }

    @Override
    public List<ClosedTables> closedTables() {
        return List.of(reopening);
    }

    @Override
    public boolean shareMoment(TableName one, TableName other) {
        return settings.writeLock
                .filter(locks -> settings.checkpoint.isEmpty())
                .filter(locks -> locks.apply(one).equals(locks.apply(other)))
                .isPresent();
    }

    @Override
    public List<BackupWarning> warnings(TableSnapshot snapshot) throws IOException {
        List<BackupWarning> warnings = new ArrayList<>();
        if (snapshot instanceof DirectorySnapshot taken) {
            whyNotRestorable(taken.table().name).map(BackupWarning::of).ifPresent(warnings::add);
            Optional<HardLinkFinder.Copies> copies = hardLinks.find(taken.table(), taken.linkedFiles());
            whyTooLarge(
                            taken,
                            copies.map(HardLinkFinder.Copies::bytesWithinTable).orElse(0L))
                    .ifPresent(warnings::add);
            copies.ifPresent(found -> warnings.add(describe(taken.table().name, found)));
            taken.warnings().forEach(text -> warnings.add(BackupWarning.of(text)));
        }
        return warnings;
    }

    private Optional<BackupWarning> whyTooLarge(DirectorySnapshot taken, long copiedBytes) {
        long bytes = taken.files().stream().mapToLong(ShardFile::bytes).sum();
        long volume = new File(volume().toString()).getTotalSpace();
        if (volume == 0 || bytes <= volume) {
            return Optional.empty();
        }
        // If hard links do not explain why the files fit now, they are sparse or the file system compresses them.
        String cause = bytes - copiedBytes > volume
                ? "at their full length, with their holes"
                : "with a copy for each hard link";
        return Optional.of(BackupWarning.Kind.LARGER_THAN_VOLUME.about(
                taken.table().name,
                "its files have " + bytes + " bytes " + cause + ", and this volume has " + volume
                        + ". Enlarge the volume, or restore on a node with a larger one"));
    }

    private static BackupWarning describe(TableName table, HardLinkFinder.Copies copies) {
        return BackupWarning.Kind.HARD_LINKS.about(
                table,
                "for example, " + copies.example() + ". The copies need at least " + copies.bytes()
                        + " bytes more than the links. Keep that much space free. If the engine can do without the further names,"
                        + " as with its own snapshots, remove them or leave them out with "
                        + (copies.bytesWithinTable() == copies.bytes() ? "excluded()" : "excluded() or tables()"));
    }

    @Override
    public List<ReplacedTables> replacedTables() {
        return List.of(replaced);
    }
}
