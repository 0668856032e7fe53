package dev.outrigger.backup.internal.node.upkeep;

/**
 * A part of the upkeep that has stopped. Clients may read both texts.
 *
 * @param cause what has stopped, where and why
 * @param remedy what an operator must do
 * @param isSafeguard whether it only keeps backups that the retention rule would delete
 */
record UpkeepProblem(String cause, String remedy, boolean isSafeguard) {

    UpkeepProblem(String cause, String remedy) {
        this(cause, remedy, false);
    }
}
