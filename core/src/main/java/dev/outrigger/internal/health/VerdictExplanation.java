package dev.outrigger.internal.health;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.shard.ShardCounts;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells operators why a node is not ready or not healthy, and what to do. Created on demand, since most reports are never read. Immutable.
 *
 * @param message what is wrong; empty if nothing is known
 * @param action what to do, if there is something
 * @param link a page with more about it, if the host has given one
 */
public record VerdictExplanation(String message, Optional<String> action, Optional<URI> link) {

    static final String QUICK_SHARD = "quick_shard";
    static final String MEMBER_NOT_UP = "member_not_up";

    static final String HUNG_ACTION_REMEDY =
            "Take a thread dump to see what the action waits for, then restart the node."
                    + " If the action only needs more time, raise liveness-grace.";

    private static final String GATE = "gate:";
    private static final String SHARDS = "shards";

    private VerdictExplanation(String message, BuiltInProblem reason) {
        this(message, Optional.of(reason.action()), Optional.empty());
    }

    /** Explains one of the {@linkplain HealthReport#reasons() reasons} or {@linkplain HealthReport#trafficReasons() traffic reasons} of a report, or {@code monitor_stalled}. */
    public static VerdictExplanation of(HealthReport report, String reason) {
        Optional<JobPauses.Job> pausing = Stream.concat(
                        report.checks().stream().flatMap(check -> check.excusedBy().stream()),
                        report.outageBy().stream())
                .filter(job -> reason.equals(job.reasonCode()))
                .findFirst();
        if (pausing.isPresent() && report.pause().filter(CallPause::hangs).isPresent()) {
            return new VerdictExplanation(
                    pausing.get().label() + " has closed the engine, and a close or open action hangs",
                    Optional.of(HUNG_ACTION_REMEDY),
                    Optional.empty());
        }
        if (pausing.isPresent()) {
            return new VerdictExplanation(pausing.get().label() + " has blocked the engine", BuiltInProblem.PAUSE);
        }
        Optional<VerdictExplanation> named = reason.startsWith(CheckReport.REASON_PREFIX)
                ? report.check(reason.substring(CheckReport.REASON_PREFIX.length()))
                        .map(VerdictExplanation::of)
                : report.gates().stream()
                        .filter(gate -> reason.equals(GATE + gate.name()))
                        .findFirst()
                        .map(VerdictExplanation::of);
        return named.orElseGet(() -> switch (reason) {
            case "starting" -> new VerdictExplanation("the node has not started yet", BuiltInProblem.STARTING);
            case "draining" ->
                new VerdictExplanation("the node is shutting down or leaving its cluster", BuiltInProblem.DRAINING);
            case "monitor_stalled" ->
                new VerdictExplanation("the health checks have stopped running", BuiltInProblem.MONITOR_STALLED);
            case SHARDS -> of(report.shards());
            case QUICK_SHARD ->
                ofShards(
                        "shard " + report.shards().atFault().quick() + " is unavailable, and it decides /health/quick",
                        BuiltInProblem.QUICK_SHARD,
                        report.shards());
            case MEMBER_NOT_UP ->
                new VerdictExplanation("the cluster does not report this node as up", BuiltInProblem.MEMBER_NOT_UP);
            default -> new VerdictExplanation("", Optional.empty(), Optional.empty());
        });
    }

    /** Explains the status of a check that is not healthy. An action of the host has priority, unless a pause excuses the check. */
    public static VerdictExplanation of(CheckReport check) {
        if (check.excusedBy().isPresent()) { // The usual advice, a restart, would end the job.
            return new VerdictExplanation(
                    Sentences.join(
                            check.status().isFailing() ? describe(check) : "The engine is closed, so it is not checked",
                            "The check " + excuse(check.excusedBy().get())),
                    BuiltInProblem.PAUSE);
        }
        Optional<HealthResult> result = check.last().map(CheckOutcome::result);
        return switch (check.status()) {
            case STALE ->
                new VerdictExplanation(
                        "The check has not run for too long, so its last result does not count.", BuiltInProblem.STALE);
            case HUNG ->
                new VerdictExplanation(
                        describe(check),
                        result.flatMap(HealthResult::action).or(() -> Optional.of(BuiltInProblem.HUNG.action())),
                        Optional.empty());
            case UNKNOWN, HEALTHY, DEGRADED, UNHEALTHY ->
                new VerdictExplanation(
                        describe(check),
                        result.flatMap(HealthResult::action)
                                .or(() ->
                                        check.last().flatMap(CheckOutcome::code).map(VerdictExplanation::action))
                                .or(() -> action(check.status())),
                        result.flatMap(HealthResult::link));
        };
    }

    /** Says why a failing liveness check does not count. The caller puts the subject before it. */
    static String excuse(JobPauses.Job job) {
        return "does not fail liveness for now, since " + job.label() + " has blocked the engine";
    }

    /** Describes the last result of a check, and what is missing if it has not decided the status yet. */
    private static String describe(CheckReport check) {
        if (check.last().isEmpty()) {
            return "no result yet";
        }
        CheckOutcome last = check.last().get();
        String message = last.result()
                .message()
                .filter(text -> !text.isBlank())
                .orElse(check.status().label());
        if (check.status().isPassing() || (check.status().isFailing() && !last.isPassing())) {
            return message;
        }
        return last.isPassing()
                ? "The check passes now, but counts only after "
                        + check.options().rise() + " passes in a row."
                : Sentences.join(
                        "The check fails now, but counts only after "
                                + check.options().fall() + " failures in a row",
                        message);
    }

    private static Optional<String> action(CheckStatus status) {
        return status == CheckStatus.UNKNOWN ? Optional.of(BuiltInProblem.UNKNOWN.action()) : Optional.empty();
    }

    private static String action(FailureCode code) {
        return switch (code) {
            case ERROR -> BuiltInProblem.ERROR.action();
            case TIMEOUT -> BuiltInProblem.TIMEOUT.action();
        };
    }

    private static VerdictExplanation of(GateReport gate) {
        if (gate.isMaintenance()) {
            return new VerdictExplanation(describe(gate), BuiltInProblem.MAINTENANCE);
        }
        for (BuiltInProblem reason : List.of(BuiltInProblem.CLOSED_TABLES, BuiltInProblem.RESTORE_WAIT)) {
            if (gate.ofLibrary() && reason.label().equals(GATE + gate.name())) {
                return new VerdictExplanation(describe(gate), reason);
            }
        }
        return new VerdictExplanation(describe(gate), gate.problem().orElse(BuiltInProblem.GATE));
    }

    private static VerdictExplanation of(ShardReport shards) {
        return ofShards(describe(shards), cause(shards), shards);
    }

    private static VerdictExplanation ofShards(String message, BuiltInProblem cause, ShardReport shards) {
        String action = shards.singleNode() ? cause.singleNodeAction() : cause.action();
        return new VerdictExplanation(message, Optional.of(action), Optional.empty());
    }

    /** Chooses the reason for a shard problem. Only {@link BuiltInProblem#SHARDS} advises a restore, so it is for shards known not to be open. */
    private static BuiltInProblem cause(ShardReport shards) {
        if (shards.counts().isEmpty()) {
            return shards.fault().isPresent() ? BuiltInProblem.SHARD_PROVIDER : BuiltInProblem.STARTING;
        }
        ShardCounts counts = shards.counts().get();
        if (shards.expired() || (shards.fault().isPresent() && counts.allHealthy())) {
            return BuiltInProblem.SHARD_PROVIDER;
        }
        if (counts.unavailable() > shards.recovery().shards()) {
            return BuiltInProblem.SHARDS_UNAVAILABLE;
        }
        if (shards.recovery().isStalled()) {
            return BuiltInProblem.RECOVERY_STALLED;
        }
        // If a probe waits for the recovery, that matters more than shards that are degraded but serve.
        boolean failsProbe = !shards.ruleHolds() || !shards.allowTraffic();
        if (shards.isOnlyRecovering() || (failsProbe && shards.areAllUnavailableRecovering())) {
            return BuiltInProblem.SHARDS_RECOVERING;
        }
        return counts.allHealthy() ? BuiltInProblem.SHARDS : BuiltInProblem.SHARDS_DEGRADED;
    }

    /** Returns the message, the action and the link as one text: {@code read-only. Repair the disk. See https://…}. */
    public String text() {
        String text = action.map(value -> append(message, ". ", value)).orElse(message);
        return link.map(value -> append(text, ". ", "See " + value)).orElse(text);
    }

    /** Joins two texts. Uses a space instead of the separator if the first text ends a sentence. */
    private static String append(String text, String separator, String next) {
        boolean hasEnd = text.endsWith(".") || text.endsWith("!") || text.endsWith("?");
        return text + (hasEnd ? " " : separator) + next;
    }

    private String firstSentence() {
        int end = message.indexOf(". ");
        return end < 0 ? message : message.substring(0, end + 1);
    }

    private static String describe(GateReport gate) {
        return gate.progress()
                .map(StartupProgress::phase)
                .or(() -> Optional.of(gate.reason()))
                .filter(text -> !text.isBlank())
                .orElse("closed");
    }

    /** Describes the shards if they are not healthy, or do not allow the node to be ready. */
    private static String describe(ShardReport shards) {
        Optional<String> fault = shards.fault().map(found -> "the shard provider fails: " + found.message());
        if (shards.counts().isEmpty()) {
            return fault.orElse("the shard provider has not answered yet");
        }
        if (shards.expired()) {
            return "the shard states are too old"
                    + fault.map(text -> "; " + text).orElse("");
        }
        ShardCounts counts = shards.counts().get();
        if (fault.isPresent() && counts.allHealthy()) {
            return fault.get();
        }
        if (counts.active() == 0) {
            return "no shard is open on this node";
        }
        int recovering = shards.recovery().shards();
        return Stream.of(
                        count(counts.unavailable() - recovering, counts, "unavailable"),
                        count(recovering, counts, "recovering"),
                        count(counts.degraded(), counts, "degraded"),
                        count(counts.leaderless(), counts, "without a leader"))
                .flatMap(Optional::stream)
                .reduce((all, next) -> all + ", " + next)
                .map(numbers ->
                        numbers + ". " + (nameAtFault(shards, counts) + nameRecovering(shards.recovery())).strip())
                .orElse("too few are open on this node: " + counts.active() + " of " + counts.total());
    }

    /** Names the first shards in the worst state: {@code Shards 0, 17, 40 and 2 more are unavailable.} */
    private static String nameAtFault(ShardReport shards, ShardCounts counts) {
        List<String> first = shards.atFault().first();
        int recovering = shards.recovery().shards();
        if (counts.unavailable() > recovering) {
            return name(first, counts.unavailable() - recovering, "unavailable");
        }
        if (counts.degraded() > 0) {
            return name(first, counts.degraded(), "degraded");
        }
        return first.isEmpty() ? "" : name(first, shards.atFault().onlyLeaderless(), "without a leader");
    }

    private static String nameRecovering(ShardRecovery recovery) {
        if (recovery.shards() == 0) {
            return "";
        }
        long minutes = recovery.stalledSeconds() / 60;
        return " " + name(recovery.first(), recovery.shards(), "recovering")
                + (minutes < 2
                        ? ""
                        : " Shard " + recovery.stalledShard() + " has made no progress for " + minutes + " minutes.");
    }

    private static String name(List<String> first, int number, String state) {
        List<String> names = new ArrayList<>(first);
        String last = number > names.size() ? (number - names.size()) + " more" : names.remove(number - 1);
        return (number == 1
                        ? "Shard " + last + " is "
                        : "Shards " + String.join(", ", names) + " and " + last + " are ")
                + state + ".";
    }

    private static Optional<String> count(int number, ShardCounts counts, String state) {
        return number == 0 ? Optional.empty() : Optional.of(number + " of " + counts.active() + " here " + state);
    }

    /**
     * Describes why a node is not ready: {@code check:disk: read-only; gate:recovery: reading the log}.
     *
     * @param forLog whether the text is for the log, where each check has a line of its own
     */
    static String notReady(HealthReport report, boolean forLog) {
        return join(report, report.reasons().stream(), forLog);
    }

    /** Describes why {@code /health/quick} answers 503, in the format of {@link #notReady}. It is brief, because each cause is also shown as a problem. */
    public static String refusesTraffic(HealthReport report) {
        return report.trafficReasons().stream()
                .map(reason -> reason + ": " + of(report, reason).firstSentence())
                .reduce((all, next) -> append(all, "; ", next))
                .orElse("");
    }

    /** Describes why a node is not healthy, in the format of {@link #notReady}. */
    static String notHealthy(HealthReport report, boolean forLog) {
        List<CheckReport> fatal =
                report.checks().stream().filter(CheckReport::failsLiveness).toList();
        if (!fatal.isEmpty()) {
            return join(report, fatal.stream().map(CheckReport::reasonCode), forLog);
        }
        Stream<String> checks =
                report.checks().stream().filter(CheckReport::degrades).map(CheckReport::reasonCode);
        Stream<String> causes = Stream.concat(checks, report.outageBy().map(JobPauses.Job::reasonCode).stream());
        return join(
                report, Stream.concat(causes, report.shards().degrades() ? Stream.of(SHARDS) : Stream.empty()), forLog);
    }

    /** Joins the explanations. The log gets only the first sentence of a check, whose own line has the rest, and no actions during a drain. */
    private static String join(HealthReport report, Stream<String> reasons, boolean forLog) {
        return reasons.map(reason -> {
                    VerdictExplanation explanation = of(report, reason);
                    if (forLog && reason.startsWith(CheckReport.REASON_PREFIX)) {
                        return reason + ": " + explanation.firstSentence();
                    }
                    boolean withAction = forLog && report.lifecycle() != Lifecycle.DRAINING;
                    return reason + ": " + (withAction ? explanation.text() : explanation.message());
                })
                .reduce((all, next) -> append(all, "; ", next))
                .orElse("");
    }
}
