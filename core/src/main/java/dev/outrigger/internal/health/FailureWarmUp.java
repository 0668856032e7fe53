package dev.outrigger.internal.health;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.internal.runtime.Permitted;
import dev.outrigger.shard.ShardCounts;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Describes a failure that did not happen, so that the JVM initialises all classes that this needs while there is memory.
 *
 * <p>If the static initialiser of a class fails, for example for lack of memory, the JVM never runs it again, and each use of the
 * class throws {@link NoClassDefFoundError}. If this happened at the first failure of a check, the monitor could publish no failure
 * until the process is restarted.
 */
public final class FailureWarmUp {

    private static final String NAME = "warm-up";

    private FailureWarmUp() {}

    /** Returns a report in which everything has failed, for the caller to encode and discard. Nothing is logged. */
    public static HealthReport run() {
        initialize(List.of(Permitted.class));
        describeChanges(CheckOptions.readiness());
        return describeChanges(CheckOptions.liveness());
    }

    /** Initialises the JDK's classes for comparing records and for searching a stream, which a healthy node may not have needed yet. */
    @SuppressWarnings("ReturnValueIgnored")
    public static void compareRecords() {
        Stream.of(new ShardPollFailure(ShardPollFailure.Kind.HUNG, NAME))
                .anyMatch(new ShardPollFailure(ShardPollFailure.Kind.FAILED, NAME)::equals);
    }

    /** Initialises classes that the event loop needs, with those nested in them. */
    public static void initialize(List<Class<?>> classes) {
        for (Class<?> outer : classes) {
            // A security manager may forbid naming the bootstrap loader, but ours finds the JDK's classes too.
            ClassLoader loader = (outer.getClassLoader() == null ? FailureWarmUp.class : outer).getClassLoader();
            for (Class<?> member : outer.getNestMembers()) {
                try {
                    Class.forName(member.getName(), true, loader);
                } catch (ClassNotFoundException e) {
                    throw new IllegalStateException(e); // It is loaded already.
                }
            }
        }
    }

    private static HealthReport describeChanges(CheckOptions options) {
        HealthReport healthy = report(options, true);
        HealthReport failed = report(options, false);
        for (Transition change : new TransitionHistory().recordChanges(healthy, failed)) {
            TransitionLog.message(NAME, change, failed);
        }
        new CauseChangeDetector().takeDue(failed);
        return failed;
    }

    /** Returns a report with checks of each status, or with as many healthy ones. */
    private static HealthReport report(CheckOptions options, boolean healthy) {
        List<CheckReport> checks = new ArrayList<>();
        for (CheckStatus status : CheckStatus.values()) {
            CheckStatus shown = healthy ? CheckStatus.HEALTHY : status;
            checks.add(check(options, shown, outcome(Optional.empty()), Optional.empty()));
            checks.add(check(options, shown, outcome(Optional.of(FailureCode.ERROR)), Optional.empty()));
        }
        CheckOutcome timedOut = outcome(Optional.of(FailureCode.TIMEOUT));
        checks.add(
                healthy
                        ? check(options, CheckStatus.HEALTHY, timedOut, Optional.empty())
                        : check(options, CheckStatus.HUNG, timedOut, Optional.of(new JobPauses.Job(NAME, NAME))));
        StartupProgress progress = new StartupProgress(0, OptionalLong.of(1), NAME);
        return new HealthReport(
                0,
                Instant.EPOCH,
                Duration.ofMinutes(1), // In the first second, a response explains nothing.
                Lifecycle.RUNNING,
                true,
                MonitorState.RUNNING,
                checks,
                List.of(new GateReport(NAME, healthy, true, NAME, Optional.of(progress))),
                List.of(),
                healthy ? ShardReport.NO_PROVIDER : failedShards(),
                new TrafficConditions(CheckScope.LOCAL, true),
                healthy
                        ? Optional.empty()
                        : Optional.of(
                                new CallPause(Optional.of(new JobPauses.Job(NAME, NAME)), CallPause.Stage.OUTAGE)));
    }

    private static CheckReport check(
            CheckOptions options, CheckStatus status, CheckOutcome last, Optional<JobPauses.Job> excusedBy) {
        return new CheckReport(
                NAME,
                options,
                status,
                Optional.of(last),
                Optional.empty(),
                Duration.ZERO,
                List.of(NAME),
                CheckTotals.NONE,
                excusedBy);
    }

    private static CheckOutcome outcome(Optional<FailureCode> code) {
        HealthResult result = HealthResult.unhealthy(NAME).withDetail(NAME, 1);
        return new CheckOutcome(
                code.isPresent() ? result : result.withAction(NAME).withLink(URI.create(NAME)),
                code,
                Instant.EPOCH,
                Duration.ofNanos(1_234_567), // A fraction of a millisecond, which needs more classes than an integer.
                code.filter(FailureCode.ERROR::equals)
                        .map(error -> ExceptionText.redacted(new IllegalStateException())));
    }

    private static ShardReport failedShards() {
        ShardCounts counts = new ShardCounts(2, 2, 0, 1, 1, 1);
        return new ShardReport(
                Optional.of(counts),
                false,
                new ShardsAtFault(List.of(NAME), NAME, 0),
                ShardRecovery.NONE,
                false,
                false,
                false,
                Optional.of(new ShardPollFailure(ShardPollFailure.Kind.HUNG, NAME)),
                1,
                false);
    }
}
