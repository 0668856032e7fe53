package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskContext;

/** The context of an attempt for the library's own handlers, which see the whole record of their job. */
public interface JobContext extends TaskContext {

    @Override
    Job task();
}
