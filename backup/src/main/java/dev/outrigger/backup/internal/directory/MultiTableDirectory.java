package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.store.NodePhrase;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A data directory in which each directory is a table. Knows which ones are not, and what a backup leaves out. Safe for use by many threads. */
final class MultiTableDirectory extends DataDirectory {

    /** How many characters of a directory's name its stand-in keeps. This many always make a valid table name. */
    private static final int STAND_IN_CHARACTERS = 24;

    private static final String ALLOW_WRITES =
            "Let the user of the process write to the data directory, and check that its volume is not"
                    + " mounted read-only";
    private static final String RENAME = NodePhrase.RENAME + ".";

    private final Path root;
    private final Path realRoot;
    private final ReservedDirectories reserved;

    /** The entry that {@link #hasTable} examines first. A job asks once for each table, and must not list all of them each time. */
    private volatile Optional<Path> lastFound = Optional.empty();

    static MultiTableDirectory open(DirectorySettings settings) throws IOException {
        DurableFile.createDirectories(settings.root);
        return new MultiTableDirectory(settings, settings.root.toRealPath());
    }

    /** Returns the data directory without creating anything on the disk. */
    static MultiTableDirectory find(DirectorySettings settings) {
        return new MultiTableDirectory(settings, ReservedDirectories.realPath(settings.root));
    }

    private MultiTableDirectory(DirectorySettings settings, Path realRoot) {
        super(settings, settings.root.resolve(OWN), realRoot.resolve(OWN));
        this.root = settings.root;
        this.realRoot = realRoot;
        this.reserved = new ReservedDirectories(root, realRoot);
    }

    @Override
    public void reserveFile(Path file) {
        reserved.addFile(file);
    }

    @Override
    public void reserve(String content, Path directory) throws IOException {
        reserved.add(content, directory);
        requireNotDeclared(directory);
    }

    @Override
    public Optional<TableName> tableAround(Path directory) throws IOException {
        for (String name : reserved.entriesAround(directory)) {
            if (!name.startsWith(".") && whyNoTable(name).isEmpty()) {
                return nameOf(root.resolve(name));
            }
        }
        return Optional.empty();
    }

    /** Fails if the host has declared a table that holds this directory. Ignores other reserved directories, which may be another node's. */
    private void requireNotDeclared(Path directory) throws IOException {
        if (settings.tables.isPresent()) {
            for (String name : reserved.entriesHolding(directory.toAbsolutePath())) {
                // A predicate that accepts all but a few names is not meant to declare lost+found a table.
                if (!name.equals(ReservedDirectories.LOST_AND_FOUND)
                        && settings.tables.get().test(name)) {
                    throw new IllegalArgumentException("tables: accepts " + quoted(name) + ", but "
                            + reserved.byName().get(name) + " (expected: a test that is false for this name)");
                }
            }
        }
    }

    /**
     * Lists the tables. A directory whose name is not a valid table name is listed under a stand-in name, so that only its own backup fails. A
     * reserved directory that also has data of the host is listed too, and fails likewise.
     */
    @Override
    List<TableName> tables() throws IOException {
        List<TableName> tables = new ArrayList<>();
        for (Path entry : FileTree.list(root)) {
            if (whyLeftOut(entry).isEmpty()
                    || dataLeftOut(String.valueOf(entry.getFileName())).isPresent()) {
                tables.add(nameOf(entry).orElseGet(() -> standIn(entry)));
            }
        }
        return tables;
    }

    @Override
    boolean hasTable(Predicate<TableName> counts) throws IOException {
        Optional<Path> known = lastFound;
        if (known.isPresent() && isTable(known.get(), counts)) {
            return true;
        }
        for (Path entry : FileTree.list(root)) {
            if (isTable(entry, counts)) {
                lastFound = Optional.of(entry);
                return true;
            }
        }
        return false;
    }

    private boolean isTable(Path entry, Predicate<TableName> counts) throws IOException {
        return nameOf(entry).map(counts::test).orElse(true) && whyLeftOut(entry).isEmpty();
    }

    /** Tells whether the directory of a table is gone. Fails if that of the library is gone too, as on a volume that is missing for now. */
    @Override
    boolean isDeleted(TableName table) throws IOException {
        boolean isGone = RunFiles.isMissingOrOnlyThem(directory(table));
        if (isGone && !Files.exists(own)) {
            throw new NoSuchFileException(own.toString());
        }
        return isGone;
    }

    /** Returns a file of the host in a directory that would be a table if it did not hold the state or backups. */
    private Optional<String> dataLeftOut(String name) throws IOException {
        return name.startsWith(".")
                        || settings.tables.filter(tables -> !tables.test(name)).isPresent()
                ? Optional.empty()
                : reserved.findOtherData(name, settings.excluded);
    }

    @Override
    boolean hasData(TableName table) throws IOException {
        if (exists(table)) {
            return true;
        }
        requireNoStandIn(table);
        requireNoDataLeftOut(table);
        return false;
    }

    /** Fails if a directory that is no table has data that the host expects in its backups. */
    private void requireNoDataLeftOut(TableName table) throws IOException {
        Optional<String> file = dataLeftOut(table.value());
        if (file.isPresent()) {
            throw new TableException("The directory " + quoted(table.value()) + " is not backed up, since "
                    + whyNoTable(table).orElseThrow() + ", but it has other data too, such as " + quoted(file.get())
                    + ". Move the state directory and the backups out of it."
                    + " If it is no table, the application's developer can leave it out with tables().");
        }
    }

    private Optional<String> whyLeftOut(Path entry) throws IOException {
        String name = String.valueOf(entry.getFileName());
        Optional<String> reason = whyNoTable(name);
        if (reason.isPresent()) {
            return reason;
        }
        if (name.startsWith(".")) {
            return Optional.of("no table has a dot at the start of its name");
        }
        if (RunFiles.areAllOf(entry)) {
            return Optional.of("the files of runFile belong to no table");
        }
        // A symbolic link counts as a table, so that its backup fails. It may lead to data, even on a missing volume.
        return Files.isDirectory(entry) || (Files.isSymbolicLink(entry) && !Files.exists(entry))
                ? Optional.empty()
                : Optional.of("only directories are tables; move a file into one to back it up");
    }

    @Override
    public Optional<String> whyNoTable(TableName table) throws IOException {
        return whyNoTable(table.value());
    }

    private Optional<String> whyNoTable(String name) throws IOException {
        return Optional.ofNullable(reserved.byName().get(name))
                .or(() -> settings.tables
                        .filter(tables -> !tables.test(name))
                        .map(tables -> "the setting tables leaves it out"));
    }

    private static Optional<TableName> nameOf(Path entry) {
        try {
            return Optional.ofNullable(entry.getFileName())
                    .filter(FileNamesText::isExact)
                    .map(name -> new TableName(name.toString()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static TableName standIn(Path entry) {
        String name = String.valueOf(entry.getFileName()).replaceAll("[^ -~]", "?");
        return new TableName(name.substring(0, Math.min(STAND_IN_CHARACTERS, name.length())) + "~"
                + Integer.toHexString(entry.getFileName().hashCode()));
    }

    /** Fails if the name of a missing table is the stand-in for a directory with an invalid name. */
    private void requireNoStandIn(TableName table) throws IOException {
        if (!table.value().contains("~")) {
            return;
        }
        for (Path entry : FileTree.list(root)) {
            if (nameOf(entry).isEmpty() && standIn(entry).equals(table)) {
                throw new TableException("The directory " + quoted(String.valueOf(entry.getFileName()))
                        + " cannot be backed up, since its name "
                        + (FileNamesText.isExact(root.relativize(entry))
                                ? "is too long for a table. Rename it to at most 96 characters; each byte other than a"
                                        + " letter, a digit, '.', '_' or '-' counts as three."
                                : "is not valid in the locale of this process. " + TableException.USE_UTF_8
                                        + ", or rename the directory if its name is not UTF-8."));
            }
        }
    }

    @Override
    boolean exists(TableName table) throws IOException {
        return whyNoDirectory(table).isEmpty()
                && whyNoTable(table).isEmpty()
                && Files.exists(root.resolve(table.value()), NOFOLLOW_LINKS)
                && !RunFiles.areAllOf(root.resolve(table.value()));
    }

    @Override
    Path directory(TableName table) throws TableException {
        Optional<String> reason = whyNoDirectory(table);
        if (reason.isPresent()) {
            throw new TableException(reason.get());
        }
        return root.resolve(table.value());
    }

    @Override
    Path realDirectory(TableName table) {
        return realRoot.resolve(table.value());
    }

    private Optional<String> whyNoDirectory(TableName table) {
        String name = table.value();
        try {
            Path directory = root.resolve(name);
            return !name.startsWith(".")
                            && root.equals(directory.getParent())
                            && name.equals(String.valueOf(directory.getFileName()))
                    ? Optional.empty()
                    : Optional.of("This node cannot have a table " + quoted(name)
                            + ", since each table is a directory. " + NodePhrase.USE_PLAIN_NAME + ".");
        } catch (InvalidPathException e) {
            return Optional.of("The name of table " + quoted(name)
                    + " is not valid for a directory in the locale of this process. " + TableException.USE_UTF_8
                    + NodePhrase.OR_RENAME + ".");
        }
    }

    @Override
    Optional<String> whyNotReplaceable(TableName table) throws IOException {
        Optional<String> malformed = whyNoDirectory(table);
        if (malformed.isPresent()) {
            return malformed;
        }
        Optional<String> reason = whyNoTable(table);
        if (reason.isEmpty() && Files.isRegularFile(directory(table), NOFOLLOW_LINKS)) {
            reason = Optional.of("it is a file");
        }
        return reason.isPresent()
                ? reason.map(why -> describeTaken(table, why))
                : renameRules().check(table, realDirectory(table)).map(RestoreObstacle::describe);
    }

    @Override
    List<RestoreObstacle> obstaclesOnDisk() throws IOException {
        RenamePermissionCheck rules = renameRules();
        List<RestoreObstacle> obstacles = new ArrayList<>();
        for (Path entry : FileTree.list(realRoot)) {
            Optional<TableName> table =
                    nameOf(entry).filter(name -> whyNoDirectory(name).isEmpty());
            Optional<RestoreObstacle> obstacle = table.isPresent() ? rules.check(table.get(), entry) : Optional.empty();
            // In this order, since the second test calls the host and touches the volumes of the backups.
            if (obstacle.isPresent() && whyLeftOut(entry).isEmpty()) {
                obstacles.add(obstacle.get());
            }
        }
        if (obstacles.isEmpty()
                && !RenamePermissionCheck.mayChange(root)
                && Files.exists(root)) { // A new disk has no table yet.
            obstacles.add(new RestoreObstacle("The process may not change the data directory", ALLOW_WRITES));
        }
        return obstacles;
    }

    /** @param why a clause, such as "it holds backups" */
    static String describeTaken(TableName table, String why) {
        return "A restore may not replace " + quoted(table.value()) + " in the data directory, which is no table: "
                + why + ". " + RENAME;
    }

    private RenamePermissionCheck renameRules() throws IOException {
        return RenamePermissionCheck.read(
                settings.process,
                realOwn,
                "Use one volume for the whole data directory" + NodePhrase.RENAME_MEANWHILE,
                ALLOW_WRITES);
    }

    @Override
    public List<String> warnings() throws IOException {
        Map<String, FileNamesText> byReason = new LinkedHashMap<>();
        for (Path entry : FileTree.list(root)) {
            String name = String.valueOf(entry.getFileName());
            if (!name.equals(OWN)) {
                whyLeftOut(entry)
                        .ifPresent(reason -> byReason.computeIfAbsent(reason, first -> new FileNamesText())
                                .add(name));
            }
        }
        return byReason.entrySet().stream()
                .map(entry ->
                        "The backup leaves out " + entry.getValue() + " in the data directory: " + entry.getKey() + ".")
                .toList();
    }
}
