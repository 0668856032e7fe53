package dev.outrigger.backup.internal.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.file.FileModes;
import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Replaces the directory of a table by a staged one. Between the two renames the table is missing. So a file in the directory of the restore
 * says that the swap has begun, and is renamed when it is complete. Each step is on the disk before the next one starts.
 *
 * <pre>
 *   file         TABLE    shard-0    replaced
 *   exchanging   old      new                     ┐
 *   exchanging            new        old          │ after a crash, recover() puts the old table back
 *   exchanging   new                 old          ┘
 *   done         new                 old          the restored table stays
 * </pre>
 *
 * <p>The staged table contains a file with the id of its restore, which moves with it. By this file a table in place is recognized, even
 * after the directory of the restore was deleted.
 *
 * <p>The host does not use the table meanwhile. Used by one thread at a time.
 */
final class TableDirectorySwap {

    /** The name of the file in a restored table that contains the id of the restore. */
    static final String ORIGIN = ToolRestore.FILE;

    /** The name of the old table in the directory of the restore. */
    static final String REPLACED = "replaced";

    private static final String EXCHANGING = "exchanging";

    private final RestoreId restore;
    private final Path table;
    private final Path staged;
    private final Path replaced;
    private final Path exchanging;
    private final Path done;
    private final StepListener listener;

    /**
     * @param table the directory of the table
     * @param staging the directory of the restore for this table
     */
    TableDirectorySwap(RestoreId restore, Path table, Path staging, StepListener listener) {
        this.restore = restore;
        this.table = table;
        this.staged = staging.resolve("shard-0");
        this.replaced = staging.resolve(REPLACED);
        this.exchanging = staging.resolve(EXCHANGING);
        this.done = staging.resolve("done");
        this.listener = listener;
    }

    /** Called before each change of the file system. */
    @FunctionalInterface
    interface StepListener {

        StepListener NONE = step -> {};

        void before(String step);
    }

    /** Tells whether the directory of a restore has a swap that has begun and is not complete. */
    static boolean hasBegun(Path staging) {
        return Files.exists(staging.resolve(EXCHANGING), NOFOLLOW_LINKS);
    }

    /** Tells whether the table in place is the restored one. */
    boolean isInPlace() throws IOException {
        Path origin = table.resolve(ORIGIN);
        try {
            return Files.isRegularFile(origin, NOFOLLOW_LINKS)
                    && ToolRestore.restoreIn(Files.readString(origin, UTF_8)).equals(restore.value());
        } catch (IOException e) {
            throw FileFailures.at(origin, e);
        }
    }

    /** Tells whether this restore has replaced the table, even if the new table was replaced or dropped since. */
    boolean isDone() throws IOException {
        return Files.exists(done, NOFOLLOW_LINKS) || isInPlace();
    }

    /** Tells whether somebody has created the table anew between the two renames. */
    boolean hasIntruder() throws IOException {
        return Files.exists(replaced, NOFOLLOW_LINKS)
                && Files.exists(staged, NOFOLLOW_LINKS)
                && Files.exists(table, NOFOLLOW_LINKS);
    }

    /** Returns where the old table is after {@link #run}. It does not exist if there was none. */
    Path replaced() {
        return replaced;
    }

    /**
     * Replaces the table.
     *
     * @param movesOld if not, a table that is there stays, and the swap fails. A directory with only {@link RunFiles} is no table
     * @throws IOException if this failed; {@link #recover} puts the old table back
     */
    void run(boolean movesOld) throws IOException {
        write(exchanging, "");
        write(staged.resolve(ORIGIN), restore.value());
        if (Files.exists(table, NOFOLLOW_LINKS) && (movesOld || RunFiles.areAllOf(table))) {
            move(table, replaced);
        }
        move(staged, table);
        move(exchanging, done);
    }

    /** Puts the old table back after {@link #run}, also if that has failed. */
    void undo() throws IOException {
        if (Files.exists(done, NOFOLLOW_LINKS)) {
            move(done, exchanging);
        }
        recover();
    }

    /**
     * Puts the old table back if a swap has begun and is not complete.
     *
     * @throws FileAlreadyExistsException if somebody has created a new table in its place; both remain
     */
    void recover() throws IOException {
        if (Files.notExists(exchanging, NOFOLLOW_LINKS)) {
            return;
        }
        if (isInPlace()) {
            move(table, staged);
        }
        if (Files.exists(replaced, NOFOLLOW_LINKS)) {
            if (RunFiles.areAllOf(table)) { // The sidecar has started first.
                RunFiles.move(table, replaced);
            }
            if (Files.isDirectory(table, NOFOLLOW_LINKS) && FileTree.list(table).isEmpty()) {
                delete(table); // Start scripts create the directory if it is missing.
            }
            if (Files.exists(table, NOFOLLOW_LINKS)) {
                throw new FileAlreadyExistsException(
                        table.toString(),
                        replaced.toString(),
                        "A restore was interrupted after it had moved the table to the second path, and a new"
                                + " table has appeared at the first. Move the new one away and start again, which puts the"
                                + " old table back. The application must create no table before it opens DirectoryTables.");
            }
            move(replaced, table);
        }
        delete(staged.resolve(ORIGIN)); // The library counts the staged files.
        delete(exchanging);
    }

    private void write(Path file, String content) throws IOException {
        listener.before("write " + file.getFileName());
        DurableFile.write(file, content.getBytes(UTF_8), FileModes.inStaged(parent(file)));
        DurableFile.forceDirectory(parent(file));
    }

    private void move(Path from, Path to) throws IOException {
        listener.before("move " + from.getFileName() + " to " + to.getFileName());
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        DurableFile.forceDirectory(parent(to));
        DurableFile.forceDirectory(parent(from));
    }

    private void delete(Path file) throws IOException {
        if (Files.exists(file, NOFOLLOW_LINKS)) {
            listener.before("delete " + file.getFileName());
            Files.delete(file);
            DurableFile.forceDirectory(parent(file));
        }
    }

    private static Path parent(Path file) {
        return file.resolveSibling("");
    }
}
