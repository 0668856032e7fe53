package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.disk.UnnamedTempFiles;
import dev.outrigger.backup.internal.job.queue.FileTaskStore;
import dev.outrigger.backup.internal.job.queue.TaskStore;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.operation.replacement.LineageFile;
import dev.outrigger.backup.internal.operation.restore.FilePlanStore;
import dev.outrigger.backup.internal.operation.restore.UnreadablePlanTracker;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogQueue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The persistent state of jobs: task records and the plans of restores.
 *
 * @param plans stores the plans, in files or in a store of the host, which is not closed
 * @param lineage stores what the node knows of its data and its backups
 * @param migration converts what earlier releases have stored
 * @param leftovers what cannot be removed from the state directory
 */
public record JobStateStores(
        TaskStore tasks,
        UnreadablePlanTracker plans,
        LineageFile lineage,
        StateMigration migration,
        Leftovers leftovers)
        implements AutoCloseable {

    /** The directory for the parts of large uploads, below the state directory. */
    public static final String PARTS = "parts";

    private static final Log LOG = Log.of("outrigger.backup");

    private static final String TASKS = "tasks";
    private static final String PLANS = "plans";

    /** Returns the directories below the state directory. */
    public static List<Path> directories(Path state) {
        return List.of(state.resolve(TASKS), state.resolve(PLANS), state.resolve(PARTS), knownFiles(state));
    }

    /** Returns the cache of known files. Hidden, so that it is not taken for a table if the state directory is beside the tables. */
    public static Path knownFiles(Path state) {
        return state.resolve(".known-files");
    }

    /**
     * Opens the stores below a directory. Only one process can have them open.
     *
     * @param hostPlans the plan store of the host, if it has its own
     * @param isMember whether the node is a member of a cluster
     * @param now recorded if the directory is new
     * @throws IOException if a store cannot be opened, or another process uses it
     */
    public static JobStateStores open(
            Path state, Optional<PlanStore> hostPlans, ConfiguredPolicies policies, boolean isMember, Instant now)
            throws IOException {
        StateMigration migration = new StateMigration(state, policies);
        LineageFile lineage = new LineageFile(state, isMember);
        if (!isUsed(state.resolve(TASKS))) {
            // Before the store of tasks has its first file, so that a crash does not make a new directory look used.
            lineage.begin(now);
        }
        FileTaskStore tasks = openTasks(state.resolve(TASKS), migration);
        try {
            PlanStore plans = hostPlans.isPresent() ? hostPlans.get() : FilePlanStore.open(state.resolve(PLANS));
            Leftovers leftovers = new Leftovers();
            leftovers.include(() -> List.of(tasks.leftovers()));
            if (plans instanceof FilePlanStore files) {
                leftovers.include(() -> List.of(files.leftovers()));
            }
            migration.moveKnownFiles(leftovers);
            removeTemporaryFiles(state.resolve(PARTS), leftovers);
            return new JobStateStores(tasks, new UnreadablePlanTracker(plans), lineage, migration, leftovers);
        } catch (IOException | RuntimeException e) {
            tasks.close();
            throw e;
        }
    }

    /** Removes the parts of uploads and the lists that an earlier process has left. The caller has locked the state directory. */
    private static void removeTemporaryFiles(Path parts, Leftovers leftovers) {
        try {
            leftovers.sweep(parts).stream()
                    .filter(UnnamedTempFiles::isTemporary)
                    .forEach(leftovers::delete);
        } catch (IOException e) {
            LOG.warn("The temporary files in {} cannot be listed. The node tries again at its next start", parts, e);
        }
    }

    /** Tells whether a node has used the task directory before. Every release leaves at least a lock file there. */
    private static boolean isUsed(Path tasks) {
        try (Stream<Path> files = Files.list(tasks)) {
            return files.findAny().isPresent();
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            return true; // Opening the store fails too, and tells why.
        }
    }

    /** Converts a failure to an {@link IOException}, because the host cannot catch an exception from a package that is not exported. */
    private static FileTaskStore openTasks(Path directory, StateMigration migration) throws IOException {
        try {
            return FileTaskStore.open(directory, migration::payload);
        } catch (TaskStoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Also flushes the log, because this is the last step of closing the backups, even after a failed start. */
    @Override
    public void close() {
        tasks.close();
        plans.close();
        LogQueue.flush();
    }
}
