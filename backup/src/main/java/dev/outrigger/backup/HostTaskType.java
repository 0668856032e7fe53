package dev.outrigger.backup;

import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskOptions;

/** A type of task that the host adds to the queue of backups. */
record HostTaskType(TaskOptions options, TaskHandler handler) {}
