package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;

/**
 * One history: some nodes use one location at the same time, and faults occur. After it, everything works again, and what is left over is
 * removed. The {@link Choices} decide everything, so a history can be repeated exactly. Used by one thread, once.
 */
final class Simulation {

    private static final int MIN_STEPS = 30;
    private static final int MIN_FAULTS = 3;

    private static final int MAX_PROCESSES = 5;
    private static final int MAX_NODES = 5;
    private static final int MAX_OPERATIONS = 25;
    private static final int MAX_PAUSE = 40;

    /** With a calendar, some backups share a day, and others not even a year. */
    private static final List<Integer> HOURS_OF_A_STEP = List.of(0, 0, 0, 0, 0, 1, 5, 13, 24, 100, 500, 3_000);

    /** After how many changes a new piece appears in listings. */
    private static final List<Integer> LISTING_DELAYS = List.of(0, 0, 0, 3, 20, 1_000);

    private static final List<Fault> OPERATION_FAULTS = List.of(
            Fault.KILLED_PROCESS,
            Fault.KILLED_WRITER,
            Fault.FAILED_OPERATION,
            Fault.SHORT_OUTAGE,
            Fault.LOST_REPLY,
            Fault.DELAYED_REPLY,
            Fault.LATE_WRITE);

    private final Choices choices;
    private final ExecutorService threads;
    private final Random names;
    private final Optional<Random> orders;
    private final SimulatedActions actions;
    private final SimulatedClock.Time time = new SimulatedClock.Time();
    private final SimulatedClock storeClock = new SimulatedClock(time);
    private final MemoryStore place = new MemoryStore();
    private final SimulatedKeys keys;
    private final boolean hasIncrements;
    private final boolean hasCalendar;
    private final boolean hasRot;
    private final boolean hasRetries;
    private final Disturbances disturbances;
    private final Overtaking overtaking;
    private final LostRecipients lostRecipients;
    private final Optional<ForgottenSettings> forgottenSettings;
    private final Optional<LostDisks> lostDisks;
    private final Coverage coverage = new Coverage();
    private final Checks checks;
    private final Fault.Counts faults = new Fault.Counts();
    private final StoreFaults storeFaults = new StoreFaults(faults);
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<Running> running = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    private int started;

    /** Whether no process is killed now, so that a node keeps its memory. */
    private boolean isCalm;

    /** A turn can run within another process, whose job may catch what the checks throw. */
    private Violation violation;

    /** The process that has its turn now. */
    private SimulatedProcess active;

    /** A process that has not ended, and its job if it makes several attempts. */
    private record Running(SimulatedProcess process, Optional<SimulatedJob> job, Deleter deleter) {}

    /** @param reorders whether the {@link Branches} of a process interleave, or run one after the other */
    Simulation(Choices choices, ExecutorService threads, boolean reorders) {
        this.choices = choices;
        this.threads = threads;
        choices.beginStep(true);
        int seed = choices.next(1 << 20);
        this.names = new Random(seed);
        this.orders = reorders ? Optional.of(new Random(~seed)) : Optional.empty();
        this.keys = new SimulatedKeys(choices, seed % 2 == 1);
        this.hasIncrements = seed / 2 % 2 == 1;
        this.hasCalendar = seed / 4 % 2 == 1;
        this.hasRot = hasIncrements && seed / 256 % 4 > 0;
        this.hasRetries = seed / 1024 % 2 == 1;
        this.checks = new Checks(place, keys, coverage);
        this.actions = new SimulatedActions(choices, place, checks, this);
        this.disturbances = new Disturbances(choices, this, place, checks, storeClock, storeFaults);
        this.overtaking = new Overtaking(choices, this, actions, checks);
        this.lostRecipients = new LostRecipients(choices, this, checks);
        this.forgottenSettings = Optional.of(new ForgottenSettings(choices, this, checks))
                .filter(any -> hasCalendar && seed / 64 % 2 == 1);
        this.lostDisks = Optional.of(new LostDisks(choices, this, actions, place, checks, time))
                .filter(any -> hasCalendar && seed / 128 % 2 == 1);
        place.allowParallelRequests(reorders ? Branches.MAX_AT_ONCE : 1);
        if (seed % 3 == 0) {
            place.allowBatches();
        }
        place.setClock(storeClock);
        place.delayListingOfPieces(LISTING_DELAYS.get(seed / 8 % LISTING_DELAYS.size()));
        if (choices.oneIn(2)) {
            place.linkObjects(name -> BackupNames.idOfManifest(name).isPresent());
        }
        for (String writer : List.of("w1", "w2")) {
            addNodes(writer);
        }
    }

    private void addNodes(String writer) {
        int members = 1 + choices.next(2);
        boolean isCluster = members > 1 && choices.oneIn(hasIncrements ? 2 : 3);
        SimulatedWriter plain = SimulatedWriter.choose(
                choices,
                writer,
                isCluster,
                keys.areUsed(),
                (boot, shard, path) -> checks.skips().opened(active, boot, shard, path));
        SimulatedWriter user = hasCalendar ? plain.withCalendar(choices) : plain;
        checks.contents().addWriter(user);
        Increments increments = hasIncrements ? Increments.choose(choices) : Increments.NEVER;
        List<KeyPair> recipients = keys.firstRecipients();
        for (int i = 0; i < members; i++) {
            join(user, keys.ofNewNode(recipients), increments);
        }
        if (hasIncrements) {
            user.tables()
                    .tables()
                    .forEach(table -> actions.changeFiles(members(user).get(0), table));
        }
    }

    private SimulatedNode join(SimulatedWriter writer, NodeKeys own, Increments increments) {
        SimulatedNode node = new SimulatedNode(this, "n" + ++started, writer, new SimulatedClock(time), own, names);
        node.increments = increments;
        nodes.add(node);
        return node;
    }

    /** Returns the nodes of a writer that exist now. */
    List<SimulatedNode> members(SimulatedWriter writer) {
        return nodes.stream().filter(node -> node.writer == writer).toList();
    }

    SimulatedKeys keys() {
        return keys;
    }

    Disturbances disturbances() {
        return disturbances;
    }

    Losses losses() {
        return checks.calendar().losses();
    }

    LostRecipients lostRecipients() {
        return lostRecipients;
    }

    Optional<ForgottenSettings> forgottenSettings() {
        return forgottenSettings;
    }

    boolean hasIncrements() {
        return hasIncrements;
    }

    /** Returns whether immutable files of tables change. */
    boolean hasRot() {
        return hasRot;
    }

    /** Returns whether jobs repeat failed requests in place. */
    boolean hasRetries() {
        return hasRetries;
    }

    Coverage coverage() {
        return coverage;
    }

    Fault.Counts faults() {
        return faults;
    }

    /** Returns what happened, for people. */
    List<String> history() {
        return history;
    }

    /** Adds something that a process has met to the history. */
    void note(String event) {
        history.add("    " + event);
    }

    /** Plays the history. */
    void run() throws IOException {
        // The checks use the library too, and need no threads.
        StoreWaitTracker.scheduledBy(calls -> calls.forEach(Runnable::run)).run(() -> {
            play();
            return true;
        });
    }

    private void play() throws IOException {
        if (hasCalendar) {
            fillCalendar();
        }
        if (hasIncrements) {
            fillSeries(nodes.get(0));
        }
        actions.backUp(nodes.get(0)); // Both writers take part in each history.
        actions.backUp(nodes.get(nodes.size() - 1));
        while (choices.beginStep(choices.steps().size() <= MIN_STEPS || faults.total() < MIN_FAULTS)) {
            passTime();
            disturbances.beforeTurn(nodes);
            if (lostDisks.isPresent()) {
                lostDisks.get().beforeTurn(choices.pick(nodes));
            }
            if (running.isEmpty() || (running.size() < MAX_PROCESSES && choices.oneIn(2))) {
                actions.begin(choices.pick(nodes));
            }
            runOne();
        }
        overtaking.end();
        place.delayListingOfPieces(0);
        storeFaults.setUnreachable(false);
        storeFaults.runLateWrites();
        checks.check(Deleter.OF_OTHERS);
        new FinalCleanup(this, actions, place, checks).run(nodes);
        coverage.add(Coverage.Event.HISTORIES_WITH_ENCRYPTION, keys.areUsed() ? 1 : 0);
        coverage.add(Coverage.Event.HISTORIES_WITH_INCREMENTS, hasIncrements ? 1 : 0);
        coverage.add(Coverage.Event.HISTORIES_WITH_A_CALENDAR, hasCalendar ? 1 : 0);
        coverage.add(Coverage.Event.REMOVED_PIECES, checks.pieces().removedCount());
        coverage.add(Coverage.Event.PIECES_MISSING_IN_LISTINGS, place.unlistedPieces());
    }

    /** Makes a clock wrong, and gives a rule backups to choose from. The steps alone commit too few. */
    private void fillCalendar() throws IOException {
        SimulatedNode node = nodes.get(0);
        disturbances.setWrongClock(node);
        for (int i = choices.next(5); i > 0; i--) {
            actions.backUpForRule(node);
            runAtOnce(0);
            passTime();
        }
    }

    /** Gives later backups something to share and to skip. Encryption makes each night several times as expensive. */
    private void fillSeries(SimulatedNode node) throws IOException {
        isCalm = true;
        Nights nights = new Nights(choices, this, actions, checks, node);
        if (!keys.areUsed() && !node.writer.isCluster() && choices.oneIn(16)) {
            overtaking.end();
            nights.playMonth();
        }
        overtaking.beginRaces();
        nights.play(keys.areUsed() ? 1 : 2 + choices.next(4));
        overtaking.begin();
        isCalm = false;
    }

    private void passTime() {
        time.advance(Duration.ofMinutes(10));
        if (hasCalendar) {
            time.advance(Duration.ofHours(choices.pick(HOURS_OF_A_STEP)));
            if (choices.oneIn(10)) {
                disturbances.setWrongClock(choices.pick(nodes));
            }
        }
    }

    void occur(Fault fault, Object details) {
        faults.add(fault);
        history.add(fault + " " + details);
    }

    void cancelOne() {
        List<SimulatedJob> jobs =
                running.stream().flatMap(each -> each.job().stream()).toList();
        if (!jobs.isEmpty()) {
            cancel(choices.pick(jobs));
        }
    }

    private void cancel(SimulatedJob job) {
        job.cancel();
        occur(Fault.CANCELED_JOB, job);
    }

    /** Another node with the same id continues all backups of a node. */
    void copy(SimulatedNode node) {
        if (nodes.size() < MAX_NODES) {
            SimulatedNode copy = node.copy();
            nodes.add(copy);
            occur(Fault.CLONED_NODE, node);
            disturbances.mayChangeSettings(copy);
            for (Running each : List.copyOf(running)) {
                if (each.process().node == node
                        && each.job().isPresent()
                        && each.job().get() instanceof BackupJob job) {
                    attempt(job.on(copy));
                }
            }
        }
    }

    void replace(SimulatedNode node) throws IOException {
        occur(
                Fault.REPLACED_NODE,
                node + " by " + join(node.writer, keys.ofNewNode(node.keys.recipients()), node.increments));
        nodes.remove(node);
        for (Running each : List.copyOf(running)) {
            if (each.process().node == node) {
                each.process().kill();
                each.job().ifPresent(SimulatedJob::end);
                running.remove(each);
            }
        }
    }

    /** Starts the next attempt of a job. */
    void attempt(SimulatedJob job) {
        MemoryStore store = place.newClient();
        SimulatedProcess.Work work = job.nextAttempt(store);
        start(job.node, job.keys, job.toString(), store, Optional.of(job), Deleter.OF_OTHERS, work);
    }

    /** Starts a process that makes one attempt. */
    SimulatedProcess start(SimulatedNode node, String name, Deleter deleter, RepositoryWork work) {
        MemoryStore store = place.newClient();
        BackupRepository repository = node.keys.repository(store);
        return start(node, node.keys, name, store, Optional.empty(), deleter, () -> work.run(repository));
    }

    /** The work of a process with a repository. */
    @FunctionalInterface
    interface RepositoryWork {

        void run(BackupRepository repository) throws Exception;
    }

    private SimulatedProcess start(
            SimulatedNode node,
            NodeKeys own,
            String name,
            MemoryStore store,
            Optional<SimulatedJob> job,
            Deleter deleter,
            SimulatedProcess.Work work) {
        SimulatedProcess process = new SimulatedProcess(
                node,
                ++started + " on " + node + ": " + name,
                storeFaults,
                work,
                orders.map(seeds -> new Branches(seeds.nextLong(), threads, coverage)));
        store.setHook(process.interleaving(overtaking.watching(
                checks.watching(deleter.watching(process, this, checks), process, own), process, deleter)));
        running.add(new Running(process, job, deleter));
        history.add("begin " + process + (keys.areUsed() ? " " + own : ""));
        return process;
    }

    /** Sometimes damages the newest backup of the writer of another one, and lets a verification overtake the active process. */
    void mayFindDamage(SimulatedNode node, BackupId other) throws IOException {
        Optional<Manifest> newest = checks.newestBeside(other);
        if (newest.isPresent() && choices.oneIn(4)) {
            disturbances.damage(newest.get());
            verifyAtOnce(node, newest.get().id());
        }
    }

    /**
     * Often lets a backup overtake the active process, and find changes in files that no later backup has as they were.
     *
     * @param deleted the first backup that the process deletes. Any but the newest may follow
     */
    void mayFindChange(SimulatedNode node, BackupId deleted) throws IOException {
        List<Manifest> own = checks.backupsOf(node.writer.name());
        for (Manifest backup : own) {
            List<Manifest> newer =
                    own.stream().filter(other -> Checks.isNewer(other, backup)).toList();
            if (hasRot
                    && (backup.id().equals(deleted) || !newer.isEmpty())
                    && checks.changedFiles().hasLastCopy(backup.id(), node.boot(), newer)
                    && !choices.oneIn(3)) {
                actions.findChanges(node);
                runAtOnce(0);
                return;
            }
        }
    }

    void verifyAtOnce(SimulatedNode node, BackupId id) throws IOException {
        actions.verify(node, id);
        runAtOnce(0);
    }

    /**
     * Gives the newest process a turn without faults.
     *
     * @param operations after which it waits again; 0 if it runs to its end
     */
    void runAtOnce(int operations) throws IOException {
        storeFaults.planNone(); // It may have no thread of its own, so it cannot wait for a reply.
        run(running.get(running.size() - 1), operations);
    }

    /** Receives what a restore takes for damage. */
    void reportDamage(SimulatedNode node, BackupId backup, DamagedFile found) {
        checks.reportDamage(backup, found.file());
        if (hasIncrements && nodes.contains(node)) {
            actions.recordDamage(node, backup, found);
        }
    }

    /** Returns whether a job may still write a backup. */
    boolean isWritten(BackupId id) {
        return running.stream()
                .anyMatch(each -> each.job().orElse(null) instanceof BackupJob job
                        && job.backup().equals(id));
    }

    /** Returns the process that has its turn. */
    SimulatedProcess active() {
        return active;
    }

    /** Returns whether the active process has met a fault. */
    boolean hadFault() {
        return active.hadFault();
    }

    /** Sometimes kills the active process at its next operation. */
    void mayKill() {
        if (choices.oneIn(3)) {
            storeFaults.plan(Fault.KILLED_PROCESS, 0, 0);
        }
    }

    /**
     * Rarely kills the active process at its next operation, and only in a history in which the next process may have
     * other keys or another policy.
     */
    void mayKillForOtherSettings() {
        if (!isCalm && (keys.areUsed() || hasIncrements) && choices.oneIn(2)) {
            mayKill();
        }
    }

    /** Sends a request to another node. It is an operation of the active process, which faults concern. */
    <T> T call(String request, MemoryStore.Step<T> step) throws IOException {
        return active.interleaving(active).run(MemoryStore.Operation.PROBE, request, step);
    }

    /** Lets the active process wait for others. If it runs to its end, they do so first, unless they are paused. */
    void await(List<SimulatedProcess> others) {
        if (!active.runsToEnd()) {
            active.endTurn();
            return;
        }
        for (Running each : List.copyOf(running)) {
            if (others.contains(each.process()) && !each.process().isPaused()) {
                runToEnd(each);
            }
        }
    }

    private void runToEnd(Running each) {
        try {
            run(each, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives one process its turn. */
    private void runOne() throws IOException {
        List<Running> awake =
                running.stream().filter(each -> each.process().isAwake()).toList();
        if (awake.isEmpty()) {
            return;
        }
        Running turn = choices.pick(awake);
        int operations = Math.max(0, choices.next(MAX_OPERATIONS + 8) - 7);
        int fault = choices.next(5 * OPERATION_FAULTS.size());
        if (fault > 0 && fault <= OPERATION_FAULTS.size()) {
            Fault planned = OPERATION_FAULTS.get(fault - 1);
            if (planned == Fault.FAILED_OPERATION && hasIncrements && choices.oneIn(2)) {
                planned = Fault.FULL_STORE;
            }
            operations = planned == Fault.DELAYED_REPLY ? Math.max(1, operations) : operations;
            storeFaults.plan(
                    planned, choices.next(operations == 0 ? 2 * MAX_OPERATIONS : operations), choices.next(MAX_PAUSE));
        } else if (orders.isPresent() && choices.oneIn(4)) {
            storeFaults.planBesideWrite(choices.oneIn(2) ? Fault.KILLED_PROCESS : Fault.FAILED_OPERATION);
        }
        run(turn, operations);
        storeFaults.planNone();
        if (!turn.process().isEnded() && choices.oneIn(8)) {
            turn.process().pause(choices.next(MAX_PAUSE));
            occur(Fault.PAUSED_PROCESS, turn.process());
        }
    }

    /** @param operations after which the process waits again; 0 if it runs to its end */
    private void run(Running turn, int operations) throws IOException {
        SimulatedProcess process = turn.process();
        SimulatedProcess waiting = active;
        active = process;
        if (operations == 0) {
            process.runToEnd();
        } else {
            process.run(operations, threads);
        }
        active = waiting;
        place.takeDisturbedLinks().forEach(this::note);
        history.add("  " + process + ": " + process.state());
        check(turn.deleter());
        lostRecipients.check();
        if (process.isEnded()) {
            running.remove(turn);
            if (process.isDead()) {
                process.node.restart(true);
            }
            process.requireExpectedEnd();
            turn.job().filter(job -> job.continuesAfter(process)).ifPresent(this::repeat);
        }
    }

    private void check(Deleter deleter) throws IOException {
        if (violation == null) {
            try {
                checks.check(deleter);
                return;
            } catch (Violation found) {
                violation = found;
            }
        }
        throw violation;
    }

    /** Users often cancel a job whose attempt has failed. */
    private void repeat(SimulatedJob job) {
        if (choices.oneIn(4)) {
            cancel(job);
        }
        if (job.inNewProcess) {
            disturbances.mayChangeSettings(job.node);
        }
        attempt(job);
    }

    void runAll() throws IOException {
        while (!running.isEmpty()) {
            run(running.get(0), 0);
        }
    }
}
