package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Lets other processes of a writer overtake one that joins or sweeps a series. Random turns rarely fit a whole backup and a deletion between two
 * given operations. Used by one thread at a time.
 */
final class Overtaking {

    private static final int MAX_TIMES = 3;
    private static final int MAX_RACES = 2;
    private static final int MAX_OPERATIONS = 60;
    private static final int MAX_PAUSE = 6;

    private final Choices choices;
    private final Simulation simulation;
    private final SimulatedActions actions;
    private final Checks checks;
    private final Map<String, SimulatedWriter> writers = new HashMap<>();
    private int timesLeft = MAX_TIMES;
    private int racesLeft = MAX_RACES;
    private boolean isActive;

    Overtaking(Choices choices, Simulation simulation, SimulatedActions actions, Checks checks) {
        this.choices = choices;
        this.simulation = simulation;
        this.actions = actions;
        this.checks = checks;
    }

    /** Lets processes be overtaken again, however often that has happened so far. */
    void begin() {
        timesLeft = MAX_TIMES;
        racesLeft = MAX_RACES;
    }

    /** Lets only sweeps and verifications be overtaken, between their reads. */
    void beginRaces() {
        timesLeft = 0;
        racesLeft = MAX_RACES;
    }

    /** Lets no further process be overtaken. */
    void end() {
        timesLeft = 0;
        racesLeft = 0;
    }

    /** Returns the hook of a process. It is overtaken before it writes a member file, after it lists a series, or between two reads. */
    MemoryStore.Hook watching(MemoryStore.Hook hook, SimulatedProcess process, Deleter deleter) {
        return new MemoryStore.Hook() {
            /** How often it has listed member files. */
            private int listings;

            private boolean hasReadPiece;

            @Override
            public <T> T run(Operation operation, String name, Step<T> step) throws IOException {
                if (operation == Operation.READ && name.startsWith(Piece.DIRECTORY)) {
                    hasReadPiece = true;
                } else if (operation == Operation.READ && process.verifiesAll() && hasReadPiece) {
                    beforeRead(process, deleter, new ObjectName(name), Overtaking.this::duringVerification);
                } else if (operation == Operation.READ && listings > 1 && process.boot() == null) {
                    beforeRead(process, deleter, new ObjectName(name), Overtaking.this::replaceBase);
                } else if (operation == Operation.LIST && name.endsWith(Piece.MEMBER)) {
                    listings++;
                }
                Optional<String> series = Piece.seriesOf(name);
                boolean lists = operation == Operation.LIST;
                boolean joins = operation == Operation.PUT_IF_ABSENT && name.contains(Piece.MEMBER);
                if (series.isEmpty() || !(lists || joins)) {
                    return hook.run(operation, name, step);
                }
                if (joins) {
                    writers.putIfAbsent(series.get(), process.node.writer);
                    mayOvertake(process, deleter, series.get(), 6, Overtaking.this::beforeJoining);
                    return hook.run(operation, name, step);
                }
                T listed = hook.run(operation, name, step);
                mayOvertake(process, deleter, series.get(), 8, Overtaking.this::duringSweep);
                return listed;
            }
        };
    }

    /**
     * Overtakes a process before it reads the manifest or a list of the newest backup of a series. A sweep relies on that backup, and a
     * verification of all backups on what it has read for it.
     */
    private void beforeRead(SimulatedProcess process, Deleter deleter, ObjectName file, Script script)
            throws IOException {
        boolean isList = Piece.isList(file);
        if (isActive
                || racesLeft == 0
                || process.isDead()
                || !(isList || BackupNames.idOfManifest(file).isPresent())) {
            return;
        }
        checks.check(deleter);
        for (Manifest backup : checks.incrementalBackups()) {
            if (new BackupNames(backup.id()).manifest().equals(file)
                    || backup.files().anyMatch(each -> each.name().equals(file))) {
                String series = checks.damage().seriesOf(backup).orElseThrow();
                boolean readsList =
                        isList || backup.shards().anyMatch(shard -> shard.file().isEmbedded());
                if (checks.newestOf(series).orElseThrow().id().equals(backup.id())
                        && choices.oneIn(readsList ? 3 : 16)) {
                    racesLeft--;
                    overtake(process, series, backup, script);
                }
                return;
            }
        }
    }

    /** What others do. */
    @FunctionalInterface
    private interface Script {

        /** @param base the newest backup of the series */
        void play(SimulatedNode node, Manifest base) throws IOException;
    }

    private void mayOvertake(SimulatedProcess process, Deleter deleter, String series, int oneIn, Script script)
            throws IOException {
        if (isActive || timesLeft == 0 || process.isDead() || !writers.containsKey(series) || !choices.oneIn(oneIn)) {
            return;
        }
        checks.check(deleter); // The changes so far are those of this process.
        Optional<Manifest> base = checks.newestOf(series);
        if (base.isPresent()) {
            timesLeft--;
            overtake(process, series, base.get(), script);
        }
    }

    private void overtake(SimulatedProcess process, String series, Manifest base, Script script) throws IOException {
        isActive = true;
        simulation.occur(Fault.OVERTAKEN_PROCESS, process);
        script.play(choices.pick(simulation.members(writers.get(series))), base);
        isActive = false;
    }

    /** Another backup takes the pieces of its base, which is then deleted with its lists. */
    private void replaceBase(SimulatedNode node, Manifest base) throws IOException {
        actions.backUpForRule(node);
        simulation.runAtOnce(0);
        actions.delete(node, base.id(), true);
        simulation.runAtOnce(0);
    }

    /** Another process finds damage that is newer than what the process has read. */
    private void duringVerification(SimulatedNode node, Manifest backup) throws IOException {
        simulation.disturbances().damage(backup);
        simulation.verifyAtOnce(node, backup.id());
    }

    /** The base is deleted. Its sweep may have decided what it removes, and be paused. */
    private void beforeJoining(SimulatedNode node, Manifest base) throws IOException {
        SimulatedProcess deletion = actions.delete(node, base.id(), true);
        if (choices.oneIn(4)) {
            simulation.runAtOnce(0);
        } else {
            deletion.stopBefore((operation, name) -> operation == Operation.DELETE && name.startsWith(Piece.DIRECTORY));
            simulation.runAtOnce(Integer.MAX_VALUE);
            deletion.pause(choices.next(MAX_PAUSE));
        }
    }

    /** Another backup joins the series, and its base may be deleted. */
    private void duringSweep(SimulatedNode node, Manifest base) throws IOException {
        actions.backUpForRule(node);
        simulation.runAtOnce(choices.oneIn(4) ? 1 + choices.next(MAX_OPERATIONS) : 0);
        if (choices.oneIn(2)) {
            actions.delete(node, base.id(), true);
            simulation.runAtOnce(0);
        }
    }
}
