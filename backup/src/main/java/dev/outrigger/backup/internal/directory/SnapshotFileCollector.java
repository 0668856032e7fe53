package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;

import dev.outrigger.backup.internal.disk.OpenFiles.Use;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.internal.file.FileFailures;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Takes the files of a table while the host does not write. The first rule that applies decides:
 *
 * <pre>
 *   empty                                         not opened
 *   locked                                        copied while the table is closed
 *   open for writing, and not append-only         copied while the table is closed
 *   named by changedInPlace                       copied; while the table is closed if the system does not tell what is open
 *   named by appendOnly                           linked
 *   mapped for writing                            copied
 *   open for appending                            linked
 *   changed recently                              copied
 *   any other                                     linked
 * </pre>
 *
 * <p>A file is also copied if it cannot be linked, or if the last snapshot was stale and the file is not immutable and unchanged. Used
 * by one thread, once.
 */
final class SnapshotFileCollector extends TableFileVisitor {

    final SnapshotAttributes collected;

    private final DirectorySettings settings;
    private final LiveTable table;
    private final SnapshotLinkDirectory links;
    private final SnapshotContext moment;
    private final ChangedLinkedFiles stale;
    private final boolean isClosed;
    private final List<ShardFile> files = new ArrayList<>();
    private final List<LiveFile> toCopy = new ArrayList<>();
    private final List<Path> copies = new ArrayList<>();

    SnapshotFileCollector(
            DirectorySettings settings,
            LiveTable table,
            SnapshotLinkDirectory links,
            SnapshotContext moment,
            ChangedLinkedFiles stale,
            boolean isClosed) {
        super(table.directory, settings);
        this.collected = new SnapshotAttributes(links);
        this.settings = settings;
        this.table = table;
        this.links = links;
        this.moment = moment;
        this.stale = stale;
        this.isClosed = isClosed;
    }

    /** @throws TableInUseException if the table is open, and must be closed */
    List<ShardFile> take() throws IOException {
        walk();
        requireSpace();
        try {
            for (LiveFile file : toCopy) {
                copy(file);
            }
            for (int i = 0; i < toCopy.size(); i++) {
                requireUnchanged(toCopy.get(i), copies.get(i));
            }
        } catch (TableInUseException e) {
            for (Path copy : copies) { // The next attempt needs their space.
                Files.deleteIfExists(copy);
            }
            throw e;
        }
        return List.copyOf(files);
    }

    @Override
    void enter(String name, Path directory) throws IOException {
        try {
            collected.addDirectory(name, directory);
        } catch (IOException e) {
            failed(name, e);
        }
    }

    @Override
    void visit(String name, Path path, BasicFileAttributes attributes) throws IOException {
        requireStorable(name, path, attributes);
        try {
            collected.addFile(name, path, attributes);
        } catch (IOException e) {
            failed(name, e);
        }
        if (attributes.size() == 0) {
            // It may be a lock file. Opening and closing it would release the locks that this process has on it.
            files.add(new ShardFile(name, 0, InputStream::nullInputStream));
            return;
        }
        Use use = moment.open().of(attributes.fileKey());
        boolean isInPlace = settings.changedInPlace.test(name);
        boolean isDeclared = !isInPlace && settings.appendOnly.test(name);
        if (!isClosed) {
            requireReadableWhileOpen(name, use, isInPlace, isDeclared);
        } else if (moment.open().isStillLocked(attributes.fileKey())) {
            throw new TableInUseException(
                    name,
                    "is still locked after the application has closed its table, and to read it would drop the"
                            + " lock. The application's developer must make the close action shut the engine down, or"
                            + " leave the file out with excluded() if the engine does not use it.");
        }
        boolean isOverwritten = isInPlace || (!isDeclared && (use.writes() || use.maps()));
        LiveFile file = LiveFile.of(name, attributes, !isOverwritten && (isDeclared || use.appends()));
        boolean isRecent = moment.isRecent(file);
        boolean isImmutable = !isInPlace && settings.immutable.test(name);
        boolean isTrusted = !moment.copiesAll() || stale.spares(file, isImmutable, table.isIdle(file, use));
        boolean mayLink = isTrusted && !use.locks() && !isOverwritten && (file.grows() || !isRecent);
        OptionalInt link = mayLink ? links.link(path, file.identity()) : OptionalInt.empty();
        if (link.isPresent()) {
            addLinked(file, link.getAsInt(), file.grows() && (isRecent || !use.equals(Use.NONE)), isImmutable);
        } else {
            toCopy.add(file);
        }
    }

    private void requireReadableWhileOpen(String name, Use use, boolean isInPlace, boolean isDeclared)
            throws TableInUseException {
        if (use.locks()) {
            throw new TableInUseException(
                    name,
                    "is locked. If it holds no data, the application can leave it out with excluded();"
                            + " otherwise the table has to be closed.");
        }
        if (use.writes() && !isDeclared) {
            throw new TableInUseException(
                    name,
                    "is open for writing. The application can name it with excluded() if backups do not need"
                            + " it, or with appendOnly() if it only grows and all background work of the engine holds"
                            + " the writeLock; otherwise the table has to be closed.");
        }
        if (isInPlace && !moment.open().isKnown()) {
            throw new TableInUseException(
                    name,
                    "is named by changedInPlace(), and this system does not tell whether it is locked. "
                            + TableException.EXCLUDE);
        }
    }

    @Override
    void failed(String name, IOException failure) throws IOException {
        if (failure instanceof TableException || failure instanceof ClosedByInterruptException) {
            throw failure;
        }
        throw failure instanceof NoSuchFileException || failure instanceof EOFException
                ? changed(name)
                : LiveFile.unreadable(name, failure);
    }

    private TableInUseException changed(String name) {
        return new TableInUseException(
                name,
                isClosed
                        ? "was changed while its table was closed for the snapshot."
                                + " Stop any other process that writes to it; otherwise the application's close action does"
                                + " not stop all writes. " + TableException.EXCLUDE
                        : "was changed without the write lock. The application avoids this if its background work"
                                + " holds the lock, or with excluded() if backups do not need the file.");
    }

    private void addLinked(LiveFile file, int number, boolean isActive, boolean isImmutable) throws IOException {
        OptionalLong ends = isActive
                ? OptionalLong.of(read(file, in -> SnapshotInputStream.checksumOfEnds(in, file.bytes())))
                : OptionalLong.empty();
        // The lambda captures local variables, so that an open snapshot does not keep this object in memory.
        LiveTable live = table;
        Path directory = links.directory;
        ShardFile.Opener opener = isImmutable
                ? new ImmutableLink(live, file, directory, number, ends)
                : () -> new SnapshotInputStream(live, file, SnapshotLinkDirectory.path(directory, number), ends);
        files.add(new ShardFile(file.name(), file.bytes(), opener));
    }

    private void requireSpace() throws IOException {
        long lengths = toCopy.stream().mapToLong(LiveFile::bytes).sum();
        FileCopier copier = moment.copier();
        if (lengths == 0 || lengths <= copier.allowedBytes()) {
            return;
        }
        // Sparse files may fit all the same. Java does not tell how many blocks a file has.
        long obtainable = copier.obtainableBytes();
        long needed = 0;
        for (LiveFile file : toCopy) {
            long limit = obtainable - needed;
            needed += read(file, in -> copier.measure(in, file.bytes(), limit));
            if (needed > obtainable) {
                throw copier.noSpace(lengths);
            }
        }
        if (!copier.makeRoom(needed)) {
            throw copier.noSpace(lengths);
        }
    }

    private void copy(LiveFile file) throws IOException {
        int number = links.nextNumber();
        Path directory = links.directory;
        copies.add(SnapshotLinkDirectory.path(directory, number));
        read(file, in -> {
            copy(file, in, SnapshotLinkDirectory.path(directory, number));
            return true;
        });
        files.add(new ShardFile(
                file.name(), file.bytes(), () -> Files.newInputStream(SnapshotLinkDirectory.path(directory, number))));
    }

    private void copy(LiveFile file, InputStream in, Path copy) throws IOException {
        try {
            moment.copier().copy(in, file.bytes(), copy);
        } catch (EOFException | ClosedByInterruptException e) {
            throw e;
        } catch (IOException e) {
            throw TableException.ofDisk(
                    "Cannot copy the file " + quoted(file.name()) + " within the data directory for the snapshot",
                    FileFailures.at(copy, e));
        }
    }

    private void requireUnchanged(LiveFile file, Path copy) throws IOException {
        try {
            if (!file.grows() && file.isChanged(table.directory.resolve(file.name())) && !hasOnlyGrown(file, copy)) {
                throw changed(file.name());
            }
        } catch (IOException e) {
            failed(file.name(), e);
        }
    }

    /**
     * Tells whether a file of a closed table was only appended to, as another process may do with a log. This is not accepted in an open table, where
     * the change may belong together with other changes.
     */
    private boolean hasOnlyGrown(LiveFile file, Path copy) throws IOException {
        return isClosed
                && Files.size(table.directory.resolve(file.name())) > file.bytes()
                && read(file, in -> moment.copier().matches(in, file.bytes(), copy));
    }

    @FunctionalInterface
    interface Reading<T> {

        T from(InputStream in) throws IOException;
    }

    private <T> T read(LiveFile file, Reading<T> reading) throws IOException {
        try {
            InputStream in = Files.newInputStream(table.directory.resolve(file.name()));
            try {
                return reading.from(in);
            } finally {
                if (isClosed) {
                    in.close();
                } else {
                    table.guard.closeLater(in, table, file); // Readers of the host do not hold its lock.
                }
            }
        } catch (IOException e) {
            IOException named = FileFailures.at(table.directory.resolve(file.name()), e);
            failed(file.name(), named);
            throw named;
        }
    }
}
