package dev.outrigger.backup.internal.repository.retention;

/** Whether a backup may be deleted. */
public sealed interface RetentionDecision {

    /** The backup stays. */
    record Keep(KeepReason reason) implements RetentionDecision {}

    /** A rule may delete the backup, if it is as old as the rule demands. */
    record Delete(RetentionRule rule) implements RetentionDecision {}
}
