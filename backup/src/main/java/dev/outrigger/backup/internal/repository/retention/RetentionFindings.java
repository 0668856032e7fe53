package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.Acknowledgement;
import dev.outrigger.backup.internal.context.AcknowledgementReason;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Finding;
import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.KeepReason.BeforeRestore;
import dev.outrigger.backup.internal.repository.retention.KeepReason.EarlierRule;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Safeguard;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Safeguarded;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Shrunk;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Keep;
import dev.outrigger.backup.internal.repository.retention.ShrunkTables.Fall;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stricter rule and the shrunk tables of the node's writer at one location, as they were when they were read. Used by one thread. */
public final class RetentionFindings {

    private final BackupContext context;
    private final BackupRepository repository;
    private final KeepRecord record;
    private final List<WriterBackup> backups;

    /**
     * A finding, and what it keeps.
     *
     * @param keepsBackup whether a backup stays only until an operator acknowledges this finding, and perhaps others
     */
    public record Entry(Finding finding, boolean keepsBackup) {}

    private RetentionFindings(
            BackupContext context, BackupRepository repository, KeepRecord record, List<WriterBackup> backups) {
        this.context = context;
        this.repository = repository;
        this.record = record;
        this.backups = backups;
    }

    public static RetentionFindings read(BackupContext context, BackupRepository repository, BackupPolicy policy)
            throws IOException, BadManifestException, UnreadableKeepRecordException {
        KeepRecord record = KeepRecord.read(repository, context.writer(), policy);
        WriterBackups reader = WriterBackups.cached(context, repository);
        return new RetentionFindings(context, repository, record, reader.readFor(record.rule(context)));
    }

    public List<WriterBackup> backups() {
        return backups;
    }

    private List<Fall> falls() {
        return record.shrunkTables().falls(backups);
    }

    /** Returns why a backup stays for a shrunk table, in words that can follow "since". */
    public Optional<String> keptForShrunkTable(BackupId backup) {
        return falls().stream()
                .flatMap(fall -> Stream.ofNullable(fall.kept().get(backup)))
                .map(shrunk -> RetentionText.clause(new Safeguarded(List.of(shrunk))))
                .findFirst();
    }

    public List<Entry> entries() {
        Set<String> byEarlierRule = new LinkedHashSet<>();
        Map<TableName, Set<String>> byTable = new HashMap<>();
        Retention.decideWithAge(record.rule(context), backups).forEach((id, decision) -> {
            for (Safeguard safeguard : awaitingOperator(decision)) {
                if (safeguard instanceof EarlierRule) {
                    byEarlierRule.add(id.clientId());
                } else if (safeguard instanceof Shrunk shrunk) {
                    byTable.computeIfAbsent(shrunk.fall().table(), any -> new LinkedHashSet<>())
                            .add(id.clientId());
                }
            }
        });
        List<Entry> entries = new ArrayList<>();
        if (record.isWiderThanPolicy()) {
            entries.add(entry(AcknowledgementReason.STRICTER_RULE, Optional.empty(), describeRules(), byEarlierRule));
        }
        Map<TableName, List<Fall>> falls =
                falls().stream().collect(Collectors.groupingBy(Fall::table, LinkedHashMap::new, Collectors.toList()));
        falls.forEach((table, all) -> entries.add(entry(
                AcknowledgementReason.SHRUNK_TABLE,
                Optional.of(table),
                all.stream().map(Fall::describe).collect(Collectors.joining(". Then again: ")) + " at "
                        + repository.location(),
                byTable.getOrDefault(table, Set.of()))));
        return entries;
    }

    /** Returns the safeguards of a backup, unless something else keeps it too. */
    private static List<Safeguard> awaitingOperator(RetentionDecision decision) {
        return decision instanceof Keep keep
                        && keep.reason() instanceof Safeguarded safeguarded
                        && safeguarded.all().stream().noneMatch(BeforeRestore.class::isInstance)
                ? safeguarded.all()
                : List.of();
    }

    private String describeRules() {
        RetentionRule present = RetentionRule.of(record.policy()).orElseThrow();
        return "The retention rule at " + repository.location() + " has become stricter: "
                + RetentionText.difference(present, record.widest());
    }

    private Entry entry(AcknowledgementReason reason, Optional<TableName> table, String cause, Set<String> kept) {
        String effect = kept.isEmpty()
                ? "No backup stays for that reason alone yet"
                : "That keeps the " + (kept.size() == 1 ? "backup " : "backups ")
                        + ReadableUnits.names(List.copyOf(kept)) + ", which the retention rule would delete";
        return new Entry(
                new Finding(reason, Optional.of(repository.location()), table, Sentences.join(cause, effect)),
                !kept.isEmpty());
    }

    /** Records that an operator has accepted the findings that a request covers, and returns them. */
    public List<Finding> accept(Acknowledgement request, boolean dryRun)
            throws IOException, UnreadableKeepRecordException {
        List<Finding> covered =
                entries().stream().map(Entry::finding).filter(request::covers).toList();
        if (!dryRun && !covered.isEmpty()) {
            KeepRecord.update(repository, context.writer(), record.policy(), last -> accepted(last, covered));
        }
        return covered;
    }

    private KeepRecord accepted(KeepRecord last, List<Finding> findings) {
        Map<TableName, Long> newestCopies = new HashMap<>();
        backups.stream()
                .filter(backup -> !backup.isForeign())
                .forEach(backup ->
                        backup.tables().forEach(table -> newestCopies.merge(table, backup.sequence(), Math::max)));
        Map<TableName, Long> sizes = new HashMap<>(last.acceptedSizes());
        // An entry is needless once the backups from before it are gone.
        long oldest = backups.stream().mapToLong(WriterBackup::sequence).min().orElse(0);
        sizes.values().removeIf(sequence -> sequence <= oldest);
        Optional<RetentionRule> widest = last.widest();
        List<ZoneId> zones = last.unusedZones();
        for (Finding finding : findings) {
            if (finding.reason() == AcknowledgementReason.STRICTER_RULE) {
                widest = RetentionRule.of(last.policy());
                zones = List.of();
            }
            finding.table().ifPresent(table -> sizes.merge(table, newestCopies.getOrDefault(table, 0L), Math::max));
        }
        return new KeepRecord(last.policy(), widest, sizes, zones);
    }
}
