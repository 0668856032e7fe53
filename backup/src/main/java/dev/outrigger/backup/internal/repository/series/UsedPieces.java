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
import dev.outrigger.backup.internal.repository.BackupReferences;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds out for a {@link PieceSweep} which pieces of some series are in use: first the piece groups from the manifests, and then single pieces from
 * the lists. If a list cannot be read, its piece groups stay whole. That holds even if its backup is deleted by now, since a writer that has begun
 * meanwhile may have it as its base. Used by one thread, once.
 */
final class UsedPieces {

    /** Each open list has a buffer. */
    private static final int MAX_OPEN_LISTS = 16;

    /** The cache gets the pieces of a list only if they fill at most this many blocks, which is about 250,000 pieces. */
    private static final int MAX_LIST_BLOCKS = 4_096;

    /** Limits the memory for the encoded pieces of the backups that are read together. A later sweep caches the others. */
    private static final int MAX_BATCH_NUMBERS = 250_000;

    private final BackupRepository repository;
    private final Function<BackupId, ManifestBatchReader.Entry> entries;
    private final JobControl control;

    /** The writers of the piece groups that have several pieces. */
    private final Set<SeriesMarkName.Member> withLargeGroup;

    private final Map<SeriesId, SeriesSweepSummary> uses = new LinkedHashMap<>();

    /** The piece groups that the manifests name. */
    private final ApproximateSet groups;

    /** The piece groups of the lists that could not be read. */
    private final ApproximateSet wholeGroups;

    /** The series whose lists are read. In the others, all named piece groups stay whole. */
    private final Set<SeriesId> marked = new HashSet<>();

    private final Set<BackupId> withUnreadList = new HashSet<>();

    private record ShardList(BackupId backup, ManifestShard shard) {}

    /** @param pieces encoded for the cache; empty if the list is unusable or there is no room */
    private record ReadList(ShardList list, Optional<String> failure, Optional<long[]> pieces) {}

    UsedPieces(
            BackupRepository repository,
            Function<BackupId, ManifestBatchReader.Entry> entries,
            Set<SeriesMarkName.Member> withLargeGroup,
            JobControl control,
            long seed) {
        this.withLargeGroup = withLargeGroup;
        this.entries = entries;
        this.repository = repository;
        this.control = control;
        this.groups = new ApproximateSet(seed);
        this.wholeGroups = new ApproximateSet(seed);
    }

    /** Adds the manifest or tombstone of a member. */
    void add(SeriesMarkName.Member member, Manifest decided) {
        if (decided.status().isBackup()) {
            add(member, BackupReferences.of(decided));
        } else if (decided.status() != ManifestStatus.ABORTED) {
            addDeleted(member);
        }
    }

    void add(SeriesMarkName.Member member, BackupReferences backup) {
        backup.addGroupsTo(groups);
        if (backup.facts().series().equals(Optional.of(member.series()))) { // It may have begun again in another one.
            useOf(member).addBackup(backup.facts());
        }
    }

    void addDeleted(SeriesMarkName.Member member) {
        useOf(member).addDeleted(withLargeGroup.contains(member));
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

    /** Marks the pieces of the chosen series. Reads the lists of a backup unless the cache has their pieces. */
    void mark(PieceBitSet marks) throws IOException {
        for (SeriesSweepSummary use : uses.values()) {
            if (marked.contains(use.series())) {
                ManifestBatchReader manifests = repository.listedManifests();
                List<ManifestBatchReader.Entry> unknown = new ArrayList<>();
                use.tokens()
                        .forEach((id, token) -> manifests
                                .knownReferences(entries.apply(id))
                                .filter(known -> known.facts().token().equals(token))
                                .flatMap(BackupReferences::pieces)
                                .ifPresentOrElse(marks::addEncoded, () -> unknown.add(entries.apply(id))));
                manifests.forEachBatch(unknown, control, batch -> mark(use, batch, marks));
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
            markLists(use, lists, marks);
        }
    }

    /** Marks the pieces of all lists of some backups, and caches them for each backup whose lists are all intact. */
    private void markLists(SeriesSweepSummary use, List<ShardList> lists, PieceBitSet marks) throws IOException {
        PieceStore pieces = repository.pieces();
        AtomicLong room = new AtomicLong(MAX_BATCH_NUMBERS);
        List<ReadList> read = repository.requests().atMost(MAX_OPEN_LISTS).map(lists, list -> {
            PieceBitSet own = new PieceBitSet(0, MAX_LIST_BLOCKS);
            Optional<String> failure = read(pieces, list.shard(), piece -> {
                marks.add(piece);
                own.add(piece);
            });
            return new ReadList(
                    list,
                    failure,
                    own.encode().filter(numbers -> failure.isEmpty() && room.addAndGet(-numbers.length) >= 0));
        });
        read.forEach(each -> each.failure().ifPresent(reason -> keepWhole(use.series(), each.list(), reason)));
        ManifestBatchReader manifests = repository.listedManifests();
        read.stream()
                .collect(Collectors.groupingBy(each -> each.list().backup()))
                .forEach((id, all) -> {
                    if (all.stream().allMatch(each -> each.pieces().isPresent())) {
                        long[] encoded = all.stream()
                                .flatMapToLong(
                                        each -> Arrays.stream(each.pieces().orElseThrow()))
                                .toArray();
                        manifests.keepPieces(entries.apply(id), use.tokens().getOrDefault(id, ""), encoded);
                    }
                });
    }

    private void keepWhole(SeriesId series, ShardList unread, String reason) {
        unread.shard().pieces().orElseThrow().groups().forEach(group -> wholeGroups.add(group.value()));
        if (withUnreadList.add(unread.backup())) {
            control.log("some unused pieces of series " + series + " may stay: a piece list of backup "
                    + unread.backup().clientId() + " is unusable (" + reason
                    + "). Verify that backup, unless it has just been deleted");
        }
    }

    /** Passes on the pieces of a list, and returns why it is unusable, if it is. Wrong marks only keep more pieces. Called by several threads. */
    private Optional<String> read(PieceStore pieces, ManifestShard shard, Consumer<PieceName> mark) throws IOException {
        control.throwIfStopped();
        try (PieceListReader list = pieces.listUnchecked(shard)) {
            for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
                control.throwIfStopped();
                mark.accept(piece.get().name());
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
