package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** @param rule for the retention of backups at the location, if it has one */
    public BackupCatalog(BackupContext context, Optional<RetentionRule> rule, BackupRepository repository) {
        this.context = context;
        this.rule = rule;
        this.repository = repository;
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
                    Reason.MALFORMED, "cursor: malformed (expected: the value of the field next in the previous page)");
        }
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new RejectedRequestException(
                    Reason.MALFORMED, "limit: " + limit + " (expected: 1 to " + MAX_LIMIT + ")");
        }
        RetentionExplainer retention = RetentionExplainer.read(context, rule, repository);
        CatalogScan scan = new CatalogScan(
                repository, retention, position -> after.isEmpty() || position.compareTo(after.get()) > 0, limit);
        new CatalogListing(repository, context.writer(), context.ticker()).forEach(scan);
        CatalogScan.Page page = scan.finish();
        List<BackupEntry> entries = entries(repository, page.backups(), retention.describe(page.backups()));
        return new BackupPage(
                entries,
                restores(page.backups()),
                entries.stream()
                        .filter(entry -> !repository.files().canRead(entry.recipients()))
                        .map(BackupEntry::id)
                        .collect(Collectors.toSet()),
                page.complete(),
                page.last().map(CatalogPosition::cursor));
    }

    /**
     * Tells people when a rule may delete a backup, as the list does.
     *
     * @return empty for a backup of another writer
     * @throws IOException if the store fails
     */
    public Optional<String> retention(BackupId id) throws IOException {
        RetentionExplainer retention = RetentionExplainer.read(context, rule, repository);
        CatalogScan scan =
                new CatalogScan(repository, retention, position -> position.id().equals(id), 1);
        repository.forEach(
                Stream.concat(Stream.of(id), retention.ids().stream())
                        .map(BackupNames::recordPrefix)
                        .toList(),
                scan);
        return Optional.ofNullable(retention.describe(scan.finish().backups()).get(id));
    }

    /**
     * Lists all backups at once, newest first, for a caller that is not a node. The entries say nothing about retention.
     *
     * @param alsoVisitor receives each file of the location
     * @throws IOException if the store fails
     */
    public static List<BackupEntry> listAll(BackupRepository repository, BackupRepository.Visitor alsoVisitor)
            throws IOException {
        CatalogScan scan = new CatalogScan(repository, CatalogScan.Observer.NONE, position -> true, Integer.MAX_VALUE);
        repository.forEach((file, object) -> {
            scan.visit(file, object);
            alsoVisitor.visit(file, object);
        });
        return entries(repository, scan.finish().backups(), Map.of());
    }

    /** Returns the entry that {@link #listAll} would return for one backup. */
    public static BackupEntry entry(BackupRepository repository, Manifest backup) throws IOException {
        return BackupEntry.of(backup, repository.location().toString(), repository.lockedUntil(backup))
                .with(repository.verifications().of(backup.id()));
    }

    private static List<BackupEntry> entries(
            BackupRepository repository, List<CatalogScan.Found> page, Map<BackupId, String> retention) {
        String location = repository.location().toString();
        return page.stream()
                .map(found -> found.summary()
                        .map(backup -> BackupEntry.of(backup.contents(), location, backup.lockedUntil()))
                        .orElseGet(
                                () -> BackupEntry.withoutManifest(found.listed().id(), location, found.error()))
                        .with(found.listed().results())
                        .withRetention(
                                Optional.ofNullable(retention.get(found.listed().id()))))
                .toList();
    }

    private Map<BackupId, List<BackupMarker>> restores(List<CatalogScan.Found> page) throws IOException {
        List<MarkerName> names = page.stream()
                .flatMap(found -> found.listed().restores().stream())
                .toList();
        return repository.markers().read(names).stream()
                .collect(Collectors.groupingBy(marker -> marker.name().id()));
    }
}
