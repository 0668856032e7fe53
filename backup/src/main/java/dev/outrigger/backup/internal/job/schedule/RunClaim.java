package dev.outrigger.backup.internal.job.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.host.calendar.Schedule;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * The entry of the plan store that tells which member has taken the last planned time of a job.
 *
 * @param planned without the random delay, so that delays do not add up
 * @param leftOut whether the member has only reported that it was too late
 */
public record RunClaim(Instant planned, String member, String task, boolean leftOut) {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final int NAME_DIGITS = 32;

    public static RestoreId nameOf(ScheduledJob job) {
        return new RestoreId(RestorePlan.NO_PLAN_PREFIX
                + Sha256.of(job.encode().getBytes(UTF_8)).hex().substring(0, NAME_DIGITS));
    }

    /** Tells whether this run of the cluster has made another unnecessary. */
    boolean covers(PlannedRun run, Schedule schedule, Instant now) {
        if (!schedule.next(planned).isAfter(run.planned()) || BackupScheduler.isFarAhead(planned, run.job(), now)) {
            return false;
        }
        if (!planned.isAfter(now.plus(BackupScheduler.MAX_CLOCK_DIFFERENCE))) {
            return true;
        }
        LOG.warn(
                "The scheduled job '{}' last ran in the cluster at {}, which is in the future: the clock of a member is or was wrong",
                run.job().encode(),
                planned);
        // If this member has known of that run for a whole interval, the next one is due whatever the clocks show.
        return schedule.followsWallClock() || !planned.equals(run.after());
    }

    /** Returns empty for unreadable content, which the next run replaces. */
    static Optional<RunClaim> decode(byte[] content) {
        try {
            JsonObject json = JsonReader.object(content);
            return Optional.of(new RunClaim(
                    Instant.parse(json.string("last_begun_at")),
                    json.optionalString("member").orElse(""),
                    json.optionalString("task").orElse(""),
                    json.optionalBoolean("left_out").orElse(false)));
        } catch (JsonFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Without {@code shares_success}, a member of 0.7.0 would store the claim as a success in the shared deadlines, and so hide an overdue job. */
    byte[] encode() {
        return JsonWriter.object(json -> json.field("last_begun_at", planned)
                .field("member", member)
                .field("task", task)
                .field("left_out", leftOut)
                .field("shares_success", true));
    }
}
