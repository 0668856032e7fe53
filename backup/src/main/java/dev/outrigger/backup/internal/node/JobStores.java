package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.restore.FilePlanStore;
import dev.outrigger.backup.internal.restore.MonitoredPlanStore;
import dev.outrigger.backup.internal.task.FileTaskStore;
import dev.outrigger.backup.internal.task.TaskStore;
import dev.outrigger.backup.internal.task.TaskStoreException;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.log.LogQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The persistent state of jobs: task records and the plans of restores.
 *
 * @param tasks stores the task records
 * @param plans stores the plans, in files or in a store of the host, which is not closed
 */
public record JobStores(TaskStore tasks, MonitoredPlanStore plans) implements AutoCloseable {

    /** The directory for the parts of large uploads, below the state directory. */
    public static final String PARTS = "parts";

    private static final String TASKS = "tasks";
    private static final String PLANS = "plans";

    /** Returns the directories below the state directory. */
    public static List<Path> directories(Path state) {
        return List.of(state.resolve(TASKS), state.resolve(PLANS), state.resolve(PARTS));
    }

    /**
     * Opens the stores below a directory. Only one process can have them open.
     *
     * @param hostPlans the plan store of the host, if it has its own
     * @throws IOException if a store cannot be opened, or another process uses it
     */
    public static JobStores open(Path state, Optional<PlanStore> hostPlans) throws IOException {
        TaskStore tasks = openTasks(state.resolve(TASKS));
        try {
            PlanStore plans = hostPlans.isPresent() ? hostPlans.get() : FilePlanStore.open(state.resolve(PLANS));
            return new JobStores(tasks, new MonitoredPlanStore(plans));
        } catch (IOException | RuntimeException e) {
            tasks.close();
            throw e;
        }
    }

    /** The host cannot catch an exception of a package that is not exported. */
    private static TaskStore openTasks(Path directory) throws IOException {
        try {
            return FileTaskStore.open(directory);
        } catch (TaskStoreException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The last step of closing the backups, also after a start that failed. So it waits for their log events too. */
    @Override
    public void close() {
        tasks.close();
        plans.close();
        LogQueue.flush();
    }
}
