package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.repository.ApproximateSet;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds out for a {@link PieceSweep} which pieces of some series are in use: first the piece groups from the manifests, and then single pieces from
 * the lists. If a list cannot be read, its piece groups stay whole. That holds even if its backup is deleted by now, since a writer that has begun
 * meanwhile may have it as its base. Used by one thread, once.
 */
final class UsedPieces {

    /** Each open list has a buffer. */
    private static final int MAX_OPEN_LISTS = 16;

    private final BackupRepository repository;
    private final Function<BackupId, ManifestBatchReader.Entry> entries;
    private final JobControl control;
    private final Map<SeriesId, SeriesSweepSummary> uses = new LinkedHashMap<>();

    /** The piece groups that the manifests name. */
    private final ApproximateSet groups;

    /** The piece groups of the lists that could not be read. */
    private final ApproximateSet wholeGroups;

    /** The series whose lists are read. In the others, all named piece groups stay whole. */
    private final Set<SeriesId> marked = new HashSet<>();

    private final Set<BackupId> withUnreadList = new HashSet<>();

    private record ShardList(BackupId backup, ManifestShard shard) {}

    UsedPieces(
            BackupRepository repository,
            Function<BackupId, ManifestBatchReader.Entry> entries,
            JobControl control,
            long seed) {
        this.entries = entries;
        this.repository = repository;
        this.control = control;
        this.groups = new ApproximateSet(seed);
        this.wholeGroups = new ApproximateSet(seed);
    }

    /** Adds the manifest or tombstone of a member. */
    void add(SeriesMarkName.Member member, Manifest decided) {
        if (decided.status().isBackup()) {
            decided.groups().forEach(group -> groups.add(group.value()));
            if (decided.series().equals(Optional.of(member.series()))) { // It may have begun again in another one.
                useOf(member).addBackup(decided);
            }
        } else if (decided.status() != ManifestStatus.ABORTED) {
            addDeleted(member);
        }
    }

    void addDeleted(SeriesMarkName.Member member) {
        useOf(member).addDeleted();
    }

    private SeriesSweepSummary useOf(SeriesMarkName.Member member) {
        return uses.computeIfAbsent(member.series(), SeriesSweepSummary::new);
    }

    /** Chooses the series whose lists are read, after all manifests were added. */
    void choose(SweepReadPolicy reading, Set<SeriesId> stopped) {
        for (SeriesSweepSummary use : uses.values()) {
            if (!stopped.contains(use.series()) && reading.isDue(use)) {
                marked.add(use.series());
            }
        }
    }

    /** Reads the lists of the chosen series, and marks their pieces. */
    void mark(PieceBitSet marks) throws IOException {
        for (SeriesSweepSummary use : uses.values()) {
            if (marked.contains(use.series())) {
                List<ManifestBatchReader.Entry> backups =
                        use.tokens().keySet().stream().map(entries).toList();
                repository.listedManifests().forEachBatch(backups, control, batch -> mark(use, batch, marks));
            }
        }
    }

    /**
     * Marks the pieces of some backups. If a manifest has changed, all used piece groups of the series stay whole, since any may be that backup's.
     */
    private void mark(SeriesSweepSummary use, List<ManifestBatchReader.Result> readAgain, PieceBitSet marks)
            throws IOException {
        List<ShardList> lists = new ArrayList<>();
        for (ManifestBatchReader.Result read : readAgain) {
            Optional<Manifest> same = read.manifest()
                    .filter(found -> found.status().isBackup()
                            && found.token().equals(use.tokens().get(read.id())));
            if (same.isPresent()) {
                same.get().shards().forEach(shard -> lists.add(new ShardList(read.id(), shard)));
            } else if (marked.remove(use.series())) {
                control.log("some unused pieces of series " + use.series() + " may stay for now: backup "
                        + read.id().clientId() + " has just been deleted, or its manifest has become unreadable");
            }
        }
        if (marked.contains(use.series())) {
            PieceStore pieces = repository.pieces();
            List<Optional<String>> failures =
                    repository.requests().atMost(MAX_OPEN_LISTS).map(lists, list -> mark(pieces, list.shard(), marks));
            for (int i = 0; i < lists.size(); i++) {
                ShardList list = lists.get(i);
                failures.get(i).ifPresent(reason -> keepWhole(use.series(), list, reason));
            }
        }
    }

    private void keepWhole(SeriesId series, ShardList unread, String reason) {
        unread.shard().pieces().orElseThrow().groups().forEach(group -> wholeGroups.add(group.value()));
        if (withUnreadList.add(unread.backup())) {
            control.log("some unused pieces of series " + series + " may stay: a piece list of backup "
                    + unread.backup().clientId() + " is unusable (" + reason
                    + "). Verify that backup, unless it has just been deleted");
        }
    }

    /** Marks the pieces of a list, and returns why it is unusable, if it is. Wrong marks only keep more pieces. Called by several threads. */
    private Optional<String> mark(PieceStore pieces, ManifestShard shard, PieceBitSet marks) throws IOException {
        control.throwIfStopped();
        try (PieceListReader list = pieces.listUnchecked(shard)) {
            for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
                control.throwIfStopped();
                marks.add(piece.get().name());
            }
            return Optional.empty();
        } catch (CorruptArchiveException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (StoreException e) {
            if (!e.isPermanent() && !(e instanceof FailedReadException failed && failed.persists())) {
                throw e;
            }
            return Optional.of(e.reason());
        }
    }

    /** Returns false only if no backup can use a piece that the marks cover. */
    boolean mayBeUsed(PieceName piece, PieceBitSet marks) {
        String group = piece.group().value();
        return marked.contains(piece.series())
                ? marks.contains(piece) || wholeGroups.mayContain(group)
                : groups.mayContain(group);
    }

    /** Returns the series of which each list was read. */
    List<SeriesSweepSummary> exact() {
        return uses.values().stream()
                .filter(use -> marked.contains(use.series())
                        && use.tokens().keySet().stream().noneMatch(withUnreadList::contains))
                .toList();
    }
}
