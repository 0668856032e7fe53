package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The end of a history, when everything works again. An operator removes what nodes have left that do not exist any more, and each node collects
 * garbage. Used by one thread, once.
 */
record FinalCleanup(Simulation simulation, SimulatedActions actions, MemoryStore place, Checks checks) {

    void run(List<SimulatedNode> nodes) throws IOException {
        simulation.runAll();
        if (place.list("", "", 1_000).stream()
                .anyMatch(object -> MarkerName.of(object.name()).isPresent())) {
            for (SimulatedNode node : nodes) {
                actions.collectMarkers(node);
                simulation.runAll();
            }
            for (StoredObject object : place.list("", "", 1_000)) {
                if (isRestore(object)) {
                    place.delete(object.name());
                }
            }
        }
        actions.collect(nodes.get(0));
        simulation.runAll();
        for (SimulatedNode node : nodes) {
            for (int runs = 0; runs < 3 && checks.hasUnusedDeclaration(node.writer.name()); runs++) {
                actions.collect(node);
                simulation.runAll();
            }
        }
        for (StoredObject object : place.list("", "", 1_000)) {
            BackupNames.idOfLock(object.name()).ifPresent(id -> actions.abort(nodes.get(0), id));
            simulation.runAll();
        }
        requireNoLeftovers();
        checks.pieces().requireNoLeftovers(checks.files(), checks.freed());
    }

    private static boolean isRestore(StoredObject object) {
        return MarkerName.of(object.name())
                .filter(name -> name.kind() == MarkerName.Kind.RESTORE)
                .isPresent();
    }

    /** Checks that nothing is left that no backup needs. */
    private void requireNoLeftovers() throws IOException {
        for (StoredObject object : place.list("", "", 1_000)) {
            ObjectName name = object.name();
            // A deletion that died before it was decided leaves its marker until the backup is deleted.
            boolean record = VerificationRecordName.of(name)
                    .map(VerificationRecordName::id)
                    .or(() -> MarkerName.of(name)
                            .filter(marker -> marker.kind() != MarkerName.Kind.RESTORE)
                            .map(MarkerName::id))
                    .filter(checks::exists)
                    .isPresent();
            record |= DroppedCopies.isDeclaration(name) && checks.dropped().isUsed(name, checks::exists);
            if (!record
                    && !checks.files().contains(name)
                    && !isOfFreedName(name)
                    && !ChangeChecks.isRecord(name.value())
                    && BackupNames.idOfManifest(name).isEmpty()
                    && !name.value().matches(".*(\\.index|~hold~.*|~interim~.*|~keep~.*)")) {
                throw new Violation("a file is left over", name);
            }
        }
        if (!place.unfinished().stream().allMatch(this::isOfFreedName)) {
            throw new Violation("unfinished writes are left over", place.unfinished());
        }
    }

    /** Without a manifest or a tombstone, nobody can tell that a file is garbage. */
    private boolean isOfFreedName(ObjectName name) {
        return Stream.of(
                        DataFileName.of(name).stream().flatMap(file -> file.possibleIds().stream()),
                        VerificationRecordName.of(name).stream().map(VerificationRecordName::id),
                        MarkerName.of(name).stream().map(MarkerName::id))
                .flatMap(ids -> ids)
                .anyMatch(checks.freed()::contains);
    }
}
