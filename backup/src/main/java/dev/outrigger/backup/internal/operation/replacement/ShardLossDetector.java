package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.ReplicaDigest;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a {@link NewMember} find out whether a shard has lost all its replicas. That is so if the shard has the same replicas as in its last backup,
 * and all of them are new. A shard that has moved has other replicas.
 *
 * <p>A new member decides once, soon after its start and before it writes a shard to a backup. From then on it counts as an older member, so that
 * the disks of all members can be replaced one after the other. Does nothing on a single node. Safe for use by many threads.
 *
 * <p>If another replica does not answer, the member waits, unless it must write that shard. The shard then counts as
 * lost. That notice is needless if the silent replica still has the shard. A notice is also needless if the shard has
 * left the member and returned before the member looked. While the member cannot read the plan store, or its host does
 * not know the placement, it writes no shard that may be lost.
 *
 * <p>Only the backups of 0.7.0 and later identify the replicas of a shard, so a loss before the first of them goes
 * unnoticed.
 */
public final class ShardLossDetector {

    private static final Log LOG = Log.of("outrigger.backup");

    private final LineageTracker tracker;
    private final SharedLineage sharedLineage;
    private final Supplier<NewMemberQuery> cluster;

    /** The shards that the last comparison at each location has left undecided. */
    private final Map<Location, List<Suspect>> undecided = new ConcurrentHashMap<>();

    private enum Fate {
        SURVIVED,
        LOST,
        /** A replica does not answer, and all others are new. */
        SILENT_REPLICA,
        UNKNOWN_PLACEMENT
    }

    /**
     * A shard of this member that may have been lost.
     *
     * @param backup the last one that has the shard
     * @param replicas empty if the host cannot tell them now
     */
    private record Suspect(TableName table, int shard, BackupEntry backup, Set<NodeAddress> replicas) {}

    /** @param cluster is asked only after the node has opened */
    public ShardLossDetector(LineageTracker tracker, SharedLineage sharedLineage, Supplier<NewMemberQuery> cluster) {
        this.tracker = tracker;
        this.sharedLineage = sharedLineage;
        this.cluster = cluster;
    }

    /** Tells whether this member has yet to compare its shards with the backups at a location. Does not block. */
    boolean isPending(Location location) {
        return pending(location).isPresent();
    }

    private Optional<NewMember> pending(Location location) {
        return tracker.state().newMember().filter(self -> sharedLineage.isCluster() && !self.hasCompared(location));
    }

    /** Learns which members are older, which needs no store. One of them may lose its disk next, after it has passed its shards on. */
    void meetMembers(Location location) throws InterruptedIOException {
        if (isPending(location)) {
            try {
                ask(cluster.get().members());
            } catch (Exception e) {
                Interrupts.throwIfInterrupted(e);
                LOG.debug("The members are unknown", e);
            }
        }
    }

    private Map<NodeAddress, Optional<NewMember>> ask(Set<NodeAddress> addresses) {
        Set<NodeAddress> unknown = new TreeSet<>(addresses);
        unknown.removeIf(cluster.get()::isSelf);
        tracker.state().newMember().ifPresent(self -> unknown.removeAll(self.olderMembers()));
        Map<NodeAddress, Optional<NewMember>> answers = cluster.get().ask(unknown);
        tracker.olderMembersFound(answers.entrySet().stream()
                .filter(answer -> answer.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
        return answers;
    }

    /** Compares the shards of this member with their last backups at a location, and records a loss. */
    void compare(BackupRepository repository, ScannedBackups backups) throws IOException {
        Location location = repository.location();
        Optional<NewMember> self = pending(location);
        if (self.isEmpty()) {
            undecided.remove(location);
            return;
        }
        List<BackupEntry> earlier = backups.all().stream()
                .filter(backup -> self.get().isNewerThan(location, backup))
                .toList();
        Optional<BackupEntry> later = backups.all().stream()
                .takeWhile(backup -> !self.get().isNewerThan(location, backup))
                .filter(BackupEntry::hasAllTables)
                .filter(backup -> backup.stamp()
                        .filter(tracker.state().lineage()::hasMade)
                        .isPresent())
                .findFirst();
        // The host never tells the placement of a table that was dropped.
        List<Suspect> suspects = suspects(repository, earlier).stream()
                .filter(suspect -> !suspect.replicas().isEmpty()
                        || later.isEmpty()
                        || later.get().tables().contains(suspect.table()))
                .toList();
        Map<NodeAddress, Optional<NewMember>> answers =
                ask(suspects.stream().flatMap(each -> each.replicas().stream()).collect(Collectors.toSet()));
        Set<NodeAddress> older = tracker.state().newMember().orElse(self.get()).olderMembers();
        Map<Fate, List<Suspect>> byFate =
                suspects.stream().collect(Collectors.groupingBy(suspect -> fate(suspect, location, older, answers)));
        tracker.shardsLost(tables(byFate.getOrDefault(Fate.LOST, List.of())));
        List<Suspect> left = Stream.of(Fate.SILENT_REPLICA, Fate.UNKNOWN_PLACEMENT)
                .flatMap(fate -> byFate.getOrDefault(fate, List.of()).stream())
                .toList();
        undecided.put(location, left);
        // If the whole cluster seems new, an older member may still return, and show that only some shards were lost.
        boolean isFinal = left.isEmpty() && earlier.stream().noneMatch(tracker::isForeign);
        // Share first, since the other replicas take a member that has decided for an older one.
        if ((suspects.isEmpty() || sharedLineage.share()) && isFinal) {
            tracker.shardsCompared(location);
        }
    }

    /** Reads the last backup of each table. Adopted backups tell nothing, since other disks had their shards. */
    private List<Suspect> suspects(BackupRepository repository, List<BackupEntry> newestFirst) throws IOException {
        Lineage lineage = tracker.state().lineage();
        Set<TableName> seen = new HashSet<>();
        List<Suspect> suspects = new ArrayList<>();
        for (BackupEntry backup : newestFirst) {
            if (backup.stamp().filter(lineage::hasMade).isEmpty() || seen.containsAll(backup.tables())) {
                continue;
            }
            for (ManifestTable table : tables(repository, backup)) {
                if (!table.shards().isEmpty() && seen.add(table.name())) {
                    suspects.addAll(suspects(table, backup));
                }
            }
            if (backup.hasAllTables()) {
                break; // Tables that only earlier backups have were dropped.
            }
        }
        return suspects;
    }

    private static List<ManifestTable> tables(BackupRepository repository, BackupEntry backup) throws IOException {
        try {
            return repository
                    .manifests()
                    .backup(backup.id())
                    .map(Manifest::tables)
                    .orElse(List.of());
        } catch (BadManifestException e) {
            LOG.debug("The manifest of backup {} cannot be read any more", backup.id(), e);
            return List.of();
        }
    }

    private List<Suspect> suspects(ManifestTable table, BackupEntry backup) throws InterruptedIOException {
        NewMemberQuery host = cluster.get();
        // A host that has not loaded its tables yet knows no shards, and its answer about replicas means nothing then.
        Set<Integer> present = askHost(() -> host.shards(table.name())).orElse(Set.of());
        List<Suspect> suspects = new ArrayList<>();
        for (ManifestShard shard : table.shards()) {
            if (shard.replicas().isEmpty() || !(present.isEmpty() || present.contains(shard.id()))) {
                continue;
            }
            Set<NodeAddress> replicas = present.isEmpty()
                    ? Set.of()
                    : askHost(() -> host.replicas(table.name(), shard.id())).orElse(Set.of());
            if (replicas.isEmpty()
                    || (replicas.stream().anyMatch(host::isSelf)
                            && shard.replicas().get().equals(ReplicaDigest.of(replicas)))) {
                suspects.add(new Suspect(table.name(), shard.id(), backup, replicas));
            }
        }
        return suspects;
    }

    private static <T> Optional<T> askHost(Callable<T> question) throws InterruptedIOException {
        try {
            return Optional.of(question.call());
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            LOG.debug("The placement of shards is unknown now", e);
            return Optional.empty();
        }
    }

    private Fate fate(
            Suspect suspect, Location location, Set<NodeAddress> older, Map<NodeAddress, Optional<NewMember>> answers) {
        if (suspect.replicas().isEmpty()) {
            return Fate.UNKNOWN_PLACEMENT;
        }
        Set<NodeAddress> others = new HashSet<>(suspect.replicas());
        others.removeIf(cluster.get()::isSelf);
        // A new replica has the shard too if it has met an older one, which may have lost its disk since.
        boolean hasSurvived = !Collections.disjoint(others, older)
                || others.stream()
                        .flatMap(other -> Stream.ofNullable(answers.get(other)))
                        .anyMatch(answer -> answer.isEmpty()
                                || !answer.get().isNewerThan(location, suspect.backup())
                                || !Collections.disjoint(answer.get().olderMembers(), suspect.replicas()));
        if (hasSurvived) {
            return Fate.SURVIVED;
        }
        return answers.keySet().containsAll(others) ? Fate.LOST : Fate.SILENT_REPLICA;
    }

    private static Set<TableName> tables(List<Suspect> shards) {
        return shards.stream().map(Suspect::table).collect(Collectors.toSet());
    }

    /** Tells whether the member must {@link #compare} before it writes some shards to a location. Does not block. */
    boolean mustCompare(Location location, TableName table, List<Integer> shards) {
        return isPending(location)
                && (!undecided.containsKey(location)
                        || !undecided(location, table, shards).isEmpty());
    }

    /**
     * Decides about shards that this member is about to write. It leads them with a new disk, so they count as lost unless an older replica has
     * answered.
     *
     * @throws BackupConflictException if the member could not compare them, or the host cannot tell their replicas
     */
    void decide(Location location, TableName table, List<Integer> shards) throws IOException, BackupConflictException {
        Optional<NewMember> self = pending(location);
        if (self.isPresent() && !undecided.containsKey(location)) {
            throw new BackupConflictException(
                    "This member has a new state directory, and cannot reach the plan store or the other members."
                            + " So it does not know whether its shards are empty."
                            + " Repeat the request when the member has joined its cluster.");
        }
        // A backup from after this member's start shows that the shard has been passed on.
        List<Suspect> left = undecided(location, table, shards).stream()
                .filter(suspect -> self.isPresent()
                        && suspect.backup().time().isBefore(self.get().since()))
                .toList();
        if (left.stream().anyMatch(suspect -> suspect.replicas().isEmpty())) {
            throw new BackupConflictException(
                    "This member has a new state directory, and its host cannot tell the replicas of table " + table
                            + ". So it does not know whether its shards are empty. Repeat the request when the member has joined its cluster.");
        }
        if (!left.isEmpty()) {
            tracker.shardsLost(Set.of(table));
            sharedLineage.share();
        }
    }

    private List<Suspect> undecided(Location location, TableName table, List<Integer> shards) {
        return undecided.getOrDefault(location, List.of()).stream()
                .filter(suspect -> suspect.table().equals(table) && shards.contains(suspect.shard()))
                .toList();
    }
}
