package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;

/**
 * The routine of one node: a backup after a small change, and often one more job. Random steps rarely give one boot so many backups in a
 * row that it skips files, notices their changes, and leaves gaps in piece groups. Each job runs to its end. Used by one thread at a time.
 */
record Nights(Choices choices, Simulation simulation, SimulatedActions actions, Checks checks, SimulatedNode node) {

    /** The length of a series in which a file is skipped until it is due. */
    private static final int LONG_SERIES = 40;

    /** Files that are added in the first nights of a month are due later than the others. */
    private static final int NIGHTS_WITH_CHANGES = 3;

    void play(int nights) throws IOException {
        backUp();
        for (int night = 1; night < nights; night++) {
            if (choices.oneIn(4)) {
                actions.rot(node);
            }
            backUp();
            playDay(night == nights - 1);
        }
    }

    private void backUp() throws IOException {
        actions.backUpForRule(node);
        simulation.runAtOnce(0);
    }

    /** @param isLast whether the day may bring damage, which ends the series */
    private void playDay(boolean isLast) throws IOException {
        switch (choices.next(isLast ? 13 : 9)) {
            case 0, 1 -> collect();
            case 2, 3 -> verifyAll();
            case 4 -> delete(newest());
            case 5, 6 -> findChanges();
            case 7 -> actions.removeChangeRecord();
            case 8 -> displaceCopyBeforeChange();
            case 9 -> {
                simulation.disturbances().loseList();
                collect();
            }
            case 10, 11 -> {
                simulation.disturbances().replacePiece(newest());
                backUp();
            }
            case 12 -> {
                simulation.disturbances().damage(choices.pick(checks.backups()));
                verifyAll();
            }
            default -> {}
        }
    }

    private Manifest newest() {
        return checks.backups().stream()
                .reduce((one, other) -> Checks.isNewer(one, other) ? one : other)
                .orElseThrow();
    }

    private void collect() throws IOException {
        actions.collect(node);
        simulation.runAtOnce(0);
    }

    private void verifyAll() throws IOException {
        actions.verifyAll(choices.pick(simulation.members(node.writer)));
        simulation.runAtOnce(0);
    }

    private void delete(Manifest backup) throws IOException {
        actions.delete(node, backup.id(), false);
        simulation.runAtOnce(0);
    }

    /** Often the last backup that has read the old content is canceled. Often an operator then tries to delete the one before it. */
    private void findChanges() throws IOException {
        if (!simulation.hasRot()) {
            return;
        }
        Manifest earlier = newest();
        if (choices.oneIn(2)) {
            actions.backUpWhole(node).cancelAtCommit();
            simulation.runAll();
        }
        actions.findChanges(node);
        simulation.runAll();
        if (choices.oneIn(2)) {
            delete(earlier);
        }
    }

    /** A node that knows no file backs up changed ones, so that the rule chooses the last backup from before the change. */
    private void displaceCopyBeforeChange() throws IOException {
        if (simulation.hasRot() && node.writer.rule().calendar().isEmpty()) {
            actions.rotAll(node);
            SimulatedNode other = node.copy();
            for (int i = 0; i < node.writer.rule().newerBackups(); i++) {
                actions.backUpForRule(other);
                simulation.runAtOnce(0);
            }
            collect();
        }
    }

    /** Backs up one table until each of its files must have been read again. */
    void playMonth() throws IOException {
        node.increments = node.increments.withSeriesLength(LONG_SERIES);
        TableName table = node.writer.tables().tables().get(0);
        for (int night = 0; night <= NIGHTS_WITH_CHANGES + SkipChecks.BACKUPS_PER_READING; night++) {
            if (night < NIGHTS_WITH_CHANGES) {
                actions.changeFiles(node, table);
            }
            actions.backUpForRule(node, table);
            simulation.runAtOnce(0);
        }
        collect();
    }
}
