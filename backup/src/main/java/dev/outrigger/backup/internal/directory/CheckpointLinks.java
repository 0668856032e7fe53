package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.outrigger.backup.internal.disk.OpenFiles;
import dev.outrigger.backup.internal.disk.OpenFiles.Use;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.UnixFileAttributes;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The files of a checkpoint that are hard links to live files. Each is backed up with the length that it had when the action returned. A link is
 * replaced by a copy if the live file is:
 *
 * <pre>
 *   locked                                         whoever closes the link releases the lock
 *   named by changedInPlace
 *   open or mapped for writing, and not append-only
 *   open for appending or empty                    only for a fingerprint, which must see what the backup gets, and opens lock files
 * </pre>
 *
 * <p>If the last snapshot was stale, only the links to immutable and unchanged files stay. Used by one thread, once.
 */
final class CheckpointLinks {

    private final DirectorySettings settings;
    private final LiveTable table;
    private final CheckpointDirectory directory;
    private final FileCopier copier;
    private final ChangedLinkedFiles lastStale;
    private final Map<String, Link> kept = new HashMap<>();

    /** @param ends see {@link SnapshotInputStream#checksumOfEnds} */
    record Link(LiveFile file, long ends) {}

    CheckpointLinks(
            DirectorySettings settings,
            LiveTable table,
            CheckpointDirectory directory,
            FileCopier copier,
            ChangedLinkedFiles lastStale) {
        this.settings = settings;
        this.table = table;
        this.directory = directory;
        this.copier = copier;
        this.lastStale = lastStale;
    }

    /** Replaces the links that cannot stay, and remembers the others. */
    void secure(List<LiveFile> linked) throws IOException {
        if (linked.isEmpty()) {
            return;
        }
        OpenFiles open = OpenFiles.read(settings.process, LiveTable.scopeOf(List.of(table)));
        table.guard.fitBatchTo(open);
        for (LiveFile file : linked) {
            if (file.bytes() > 0 && !open.isKnown() && settings.changedInPlace.test(file.name())) {
                throw new TableException("The checkpoint has a hard link to " + quoted(file.name())
                        + ", which changedInPlace() names, and this system does not tell whether that file is locked."
                        + " The application's developer must let the checkpoint copy the file, or leave it out with"
                        + " excluded() if backups do not need it.");
            }
            try {
                secure(file, open.of(file.identity()));
            } catch (EOFException e) {
                throw stale(file);
            }
        }
    }

    private void secure(LiveFile file, Use use) throws IOException {
        boolean isOverwritten = settings.changedInPlace.test(file.name())
                || ((use.writes() || use.maps()) && !settings.appendOnly.test(file.name()));
        boolean disturbsFingerprint = settings.fingerprint.isPresent() && (file.bytes() == 0 || !use.equals(Use.NONE));
        boolean isTrusted = lastStale.isEmpty()
                || lastStale.spares(file, settings.isImmutable(file.name()), table.isIdle(file, use));
        if (!isTrusted || use.locks() || isOverwritten || disturbsFingerprint) {
            replace(file);
        } else {
            long ends = file.bytes() == 0 ? 0 : read(file, in -> SnapshotInputStream.checksumOfEnds(in, file.bytes()));
            kept.put(file.name(), new Link(file, ends));
        }
    }

    private void requireSpace(LiveFile file) throws IOException {
        if (file.bytes() > copier.allowedBytes()) {
            long obtainable = copier.obtainableBytes();
            if (!copier.makeRoom(read(file, in -> copier.measure(in, file.bytes(), obtainable)))) {
                throw copier.noSpace(file.bytes());
            }
        }
    }

    private void replace(LiveFile file) throws IOException {
        Path link = directory.copy.resolve(file.name());
        Path copy = directory.root.resolve("copy");
        if (file.bytes() == 0) {
            Files.createFile(copy);
        } else {
            requireSpace(file);
            read(file, in -> {
                copier.copy(in, file.bytes(), copy);
                return true;
            });
            if (!isUnchanged(file, link, copy)) {
                throw stale(file);
            }
        }
        UnixFileAttributes.tryChangeMode(
                copy, UnixFileAttributes.read(link).orElseThrow().permissions());
        Files.move(copy, link, ATOMIC_MOVE);
    }

    private boolean isUnchanged(LiveFile file, Path link, Path copy) throws IOException {
        return !SnapshotInputStream.isChanged(file, link) && read(file, in -> copier.matches(in, file.bytes(), copy));
    }

    /**
     * Returns the remembered link for a file of the checkpoint; empty if the file is not such a link.
     *
     * @throws StaleSnapshotException if the fingerprint may have seen other bytes than the backup will
     */
    Optional<Link> find(String name, BasicFileAttributes now) throws StaleSnapshotException {
        Link link = kept.get(name);
        if (link == null || !Objects.equals(link.file().identity(), now.fileKey())) {
            return Optional.empty();
        }
        if (settings.fingerprint.isPresent() && now.size() != link.file().bytes()) {
            throw stale(link.file());
        }
        return Optional.of(link);
    }

    private StaleSnapshotException stale(LiveFile file) {
        table.staleFiles.add(file);
        return new StaleSnapshotException(file.name());
    }

    private <T> T read(LiveFile file, SnapshotFileCollector.Reading<T> reading) throws IOException {
        InputStream in;
        try {
            in = table.guard.open(directory.copy.resolve(file.name()), file);
        } catch (IOException e) {
            throw LiveFile.unreadable(file.name(), e);
        }
        try {
            return reading.from(in);
        } finally {
            // The engine may be about to lock a file that it has open for writing, unless it only appends.
            boolean grows = settings.appendOnly.test(file.name());
            table.guard.closeLater(
                    in, table, new LiveFile(file.name(), file.identity(), file.bytes(), file.modified(), grows));
        }
    }
}
