package dev.outrigger.backup.internal.catalog;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.manifest.BackupMarker;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.IndexEntry;
import dev.outrigger.backup.internal.names.MarkerName;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.retention.RetentionRule;
import dev.outrigger.backup.internal.retention.WriterBackups;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists the backups at one location by reading their manifests. Safe for use by many threads. Each call reads several manifests at once, on
 * threads that end with the call.
 *
 * <p>A backup whose manifest is unreadable or has a wrong signature is listed as corrupt. Tombstones are not listed.
 */
public final class BackupCatalog {

    /** The largest page of backups. */
    public static final int MAX_LIMIT = 1_000;

    private final BackupContext context;
    private final Optional<RetentionRule> rule;
    private final BackupRepository repository;
    private final CatalogCache cache;

    /**
     * @param context the same for all users of the cache
     * @param rule for the retention of backups at the location, if it has one
     * @param cache of manifests, shared by all locations
     */
    public BackupCatalog(
            BackupContext context, Optional<RetentionRule> rule, BackupRepository repository, CatalogCache cache) {
        this.context = context;
        this.rule = rule;
        this.repository = repository;

        this.cache = cache;
    }

    /**
     * Lists a page of the backups, newest first.
     *
     * @param limit the largest number of backups, 1 to 1,000
     * @param cursor from {@link BackupPage#next}; empty for the first page
     * @throws RejectedRequestException if limit or cursor is malformed
     * @throws IOException if the store fails
     */
    public BackupPage list(int limit, Optional<String> cursor) throws IOException, RejectedRequestException {
        Optional<CatalogPosition> after;
        try {
            after = cursor.map(CatalogPosition::parse);
        } catch (IllegalArgumentException e) {
            throw new RejectedRequestException(
                    Reason.MALFORMED, "cursor: malformed (expected: the field next of the page before)");
        }
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new RejectedRequestException(
                    Reason.MALFORMED, "limit: " + limit + " (expected: 1 to " + MAX_LIMIT + ")");
        }
        List<IndexEntry> index = repository.index().entries(context.writer());
        Set<BackupId> own = index.stream().map(IndexEntry::id).collect(Collectors.toSet());
        CatalogScan scan = new CatalogScan(repository, cache, own, after, limit);
        scan.run();
        Map<BackupId, String> retention = retention(index, scan.ownEntries());
        List<BackupEntry> page = scan.page().stream()
                .map(CatalogScan.Found::entry)
                .map(entry -> entry.withRetention(Optional.ofNullable(retention.get(entry.id()))))
                .toList();
        return new BackupPage(
                page,
                restores(scan.page()),
                scan.isComplete(),
                scan.isTruncated()
                        ? Optional.of(
                                CatalogPosition.of(page.get(page.size() - 1)).cursor())
                        : Optional.empty());
    }

    private Map<BackupId, List<BackupMarker>> restores(List<CatalogScan.Found> page) throws IOException {
        List<MarkerName> names =
                page.stream().flatMap(found -> found.restores().stream()).toList();
        return repository.markers().read(names).stream()
                .collect(Collectors.groupingBy(marker -> marker.name().id()));
    }

    /** Tells people when a rule may delete the backups of this node's writer. */
    private Map<BackupId, String> retention(List<IndexEntry> index, List<CatalogScan.Found> own) throws IOException {
        Map<BackupId, WriterBackups.Summary> summaries = new HashMap<>();
        Map<BackupId, List<VerificationName>> results = new HashMap<>();
        for (CatalogScan.Found found : own) {
            BackupEntry entry = found.entry();
            if (entry.status() == EntryStatus.CORRUPT) {
                String reason = "no rule deletes a backup while the manifest of " + entry.id() + " is unreadable";
                return own.stream()
                        .collect(Collectors.toMap(each -> each.entry().id(), any -> reason));
            }
            summaries.put(
                    entry.id(),
                    new WriterBackups.Summary(entry.origin(), entry.sizeBytes().orElse(0), entry.tables()));
            results.put(entry.id(), found.results());
        }
        return new WriterBackups(context, repository, context.writer()).describe(rule, index, results, summaries);
    }
}
