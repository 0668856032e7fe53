package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.operation.catalog.CatalogScan.Found;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.retention.TableSizes;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.repository.retention.WriterBackups.Summary;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells people when a rule may delete the backups on a page. That depends on all backups of this node's writer, which it collects during a
 * scan. If they would not fit into the cache, it says that it does not know. Used by one thread, once.
 */
final class RetentionExplainer implements CatalogScan.Observer {

    static final int MAX_BACKUPS = 15_000;
    private static final int MAX_TABLE_CHARACTERS = 4_000_000;

    private final BackupContext context;
    private final Optional<RetentionRule> rule;
    private final BackupRepository repository;

    /** Empty if the writer has too many backups. */
    private final Optional<List<WriterIndexEntry>> index;

    private final Set<BackupId> ids;
    private final Map<BackupId, CachedBackup> backups = new HashMap<>();
    private final Map<BackupId, VerificationHistory> results = new HashMap<>();
    private final Set<String> tables = new HashSet<>();
    private long characters;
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
        return rule.isPresent() && index.isPresent() && characters <= MAX_TABLE_CHARACTERS;
    }

    /** Tells whether it matters which tables of a backup are damaged, and how large they are. Any thread may call this. */
    @Override
    public boolean dependsOnTables(BackupEntry entry) {
        return rule.isPresent() && isOwn(entry);
    }

    /** Tells whether it matters when the store received a manifest, which costs a request. Any thread may call this. */
    @Override
    public boolean dependsOnStoredTime(Manifest manifest) {
        if (rule.isEmpty() || !manifest.status().isBackup()) {
            return false;
        }
        Optional<BackupOrigin> own =
                manifest.origin().filter(origin -> origin.writer().equals(context.writer()));
        return (rule.get().hasShorterAge() && own.isPresent())
                || (rule.get().widest().calendar().isPresent()
                        && own.flatMap(BackupOrigin::rule)
                                .equals(Optional.of(rule.get().name())));
    }

    private boolean isOwn(BackupEntry entry) {
        return entry.writer().equals(Optional.of(context.writer()));
    }

    /** Receives each backup that a scan finds. */
    @Override
    public void add(Found found) {
        BackupId id = found.listed().id();
        if (found.position().timestamp().isEmpty()) {
            corrupt = corrupt.or(() -> Optional.of(id).filter(ids::contains));
        } else if (needs(id)) {
            collect(found);
            CachedBackup backup = found.backup();
            characters += backup.damagedTables().orElse("").length()
                    + backup.sizes().memory() / Character.BYTES
                    + (tables.add(backup.tables()) ? backup.tables().length() : 0);
        }
    }

    private void collect(Found found) {
        backups.put(found.listed().id(), found.backup());
        results.put(found.listed().id(), found.listed().results());
    }

    /** Returns a text for those backups of a page that are in the index of this node's writer. */
    Map<BackupId, String> describe(List<Found> page) throws IOException {
        List<Found> own = page.stream()
                .filter(found -> index.isPresent()
                        ? ids.contains(found.listed().id())
                        : isOwn(found.backup().entry()))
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
                    .map(found -> found.backup().entry())
                    .filter(entry -> entry.origin().flatMap(BackupOrigin::rule).equals(rule.map(RetentionRule::name)))
                    .forEach(entry -> texts.replace(entry.id(), unknown));
        }
        return texts;
    }

    /** Evaluates the rule for a page. Ignores tables that no backup on the page has, since they do not affect these backups. */
    private Map<BackupId, String> decide(List<Found> own) throws IOException {
        Map<String, TableName> shown = new HashMap<>();
        own.stream()
                .map(found -> found.backup().tables())
                .distinct()
                .forEach(packed ->
                        CachedBackup.unpack(packed).forEach(name -> shown.computeIfAbsent(name, TableName::new)));
        Map<String, List<TableName>> unpacked = new HashMap<>();
        Map<String, List<String>> packedNames = new HashMap<>();
        Map<BackupId, Summary> summaries = new HashMap<>();
        backups.forEach((id, backup) -> {
            List<TableName> names = unpacked.computeIfAbsent(backup.tables(), packed -> unpack(packed, shown));
            BackupContents contents = backup.entry().contents().orElseThrow().withTables(names);
            Optional<Set<TableName>> damaged = backup.damagedTables().map(packed -> Set.copyOf(unpack(packed, shown)));
            TableSizes sizes = backup.sizes()
                    .retain(packedNames.computeIfAbsent(backup.tables(), CachedBackup::unpack), shown::containsKey);
            summaries.put(id, new Summary(contents, sizes, damaged, backup.storedAt()));
        });
        List<WriterIndexEntry> entries =
                index.orElseGet(() -> own.stream().map(this::indexEntry).toList());
        return new WriterBackups(context, repository, context.writer()).describe(rule, entries, results, summaries);
    }

    private static List<TableName> unpack(String packed, Map<String, TableName> shown) {
        return CachedBackup.unpack(packed).stream()
                .flatMap(name -> Stream.ofNullable(shown.get(name)))
                .toList();
    }

    private WriterIndexEntry indexEntry(Found own) {
        BackupEntry entry = own.backup().entry();
        return new WriterIndexEntry(context.writer().encoded(), entry.sequence(), entry.id());
    }
}
