package dev.outrigger.backup.internal.node.cluster.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.node.cluster.restore.SimulatedEngine.Behavior;
import dev.outrigger.backup.internal.node.cluster.restore.SimulatedMember.Job;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * One random history of restores in a cluster of three. Engines refuse files, fail to commit them or switch late. Members crash and
 * leave, the plan store loses requests and answers, and an operator cancels restores and requests others. Whenever a member calls its
 * engine or the plan store, the others may act, and so may its own threads.
 *
 * <p>Then the operator does what the manual says, which must lead to ready members with the same data.
 */
final class RestoreSimulation {

    static final List<TableName> TABLES = List.of(RestoreFixture.ORDERS, RestoreFixture.USERS);

    private static final int MAX_DEPTH = 2;
    private static final int CALM_ROUNDS = 12;

    /** What a run of many histories must come across. */
    enum Event {
        REFUSED,
        WITHDRAWN,
        LATE_SWITCH,
        SUPERSEDED,
        SUCCESSOR_WITHDRAWN,
        ENDED_BY_CANCEL,
        ENDED_BY_RESTORE
    }

    final MemoryStore backups;
    final MemoryPlanStore store = new MemoryPlanStore();
    final ManualClock clock = new ManualClock();
    final List<SimulatedMember> members = new ArrayList<>();
    final List<String> history = new ArrayList<>();
    final Set<Event> events = EnumSet.noneOf(Event.class);

    private final List<SimulatedMember> everMembers;
    private final RestorePlans plans = new RestorePlans(store);
    private final Random random;

    /** Collected, since the workers of a member catch what its engine throws. */
    private final List<String> violations = new ArrayList<>();

    private final Thread thread = Thread.currentThread();
    private boolean isDisturbed;
    private int depth;
    private int restores;

    RestoreSimulation(long seed, MemoryStore backups, Path directory) {
        this.random = new Random(seed);
        this.backups = backups;
        for (String name : List.of("n1", "n2", "n3")) {
            members.add(new SimulatedMember(new NodeAddress(name), this, directory.resolve(name)));
        }
        everMembers = List.copyOf(members);
    }

    void run() throws Exception {
        for (int episodes = 1 + random.nextInt(5); episodes > 0; episodes--) {
            isDisturbed = true;
            request(any());
            for (int steps = random.nextInt(150); steps > 0; steps--) {
                act();
            }
            if (random.nextBoolean()) {
                calmDown();
            }
            if (random.nextInt(3) > 0) {
                members.forEach(this::cancelJobs);
            }
        }
        followTheManual();
    }

    /** Called by each operation of a member. */
    void interleave() {
        if (isDisturbed && Thread.currentThread() == thread && depth < MAX_DEPTH && random.nextInt(20) == 0) {
            depth++;
            for (int steps = 1 + random.nextInt(12); steps > 0; steps--) {
                act();
            }
            depth--;
        }
    }

    /** Called before and after each operation of a member. */
    void mayFail(String operation) throws IOException {
        if (isDisturbed && Thread.currentThread() == thread && random.nextInt(150) == 0) {
            note(operation + " fails");
            throw new IOException(operation);
        }
    }

    private SimulatedMember any() {
        return members.get(random.nextInt(members.size()));
    }

    private void act() {
        SimulatedMember member = any();
        int choice = random.nextInt(200);
        if (choice < 75) {
            member.reconcile();
        } else if (choice < 115) {
            member.download();
        } else if (choice < 155) {
            member.work(random.nextInt(8));
        } else if (choice < 167) {
            clock.advance(Duration.ofSeconds(30));
        } else if (choice < 177) {
            followJobs(member);
        } else if (choice < 187) {
            member.start();
        } else {
            disturb(member);
        }
        observe();
    }

    private void disturb(SimulatedMember member) {
        switch (random.nextInt(6)) {
            case 0, 1 -> {
                note(member.self() + " is killed");
                member.kill();
            }
            case 2 -> cancelJobs(member);
            case 3 -> request(member);
            case 4 -> {
                note(member.self() + " completes its failed commits");
                member.engine.switchLate();
            }
            default -> {
                if (!member.isAlive() && members.size() == everMembers.size()) {
                    note(member.self() + " is removed");
                    members.remove(member);
                }
            }
        }
    }

    private void request(SimulatedMember member) {
        RestoreId restore = new RestoreId("r" + ++restores);
        Behavior[] all = Behavior.values();
        Optional<Behavior> common = random.nextInt(3) == 0 ? Optional.of(Behavior.FAILS_FOR_EVER) : Optional.empty();
        for (SimulatedMember each : members) {
            Behavior own = random.nextBoolean() ? Behavior.ACCEPTS : all[random.nextInt(all.length)];
            each.engine.behaviors.put(restore, own == Behavior.SWITCHES_LATE ? own : common.orElse(own));
        }
        List<TableName> tables = random.nextBoolean() ? TABLES : List.of(TABLES.get(random.nextInt(TABLES.size())));
        note(member.self() + " is asked for " + restore + " of " + tables + ": "
                + members.stream()
                        .map(each -> each.engine.behaviors.get(restore))
                        .toList());
        try {
            member.submit(restore, tables);
        } catch (RejectedRequestException | IOException e) {
            note(restore + " is refused: " + e.getMessage());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Cancels as a job does. If the plan store does not answer, that is left to the reconciler. */
    private void cancelJobs(SimulatedMember member) {
        for (RestoreId restore : activeJobs(member)) {
            note(restore + " is canceled");
            member.jobs.put(restore, Job.CANCELED);
            if (random.nextInt(4) > 0) {
                unchecked(() -> plans.cancel(restore));
            }
        }
    }

    private void followJobs(SimulatedMember member) {
        for (RestoreId restore : activeJobs(member)) {
            unchecked(() -> {
                Optional<RestorePlan> plan = plans.read(restore);
                if (plan.isEmpty() || (!plan.get().isDraft() && plan.get().isDone(member.members()::containsKey))) {
                    note(restore + " has ended");
                    member.jobs.put(restore, Job.COMPLETED);
                    if (plan.isPresent()) {
                        plans.end(plan.get());
                    }
                }
            });
        }
    }

    private static List<RestoreId> activeJobs(SimulatedMember member) {
        return member.jobs.keySet().stream()
                .filter(restore ->
                        member.isAlive() && member.hasActiveJob(restore) && !member.isBeingSubmitted(restore))
                .toList();
    }

    /** Called when a member's engine is asked to put a table in place. */
    void checkCommit(NodeAddress member, StagedTable staged) {
        note(member + " commits " + staged.table() + " of " + staged.restore());
        List<RestorePlan> all = allPlans();
        Optional<RestorePlan> plan = all.stream()
                .filter(each -> each.restore().equals(staged.restore()))
                .findAny();
        Optional<PlannedTable> table = plan.flatMap(found -> found.table(staged.table()));
        if (table.filter(found ->
                        found.hasPendingSwap(member) && !found.progress(member).gaveUp())
                .isEmpty()) {
            violations.add(member + " commits although the plan says that it will not: " + table);
        } else if (plan.orElseThrow()
                .successors(staged.table(), all)
                .anyMatch(next -> next.state() == TableState.LIVE)) {
            violations.add(member + " commits " + staged.restore() + " although its successor is live");
        }
        if (members.stream().anyMatch(each -> each.engine.behaviors.get(staged.restore()) == Behavior.REFUSES)) {
            violations.add(member + " commits " + staged.restore() + ", which a member refuses");
        }
    }

    private void observe() {
        for (RestorePlan plan : allPlans()) {
            for (PlannedTable table : plan.tables()) {
                Staging key = new Staging(plan.restore(), table.target());
                if (table.outcome().isLive()
                        && everMembers.stream().noneMatch(member -> member.engine.switched.contains(key))) {
                    violations.add(key + " is completed, but no member has restored it");
                }
                for (SimulatedMember member : members) {
                    if (table.lateSwaps().contains(member.self())
                            && member.engine.behaviors.get(plan.restore()) != Behavior.SWITCHES_LATE) {
                        violations.add(key + " was withdrawn although " + member.self() + " had switched");
                    }
                }
                boolean isWithdrawn = table.state() == TableState.WITHDRAWN;
                cover(
                        Event.REFUSED,
                        table.error().filter(error -> error.contains("refuses")).isPresent());
                cover(Event.WITHDRAWN, isWithdrawn);
                cover(
                        Event.SUCCESSOR_WITHDRAWN,
                        isWithdrawn && !plan.predecessors().isEmpty());
                cover(Event.LATE_SWITCH, !table.lateSwaps().isEmpty());
                cover(Event.SUPERSEDED, table.state() == TableState.SUPERSEDED);
            }
        }
    }

    private void cover(Event event, boolean hasHappened) {
        if (hasHappened) {
            events.add(event);
        }
    }

    /** Lets the running members do all that they can, and checks what they serve then. */
    private void calmDown() {
        note("calm");
        isDisturbed = false;
        for (int round = 0; round < CALM_ROUNDS; round++) {
            for (SimulatedMember member : members) {
                member.reconcile();
                member.doAllWork();
                followJobs(member);
                observe();
            }
            clock.advance(Duration.ofSeconds(90));
        }
        assertThat(violations).isEmpty();
        assertThat(members).noneMatch(member -> member.engine.hasDroppedDuringCommit);
        for (TableName table : TABLES) {
            assertThat(members.stream()
                            .filter(SimulatedMember::isReady)
                            .map(member -> member.engine.dataOf(table))
                            .distinct())
                    .as("the data of %s on the ready members", table)
                    .hasSizeLessThan(2);
        }
    }

    private void followTheManual() throws Exception {
        members.forEach(SimulatedMember::start);
        calmDown();
        boolean wasStuck = !areAllReady();
        members.forEach(this::cancelJobs);
        calmDown();
        members.forEach(member -> member.engine.switchLate());
        calmDown();
        cover(Event.ENDED_BY_CANCEL, wasStuck && areAllReady());
        if (everMembers.stream().allMatch(member -> member.engine.switched.isEmpty())) {
            assertThat(areAllReady())
                    .as("ready after a cancel, since no member has switched")
                    .isTrue();
        }
        if (members.stream()
                .flatMap(member -> member.engine.behaviors.values().stream())
                .noneMatch(Set.of(Behavior.FAILS_FOR_EVER, Behavior.SWITCHES_LATE)::contains)) {
            assertThat(areAllReady())
                    .as("ready after a cancel, since all members can switch")
                    .isTrue();
        }
        if (!areAllReady()) {
            assertThat(MembersBehindText.of(allPlans(), any(), restore -> false).orElse(""))
                    .contains("restore_mode overwrite");
            events.add(Event.ENDED_BY_RESTORE);
        }
        RestoreId good = new RestoreId("good");
        any().submit(good, TABLES);
        calmDown();
        assertThat(allPlans()).isEmpty();
        for (SimulatedMember member : members) {
            assertThat(member.isReady()).isTrue();
            assertThat(TABLES).allMatch(table -> member.engine.dataOf(table).equals(good));
            assertThat(member.engine.staged)
                    .allMatch(left -> member.engine.behaviors.get(left.restore()) == Behavior.CANNOT_DROP);
        }
    }

    private boolean areAllReady() {
        return members.stream().allMatch(SimulatedMember::isReady);
    }

    List<RestorePlan> allPlans() {
        try {
            return plans.list().plans();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void unchecked(StepListener.IoAction action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void note(String line) {
        history.add("  ".repeat(depth) + line);
    }
}
