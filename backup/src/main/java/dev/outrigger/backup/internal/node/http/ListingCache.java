package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.node.http.AllLocationsListing.Listing;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.catalog.BackupPage;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.Location;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The last listing of each location, for clients that ask every few seconds. It serves them for a minute, or until this node changes the
 * location. A failure is kept too, since a bucket bills refused requests. Safe for use by many threads.
 */
final class ListingCache {

    static final Duration MAX_AGE = Duration.ofMinutes(1);

    private final RepositoryFactory repositories;
    private final LongSupplier nanoTime;
    private final Map<Location, Kept> kept = new ConcurrentHashMap<>();

    /** The largest limit that a client of the cache has asked for, so that one listing serves all clients. */
    private final AtomicInteger sharedLimit = new AtomicInteger();

    /** @param ownWrites the number of this node's writes to the location before the listing began */
    private record Kept(Listing listing, int limit, long ownWrites, long endedAt) {}

    ListingCache(RepositoryFactory repositories, LongSupplier nanoTime) {
        this.repositories = repositories;
        this.nanoTime = nanoTime;
    }

    /** Returns how many backups to list for a client that accepts a recent listing. */
    int sharedLimit(int wanted) {
        return sharedLimit.accumulateAndGet(wanted, Math::max);
    }

    /** Returns a listing that is still valid, and has at least {@code limit} backups if they exist. */
    Optional<Listing> find(Location location, int limit) {
        return Optional.ofNullable(kept.get(location))
                .filter(last -> last.ownWrites() == repositories.ownWrites(location))
                .filter(last -> nanoTime.getAsLong() - last.endedAt() < MAX_AGE.toNanos())
                .filter(last -> last.limit() >= limit
                        || last.listing().page().filter(BackupPage::truncated).isEmpty())
                .map(last -> withPresentKeys(last.listing()));
    }

    /** Lists a location now, and keeps the result. */
    Listing renew(Location location, int limit, Supplier<Listing> fresh) {
        long ownWrites = repositories.ownWrites(location);
        Listing listing = fresh.get();
        if (limit >= sharedLimit.get()) {
            kept.put(location, new Kept(listing, limit, ownWrites, nanoTime.getAsLong()));
        }
        return listing;
    }

    /** Checks again which keys are missing, because an operator who adds a private key expects the status page to offer the restore. */
    private Listing withPresentKeys(Listing listing) {
        return new Listing(listing.location(), listing.error(), listing.page().map(this::withPresentKeys));
    }

    private BackupPage withPresentKeys(BackupPage page) {
        if (page.backups().stream().noneMatch(entry -> entry.recipients().encrypt())) {
            return page;
        }
        Identities keys = repositories.identities();
        Set<BackupId> keyMissing = page.backups().stream()
                .filter(entry -> !keys.canRead(entry.recipients()))
                .map(BackupEntry::id)
                .collect(Collectors.toSet());
        return new BackupPage(page.backups(), page.restores(), keyMissing, page.complete(), page.next());
    }
}
