package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Who deletes backups in a process. Contains the rules for deletions once more, as simply as possible.
 *
 * @param writer whose rule deletes them; empty for an operator
 * @param known what was known when the process began; empty if it only completes deletions that others have decided
 * @param marked what was known when the process wrote the marker of each deletion
 * @param gone the backups that were deleted before a rule began
 */
record Deleter(
        Optional<SimulatedWriter> writer,
        Optional<Knowledge> known,
        Map<BackupId, Knowledge> marked,
        Set<BackupId> gone) {

    /** Completes deletions that others have decided. */
    static final Deleter OF_OTHERS = new Deleter(Optional.empty(), Optional.empty(), Map.of(), Set.of());

    static Deleter operator(Knowledge known) {
        return new Deleter(Optional.empty(), Optional.of(known), new HashMap<>(), Set.of());
    }

    static Deleter rule(SimulatedWriter writer, Checks checks) {
        return new Deleter(Optional.of(writer), Optional.of(checks.knowledge()), new HashMap<>(), checks.gone());
    }

    /** Returns the hook of a process, which records what is known at each marker. Damage or a changed file may be found just before the first one. */
    MemoryStore.Hook watching(SimulatedProcess process, Simulation simulation, Checks checks) {
        return known.isEmpty()
                ? process
                : new MemoryStore.Hook() {
                    @Override
                    public <T> T run(Operation operation, String name, Step<T> step) throws IOException {
                        Optional<MarkerName> marker =
                                operation == Operation.REPLACE && !name.startsWith(Piece.DIRECTORY)
                                        ? MarkerName.of(new ObjectName(name))
                                        : Optional.empty();
                        if (marker.isPresent() && marked.isEmpty() && !process.isDead()) {
                            simulation.mayFindDamage(process.node, marker.get().id());
                            simulation.mayFindChange(process.node, marker.get().id());
                        }
                        return process.run(operation, name, () -> {
                            marker.ifPresent(written -> marked.putIfAbsent(written.id(), checks.knowledge()));
                            return step.run();
                        });
                    }
                };
    }

    /** Tells whether this process must know of damage of a copy when it deletes a backup. Results disappear with their backup. */
    private boolean mustKnow(Predicate<Knowledge> isDamaged, Manifest copy, Manifest deleted, Checks checks) {
        Optional<Knowledge> atMarker = Optional.ofNullable(marked.get(deleted.id()));
        if (checks.findings().mayHaveRecovered(copy.id())) {
            return false;
        }
        return known.filter(isDamaged).isPresent()
                || (checks.exists(copy.id()) && atMarker.filter(isDamaged).isPresent());
    }

    /**
     * Checks that a backup was deleted rightly.
     *
     * @param others all backups of the same writer that exist now
     * @param newer all backups of the same writer that were ever committed with a greater sequence number
     */
    void requireAllowed(Manifest deleted, List<Manifest> others, List<Manifest> newer, Checks checks) {
        writer.ifPresent(known -> requireRule(deleted, newer, known, checks));
        if (known.isPresent()) {
            checks.changedFiles()
                    .protectedSince(deleted.id(), others)
                    .ifPresent(since -> requireMarkedBefore(since, deleted));
        }
        for (ManifestTable table : deleted.tables()) {
            if (table.status() == TableStatus.COMPLETED && !wasDropped(deleted, table.name(), checks)) {
                requireCopies(deleted, table.name(), others, "", checks);
                // A copy in doubt may be the last one that can be restored.
                if (writer.isPresent() && !checks.findings().wasCertainlyDamaged(deleted.id())) {
                    requireCopies(deleted, table.name(), newer, "newest ", checks);
                }
            }
        }
    }

    /** Checks that this process has written its marker before a record protected the backup. */
    private void requireMarkedBefore(long recorded, Manifest deleted) {
        if (marked.getOrDefault(deleted.id(), known.orElseThrow()).time() >= recorded) {
            throw new Violation("the last copy of a file from before its change is deleted", deleted.id());
        }
    }

    /** Returns whether this process can know that a copy does not have to stay. */
    private boolean wasDropped(Manifest backup, TableName table, Checks checks) {
        return checks.dropped()
                .wasDropped(
                        new DroppedCopies.Copy(backup.id(), table),
                        known.map(Knowledge::time).orElse(0L));
    }

    /** Returns whether this process must know that a copy does not count. */
    private boolean isDropped(Manifest backup, TableName table, Checks checks) {
        DroppedCopies.Copy copy = new DroppedCopies.Copy(backup.id(), table);
        return known.filter(before -> before.dropped().contains(copy)).isPresent()
                && checks.dropped().isDropped(copy);
    }

    private void requireRule(Manifest deleted, List<Manifest> newer, SimulatedWriter user, Checks checks) {
        BackupOrigin origin = deleted.origin().orElseThrow();
        RetentionRule rule = user.rule();
        if (!origin.writer().equals(user.name()) || !origin.rule().equals(Optional.of(rule.name()))) {
            throw new Violation("a rule deletes a backup that was not made for it", deleted.id() + " of " + origin);
        }
        long good = newer.stream()
                .filter(other -> other.origin().orElseThrow().rule().equals(origin.rule()))
                .filter(other -> !mustKnow(then -> then.isDamaged(other), other, deleted, checks))
                .count();
        if (good < rule.newerBackups()) {
            throw new Violation(
                    "a rule deletes a backup too early",
                    deleted.id() + " with " + good + " newer good ones (expected: " + rule.newerBackups() + ")");
        }
        if (rule.minAge().isPresent()
                && checks.maxAge(deleted.id()).compareTo(rule.minAge().get()) < 0) {
            throw new Violation("a rule deletes a backup that is too young", deleted.id());
        }
        rule.calendar()
                .ifPresent(calendar -> checks.calendar()
                        .requireAllowed(
                                calendar,
                                deleted,
                                other -> !gone.contains(other.id())
                                        && !mustKnow(then -> then.isDamaged(other), other, deleted, checks),
                                table -> !wasDropped(deleted, table, checks)));
    }

    private void requireCopies(Manifest deleted, TableName table, List<Manifest> backups, String which, Checks checks) {
        List<Manifest> copies = backups.stream()
                .filter(other -> other.table(table)
                        .filter(found -> found.status() == TableStatus.COMPLETED)
                        .isPresent())
                .filter(other -> !isDropped(other, table, checks))
                .toList();
        if (copies.isEmpty()) {
            throw new Violation("the " + which + "copy of a table is deleted", table + " of " + deleted.id());
        }
        known.ifPresent(before -> {
            if (copies.stream()
                    .allMatch(copy -> mustKnow(then -> then.isDamaged(copy, table), copy, deleted, checks))) {
                throw new Violation("the " + which + "good copy of a table is deleted", table + " of " + deleted.id());
            }
            if (before.everVerified().contains(deleted.id())
                    && !checks.findings().wasCertainlyDamaged(deleted.id())
                    && copies.stream().noneMatch(copy -> checks.findings().wasVerified(copy.id()))) {
                throw new Violation(
                        "the " + which + "verified copy of a table is deleted", table + " of " + deleted.id());
            }
        });
    }
}
