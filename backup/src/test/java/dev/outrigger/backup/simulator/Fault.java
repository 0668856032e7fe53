package dev.outrigger.backup.simulator;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The kinds of faults. */
enum Fault {
    /** A process dies at an operation on the store. */
    KILLED_PROCESS,
    /** A process dies during a write, which has its effect much later. */
    KILLED_WRITER,
    /** An operation fails, and has no effect. */
    FAILED_OPERATION,
    /** A listing fails after its first page. */
    TRUNCATED_LISTING,
    /** An operation fails, but has its effect. */
    LOST_REPLY,
    /** An operation succeeds, and the process learns of it much later. */
    DELAYED_REPLY,
    /** A write fails, and has its effect much later. */
    LATE_WRITE,
    /** All operations of all processes fail for a while. */
    UNREACHABLE_STORE,
    /** Some operations of one process fail in a row, each as if its file was the cause. */
    SHORT_OUTAGE,
    /** A process does nothing for a while. */
    PAUSED_PROCESS,
    /** The volume of a node is copied, and another node with the same id continues its backups. */
    CLONED_NODE,
    /** A node disappears for ever, and another one with a new id joins the same writer. */
    REPLACED_NODE,
    /** The content of a file of a backup changes. */
    DAMAGED_FILE,
    /** The same for a backup on which a deletion relies, and a verification finds it before the deletion has written a marker. */
    FOUND_DAMAGE,
    /** The content of a piece changes, and its version stays. */
    ROTTEN_PIECE,
    /** The content and the version of a piece change. */
    REPLACED_PIECE,
    /** A piece disappears. */
    MISSING_PIECE,
    /** A piece list disappears, or is replaced by one that is well-formed. */
    LOST_LIST,
    /** A file of a table changes, and its identity stays. */
    ROTTEN_FILE,
    /** A node restarts between its jobs, perhaps with a host that declares no file immutable, and forgets which files it has read. */
    RESTARTED_NODE,
    /** The store does not return a file or a piece, for a while or for ever. */
    UNREADABLE_FILE,
    /** The store has no space for a write. */
    FULL_STORE,
    /** Others back up or delete between two operations of a process that joins or sweeps their series. */
    OVERTAKEN_PROCESS,
    /** Increments are turned on or off for some nodes, or get other settings. */
    CHANGED_POLICY,
    /** Each shard of a cluster gets another leader. */
    CHANGED_LEADERS,
    /** Somebody removes the manifest of an incremental backup by hand, which leaves no tombstone. */
    FREED_NAME,
    /** A user cancels a backup or a restore. */
    CANCELED_JOB,
    /** Some nodes get other recipients, other private keys or another signing key, or encryption is switched on or off. */
    CHANGED_KEYS,
    /** A node or a member restarts without its recipients, by mistake. */
    LOST_RECIPIENTS,
    /** A process applies a rule without some settings that an earlier one has recorded. */
    FORGOTTEN_SETTINGS,
    /** All nodes of a writer are replaced by nodes with new disks, at the end of a period. */
    LOST_DISKS,
    /** The clock of a node, or of the store, jumps in either direction. */
    CLOCK_JUMP;

    /** How often each kind has occurred. Used by one thread at a time. */
    static final class Counts {

        private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);

        void add(Fault fault) {
            counts.merge(fault, 1, Integer::sum);
        }

        void add(Counts other) {
            other.counts.forEach((fault, count) -> counts.merge(fault, count, Integer::sum));
        }

        int total() {
            return counts.values().stream().mapToInt(Integer::intValue).sum();
        }

        @Override
        public String toString() {
            return counts.entrySet().stream()
                    .map(count ->
                            count.getKey().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + count.getValue())
                    .collect(Collectors.joining(", "));
        }
    }
}
