package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ParallelRequest;
import dev.outrigger.backup.internal.repository.pieces.PieceListing;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Keeps the {@link SeriesBases} of the latest backups, so that their tables do not each list the series. Safe for use by many threads. */
public final class SeriesBasesCache implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.backup");

    /** A member can work for several coordinators, and does not learn when their backups end. */
    private static final int MAX_BACKUPS = 4;

    /** The least recently used first. Guarded by this. */
    private final Map<Key, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    private final boolean outlivesBackups;

    /** One attempt at a backup in one series. */
    public record Key(Location location, SeriesMarkName.Member member, String attemptId) {}

    private record Entry(Function<BackupRepository, Optional<SeriesBases>> bases, PieceListing readable) {}

    /**
     * @param outlivesBackups whether the cache serves the requests to a cluster member, and not one attempt with one repository. The bases are then
     *     softly referenced, since they can be as large as a manifest
     */
    public SeriesBasesCache(boolean outlivesBackups) {
        this.outlivesBackups = outlivesBackups;
    }

    /** Returns the bases for a backup. Its membership file must have been written: a {@link PieceSweep} relies on that order. */
    public SeriesBases get(Key key, BackupRepository repository, BackupContext context, JobControl control)
            throws IOException {
        SeriesId series = key.member().series();
        Optional<SeriesBases> known = find(key, repository);
        if (known.isPresent()) {
            return known.get();
        }
        PieceListing readable = new PieceListing(context.pieces().spoolDirectory());
        ParallelRequest<BaseSearch> search = new ParallelRequest<>(() -> begin(key.member(), repository, context));
        try {
            repository.requests().all(search, () -> repository.pieces().listReadable(series, readable, control));
        } catch (IOException | RuntimeException | Error e) {
            close(readable);
            throw e;
        }
        SeriesBases bases = new SeriesBases(repository, series, search.get(), readable);
        Entry entry = outlivesBackups
                ? forRequests(series, search.get(), readable)
                : new Entry(same -> Optional.of(bases), readable);
        return putIfAbsent(key, entry, repository).orElse(bases);
    }

    private synchronized Optional<SeriesBases> find(Key key, BackupRepository repository) {
        return Optional.ofNullable(entries.get(key))
                .flatMap(entry -> entry.bases().apply(repository));
    }

    /** Each request to a member has its own repository, and gets its own bases, so that it does not wait for another one. */
    private static Entry forRequests(SeriesId series, BaseSearch search, PieceListing readable) {
        SoftReference<BaseSearch> reference = new SoftReference<>(search);
        return new Entry(
                repository -> Optional.ofNullable(reference.get())
                        .map(kept -> new SeriesBases(repository, series, kept, readable)),
                readable);
    }

    /** Begins a search through the backups of the series, ordered by the writer's index. Backups that the index lacks have been deleted. */
    private static BaseSearch begin(SeriesMarkName.Member own, BackupRepository repository, BackupContext context)
            throws IOException {
        Set<SeriesMarkName.Member> members = new HashSet<>();
        List<WriterIndexEntry> index = new ArrayList<>();
        repository
                .requests()
                .all(
                        () -> members.addAll(new Series(repository, own.series()).members()),
                        () -> index.addAll(repository.index().entries(context.writer())));
        members.remove(own);
        Collections.reverse(index);
        List<BackupId> backups = index.stream()
                .map(WriterIndexEntry::id)
                .filter(id -> members.contains(new SeriesMarkName.Member(own.series(), id)))
                .toList();
        BaseSearch search = new BaseSearch(own.series(), context.nodeId(), backups);
        if (!backups.isEmpty()) {
            search.read(repository, backups.get(0));
        }
        return search;
    }

    /** Adds an entry, unless another request was quicker. Then returns the bases of that request, whose shards may be using their listing. */
    private synchronized Optional<SeriesBases> putIfAbsent(Key key, Entry entry, BackupRepository repository) {
        Optional<SeriesBases> known = find(key, repository);
        if (known.isPresent()) {
            close(entry.readable());
            return known;
        }
        forget(key);
        entries.put(key, entry);
        if (entries.size() > MAX_BACKUPS) {
            forget(entries.keySet().iterator().next());
        }
        return Optional.empty();
    }

    /** Lets the next call list the series again. A shard that still uses the old listing asks the store for each piece. */
    public synchronized void forget(Key key) {
        Optional.ofNullable(entries.remove(key)).ifPresent(entry -> close(entry.readable()));
    }

    @Override
    public synchronized void close() {
        List.copyOf(entries.keySet()).forEach(this::forget);
    }

    private static void close(PieceListing listing) {
        try {
            listing.close();
        } catch (IOException e) {
            LOG.debug("A temporary file could not be closed", e);
        }
    }
}
