package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskResult;

/** Runs the jobs of one type, by the rules of a {@link TaskHandler}. {@link TaskRunner} decides what follows an exception. */
@FunctionalInterface
public interface JobHandler {

    TaskResult run(JobContext context) throws Exception;
}
