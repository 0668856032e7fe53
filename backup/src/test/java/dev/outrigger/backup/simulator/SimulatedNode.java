package dev.outrigger.backup.simulator;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.node.cluster.LastReadLock;
import dev.outrigger.backup.internal.node.cluster.ShardBackupRequest;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.operation.deletion.LockOwnerState;
import dev.outrigger.backup.internal.repository.BackupCache;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.Throttle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** A node: its clock, and what it knows of its jobs. */
final class SimulatedNode {

    private static final HostProduct PRODUCT = new HostProduct("kv-node", "1.0");

    final String id;
    final SimulatedWriter writer;
    final SimulatedClock clock;

    final BackupCache cache = new BackupCache(Duration.ZERO);
    private final Simulation simulation;
    private final RandomGenerator names;
    private final Map<String, LockOwnerState> jobs = new HashMap<>();

    /** The shards that this member of a cluster has written, by backup, table, recipients and series, the newest first. */
    private final Map<String, List<WrittenShard>> writtenShards = new HashMap<>();

    /** What the node remembers as a member. */
    final LastReadLock lastLock = new LastReadLock();

    /** What its next process starts with. */
    NodeKeys keys;

    /** The same for increments. */
    Increments increments = Increments.NEVER;

    private Boot boot;

    /** @param names makes names that nobody else uses */
    SimulatedNode(
            Simulation simulation,
            String id,
            SimulatedWriter writer,
            SimulatedClock clock,
            NodeKeys keys,
            RandomGenerator names) {
        this.id = id;
        this.writer = writer;
        this.clock = clock;
        this.keys = keys;
        this.names = names;
        this.simulation = simulation;
        restart(true);
    }

    /** Returns a node with a copy of this one's volume. */
    SimulatedNode copy() {
        SimulatedNode copy = new SimulatedNode(simulation, id, writer, clock.copy(), keys, names);
        copy.increments = increments;
        copy.jobs.putAll(jobs);
        writtenShards.forEach((table, shards) -> copy.writtenShards.put(table, new ArrayList<>(shards)));
        return copy;
    }

    /** Returns the boot in which its next process begins. Another size of pieces needs a restart. */
    Boot boot() {
        if (boot.maxPieceBytes != increments.maxPieceBytes()) {
            restart(boot.declaresImmutable);
        }
        return boot;
    }

    /** Processes that run keep the memory of their boot, as if they were paused beside their replacement. */
    void restart(boolean declaresImmutable) {
        boot = new Boot(simulation, declaresImmutable, increments.maxPieceBytes());
    }

    /** Returns the context of a new process of this node. */
    BackupContext newProcess() {
        return newProcess(boot());
    }

    BackupContext newProcess(Boot in) {
        return newProcess(in, writer.tables().source(in));
    }

    /** Returns the context of a new process that sees other tables. */
    BackupContext newProcess(Boot in, BackupSource source) {
        int seriesLength = increments.seriesLength();
        return new BackupContext(
                id,
                writer.name(),
                "boot-" + names.nextLong(),
                PRODUCT,
                source,
                Throttle.NONE,
                0,
                new Compression(1, 0),
                clock,
                // Records no table in the lock, every second one, or each.
                new ManualTicker(Duration.ofMillis(600L * names.nextInt(3))),
                names,
                // Lists of this size need no file.
                new PieceSettings(
                        (location, rule) -> seriesLength,
                        increments.maxPieceBytes(),
                        Path.of("unused"),
                        BasePieceMemoryLimit::new,
                        increments.embeddedBytes()),
                AdminApi::withoutPrefix,
                in.knownFiles,
                BackupOwnership.OF_ALL);
    }

    /** Returns the list of what this member has written for a table of a backup. */
    List<WrittenShard> writtenShards(ShardBackupRequest request) {
        return writtenShards.computeIfAbsent(
                request.token() + " " + request.table() + " " + request.recipients() + " " + request.series(),
                any -> new ArrayList<>());
    }

    void begin(String job) {
        jobs.put(job, LockOwnerState.RUNNING);
    }

    void end(String job) {
        jobs.put(job, LockOwnerState.ENDED);
    }

    LockOwnerState stateOf(String job) {
        return jobs.getOrDefault(job, LockOwnerState.UNKNOWN);
    }

    /** Tells whether a restore of this node has ended. */
    boolean hasEnded(BackupMarker restore) {
        return restore.node().equals(id) && stateOf(restore.jobId().orElseThrow()) == LockOwnerState.ENDED;
    }

    @Override
    public String toString() {
        return id;
    }
}
