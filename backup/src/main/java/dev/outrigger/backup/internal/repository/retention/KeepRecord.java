package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.names.KeepRecordName;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RecordFiles;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a location remembers about the retention of one writer and rule, as a process with one policy sees it. No generation of the record
 * is ever replaced or removed. The backup protocol has the proof, under "The keep record". Immutable.
 *
 * @param widest keeps what the policy keeps, and what any rule since the last acknowledgement has kept; empty if that is every backup
 * @param acceptedSizes for each table whose fall was acknowledged, the sequence number of the first backup whose copy still counts
 * @param unusedZones the time zones other than UTC of the rules so far, while none of them has kept a period. The first that does gets them
 */
public record KeepRecord(
        BackupPolicy policy,
        Optional<RetentionRule> widest,
        Map<TableName, Long> acceptedSizes,
        List<ZoneId> unusedZones) {

    /** Enough for the accepted sizes of 10,000 tables with the longest names. */
    private static final int MAX_BYTES = 4 * 1024 * 1024;

    /** An attempt fails only if another member writes first, and each member writes once in a cleanup. */
    private static final int MAX_ATTEMPTS = 10;

    public KeepRecord {
        acceptedSizes = Map.copyOf(acceptedSizes);
        List<ZoneId> zones = Stream.concat(Stream.of(policy.times().zone()), unusedZones.stream())
                .filter(zone -> !CalendarRule.isUtc(zone))
                .distinct()
                .toList();
        widest = widest.map(rule -> rule.withZones(zones));
        unusedZones = widest.flatMap(RetentionRule::calendar).isPresent() ? List.of() : zones;
    }

    /** @param name has the generation 0 if nothing was ever recorded */
    private record Generation(KeepRecordName name, byte[] content) {

        KeepRecord decode(BackupPolicy policy) throws UnreadableKeepRecordException {
            return name.generation() == 0
                    ? new KeepRecord(policy, RetentionRule.of(policy), Map.of(), List.of())
                    : KeepRecordCodec.decode(name, content, policy);
        }
    }

    /** Reads the newest generation. */
    public static KeepRecord read(BackupRepository repository, WriterName writer, BackupPolicy policy)
            throws IOException, UnreadableKeepRecordException {
        return newest(repository.records(), writer, policy).decode(policy);
    }

    /** Widens the record so that it keeps what a policy keeps, applies a change, and writes the next generation if that differs. */
    public static void update(
            BackupRepository repository, WriterName writer, BackupPolicy policy, UnaryOperator<KeepRecord> change)
            throws IOException, UnreadableKeepRecordException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Generation last = newest(repository.records(), writer, policy);
            byte[] next = KeepRecordCodec.encode(change.apply(last.decode(policy)));
            try {
                if (!Arrays.equals(next, last.content())) {
                    repository.records().create(last.name().next(), next);
                }
                return;
            } catch (ObjectExistsException e) {
                // The values of the other process must reach the next generation too.
            }
        }
        throw new StoreException(
                StoreException.Kind.WAIT,
                "Other nodes keep changing the retention settings that are recorded at " + repository.location(),
                "Give all nodes of writer " + writer + " the same backup-keep settings.");
    }

    private static Generation newest(RecordFiles records, WriterName writer, BackupPolicy policy)
            throws IOException, UnreadableKeepRecordException {
        List<KeepRecordName> generations =
                records.list(KeepRecordName.class, KeepRecordName.prefix(writer, new RuleName(policy.rule())));
        if (generations.isEmpty()) {
            return new Generation(new KeepRecordName(writer.encoded(), policy.rule(), 0), new byte[0]);
        }
        KeepRecordName name = generations.getLast();
        try {
            return new Generation(
                    name,
                    records.read(name, MAX_BYTES)
                            .orElseThrow(() -> new UnreadableKeepRecordException(
                                    name, "The store lists it, but does not have it.")));
        } catch (StoreException e) {
            if (!records.isCauseOf(e, name, MAX_BYTES)) {
                throw e;
            }
            throw new UnreadableKeepRecordException(name, e.reason());
        }
    }

    /**
     * Returns the rule of the policy with its safeguards; empty if the policy keeps all backups. A deletion must call this after it has
     * found the standing of the backups, so that it knows of each restore that has made one count.
     */
    public Optional<RetentionRule> rule(BackupContext context) {
        return RetentionRule.of(policy)
                .map(rule -> rule.withSafeguards(new Safeguards(
                        widest,
                        shrunkTables(),
                        new RestoreProtection(
                                context.ownership().restoreTimes(),
                                RestoreProtection.period(policy),
                                context.clock().instant()))));
    }

    public ShrunkTables shrunkTables() {
        return new ShrunkTables(policy.shrinkingTables(), acceptedSizes);
    }

    /** Tells whether an earlier rule can keep a backup that the policy does not keep. */
    boolean isWiderThanPolicy() {
        return RetentionRule.of(policy)
                .filter(own -> widest.filter(own::keepsSameAs).isEmpty())
                .isPresent();
    }
}
