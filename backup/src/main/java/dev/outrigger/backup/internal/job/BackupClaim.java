package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.JobPrecedence;
import dev.outrigger.backup.internal.context.JobPrecedence.Activity;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What restores must know of an unfinished backup: a document in the plan store.
 *
 * @param version in the plan store
 * @param member the member that runs the job; empty on a single node
 * @param tables empty for all tables
 * @param isRequested whether an operator wants this backup, so that later restores wait for it
 * @param after the restores that were requested before it
 * @param passed the restores that were stalled when it began, and had replaced none of its tables
 */
public record BackupClaim(
        TaskId job,
        long version,
        Optional<NodeAddress> member,
        Set<TableName> tables,
        boolean isRequested,
        Set<RestoreId> after,
        Set<RestoreId> passed,
        State state) {

    private static final String PREFIX = RestorePlan.NO_PLAN_PREFIX + "backup-";
    private static final int FORMAT_VERSION = 1;

    /** A claim only moves forward through these states. */
    public enum State {
        /** The backup has read nothing. */
        QUEUED,
        /** The backup may have read a table. */
        BEGUN,
        /** A table may have been replaced, so the backup must not commit. */
        REVOKED
    }

    /** Tells whether a document in the plan store is a claim. */
    public static boolean isClaim(RestoreId name) {
        return name.value().startsWith(PREFIX);
    }

    static RestoreId name(TaskId job) {
        return new RestoreId(PREFIX + job.value());
    }

    public BackupClaim with(State next) {
        return new BackupClaim(job, version, member, tables, isRequested, after, passed, next);
    }

    BackupClaim behind(Set<RestoreId> more) {
        Set<RestoreId> earlier = Stream.concat(after.stream(), more.stream()).collect(Collectors.toSet());
        return new BackupClaim(job, version, member, tables, isRequested, earlier, passed, state);
    }

    BackupClaim passing(List<RestorePlan> plans) {
        return new BackupClaim(job, version, member, tables, isRequested, after, ids(plans), state);
    }

    static Set<RestoreId> ids(List<RestorePlan> plans) {
        return plans.stream().map(RestorePlan::restore).collect(Collectors.toSet());
    }

    /** Returns the tables of a restore that belong to the backup too. */
    Stream<PlannedTable> shared(RestorePlan plan) {
        return plan.tables().stream().filter(table -> tables.isEmpty() || tables.contains(table.target()));
    }

    private boolean precedes(RestorePlan plan) {
        return isRequested && !after.contains(plan.restore());
    }

    private JobPrecedence ruleOfRestore(RestorePlan plan) {
        return precedes(plan)
                ? JobPrecedence.RESTORE_TO_EARLIER_REQUESTED_BACKUP
                : JobPrecedence.RESTORE_TO_OTHER_BACKUP;
    }

    private JobPrecedence ruleOfBackup(RestorePlan plan) {
        if (!isRequested) {
            return JobPrecedence.SCHEDULED_BACKUP_TO_RESTORE;
        }
        return precedes(plan)
                ? JobPrecedence.REQUESTED_BACKUP_TO_LATER_RESTORE
                : JobPrecedence.REQUESTED_BACKUP_TO_EARLIER_RESTORE;
    }

    /** Tells whether a restore must wait for the backup. A claim does not show whether its backup is stalled, so it counts as working. */
    public boolean holdsBack(RestorePlan plan) {
        return state != State.REVOKED
                && ruleOfRestore(plan).yieldsWhile(Activity.WORKING)
                && shared(plan).anyMatch(table -> !table.state().isSettled());
    }

    /** Tells whether the backup must not read its tables while a restore works. */
    boolean yieldsTo(RestorePlan plan) {
        return ruleOfBackup(plan).yieldsWhile(Activity.WORKING)
                && shared(plan).anyMatch(table -> !table.isDone(any -> true));
    }

    /** Tells whether a restore invalidates the backup. Even a restore that should have waited can do so, if an earlier version runs it. */
    boolean isOvertakenBy(RestorePlan plan) {
        return (precedes(plan) || passed.contains(plan.restore()))
                ? mayBeChangedBy(plan)
                : state == State.BEGUN && yieldsTo(plan);
    }

    /** Tells whether any restore invalidates the backup. A passed restore whose plan is gone does, since it may have replaced a table. */
    boolean isOvertaken(List<RestorePlan> unfinished) {
        return !ids(unfinished).containsAll(passed) || unfinished.stream().anyMatch(this::isOvertakenBy);
    }

    /** Tells whether the backup may begin while a restore is stalled. */
    boolean mayPass(RestorePlan plan) {
        return !ruleOfBackup(plan).yieldsWhile(Activity.STALLED) && !mayBeChangedBy(plan);
    }

    /** Tells whether a restore may have replaced a table of the backup. */
    boolean mayBeChangedBy(RestorePlan plan) {
        return shared(plan).anyMatch(table -> table.state() == TableState.STAGED || table.mayBeInPlace());
    }

    /** Names the job for people. */
    public String describe() {
        return "backup job " + job
                + member.map(address -> " on member " + address.value()).orElse("");
    }

    byte[] encode() {
        return JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                .field("job_id", job.value())
                .field("member", member.map(NodeAddress::value).orElse(null))
                .strings(
                        "table_names",
                        tables.stream().map(TableName::value).sorted().toList())
                .field("requested", isRequested)
                .strings("after", after.stream().map(RestoreId::value).sorted().toList())
                .strings(
                        "passed", passed.stream().map(RestoreId::value).sorted().toList())
                .field("state", state.name().toLowerCase(Locale.ROOT)));
    }

    /** Returns empty for another document, and for a claim that is damaged or of a later version. */
    static Optional<BackupClaim> decode(PlanStore.StoredPlan stored) {
        if (!isClaim(stored.restore())) {
            return Optional.empty();
        }
        try {
            JsonObject json = JsonReader.object(stored.content(), RestorePlan.MAX_BYTES);
            if (json.longValue("format_version") != FORMAT_VERSION) {
                return Optional.empty();
            }
            return Optional.of(new BackupClaim(
                    new TaskId(json.string("job_id")),
                    stored.version(),
                    json.optionalString("member").map(NodeAddress::new),
                    strings(json, "table_names").map(TableName::new).collect(Collectors.toSet()),
                    json.optionalBoolean("requested").orElse(false),
                    strings(json, "after").map(RestoreId::new).collect(Collectors.toSet()),
                    strings(json, "passed").map(RestoreId::new).collect(Collectors.toSet()),
                    State.valueOf(json.string("state").toUpperCase(Locale.ROOT))));
        } catch (JsonFormatException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Stream<String> strings(JsonObject json, String name) {
        return json.optionalStrings(name).orElse(List.of()).stream();
    }
}
