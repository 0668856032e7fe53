package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.DataLossRecords;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Optional;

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
            return; // The store is unreachable, so no replacement could make a backup either.
        }
        for (SimulatedNode member : simulation.members(writer)) {
            simulation.replace(member);
        }
        checks.calendar().losses().add(writer.name(), held);
        simulation.occur(Fault.LOST_DISKS, writer.name() + " after backup number " + held);
        time.advance(Duration.ofHours(2));
        backUpAtOnce(simulation.members(writer).get(0));
    }

    /** Often the tables are then backed up at once, so that real backups follow the interim ones. */
    private void restore(SimulatedNode node) throws IOException {
        checks.calendar().losses().restore(node.writer.name(), lastSequence(node));
        if (choices.oneIn(2)) {
            time.advance(Duration.ofDays(1));
            backUpAtOnce(node);
            actions.collect(node);
        }
    }

    private void dismiss(SimulatedNode node) throws IOException {
        WriterName writer = node.writer.name();
        Optional<Long> first = checks.calendar().losses().dismiss(writer);
        if (first.isEmpty()) {
            return;
        }
        List<Long> existing = repository(node).index().entries(writer).stream()
                .map(WriterIndexEntry::sequence)
                .toList();
        simulation.start(
                node,
                "dismiss the notice",
                Deleter.OF_OTHERS,
                repository -> new DataLossRecords(repository, writer).dismiss(first.get(), Optional.empty(), existing));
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
