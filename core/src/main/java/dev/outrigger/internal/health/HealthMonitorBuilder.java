package dev.outrigger.internal.health;

import static java.util.Objects.requireNonNull;

import dev.outrigger.health.CheckKind;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.text.Bounds;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds a {@link HealthMonitor}. Each setter checks its argument at once. Not thread-safe. */
public final class HealthMonitorBuilder {

    private static final Duration DEFAULT_LIVENESS_GRACE = Duration.ofMinutes(30);

    private final Map<String, AddedCheck> checks = new LinkedHashMap<>();
    private final Map<String, MonitoredGate> gates = new LinkedHashMap<>();
    String member = "this node";
    Duration livenessGrace = DEFAULT_LIVENESS_GRACE;
    boolean pausesHostCalls = true;
    boolean checksJvm;

    /** Replaces this JVM and its disks in tests. */
    RunningJvmChecks.@Nullable Sources jvmSources;

    @Nullable
    JobPauses pauses;

    @Nullable
    ShardProvider provider;

    private int quickShard;
    private Optional<ShardRule> quickRule = Optional.empty();
    private CheckScope quickScope = CheckScope.LOCAL;
    private BooleanSupplier memberUp = () -> true;
    private ShardRule shardRule = ShardRule.anyAvailable();
    private boolean singleNode;

    @Nullable
    Executor executor;

    LongSupplier nanos = System::nanoTime;
    InstantSource wallClock = Clock.systemUTC();

    HealthMonitorBuilder() {}

    /** A check with its name and options. */
    public record AddedCheck(String name, CheckOptions options, HealthCheck check) {

        public static AddedCheck ofLibrary(String name, CheckOptions options, HealthCheck check) {
            return new AddedCheck(name, options, new LibraryCheck(check));
        }
    }

    /**
     * Adds a check of the host, or a {@link LibraryCheck}.
     *
     * @param name unique among the checks; 1 to 63 letters, digits or {@code . _ -}, of which the first is a letter or
     *     a digit
     * @throws IllegalArgumentException if the name is taken or not allowed
     */
    public HealthMonitorBuilder check(String name, CheckOptions options, HealthCheck check) {
        String validName = Preconditions.requireName(name);
        requireNonNull(options, "options");
        requireNonNull(check, "check");
        add(checks, new AddedCheck(validName, options, check));
        return this;
    }

    private static void add(Map<String, AddedCheck> byName, AddedCheck added) {
        // The monitor adds the check of the shutdown only when its time is over.
        if (added.name.equals(ShutdownDeadline.CHECK) || byName.putIfAbsent(added.name, added) != null) {
            throw nameTaken("checks", added.name);
        }
    }

    /** Adds a check of the library. */
    public HealthMonitorBuilder libraryCheck(String name, CheckOptions options, HealthCheck check) {
        return check(name, options, new LibraryCheck(check));
    }

    /** Tells whether the library has added a check of its own under this name. */
    public boolean hasLibraryCheck(String name) {
        AddedCheck added = checks.get(name);
        return added != null && added.check instanceof LibraryCheck;
    }

    /**
     * Adds a gate.
     *
     * @throws IllegalArgumentException if another gate has the same name, or the gate was not created by {@link
     *     ReadinessGate}
     */
    public HealthMonitorBuilder gate(ReadinessGate gate) {
        if (!(gate instanceof MonitoredGate monitored)) {
            throw new IllegalArgumentException(
                    "gate: " + gate + " (expected: from ReadinessGate.closed or ReadinessGate.opened)");
        }
        if (gates.putIfAbsent(monitored.name(), monitored) != null) {
            throw nameTaken("gates", monitored.name());
        }
        return this;
    }

    private static IllegalArgumentException nameTaken(String kind, String name) {
        return new IllegalArgumentException("The node has two " + kind + " named '" + name
                + "', of which one may be Outrigger's. Give yours another name.");
    }

    /** Sets the name of this node in the log. Default: {@code this node}. */
    public HealthMonitorBuilder member(String nodeId) {
        member = requireNonNull(nodeId, "member");
        return this;
    }

    /** Lets the pauses of the node's jobs excuse failing liveness checks of the host, and pause its calls. Default: the node has no jobs. */
    public HealthMonitorBuilder pauses(JobPauses ofJobs) {
        pauses = requireNonNull(ofJobs, "pauses");
        return this;
    }

    /**
     * Sets how long {@linkplain #pauses pauses} excuse a failing liveness check at most. Default: 30 minutes.
     *
     * @throws IllegalArgumentException if the limit is negative, or longer than 24 hours
     */
    public HealthMonitorBuilder livenessGrace(Duration limit) {
        livenessGrace = Preconditions.requireNotNegative("livenessGrace", limit);
        return this;
    }

    /** Sets whether the {@linkplain HostCalls calls of the host} can be paused. Default: true. */
    public HealthMonitorBuilder pauseHostCalls(boolean pauses) {
        pausesHostCalls = pauses;
        return this;
    }

    /** Sets whether the node has the {@link JvmChecks}. Default: false. */
    public HealthMonitorBuilder jvmChecks(boolean enabled) {
        checksJvm = enabled;
        return this;
    }

    /** Sets the provider of the shard states. Default: none, the node has no shards. */
    public HealthMonitorBuilder shards(ShardProvider newProvider) {
        provider = requireNonNull(newProvider, "shards");
        return this;
    }

    /**
     * Sets the shard whose status decides {@code /health/quick}. Default: 0. While this shard is not open on this node,
     * the open shard with the lowest id is used.
     *
     * @throws IllegalArgumentException if the id is negative
     */
    public HealthMonitorBuilder quickShard(int id) {
        Bounds.requireAtLeast(0, "quickShard", id);
        quickShard = id;
        return this;
    }

    /** Sets a rule that decides {@code /health/quick} in place of the {@link #quickShard}. Default: none. */
    public HealthMonitorBuilder quickRule(ShardRule rule) {
        quickRule = Optional.of(requireNonNull(rule, "quickRule"));
        return this;
    }

    /** Sets the widest scope of critical checks whose failure {@code /health/quick} shows. Default: local. */
    public HealthMonitorBuilder quickScope(CheckScope widest) {
        quickScope = requireNonNull(widest, "quickScope");
        return this;
    }

    /**
     * Sets how to find out whether the host says that this node is a full member of its cluster. Called for each report;
     * must return at once. Default: always true.
     */
    public HealthMonitorBuilder memberUp(BooleanSupplier newMemberUp) {
        memberUp = requireNonNull(newMemberUp, "memberUp");
        return this;
    }

    /** Sets the rule by which the shards allow the node to be ready. Default: {@link ShardRule#anyAvailable()}. */
    public HealthMonitorBuilder shardRule(ShardRule rule) {
        shardRule = requireNonNull(rule, "shardRule");
        return this;
    }

    /** Sets whether the node has no other members, which changes the advice about shards. Default: false. */
    public HealthMonitorBuilder singleNode(boolean single) {
        singleNode = single;
        return this;
    }

    /**
     * Sets the executor of the checks. It must have a thread for each concurrent call, since the time that a check
     * waits for a thread counts towards its timeout. The monitor does not close it. Default: threads of the monitor.
     */
    public HealthMonitorBuilder executor(Executor newExecutor) {
        executor = requireNonNull(newExecutor, "executor");
        return this;
    }

    /**
     * Sets the clocks. Default: the system clocks.
     *
     * @param nanoTime monotonic, in nanoseconds, like {@link System#nanoTime()}
     * @param newWallClock provides the times that reports show
     */
    public HealthMonitorBuilder clocks(LongSupplier nanoTime, InstantSource newWallClock) {
        nanos = requireNonNull(nanoTime, "nanoTime");
        wallClock = requireNonNull(newWallClock, "wallClock");
        return this;
    }

    /**
     * Builds the monitor. It does nothing until it is started.
     *
     * @throws IllegalArgumentException if a gate belongs to another monitor
     */
    public HealthMonitor build() {
        return build(List.of());
    }

    /**
     * Builds the monitor with further checks, which this builder does not keep.
     *
     * @throws IllegalArgumentException if one of their names is taken, or a gate belongs to another monitor
     */
    public HealthMonitor build(List<AddedCheck> further) {
        Map<String, AddedCheck> all = new LinkedHashMap<>(checks);
        for (AddedCheck added : further) {
            add(all, added);
        }
        for (String name : JvmChecks.NAMES) {
            if (checksJvm && all.containsKey(name)) {
                throw nameTaken("checks", name);
            }
        }
        return new HealthMonitor(this, all.values());
    }

    ScheduledCheck schedule(AddedCheck added, PauseAwareClock clock, HostCalls calls, StartGrace startGrace) {
        return new ScheduledCheck(added.name, added.options, added.check, clock, calls, startGrace, graceOf(added));
    }

    /** Pauses excuse only the liveness checks of the host. */
    private @Nullable LivenessGrace graceOf(AddedCheck added) {
        boolean excusable = added.options.kind() == CheckKind.LIVENESS && !(added.check instanceof LibraryCheck);
        return pauses != null && excusable ? new LivenessGrace(pauses, livenessGrace.toNanos(), added.options) : null;
    }

    MonitoredGates monitoredGates() {
        return new MonitoredGates(List.copyOf(gates.values()));
    }

    @Nullable
    ShardPoller shardPoller(
            PauseAwareClock clock, HostCalls calls, StartGrace startGrace, FlawWarnings warnings, Runnable wake) {
        ShardRules rules = new ShardRules(shardRule, quickShard, quickRule);
        return provider == null
                ? null
                : new ShardPoller(provider, rules, singleNode, clock, calls, startGrace, warnings, wake);
    }

    Supplier<TrafficConditions> trafficRule() {
        CheckScope scope = quickScope;
        BooleanSupplier up = memberUp;
        return () -> new TrafficConditions(scope, up.getAsBoolean());
    }
}
