package dev.outrigger.backup.internal.job.schedule;

/**
 * A scheduled job whose success is overdue. Clients may read both texts.
 *
 * @param cause since when the job is overdue, and the job's progress or last error
 * @param remedy what an operator must do
 * @param isUnfinished whether its job on this node runs or waits. If not, this adds nothing to the report of the job's failure
 */
public record OverdueJob(String cause, String remedy, boolean isUnfinished) {}
