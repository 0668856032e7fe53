package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.RestoreService;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.backup.internal.job.schedule.ScheduleTable;
import dev.outrigger.backup.internal.node.http.JobResponse;
import dev.outrigger.backup.internal.operation.create.TableWriter;
import dev.outrigger.backup.internal.operation.replacement.NewClusterQuery;
import dev.outrigger.backup.internal.operation.replacement.NewMemberQuery;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.http.Route;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.task.TaskOptions;
import java.util.List;
import java.util.Optional;

/** All that differs between a node on its own and a member of a cluster. It is chosen once; no other code asks which of them this node is. */
public interface Topology {

    /** Creates the topology once the services of the node exist. */
    @FunctionalInterface
    interface Factory {

        /** Returns how many workers its tasks need beyond those of a single node. */
        default int workers() {
            return 0;
        }

        /** Returns the address by which other members know this node. */
        default Optional<NodeAddress> address() {
            return Optional.empty();
        }

        Topology create(JobServices services, ScheduleTable schedules);
    }

    TableWriter tableWriter();

    /** Returns the listener that counts the bytes that a backup job transfers. */
    TaskJobControl.Listener backupTransfers();

    TestRestoreTask.TestRestore testRestore();

    /** Tells which shards this node tests. */
    RestorePlanner.LocalShards testedShards();

    RestoreService.Coordinator restores();

    /** Returns who decides whether this node makes a scheduled run. */
    default BackupScheduler.Claims runClaims() {
        return BackupScheduler.Claims.ALONE;
    }

    /** Returns the other members of the cluster. */
    default NewClusterQuery otherMembers() {
        return NewClusterQuery.NONE;
    }

    default NewMemberQuery newMembers() {
        return NewMemberQuery.NONE;
    }

    /** Tells whether the search for older backups may begin as soon as the jobs start. A member must first meet the others. */
    default boolean maySearchAtStart() {
        return false;
    }

    /** Returns the location of a job that writes a backup, or this node's part of one; empty for other jobs. */
    default Optional<Location> writesTo(Job job) {
        return BackupTask.locationOf(job);
    }

    /**
     * Adds the task types of restores and of members to the queue. Closes the readiness gate for tables that restores may have to bring back.
     * Called before probes are answered, when the host cannot be asked for its tables yet.
     */
    void open(TaskOptions options);

    /** Returns the routes that other members call. */
    default List<Route> routes(JobResponse jobResponse, SidecarContext sidecar) {
        return List.of();
    }

    /** Returns all routes of backups as this node serves them. A member checks the version of the others' requests. */
    default List<Route> served(List<Route> routes) {
        return routes;
    }

    /** Continues the restores of the last process, and starts the threads of the topology. Called before the queue starts. */
    void start();

    /** Stops all threads. */
    default void close() {}
}
