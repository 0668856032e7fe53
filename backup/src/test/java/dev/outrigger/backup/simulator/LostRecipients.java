package dev.outrigger.backup.simulator;

import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.operation.create.BackupReference;
import dev.outrigger.backup.internal.operation.create.ClearTextGuard;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Restarts nodes without their recipients, and checks that they write nothing in clear. Any other node without recipients has
 * {@code backup-allow-clear}. Used by one thread at a time.
 */
final class LostRecipients {

    private static final String MEMBER = "a member has recipients: ";

    private final Choices choices;
    private final Simulation simulation;
    private final Checks checks;

    /** By identity, since an operator who changes the keys again knows what they are. */
    private final Set<NodeKeys> mistakes = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Map<BackupJob, Watch> watches = new LinkedHashMap<>();

    LostRecipients(Choices choices, Simulation simulation, Checks checks) {
        this.choices = choices;
        this.simulation = simulation;
        this.checks = checks;
    }

    /** Often lets the next process of a node start without its recipients. Returns whether it does. */
    boolean mayRestart(SimulatedNode node) {
        if (simulation.keys().use() != SimulatedKeys.Use.SOME
                || node.keys.recipients().isEmpty()
                || !choices.oneIn(2)) {
            return false;
        }
        node.keys = new NodeKeys(List.of(), node.keys.identities(), node.keys.signer());
        mistakes.add(node.keys);
        simulation.occur(Fault.LOST_RECIPIENTS, node);
        return true;
    }

    /** Returns the guard for the next attempt of a job, if its process has one, and watches that attempt. */
    Optional<ClearTextGuard> guard(BackupJob job, MemoryStore store) {
        watches.remove(job);
        if (!mistakes.contains(job.keys)) {
            return Optional.empty();
        }
        Watch watch = new Watch(job);
        watches.put(job, watch);
        return Optional.of(new ClearTextGuard(watch, location -> job.keys.repository(store), Optional.empty()));
    }

    /** Called when the active attempt has its lock, and begins to write tables. */
    void writes(BackupJob job) {
        Watch watch = watches.get(job);
        if (watch != null && !watch.writes) {
            watch.writes = true;
            if (simulation.hadFault()) { // The member may not have answered.
                watch.causes.removeIf(cause -> cause.startsWith(MEMBER));
            }
        }
    }

    /** Called after each turn. An attempt must have seen a cause that was there all the time. */
    void check() {
        for (Watch watch : watches.values()) {
            watch.causes.retainAll(watch.causesNow());
            if (watch.writes && !watch.causes.isEmpty()) {
                throw new Violation("a backup is written in clear by mistake", watch.job + ": " + watch.causes);
            }
        }
        watches.values().removeIf(watch -> watch.causes.isEmpty());
    }

    /** One attempt. The note of its node names the backups of the other writer. */
    private final class Watch implements ClearTextGuard.Predecessors {

        private final BackupJob job;
        private final Optional<BackupReference> noted;
        private final Set<String> causes;
        private boolean writes;

        private Watch(BackupJob job) {
            this.job = job;
            this.noted = checks.backups().stream()
                    .filter(backup -> !isOwn(backup) && backup.recipients().encrypt())
                    .findFirst()
                    .map(backup -> new BackupReference(backup.id(), TestRepository.MEMORY.toString()));
            this.causes = causesNow();
        }

        private boolean isOwn(Manifest backup) {
            return backup.origin().orElseThrow().writer().equals(job.node.writer.name());
        }

        private Set<String> causesNow() {
            Set<String> now = new TreeSet<>();
            for (SimulatedNode member : simulation.members(job.node.writer)) {
                if (member.writer.isCluster()
                        && member != job.node
                        && !member.keys.recipients().isEmpty()) {
                    // A clone has the same id.
                    now.add(MEMBER + member + " " + System.identityHashCode(member));
                }
            }
            List<Manifest> own = checks.backups().stream()
                    .filter(backup -> isOwn(backup) && !backup.id().equals(job.backup()))
                    .toList();
            long last = own.stream().mapToLong(Watch::sequence).max().orElse(0);
            // Backups that were begun at the same time have the same number.
            List<Manifest> newest =
                    own.stream().filter(backup -> sequence(backup) == last).toList();
            if (own.isEmpty()) {
                noted.ifPresent(backup -> now.add("the note names " + backup));
            } else if (newest.stream().allMatch(backup -> backup.recipients().encrypt())) {
                newest.forEach(backup -> now.add("the newest backup is encrypted: " + backup.id()));
            }
            return now;
        }

        private static long sequence(Manifest backup) {
            return backup.origin().orElseThrow().sequence();
        }

        @Override
        public Optional<BackupReference> encryptedInNotice(Location location) {
            return noted;
        }

        @Override
        public Optional<BackupReference> restored() {
            return Optional.empty();
        }
    }
}
