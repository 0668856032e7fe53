package dev.outrigger.backup.internal.job.schedule;

/**
 * A scheduled job whose success is overdue. Clients may read both texts.
 *
 * @param cause since when, and the job's progress or last error
 * @param remedy what an operator must do
 * @param isUnfinished whether its job on this node runs or waits. Otherwise a report of its failure says as much
 */
public record OverdueJob(String cause, String remedy, boolean isUnfinished) {}
