package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Removes the pieces that no backup needs.
 *
 * <pre>
 *   list the members ──► read each manifest ──► list the members again ──► read the lists ──► remove the unused pieces of listed members
 *                          │ absent or unreadable: stop   │ others: stop      │ unusable: keep its piece groups whole
 * </pre>
 *
 * <p>It needs neither a lock nor a clock, and may pause anywhere for any time. Each listed member is decided, so it names no further piece. A
 * writer that the second listing has missed reads its bases later, when the listed members can only have become fewer. So it uses pieces that
 * stay and those of unlisted members, and no name is ever used again. The backup protocol has the proof. Used by one thread.
 */
public final class PieceSweep {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Each listing reads a whole directory, so this many series share one listing. */
    private static final int SERIES_AT_ONCE = 50;

    private final BackupContext context;
    private final BackupRepository repository;
    private final JobControl control;
    private final SweepReadPolicy reading;
    private final int maxBlocks;
    private final Map<SeriesId, Long> keptBytes = new HashMap<>();
    private final Map<PieceName, Long> unneeded = new LinkedHashMap<>();

    /** For each backup that has pieces but was not listed as a member, whether it still lacks a membership file. */
    private final Map<SeriesMarkName.Member, Boolean> unlisted = new HashMap<>();

    /** Whether the series that are being swept are all that have pieces. */
    private boolean hasAllSeries;

    private long files;
    private long bytes;
    private int unfinishedWrites;
    private long orphans;

    public PieceSweep(BackupContext context, BackupRepository repository, JobControl control, SweepReadPolicy reading) {
        this(context, repository, control, reading, PieceBitSet.MAX_BLOCKS);
    }

    PieceSweep(
            BackupContext context,
            BackupRepository repository,
            JobControl control,
            SweepReadPolicy reading,
            int maxBlocks) {
        this.context = context;
        this.repository = repository;
        this.control = control;
        this.reading = reading;
        this.maxBlocks = maxBlocks;
    }

    /**
     * Sweeps each series that has pieces. Does nothing if {@code pieces/} cannot exist or is forbidden: most locations never need it.
     *
     * @param deleted as for {@link #run}
     */
    public void runAll(Set<BackupId> deleted) throws IOException {
        Set<SeriesId> all = new LinkedHashSet<>();
        try {
            PieceStore pieces = repository.pieces();
            pieces.forEach((name, length) -> all.add(name.series()));
            pieces.unfinished().forEach(name -> writerOf(name).ifPresent(member -> all.add(member.series())));
        } catch (StoreException e) {
            if (!e.isPermanent()) {
                throw e;
            }
            control.log(
                    Sentences.join("No unused file is removed from pieces/, since it cannot be listed", e.describe()));
        }
        hasAllSeries = all.size() <= SERIES_AT_ONCE;
        run(all, deleted);
        hasAllSeries = false;
    }

    /**
     * Sweeps some series.
     *
     * @param deleted the backups that a dry run treats as deleted or aborted; a real sweep believes only tombstones
     */
    public void run(Collection<SeriesId> series, Set<BackupId> deleted) throws IOException {
        List<SeriesId> all = List.copyOf(series);
        for (int from = 0; from < all.size(); from += SERIES_AT_ONCE) {
            sweep(
                    repository.pieces(),
                    all.subList(from, Math.min(all.size(), from + SERIES_AT_ONCE)),
                    repository.isDryRun() ? deleted : Set.of());
        }
    }

    private void sweep(PieceStore pieces, List<SeriesId> series, Set<BackupId> deleted) throws IOException {
        Set<SeriesId> stopped = new HashSet<>();
        long seed = context.random().nextLong();
        // A backup without its membership file still needs the shared pieces. Its own pieces show that it exists.
        Set<SeriesMarkName.Member> users = new LinkedHashSet<>();
        Set<SeriesMarkName.Member> withLargeGroup = listWriters(pieces, series, users);
        Set<SeriesMarkName.Member> listed = pieces.members(series);
        users.addAll(listed);
        Map<BackupId, List<SeriesMarkName.Member>> byBackup = users.stream()
                .filter(member -> !deleted.contains(member.id()))
                .collect(Collectors.groupingBy(SeriesMarkName.Member::id, LinkedHashMap::new, Collectors.toList()));
        Function<BackupId, ManifestBatchReader.Entry> entries =
                repository.listedManifests().listById(byBackup.keySet());
        UsedPieces used = new UsedPieces(repository, entries, withLargeGroup, control, seed);
        users.stream().filter(member -> deleted.contains(member.id())).forEach(used::addDeleted);
        readUses(byBackup, entries, used, stopped);
        Set<SeriesMarkName.Member> listedAgain = pieces.members(series);
        stopUnlessAmong(listedAgain, listed, "has just begun", stopped);
        // A listing that lacks a known member, like that of an empty mount point, may lack a new one too.
        stopUnlessAmong(
                listed,
                listedAgain,
                "has just lost the file that adds it to its series, or the disk was unmounted",
                stopped);
        used.choose(reading, stopped);
        series.forEach(each -> keptBytes.put(each, 0L));
        Optional<PieceBitSet> part = Optional.of(new PieceBitSet(seed, maxBlocks));
        while (part.isPresent()) {
            PieceBitSet marks = part.get();
            used.mark(marks);
            removeUnused(
                    pieces,
                    series,
                    listed,
                    marks::covers,
                    name -> stopped.contains(name.series()) || used.mayBeUsed(name, marks));
            part = marks.next();
        }
        if (!repository.isDryRun()) {
            used.exact().forEach(reading::done);
        }
        removeUnfinished(pieces, series);
    }

    /** Lists the pieces of some series. If there are no others, one listing serves them all. */
    private void forEach(PieceStore pieces, List<SeriesId> series, PieceStore.Visitor visitor) throws IOException {
        if (hasAllSeries && series.size() > 1) {
            pieces.forEach((name, length) -> {
                if (series.contains(name.series())) {
                    visitor.visit(name, length);
                }
            });
        } else {
            pieces.forEach(series, visitor);
        }
    }

    /** Adds the writers of all pieces to a set. Returns those that have a piece group with several pieces. */
    private Set<SeriesMarkName.Member> listWriters(
            PieceStore pieces, List<SeriesId> series, Set<SeriesMarkName.Member> writers) throws IOException {
        Set<SeriesMarkName.Member> withLargeGroup = new HashSet<>();
        AtomicReference<String> lastGroup = new AtomicReference<>("");
        forEach(pieces, series, (name, length) -> {
            SeriesMarkName.Member writer = new SeriesMarkName.Member(name.series(), name.writer());
            writers.add(writer);
            if (name.group().value().equals(lastGroup.getAndSet(name.group().value()))) {
                withLargeGroup.add(writer);
            }
        });
        return withLargeGroup;
    }

    /** Notes what each backup uses, and stops its series if that is unknown. Reads only the manifests whose listed version is not cached. */
    private void readUses(
            Map<BackupId, List<SeriesMarkName.Member>> byBackup,
            Function<BackupId, ManifestBatchReader.Entry> entries,
            UsedPieces used,
            Set<SeriesId> stopped)
            throws IOException {
        ManifestBatchReader manifests = repository.listedManifests();
        List<ManifestBatchReader.Entry> unknown = new ArrayList<>();
        byBackup.forEach((id, members) -> manifests
                .knownReferences(entries.apply(id))
                .ifPresentOrElse(
                        backup -> members.forEach(member -> used.add(member, backup)),
                        () -> unknown.add(entries.apply(id))));
        manifests.forEachBatch(unknown, control, batch -> {
            for (ManifestBatchReader.Result read : batch) {
                for (SeriesMarkName.Member member : byBackup.getOrDefault(read.id(), List.of())) {
                    if (!stopped.contains(member.series()) && !add(member, read, used)) {
                        stopped.add(member.series());
                    }
                }
            }
        });
    }

    private void stopUnlessAmong(
            Set<SeriesMarkName.Member> members,
            Set<SeriesMarkName.Member> others,
            String reason,
            Set<SeriesId> stopped) {
        for (SeriesMarkName.Member member : members) {
            if (!others.contains(member) && stopped.add(member.series())) {
                logStop(member, reason);
            }
        }
    }

    /** Removes or counts each covered piece. Those of unlisted writers stay. */
    private void removeUnused(
            PieceStore pieces,
            List<SeriesId> series,
            Set<SeriesMarkName.Member> listed,
            Predicate<PieceName> isCovered,
            Predicate<PieceName> mayBeUsed)
            throws IOException {
        forEach(pieces, series, (name, length) -> {
            if (!isCovered.test(name)) {
                return;
            }
            SeriesMarkName.Member writer = new SeriesMarkName.Member(name.series(), name.writer());
            if (listed.contains(writer) && !mayBeUsed.test(name)) {
                remove(name, length);
            } else {
                keptBytes.merge(name.series(), length, Long::sum);
                orphans += isOrphan(pieces, writer, listed) ? 1 : 0;
            }
        });
        removeUnneeded();
    }

    /** Returns false if it is not known what a member uses. */
    private boolean add(SeriesMarkName.Member member, ManifestBatchReader.Result read, UsedPieces used)
            throws IOException {
        if (read.manifest().isPresent()) {
            used.add(member, read.manifest().get());
        } else if (read.refusal().isPresent()) {
            logStop(member, "has a manifest that this node cannot read; verify that backup to learn why");
        } else {
            reportUndecided(member);
        }
        return read.manifest().isPresent();
    }

    private void reportUndecided(SeriesMarkName.Member member) throws IOException {
        if (repository.manifests().hasBegun(member.id())) {
            logStop(member, "is unfinished");
            return;
        }
        logStop(member, "has neither a manifest nor a lock");
        LOG.warn(
                "The unused data of the incremental series {} at {} is not removed, because backup {} has neither a manifest"
                        + " nor a lock. An older release or a person has removed it. When no listed backup has that series"
                        + " any more, remove {}/{}* by hand.",
                member.series(),
                repository.location(),
                member.id(),
                ObjectStore.PIECES,
                PieceName.prefix(member.series()));
    }

    private void logStop(SeriesMarkName.Member member, String reason) {
        control.log("the pieces of series " + member.series() + " stay for now: backup "
                + member.id().clientId() + " " + reason);
    }

    /** Tells whether the writer of a piece has no membership file. Asks the store, because the writer may have begun since the listing. */
    private boolean isOrphan(PieceStore pieces, SeriesMarkName.Member writer, Set<SeriesMarkName.Member> listed)
            throws IOException {
        if (listed.contains(writer)) {
            return false;
        }
        if (!unlisted.containsKey(writer)) {
            unlisted.put(writer, pieces.find(writer).isEmpty());
        }
        return unlisted.getOrDefault(writer, false);
    }

    private void remove(PieceName name, long length) throws IOException {
        unneeded.put(name, length);
        if (unneeded.size() == ObjectStore.MAX_BATCH) {
            removeUnneeded();
        }
    }

    private void removeUnneeded() throws IOException {
        repository.removal(control).removePieces(unneeded.keySet());
        files += unneeded.size();
        bytes += unneeded.values().stream().mapToLong(Long::longValue).sum();
        unneeded.clear();
    }

    /** Removes the unfinished writes of backups that are decided. No list can name such a piece any more. */
    private void removeUnfinished(PieceStore pieces, List<SeriesId> series) throws IOException {
        for (ObjectName name : pieces.unfinished()) {
            control.throwIfStopped();
            Optional<SeriesMarkName.Member> writer = writerOf(name).filter(member -> series.contains(member.series()));
            if (writer.isPresent() && repository.manifests().state(writer.get().id()) != StoredManifests.State.ABSENT) {
                unfinishedWrites += pieces.removeUnfinished(name);
            }
        }
    }

    /** Returns who writes a piece or a membership file. */
    static Optional<SeriesMarkName.Member> writerOf(ObjectName name) {
        return PieceName.parse(name)
                .map(piece -> new SeriesMarkName.Member(piece.series(), piece.writer()))
                .or(() -> SeriesMarkName.Member.parse(name));
    }

    /** Returns the number of removed pieces. */
    public long files() {
        return files;
    }

    /** Returns the total length of the removed pieces. */
    public long bytes() {
        return bytes;
    }

    public int unfinishedWrites() {
        return unfinishedWrites;
    }

    /** Returns the number of pieces whose writer has no membership file. They stay. */
    public long orphans() {
        return orphans;
    }

    /** Returns the total length of the pieces that stay, for each swept series. */
    public Map<SeriesId, Long> keptBytes() {
        return Map.copyOf(keptBytes);
    }
}
