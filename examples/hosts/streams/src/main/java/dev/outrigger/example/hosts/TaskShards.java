package dev.outrigger.example.hosts;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.shard.NamedShard;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KafkaStreams.State;

/**
 * Lists the active tasks of a client, and the stores that it restores.
 *
 * <p>Until the client has been {@code RUNNING} once, either all listed shards are recovering or the gate is closed. So no
 * topology is ready earlier: neither one whose global stores are restored before the assignment, nor one whose stateless
 * tasks run on a thread of their own.
 */
final class TaskShards {

    private final KafkaStreams streams;
    private final Restorations restorations = new Restorations();
    private final ReadinessGate joined = ReadinessGate.closed("joined", "waiting for the first assignment");

    /** Guarded by this object, like the next field. */
    private boolean hasRun;

    private List<NamedShard> lastRestoring = List.of();

    private TaskShards(KafkaStreams streams) {
        this.streams = streams;
    }

    /** Becomes the restore listener of a client that is not started yet. */
    static TaskShards of(KafkaStreams streams) {
        TaskShards shards = new TaskShards(streams);
        streams.setGlobalStateRestoreListener(shards.restorations);
        return shards;
    }

    /** Returns the gate that is closed until a starting instance lists shards or is known to be idle. */
    ReadinessGate joined() {
        return joined;
    }

    synchronized List<NamedShard> list() {
        hasRun |= streams.state() == State.RUNNING;
        if (hasRun) {
            joined.open();
            return Stream.concat(tasks(), restorations.shards()).toList();
        }
        List<NamedShard> restoring = restorations.shards().toList();
        // A restored store stays listed until the next one begins, or the instance would look idle.
        if (!restoring.isEmpty()) {
            lastRestoring = restoring;
            joined.open();
        }
        return lastRestoring;
    }

    private Stream<NamedShard> tasks() {
        return streams.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .map(task -> NamedShard.of(task.taskId().toString()).movable());
    }
}
