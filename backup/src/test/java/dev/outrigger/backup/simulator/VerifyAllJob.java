package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.operation.verify.VerifyAll;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Verifies all backups, as a schedule does. A later attempt takes over the results of the earlier ones. */
final class VerifyAllJob extends SimulatedJob {

    static final String NAME = "verify all";

    private final Simulation simulation;
    private final Checks checks;
    private final Instant createdAt;

    private boolean hasBegun;

    VerifyAllJob(SimulatedNode node, Simulation simulation, Checks checks) {
        super(node, "scrub-" + node.newProcess().newToken());
        this.simulation = simulation;
        this.checks = checks;
        this.createdAt = node.clock.instant();
    }

    @Override
    SimulatedProcess.Work attempt(MemoryStore store, boolean last) {
        BackupContext context = node.newProcess();
        Attempt attempt = new Attempt(hasBegun);
        hasBegun = true;
        return () -> {
            VerifyAll verifyAll = new VerifyAll(context, repository(store), attempt::check, control());
            if (attempt.resumes) {
                verifyAll.resume(createdAt, node.clock.instant());
            } else {
                verifyAll.run();
                attempt.requireAll();
            }
        };
    }

    /** What was true when an attempt began. */
    private final class Attempt {

        private final boolean resumes;
        private final List<Manifest> backups = checks.backups();
        private final Set<BackupId> gone = checks.gone();
        private final Map<BackupId, Set<ObjectName>> damaged = new HashMap<>();
        private final Set<BackupId> verified = new HashSet<>();

        private Attempt(boolean resumes) {
            this.resumes = resumes;
            backups.forEach(backup -> damaged.put(backup.id(), checks.damagedFiles(backup.id())));
        }

        private void check(BackupVerifier.Verified outcome) {
            VerificationResult result = outcome.result();
            try {
                checks.check(Deleter.OF_OTHERS);
                if (outcome.stored()) {
                    checks.requireShared(result, backups);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            verified.add(result.id());
            Set<String> repeated = checks.verifications().endBackup(simulation.active(), result);
            if (result.missing() + result.corrupt()
                    < damaged.getOrDefault(result.id(), Set.of()).size()) {
                throw new Violation("a verification overlooks damage", damaged.get(result.id()));
            }
            backups.stream()
                    .filter(backup -> backup.id().equals(result.id()) && result.isFine())
                    .forEach(backup -> requireCost(backup, result, repeated));
        }

        private void requireCost(Manifest backup, VerificationResult result, Set<String> repeated) {
            Optional<String> series = checks.damage().seriesOf(backup);
            if (series.isEmpty() || isNewest(backup, series.get())) {
                checks.requireResult(result, Set.of(), keys);
            } else if (!repeated.isEmpty() && !simulation.hadFault() && isUndisturbed(series.get())) {
                throw new Violation("a verification reads a shared piece twice", repeated);
            }
        }

        /** Returns whether the series has had no newer backup at any time since the attempt began. */
        private boolean isNewest(Manifest backup, String series) {
            return checks.everCommitted().stream()
                    .filter(other -> !gone.contains(other.id()) && Checks.isNewer(other, backup))
                    .noneMatch(other -> checks.damage().seriesOf(other).equals(Optional.of(series)));
        }

        /** Returns whether nothing has happened to a series that justifies more reading. */
        private boolean isUndisturbed(String series) {
            return backups.equals(checks.backups())
                    && gone.equals(checks.gone())
                    && damaged.keySet().stream()
                            .allMatch(id -> checks.damagedFiles(id).equals(damaged.get(id)))
                    && !checks.pieces().markedSeries().contains(series)
                    && checks.damage().unreadable.areNone();
        }

        private void requireAll() {
            for (Manifest backup : backups) {
                if (checks.exists(backup.id()) && !verified.contains(backup.id())) {
                    throw new Violation("a verification of all backups leaves one out", backup.id());
                }
            }
        }
    }

    @Override
    boolean isFinal(Throwable failure) {
        return false;
    }

    @Override
    public String toString() {
        return NAME;
    }
}
