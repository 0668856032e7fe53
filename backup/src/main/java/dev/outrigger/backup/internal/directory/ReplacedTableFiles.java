package dev.outrigger.backup.internal.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.ReplacedTables.Copy;
import dev.outrigger.backup.internal.host.SetAsideDirectory;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores the copies of replaced tables. Their names are a stored format, and say all that is known of them, so each change is one rename.
 *
 * <pre>
 *   set-aside/TABLE.replaced/NUMBER.TIME.RESTORE            a whole copy
 *   set-aside/TABLE.replaced/NUMBER.TIME.RESTORE.removed    what is left of a copy that was given up
 * </pre>
 *
 * <p>The number orders the copies of all tables, whatever the clock has done. All other entries belong to the operator: the names that the
 * tool uses have no dot. Safe for use by many threads.
 */
final class ReplacedTableFiles {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final String OF_TABLE = ".replaced";
    private static final String REMOVED = ".removed";
    private static final Pattern NAME =
            Pattern.compile("(\\d{1,18})\\.(\\d{8}T\\d{6}Z)\\.([A-Za-z0-9-]{1,64})(\\.removed)?");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path root;
    private final TableDirectorySwap.StepListener listener;

    /** The highest number in use, or 0 if none is known. Guarded by this. */
    private long lastNumber;

    /** @param isWhole false if the copy was given up */
    record Entry(Copy copy, long number, RestoreId restore, boolean isWhole) {}

    /** @param own the directory of the library */
    ReplacedTableFiles(Path own, TableDirectorySwap.StepListener listener) {
        this.root = SetAsideDirectory.in(own);
        this.listener = listener;
    }

    Path directoryOf(TableName table) {
        return root.resolve(table.encoded() + OF_TABLE);
    }

    /** Returns the entries of all tables, the newest first. */
    List<Entry> list() {
        List<Entry> entries = new ArrayList<>();
        for (Path directory : listOrNone(root)) {
            tableOf(String.valueOf(directory.getFileName())).ifPresent(table -> entries.addAll(list(table)));
        }
        return newestFirst(entries);
    }

    /** Returns the entries of a table, the newest first. */
    List<Entry> list(TableName table) {
        return newestFirst(listOrNone(directoryOf(table)).stream()
                .flatMap(path -> entryOf(table, path).stream())
                .toList());
    }

    private static List<Entry> newestFirst(List<Entry> entries) {
        return entries.stream()
                .sorted(Comparator.comparingLong(Entry::number).reversed())
                .toList();
    }

    private static List<Path> listOrNone(Path directory) {
        try {
            return Files.isDirectory(directory) ? FileTree.list(directory) : List.of();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("{} cannot be listed", directory, e);
            return List.of();
        }
    }

    private static Optional<TableName> tableOf(String name) {
        try {
            return Optional.of(name)
                    .filter(whole -> whole.endsWith(OF_TABLE))
                    .map(whole -> whole.substring(0, whole.length() - OF_TABLE.length()))
                    .map(encoded -> new TableName(URLDecoder.decode(encoded, UTF_8)))
                    .filter(table -> name.equals(table.encoded() + OF_TABLE));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<Entry> entryOf(TableName table, Path path) {
        Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
        if (!name.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Entry(
                    new Copy(table, path, TIME.parse(name.group(2), Instant::from)),
                    Long.parseLong(name.group(1)),
                    new RestoreId(name.group(3)),
                    name.group(4) == null));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Makes a directory the newest copy of a table, and returns its new path. */
    synchronized Path add(Path replaced, TableName table, RestoreId restore, Instant time) throws IOException {
        // Lists all tables only once, since a restore can replace thousands.
        List<Entry> known = lastNumber == 0 ? list() : list(table);
        lastNumber = Math.max(lastNumber, known.isEmpty() ? 0 : known.get(0).number()) + 1;
        Path copy = directoryOf(table).resolve(lastNumber + "." + TIME.format(time) + "." + restore.value());
        listener.before("set the replaced table aside");
        SetAsideDirectory.move(replaced, copy);
        return copy;
    }

    /** Gives a copy up, and returns what is left to {@link #delete}. The rename needs no new directory, so it works on a full disk. */
    Path giveUp(Copy copy) throws IOException {
        listener.before("give up a copy");
        Path remains = copy.directory().resolveSibling(copy.directory().getFileName() + REMOVED);
        return Files.move(copy.directory(), remains, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes what is left of a copy, and the directory of its table with the last one. Called by one thread at a time. */
    void delete(Path remains) throws IOException {
        Path parent = remains.resolveSibling("");
        DurableFile.forceDirectory(parent); // A part of a copy must never come back under the name of a whole one.
        deleteTree(remains);
        synchronized (this) {
            try {
                Files.deleteIfExists(parent);
            } catch (DirectoryNotEmptyException e) {
                // The table has other copies.
            }
        }
    }

    /** Unlike {@link FileTree#delete}, ends at an interrupt, and frees all that it can if a file must stay. */
    private void deleteTree(Path path) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted while deleting " + path);
        }
        Optional<IOException> failure = Optional.empty();
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
            if (!Files.isWritable(path)) {
                path.toFile().setWritable(true); // Only root can empty a read-only directory.
            }
            for (Path entry : FileTree.list(path)) {
                try {
                    deleteTree(entry);
                } catch (InterruptedIOException e) {
                    throw e;
                } catch (IOException e) {
                    failure = failure.or(() -> Optional.of(e));
                }
            }
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        listener.before("delete " + path.getFileName());
        Files.deleteIfExists(path);
    }
}
