package dev.outrigger.backup.internal.job.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.RestoreId;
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
 * @param sharesSuccess whether the member tells the others if the job succeeds. Releases up to 0.5.0 do not
 */
public record StoredRunClaim(Instant planned, String member, String task, boolean leftOut, boolean sharesSuccess) {

    private static final int NAME_DIGITS = 32;

    public static RestoreId nameOf(ScheduledJob job) {
        return new RestoreId(RestorePlan.NO_PLAN_PREFIX
                + Sha256.of(job.encode().getBytes(UTF_8)).hex().substring(0, NAME_DIGITS));
    }

    /** Returns empty for unreadable content, which the next run replaces. */
    public static Optional<StoredRunClaim> decode(byte[] content) {
        try {
            JsonObject json = JsonReader.object(content);
            return Optional.of(new StoredRunClaim(
                    Instant.parse(json.string("last_begun_at")),
                    json.optionalString("member").orElse(""),
                    json.optionalString("task").orElse(""),
                    json.optionalBoolean("left_out").orElse(false),
                    json.optionalBoolean("shares_success").orElse(false)));
        } catch (JsonFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    public byte[] encode() {
        return JsonWriter.object(json -> json.field("last_begun_at", planned)
                .field("member", member)
                .field("task", task)
                .field("left_out", leftOut)
                .field("shares_success", sharesSuccess));
    }
}
