/**
 * Background work of the host that continues after a restart. It runs in the same queue as backups. The Java types call
 * it a task, and the routes and the status page call it a job. Start with {@link dev.outrigger.task.TaskHandler}, which
 * does the work of one type of task. A host adds it with {@code BackupsBuilder.task}, and starts a task with
 * {@code Backups.enqueue}.
 */
@NullMarked
package dev.outrigger.task;

import org.jspecify.annotations.NullMarked;
