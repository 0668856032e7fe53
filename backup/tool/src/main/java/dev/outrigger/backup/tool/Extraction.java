package dev.outrigger.backup.tool;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.host.DirectoryMetadata;
import dev.outrigger.backup.internal.host.StagedTableAttributes;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.internal.operation.verify.PartReceiver;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileModes;
import dev.outrigger.internal.file.FileTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes parts of a backup into a directory, so that nothing incomplete looks whole, wherever the process ends.
 *
 * <pre>
 *   EXTRACTION~incomplete               written first, and removed last
 *   orders~incomplete/3~incomplete/…    a shard that is being written
 *   orders~incomplete/3/…               it is verified and on the disk
 *   orders/3/…                          so are all chosen parts of the table
 * </pre>
 *
 * <p>A table is private while it is incomplete, since its files get their modes last.
 *
 * <p>Directories are named by the encoded name of a table and the number of a shard. Neither can contain a slash or a {@code ~}, or begin
 * with a dot. Safe for use by many threads.
 */
final class Extraction implements PartReceiver, AutoCloseable {

    private static final String INCOMPLETE = "~incomplete";
    private static final String MARKER = "EXTRACTION" + INCOMPLETE;
    private static final String METADATA = "metadata.json";

    private final Path directory;
    private final List<BackupPart> parts;
    private final Optional<String> file;
    private final Output output;
    private final FileModes modes;

    // Guarded by this.
    private final Map<TableName, Integer> missingParts = new HashMap<>();
    private final Map<TableName, PrivateDirectory> begunTables = new HashMap<>();
    private final Set<Path> begunShards = new HashSet<>();
    private final Map<TableName, TableDescription> descriptions = new HashMap<>();
    private int wholeShards;
    private boolean complete;

    private volatile boolean fileFound;

    private Extraction(Path directory, List<BackupPart> parts, Optional<String> file, Output output, FileModes modes) {
        this.directory = directory;
        this.modes = modes;
        this.parts = parts;
        this.file = file;
        this.output = output;
        parts.forEach(part -> missingParts.merge(part.table().name(), 1, Integer::sum));
    }

    /** Refuses a directory that is not empty, or is inside the location, even through a link. Writes nothing. */
    static void requireUsable(Path directory, Location location) throws IOException {
        String name = "The directory " + PathArguments.show(directory) + " (--to)";
        Path existing = PathArguments.existingAround(directory);
        if (!Files.isDirectory(existing)) {
            throw new ToolException(
                    ExitCode.USAGE,
                    PathArguments.show(existing) + " is no directory. Give an empty or new directory in --to.");
        }
        requireOutside(directory, existing, location);
        if (Files.exists(directory.resolve(MARKER))) {
            throw new ToolException(
                    ExitCode.USAGE,
                    name
                            + " has an extraction that runs or is incomplete. Wait for it, or give an empty or new directory.");
        }
        if (Files.exists(directory) && !isEmpty(directory)) {
            throw new ToolException(ExitCode.USAGE, name + " is not empty. Give an empty or new directory.");
        }
    }

    /**
     * Refuses a directory that is inside the location, even through a link.
     *
     * @param existing the directory, or its nearest ancestor that exists
     */
    static void requireOutside(Path directory, Path existing, Location location) throws IOException {
        // A restore can be finished while its location is gone.
        if (location instanceof FileLocation source && Files.exists(source.directory())) {
            for (Path above = existing.toRealPath(); above != null; above = above.getParent()) {
                if (Files.isSameFile(above, source.directory())) {
                    throw new ToolException(
                            ExitCode.USAGE,
                            "The directory " + PathArguments.show(directory)
                                    + " (--to) is in the location of the backups, to which the tool never writes. Give a directory elsewhere.");
                }
            }
        }
    }

    /** A disk that was just formatted counts as empty. */
    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.allMatch(entry -> entry.endsWith("lost+found"));
        }
    }

    /**
     * Creates the directory and the marker, which also keeps a second process out.
     *
     * @param file if present, only this file is written, and there must be exactly one part
     */
    static Extraction begin(Path directory, List<BackupPart> parts, Optional<String> file, Output output)
            throws IOException {
        DurableFile.createDirectories(directory);
        Files.createFile(directory.resolve(MARKER));
        DurableFile.forceDirectory(directory);
        return new Extraction(
                directory, parts, file, output, FileModes.inShared(directory).readOnly());
    }

    @Override
    public void metadata(TableMetadata metadata) throws IOException {
        // Metadata with file modes is kept private, because it can name the files of a private directory.
        boolean hasModes =
                DirectoryMetadata.of(metadata.description()).directoryModes().isPresent();
        DurableFile.write(
                beginTable(metadata.name()).resolve(METADATA), metadata.encode(), hasModes ? FileModes.PRIVATE : modes);
        describe(metadata);
    }

    /** Keeps the description of a table, which lists its empty directories and modes, until its shard is there. */
    synchronized void describe(TableMetadata metadata) {
        descriptions.put(metadata.name(), metadata.description());
    }

    /** Tells whether a table can be one of {@code DirectoryTables}. Only those list empty directories and modes in their metadata. */
    static boolean canBeDirectory(ManifestTable table) {
        return table.shardIds().equals(Set.of(0));
    }

    @Override
    public synchronized ArchiveDestination destination(BackupPart shard) throws IOException {
        beginTable(shard.table().name());
        Path staged = modes.createDirectory(shardDirectory(shard, INCOMPLETE));
        begunShards.add(staged);
        ArchiveDestination all = ArchiveDestination.directory(staged);
        return file.isEmpty()
                ? all
                : all.filtered((path, bytes) -> {
                            fileFound = true;
                            return true;
                        })
                        .only(Set.of(file.get()));
    }

    private synchronized Path beginTable(TableName table) throws IOException {
        Path staged = tableDirectory(table, INCOMPLETE);
        if (!begunTables.containsKey(table)) {
            begunTables.put(table, PrivateDirectory.create(staged, modes));
        }
        return staged;
    }

    @Override
    public synchronized void ended(BackupPart part, Optional<DamagedFile> damage) throws IOException {
        if (damage.isPresent() || file.isPresent()) {
            return;
        }
        if (part.shard().isPresent()) {
            Files.move(shardDirectory(part, INCOMPLETE), shardDirectory(part, ""));
            begunShards.remove(shardDirectory(part, INCOMPLETE));
            wholeShards++;
        }
        TableName table = part.table().name();
        if (missingParts.getOrDefault(table, 0) == 1) {
            completeTable(part.table());
        }
        missingParts.merge(table, -1, Integer::sum);
    }

    private void completeTable(ManifestTable table) throws IOException {
        Path staged = tableDirectory(table.name(), INCOMPLETE);
        if (completeShard(table, staged.resolve("0"))) {
            requireNonNull(begunTables.get(table.name())).share();
        }
        DurableFile.forceDirectory(staged);
        Files.move(staged, tableDirectory(table.name(), ""));
    }

    /** Adds empty directories and modes. Returns false if it is unknown which files are private, or they could not be made so. */
    private boolean completeShard(ManifestTable table, Path shard) throws IOException {
        TableDescription description = descriptions.remove(table.name());
        if (!canBeDirectory(table)) {
            return true;
        }
        if (description == null) {
            return false;
        }
        long refused = StagedTableAttributes.complete(description, shard);
        if (refused > 0) {
            output.note("The file system refuses to set the modes of " + DisplayFormats.count(refused, "file")
                    + " of table " + table.name()
                    + ". Check who may read them, or extract to a file system with POSIX modes.");
        }
        return refused == 0;
    }

    /** Removes the marker and reports the result. Called when all parts were found intact. */
    synchronized void complete() throws IOException {
        if (file.isPresent()) {
            deliverFile(file.get());
        }
        DurableFile.forceDirectory(directory);
        Files.delete(directory.resolve(MARKER));
        DurableFile.forceDirectory(directory);
        complete = true;
        if (file.isEmpty()) {
            long files = parts.stream()
                    .flatMap(part -> part.shard().stream())
                    .mapToLong(ManifestShard::entries)
                    .sum();
            output.fields(json -> json.field("files", files));
            output.line("Extracted and verified " + DisplayFormats.count(files, "file") + " of "
                    + DisplayFormats.count(wholeShards, "shard") + ":");
            tables().forEach(table -> output.line("  " + whereFilesAre(table)));
        }
    }

    /** Names the directory of a single shard, since that is the one to give to an engine. */
    private String whereFilesAre(TableName table) {
        List<ManifestShard> shards = parts.stream()
                .filter(part -> part.table().name().equals(table))
                .flatMap(part -> part.shard().stream())
                .toList();
        String path = PathArguments.show(tableDirectory(table, ""));
        return shards.size() == 1
                ? path + File.separator + shards.get(0).id()
                : path + (shards.isEmpty() ? "" : " (with a subdirectory for each shard)");
    }

    private void deliverFile(String path) throws IOException {
        if (!fileFound) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    "The shard has no file '" + path + "'. Give --file a path as 'show --files' lists it.");
        }
        BackupPart shard = parts.get(0);
        Path root = shardDirectory(shard, INCOMPLETE);
        Path staged = root.resolve(path);
        if (!completeShard(shard.table(), root) || PrivateDirectory.hides(root, staged)) {
            PrivateDirectory.closeToGroup(staged);
        }
        Path delivered = Files.move(staged, directory.resolve(staged.getFileName()));
        FileTree.delete(tableDirectory(shard.table().name(), INCOMPLETE));
        output.fields(json -> json.field("files", 1).field("file", PathArguments.show(delivered)));
        output.line("Extracted and verified " + PathArguments.show(delivered));
    }

    /** After a failure, removes what is not verified. If no shard is whole, removes all, so that the same command can run again. */
    @Override
    public synchronized void close() throws IOException {
        if (complete) {
            return;
        }
        if (wholeShards == 0) {
            for (TableName table : begunTables.keySet()) {
                FileTree.delete(tableDirectory(table, isWhole(table) ? "" : INCOMPLETE));
            }
            Files.deleteIfExists(directory.resolve(MARKER));
            output.note("Nothing was extracted.");
            return;
        }
        output.note("The extraction is incomplete: " + PathArguments.show(directory) + " has "
                + DisplayFormats.count(wholeShards, "verified shard")
                + ". Tables that lack something have " + INCOMPLETE + " in their names, or are missing: "
                + DisplayFormats.names(
                        tables().stream().filter(table -> !isWhole(table)).toList(), DisplayFormats.MAX_NAMES)
                + ".");
        for (Path shard : begunShards) {
            FileTree.delete(shard);
        }
    }

    private boolean isWhole(TableName table) {
        return missingParts.getOrDefault(table, 0) == 0;
    }

    private List<TableName> tables() {
        return parts.stream()
                .map(BackupPart::table)
                .map(ManifestTable::name)
                .distinct()
                .toList();
    }

    private Path tableDirectory(TableName table, String suffix) {
        return directory.resolve(table.encoded() + suffix);
    }

    private Path shardDirectory(BackupPart part, String suffix) {
        return tableDirectory(part.table().name(), INCOMPLETE)
                .resolve(part.shard().orElseThrow().id() + suffix);
    }
}
