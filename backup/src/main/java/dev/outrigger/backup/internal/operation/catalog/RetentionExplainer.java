package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.operation.catalog.CatalogScan.Found;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.BackupSummary;
import dev.outrigger.backup.internal.repository.BackupSummary.Detail;
import dev.outrigger.backup.internal.repository.TableMemory;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells people when a rule may delete the backups on a page. That depends on all backups of this node's writer, which it collects during a
 * scan. If they would not fit into the cache, it says that it does not know. Used by one thread, once.
 */
final class RetentionExplainer implements CatalogScan.Observer {

    static final int MAX_BACKUPS = 15_000;
    private static final int MAX_TABLE_BYTES = 12_000_000;

    private final BackupContext context;
    private final Optional<RetentionRule> rule;
    private final BackupRepository repository;

    /** Empty if the writer has too many backups. */
    private final Optional<List<WriterIndexEntry>> index;

    private final Set<BackupId> ids;
    private final Map<BackupId, BackupSummary> backups = new HashMap<>();
    private final Map<BackupId, VerificationHistory> results = new HashMap<>();
    private final TableMemory tables = new TableMemory();
    private Optional<BackupId> corrupt = Optional.empty();

    private RetentionExplainer(
            BackupContext context,
            Optional<RetentionRule> rule,
            BackupRepository repository,
            Optional<List<WriterIndexEntry>> index) {
        this.context = context;
        this.rule = rule;
        this.repository = repository;
        this.index = index;
        this.ids = index.orElse(List.of()).stream().map(WriterIndexEntry::id).collect(Collectors.toSet());
    }

    /** Lists the index of this node's writer. */
    static RetentionExplainer read(BackupContext context, Optional<RetentionRule> rule, BackupRepository repository)
            throws IOException {
        return new RetentionExplainer(
                context, rule, repository, repository.index().entries(context.writer(), MAX_BACKUPS));
    }

    /** Returns the backups that a scan must find. */
    Set<BackupId> ids() {
        return ids;
    }

    /** Tells whether the content of a backup is needed, even if it is not on the page. */
    @Override
    public boolean needs(BackupId id) {
        return isCollecting() && ids.contains(id);
    }

    private boolean isCollecting() {
        return rule.isPresent() && index.isPresent() && tables.bytes() <= MAX_TABLE_BYTES;
    }

    /** When the store received a manifest costs a request, and matters only to a calendar and to an earlier rule with an age. */
    @Override
    public Detail detail(BackupId id) {
        if (rule.isEmpty() || !ids.contains(id)) {
            return Detail.CONTENTS;
        }
        return rule.get().hasShorterAge() || rule.get().widest().calendar().isPresent()
                ? Detail.STORED_AT
                : Detail.TABLES;
    }

    private static Optional<BackupOrigin> origin(Found found) {
        return found.summary().flatMap(summary -> summary.contents().origin());
    }

    /** Receives each backup that a scan finds. */
    @Override
    public void add(Found found) {
        BackupId id = found.listed().id();
        if (found.position().timestamp().isEmpty()) {
            corrupt = corrupt.or(() -> Optional.of(id).filter(ids::contains));
        } else if (needs(id)) {
            collect(found);
            tables.add(found.summary().orElseThrow());
        }
    }

    private void collect(Found found) {
        backups.put(found.listed().id(), found.summary().orElseThrow());
        results.put(found.listed().id(), found.listed().results());
    }

    /** Returns a text for those backups of a page that are in the index of this node's writer. */
    Map<BackupId, String> describe(List<Found> page) throws IOException {
        List<Found> own = page.stream()
                .filter(found -> index.isPresent()
                        ? ids.contains(found.listed().id())
                        : origin(found).map(BackupOrigin::writer).equals(Optional.of(context.writer())))
                .toList();
        if (own.isEmpty() || corrupt.isPresent()) {
            return own.stream()
                    .collect(Collectors.toMap(
                            found -> found.listed().id(),
                            any -> "no retention rule deletes a backup while the manifest of " + corrupt.orElseThrow()
                                    + " is unreadable"));
        }
        // A manifest can have become unreadable since its position was cached.
        own.stream().filter(found -> found.position().timestamp().isPresent()).forEach(this::collect);
        Map<BackupId, String> texts = new HashMap<>(decide(own));
        if (rule.isPresent() && !isCollecting()) {
            String unknown = "unknown: this writer has too many backups or tables here for a list."
                    + " A cleanup with dry_run=true tells what retention rule "
                    + rule.get().name() + " deletes";
            own.stream()
                    .filter(found -> origin(found).flatMap(BackupOrigin::rule).equals(rule.map(RetentionRule::name)))
                    .forEach(found -> texts.replace(found.listed().id(), unknown));
        }
        return texts;
    }

    /** Evaluates the rule for a page. Ignores tables that no backup on the page has, since they do not affect these backups. */
    private Map<BackupId, String> decide(List<Found> own) throws IOException {
        Set<TableName> shown = own.stream()
                .flatMap(found -> found.summary().stream())
                .map(summary -> summary.contents().tables())
                .distinct()
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        IdentityHashMap<List<TableName>, List<TableName>> shownOf =
                new IdentityHashMap<>(); // Backups share their lists.
        Map<BackupId, BackupSummary> summaries = new HashMap<>();
        backups.forEach((id, backup) -> {
            List<TableName> all = backup.contents().tables();
            List<TableName> names = shownOf.computeIfAbsent(
                    all, same -> all.stream().filter(shown::contains).toList());
            summaries.put(id, backup.withTables(names, backup.sizes().retain(all, shown::contains)));
        });
        List<WriterIndexEntry> entries =
                index.orElseGet(() -> own.stream().map(this::indexEntry).toList());
        return new WriterBackups(context, repository, context.writer()).describe(rule, entries, results, summaries);
    }

    private WriterIndexEntry indexEntry(Found own) {
        return new WriterIndexEntry(
                context.writer().encoded(),
                origin(own).orElseThrow().sequence(),
                own.listed().id());
    }
}
