package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.Holds;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.store.MemoryStore;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Set;

/**
 * All nodes of a writer lose their disks shortly before a day, week, month or year ends, and their replacements make a backup in that same
 * period. Later an operator restores the tables, or dismisses the notice. Used by one thread at a time.
 */
record LostDisks(
        Choices choices,
        Simulation simulation,
        SimulatedActions actions,
        MemoryStore place,
        Checks checks,
        SimulatedClock.Time time) {

    private static final List<TemporalAdjuster> LAST_DAYS = List.of(
            day -> day, DayOfWeek.SUNDAY, TemporalAdjusters.lastDayOfMonth(), TemporalAdjusters.lastDayOfYear());

    /** Sometimes does the next of these things. Called once for each step. */
    void beforeTurn(SimulatedNode node) throws IOException {
        Losses losses = checks.calendar().losses();
        if (losses.awaitsRestore(node.writer.name()) && choices.oneIn(3)) {
            restore(node);
        } else if (choices.oneIn(12)) {
            lose(node);
        } else if (choices.oneIn(60)) {
            dismiss(node);
        }
    }

    private void lose(SimulatedNode node) throws IOException {
        SimulatedWriter writer = node.writer;
        ZoneId zone = writer.rule().calendar().orElseThrow().zone();
        LocalDate last = LocalDate.ofInstant(time.now(), zone).plusDays(1).with(choices.pick(LAST_DAYS));
        time.advance(
                Duration.between(time.now(), last.atTime(20, 0).atZone(zone).toInstant()));
        long before = lastSequence(node);
        backUpAtOnce(node);
        long held = lastSequence(node);
        if (held == before) {
            return; // The store is unreachable, so no replacement could place its hold either.
        }
        for (SimulatedNode member : simulation.members(writer)) {
            simulation.replace(member);
        }
        Holds.add(repository(node), writer.name(), held);
        checks.calendar().losses().add(writer.name(), held);
        simulation.occur(Fault.LOST_DISKS, writer.name() + " after backup number " + held);
        time.advance(Duration.ofHours(2));
        backUpAtOnce(simulation.members(writer).get(0));
    }

    /** Often the tables are then backed up at once, so that the hold expires. */
    private void restore(SimulatedNode node) throws IOException {
        WriterName writer = node.writer.name();
        long held = checks.calendar().losses().restore(writer, lastSequence(node));
        BackupContext context = node.newProcess();
        simulation.start(node, "record a restore", Deleter.OF_OTHERS, repository -> {
            try {
                Holds.read(repository, writer)
                        .restored(
                                held,
                                Set.copyOf(SimulatedActions.TABLES),
                                new WriterBackups(context, repository, writer).read());
            } catch (BadManifestException e) {
                simulation.note("the hold stays: " + e.getMessage());
            }
        });
        if (choices.oneIn(2)) {
            simulation.runAtOnce(0);
            time.advance(Duration.ofDays(1));
            backUpAtOnce(node);
            actions.collect(node);
        }
    }

    private void dismiss(SimulatedNode node) throws IOException {
        WriterName writer = node.writer.name();
        List<HoldName> holds = repository(node).records().list(HoldName.class, HoldName.prefix(writer));
        checks.calendar()
                .losses()
                .dismiss(writer, holds.stream().map(HoldName::sequence).toList());
        simulation.start(
                node,
                "dismiss the notice",
                Deleter.OF_OTHERS,
                repository -> Holds.read(repository, writer).release());
        simulation.runAtOnce(0);
    }

    private void backUpAtOnce(SimulatedNode node) throws IOException {
        actions.backUpForRule(node);
        simulation.runAtOnce(0);
    }

    private long lastSequence(SimulatedNode node) throws IOException {
        return repository(node).index().next(node.writer.name()) - 1;
    }

    private BackupRepository repository(SimulatedNode node) {
        return node.keys.repository(place);
    }
}
