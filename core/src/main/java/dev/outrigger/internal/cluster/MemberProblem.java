package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.DetailSanitizer;
import dev.outrigger.internal.health.GateReport;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.net.URI;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One thing that is wrong on a member, and what to do about it. Immutable.
 *
 * @param reason a code such as {@code check:disk}. Members of all versions exchange it, so it is a format, which this record decodes
 * @param action what to do; empty if nothing is known
 * @param link a page with more about it; empty if the host gives none
 * @param since when it began; empty if that is not known
 * @param redactedMessage what stands for the message if that has the text of an exception. It travels with the message,
 *     because the member that relays a problem has its own readers
 */
public record MemberProblem(
        String reason,
        String message,
        String action,
        String link,
        Optional<Since> since,
        Optional<String> redactedMessage) {

    private static final int MAX_PROBLEMS = 5;

    /** The greatest length of a reason or a link, in characters. */
    static final int MAX_NAME_LENGTH = 300;

    /** The message of a check has the same limit, so it arrives whole. */
    static final int MAX_LENGTH = 1_024;

    /** Shortens texts that are too long to be sent every two seconds, and leaves out a link that is too long or a script. */
    public MemberProblem {
        reason = Excerpt.of(reason, MAX_NAME_LENGTH);
        message = Excerpt.of(message, MAX_LENGTH);
        redactedMessage = redactedMessage.map(text -> Excerpt.of(text, MAX_LENGTH));
        action = Excerpt.of(action, MAX_LENGTH);
        link = link.length() > MAX_NAME_LENGTH || DetailSanitizer.isScript(link) ? "" : link;
    }

    /** Creates a problem whose start time is unknown. */
    public MemberProblem(String reason, String message, String action, String link) {
        this(reason, message, action, link, Optional.empty());
    }

    /** Creates a problem without the text of an exception. */
    public MemberProblem(String reason, String message, String action, String link, Optional<Since> since) {
        this(reason, message, action, link, since, Optional.empty());
    }

    /**
     * When a problem began.
     *
     * @param exact false if it was first seen at that time, and may be older
     */
    public record Since(Instant time, boolean exact) {}

    public boolean is(BuiltInProblem builtIn) {
        return reason.equals(builtIn.label());
    }

    public boolean isCheck() {
        return reason.startsWith(CheckReport.REASON_PREFIX);
    }

    public boolean isGate() {
        return reason.startsWith("gate:");
    }

    /** Tells whether the member is in maintenance. */
    public boolean isMaintenance() {
        return reason.equals("gate:" + GateReport.MAINTENANCE);
    }

    public MemberProblem withSince(Optional<Since> newSince) {
        return new MemberProblem(reason, message, action, link, newSince, redactedMessage);
    }

    /** Returns this problem without the text of an exception. */
    public MemberProblem redacted() {
        return redactedMessage.isEmpty() ? this : new MemberProblem(reason, redactedMessage.get(), action, link, since);
    }

    /** Returns a problem with a built-in reason and its standard action. */
    public static MemberProblem of(BuiltInProblem reason, String message) {
        return new MemberProblem(reason.label(), message, reason.action(), "");
    }

    /** Returns the schema of an object with the fields of a problem. */
    public static JsonSchema schema() {
        return JsonSchema.object()
                .field("reason", JsonSchema.string(), "A code for the problem, such as check:disk or no_answer.")
                .field("message", JsonSchema.string())
                .field("action", JsonSchema.string(), "What to do about it. Empty if nothing is known.")
                .field(
                        "link",
                        JsonSchema.string(),
                        "The URL of a page that the host offers for this problem. It may be empty.")
                .optional("since", JsonSchema.time(), "When the problem began or changed its severity.")
                .optional("since_exact", JsonSchema.bool(), "False if the problem may be older than since.");
    }

    /** Returns the first problems of a node: why it is not ready, and then what degrades it. */
    public static List<MemberProblem> in(HealthReport report) {
        HealthReport redacted = report.redacted();
        return reasons(report).stream()
                .limit(MAX_PROBLEMS)
                .map(reason -> of(
                        reason,
                        VerdictExplanation.of(report, reason),
                        VerdictExplanation.of(redacted, reason).message()))
                .toList();
    }

    /** Returns the reason codes of all problems of a node, in the order of {@link #in}. */
    public static Set<String> reasons(HealthReport report) {
        Set<String> reasons = new LinkedHashSet<>(report.reasons());
        for (CheckReport check : report.checks()) {
            if (check.degrades()) {
                reasons.add(check.reasonCode());
            }
        }
        if (report.shards().degrades() || report.shards().fault().isPresent()) {
            reasons.add(BuiltInProblem.SHARDS.label());
        }
        return reasons;
    }

    private static MemberProblem of(String reason, VerdictExplanation explanation, String redactedMessage) {
        return new MemberProblem(
                reason,
                explanation.message(),
                explanation.action().orElse(""),
                explanation.link().map(URI::toString).orElse(""),
                Optional.empty(),
                Optional.of(redactedMessage).filter(text -> !text.equals(explanation.message())));
    }

    public void write(JsonWriter json) {
        json.field("reason", reason)
                .field("message", message)
                .field("action", action)
                .field("link", link);
        since.ifPresent(known -> json.field("since", known.time()).field("since_exact", known.exact()));
    }

    /** Writes the fields for another member. */
    void writeForRelay(JsonWriter json) {
        write(json);
        redactedMessage.ifPresent(text -> json.field("redacted_message", text));
    }

    static MemberProblem read(JsonObject json) {
        return new MemberProblem(
                json.string("reason"),
                json.string("message"),
                json.string("action"),
                json.string("link"),
                json.optionalString("since")
                        .map(time -> new Since(
                                Instant.parse(time),
                                json.optionalBoolean("since_exact").orElse(false))),
                json.optionalString("redacted_message"));
    }
}
