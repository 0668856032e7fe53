package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.create.BackupConflictException;
import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.names.MarkerName;
import dev.outrigger.backup.internal.names.RuleName;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.retention.RetentionRule;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.MemoryStore;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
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

    private static final List<Fault> OPERATION_FAULTS = List.of(
            Fault.KILLED_PROCESS,
            Fault.KILLED_WRITER,
            Fault.FAILED_OPERATION,
            Fault.LOST_REPLY,
            Fault.DELAYED_REPLY,
            Fault.LATE_WRITE);

    private final Choices choices;
    private final ExecutorService threads;
    private final Random names;
    private final SimulatedActions actions;
    private final SimulatedClock.Time time = new SimulatedClock.Time();
    private final SimulatedClock storeClock = new SimulatedClock(time);
    private final MemoryStore place = new MemoryStore();
    private final SimulatedKeys keys;
    private final EncryptionChecks encryption;
    private final Checks checks;
    private final Fault.Counts faults = new Fault.Counts();
    private final StoreFaults storeFaults = new StoreFaults(faults);
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<Running> running = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    private int started;
    private int unreachableFor;

    /** The process that has its turn now. */
    private SimulatedProcess active;

    /** A process that has not ended, and its job if it makes several attempts. */
    private record Running(SimulatedProcess process, Optional<SimulatedJob> job, Deleter deleter) {}

    Simulation(Choices choices, ExecutorService threads) {
        this.choices = choices;
        this.threads = threads;
        choices.beginStep(true);
        int seed = choices.next(1 << 20);
        this.names = new Random(seed);
        this.keys = new SimulatedKeys(choices, seed % 2 == 1);
        this.encryption = new EncryptionChecks(place, keys.use());
        this.checks = new Checks(place, keys.all().signer(), encryption);
        this.actions = new SimulatedActions(choices, place, checks, this);
        place.setClock(storeClock);
        if (choices.oneIn(2)) {
            place.linkObjects(name -> BackupNames.idOfManifest(name).isPresent());
        }
        for (String writer : List.of("w1", "w2")) {
            addNodes(writer);
        }
    }

    private void addNodes(String writer) {
        Optional<Duration> minAge =
                choices.oneIn(3) ? Optional.of(Duration.ofHours(1 + choices.next(20))) : Optional.empty();
        RetentionRule rule = new RetentionRule(new RuleName("rule-1"), 1 + choices.next(3), minAge);
        int members = 1 + choices.next(2);
        boolean isCluster = members > 1 && choices.oneIn(3);
        SimulatedTables tables = new SimulatedTables(isCluster ? 2 : 1);
        tables.put(new TableName("t1"), "t1 of " + writer);
        if (choices.oneIn(2)) {
            tables.put(new TableName("t2"), "t2 of " + writer);
            if (keys.areUsed() && choices.oneIn(6)) {
                tables.makeUnreadable(new TableName("t2"));
            }
        }
        SimulatedWriter user = new SimulatedWriter(new WriterName(writer), tables, rule, isCluster);
        List<KeyPair> recipients = keys.firstRecipients();
        for (int i = 0; i < members; i++) {
            join(user, keys.ofNewNode(recipients));
        }
    }

    private SimulatedNode join(SimulatedWriter writer, NodeKeys own) {
        SimulatedNode node = new SimulatedNode("n" + ++started, writer, new SimulatedClock(time), own, names);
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
        actions.backUp(nodes.get(0)); // Both writers take part in each history.
        actions.backUp(nodes.get(nodes.size() - 1));
        while (choices.beginStep(choices.steps().size() <= MIN_STEPS || faults.total() < MIN_FAULTS)) {
            time.advance(Duration.ofMinutes(10));
            storeFaults.setUnreachable(unreachableFor-- > 0);
            if (choices.oneIn(8)) {
                fault();
                checks.check(Deleter.OF_OTHERS);
            }
            if (running.isEmpty() || (running.size() < MAX_PROCESSES && choices.oneIn(2))) {
                actions.begin(choices.pick(nodes));
            }
            runOne();
        }
        end();
    }

    private void fault() throws IOException {
        SimulatedNode node = choices.pick(nodes);
        switch (choices.next(keys.areUsed() ? 10 : 7)) {
            case 0 -> turn(choices.oneIn(2) ? storeClock : node.clock);
            case 1 -> damage(checks.files(), Fault.DAMAGED_FILE);
            case 2 -> copy(node);
            case 3 -> replace(node);
            case 4 -> {
                occur(Fault.UNREACHABLE_STORE, "");
                unreachableFor = 1 + choices.next(10);
            }
            case 5 -> cancelOne();
            case 6 -> storeFaults.runLateWrites();
            default -> changeKeys(node);
        }
    }

    /** Changes the keys of a node, and mostly those of the other nodes of its writer with them. */
    private void changeKeys(SimulatedNode node) {
        List<SimulatedNode> changed = choices.oneIn(3) ? List.of(node) : members(node.writer);
        keys.change(changed);
        occur(Fault.CHANGED_KEYS, changed + " " + changed.get(0).keys);
    }

    private void occur(Fault fault, Object details) {
        faults.add(fault);
        history.add(fault + " " + details);
    }

    private void turn(SimulatedClock clock) {
        clock.turn(Duration.ofDays(choices.next(800) - 400L));
        occur(Fault.CLOCK_JUMP, clock == storeClock ? "store " + clock : clock);
    }

    private void damage(List<ObjectName> files, Fault fault) throws IOException {
        if (!files.isEmpty()) {
            ObjectName file = choices.pick(files);
            checks.addDamage(file);
            byte[] content = "damaged".getBytes(UTF_8);
            if (keys.areUsed() && choices.oneIn(2)) { // Without a private key, only the hash shows this.
                content = place.read(file, Integer.MAX_VALUE).orElseThrow().clone();
                content[content.length - 1]++;
            }
            place.replace(file, content);
            occur(fault, file);
        }
    }

    private void cancelOne() {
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
    private void copy(SimulatedNode node) {
        if (nodes.size() < MAX_NODES) {
            SimulatedNode copy = node.copy();
            nodes.add(copy);
            occur(Fault.CLONED_NODE, node);
            mayChangeKeys(copy);
            for (Running each : List.copyOf(running)) {
                if (each.process().node == node
                        && each.job().isPresent()
                        && each.job().get() instanceof BackupJob job) {
                    attempt(job.on(copy));
                }
            }
        }
    }

    private void replace(SimulatedNode node) throws IOException {
        occur(Fault.REPLACED_NODE, node + " by " + join(node.writer, keys.ofNewNode(node.keys.recipients())));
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
        SimulatedProcess process =
                new SimulatedProcess(node, ++started + " on " + node + ": " + name, storeFaults, work);
        store.setHook(encryption.watching(deleter.watching(process, this, checks), own));
        running.add(new Running(process, job, deleter));
        history.add("begin " + process + (keys.areUsed() ? " " + own : ""));
        return process;
    }

    /** Sometimes damages the newest backup of the writer of another one, and lets a verification overtake the active process. */
    void mayFindDamage(SimulatedNode node, BackupId other) throws IOException {
        Optional<Manifest> newest = checks.newestBeside(other);
        if (newest.isPresent() && choices.oneIn(4)) {
            damage(newest.get().files().map(BackupFile::name).toList(), Fault.FOUND_DAMAGE);
            storeFaults.planNone(); // The verification has no thread of its own, so it cannot wait for a reply.
            actions.verify(node, newest.get().id());
            run(running.get(running.size() - 1), 0);
        }
    }

    /** Sometimes kills the active process at its next operation. */
    void mayKill() {
        if (choices.oneIn(3)) {
            storeFaults.plan(Fault.KILLED_PROCESS, 0, 0);
        }
    }

    /** Does the same less often, and only in a history in which the next process may have other keys. */
    void mayKillForOtherKeys() {
        if (keys.areUsed() && choices.oneIn(2)) {
            mayKill();
        }
    }

    /** Sends a request to another node. It is an operation of the active process, which faults concern. */
    <T> T call(String request, MemoryStore.Step<T> step) throws IOException {
        return active.run(MemoryStore.Operation.PROBE, request, step);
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
            operations = planned == Fault.DELAYED_REPLY ? Math.max(1, operations) : operations;
            storeFaults.plan(
                    planned, choices.next(operations == 0 ? 2 * MAX_OPERATIONS : operations), choices.next(MAX_PAUSE));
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
        checks.check(turn.deleter());
        if (process.isEnded()) {
            running.remove(turn);
            requireExpected(process);
            turn.job().filter(job -> job.continuesAfter(process)).ifPresent(this::repeat);
        }
    }

    /** Users often cancel a job whose attempt has failed. */
    private void repeat(SimulatedJob job) {
        if (choices.oneIn(4)) {
            cancel(job);
        }
        if (job.inNewProcess) {
            mayChangeKeys(job.node);
        }
        attempt(job);
    }

    /** Often lets another process continue a job with other keys. */
    private void mayChangeKeys(SimulatedNode node) {
        if (keys.areUsed() && choices.oneIn(2)) {
            changeKeys(node);
        }
    }

    private static void requireExpected(SimulatedProcess process) {
        Throwable failure = process.failure();
        if (failure instanceof Violation violation) {
            throw violation;
        }
        boolean expected = failure == null
                || failure instanceof IOException
                || failure instanceof RejectedRequestException
                || failure instanceof JobStoppedException
                || failure instanceof BackupConflictException;
        if (!expected) {
            Violation violation = new Violation("a process fails unexpectedly", process + ": " + failure);
            violation.initCause(failure);
            throw violation;
        }
    }

    /** Everything works again. An operator removes what nodes have left that do not exist any more, and each node collects garbage. */
    private void end() throws IOException {
        storeFaults.setUnreachable(false);
        storeFaults.runLateWrites();
        checks.check(Deleter.OF_OTHERS);
        runAll();
        if (place.list("", "", 1_000).stream()
                .anyMatch(object -> MarkerName.of(object.name()).isPresent())) {
            for (SimulatedNode node : nodes) {
                actions.collectMarkers(node);
                runAll();
            }
            for (StoredObject object : place.list("", "", 1_000)) {
                if (isRestore(object)) {
                    place.delete(object.name());
                }
            }
        }
        actions.collect(nodes.get(0));
        runAll();
        for (SimulatedNode node : nodes) {
            for (int runs = 0; runs < 3 && checks.hasUnusedDeclaration(node.writer.name()); runs++) {
                actions.collect(node);
                runAll();
            }
        }
        for (StoredObject object : place.list("", "", 1_000)) {
            BackupNames.idOfLock(object.name()).ifPresent(id -> actions.abort(nodes.get(0), id));
            runAll();
        }
        checks.requireNoLeftovers();
    }

    private static boolean isRestore(StoredObject object) {
        return MarkerName.of(object.name())
                .filter(name -> name.kind() == MarkerName.Kind.RESTORE)
                .isPresent();
    }

    private void runAll() throws IOException {
        while (!running.isEmpty()) {
            run(running.get(0), 0);
        }
    }
}
