package dev.outrigger.internal.health;

/**
 * The problems that the sidecar itself can report, each with its remedy. This class is loaded when the first problem occurs, never while a healthy
 * node starts.
 *
 * <p>{@code docs/troubleshooting.md} is generated from these texts. Write them for an operator who has just been woken up.
 */
public enum BuiltInProblem {
    STARTING(
            "starting",
            "The node is still starting, because one of its gates has not opened yet.",
            "the progress in `/startup`. `/ready` names the gate.",
            "Wait. If there is no progress, look for the cause in the node's log."),

    DRAINING(
            "draining",
            "The node is shutting down or leaving its cluster. It is not ready until it is restarted.",
            "`lifecycle` in `/api/v1/status`. The `outrigger.audit` log shows who told the node to leave.",
            "If the node was not meant to stop, restart it."),

    GATE(
            "gate:NAME",
            "The node must finish some work, such as a recovery, before it is ready.",
            "the message and `progress` in `/ready`.",
            "Wait until the work is done. If there is no progress, look for the cause in the node's log."),

    PAUSE(
            "pause:ID",
            "A backup or restore has kept the engine closed for 5 seconds, or a liveness check fails while such a job blocks the engine. The node stays live for now, but is not ready.",
            "`/api/v1/jobs/ID`, and at the `outrigger.backup` log. For a restore in a cluster, ID is the id of the restore.",
            "Wait, since a restart would interrupt the job. If the engine does not open, repair the cause that the log names."),

    RESTORING(
            "gate:restoring",
            "A restore is bringing back tables, and the node has no other table, may have lost its data, or still has a table that its cluster has replaced. ",
            "the restore job in `/api/v1/jobs`.",
            "Wait until the restore has ended. If it fails, its job says why and what to do. After that, start the restore again."),

    MEMBERS_BEHIND(
            "members are behind in a restore",
            "Members of the cluster fail or are slow to switch to a restored table, or have switched after the restore was canceled. They take no traffic, so that clients see no different data. The reason is `gate:restoring`.",
            "the line `restore` of `/?verbose` or the status page of any member, which name the members, their error and the way out.",
            "Wait for members that are still busy, and repair the others. If they cannot switch, cancel the job of the restore. If a member is still not ready then, restore a backup with the restore_mode overwrite."),

    PLANS_UNKNOWN(
            "the plans of restores have not been read yet",
            "A member of a cluster is not ready until it has read the host's plan store, because a restore may have replaced its tables meanwhile. The reason is `gate:restoring`, even if there has never been a restore.",
            "the error of the plan store in the `outrigger.backup` log.",
            "The node cannot read the store in which the cluster keeps its restore plans. If that store needs a majority, start the other members. Otherwise, search the outrigger.backup log for its error."),

    CLOSED_TABLES(
            "gate:backup-tables",
            "A table did not reopen after a backup or restore, and the node has no other open table.",
            "the host's exception in the `outrigger.backup` log.",
            "Search the outrigger.backup log for the table's name to see why it does not open. The node keeps trying to open it. Restore the table only if its files are damaged."),

    RESTORE_WAIT(
            "gate:backup-wait-for-restore",
            "The node has started with empty tables or a new state directory. It has found older backups of its own, or has not searched all its locations yet.",
            "the message in `/ready`, which names the backup or the location.",
            "Restore the backup. Dismiss the replacement notice only if no data is missing, because the retention rule may then delete that backup. If a location cannot be searched, check its settings and its store. With backup-wait-for-restore=false, the node serves its tables as they are."),

    MAINTENANCE(
            "gate:maintenance",
            "An operator has marked the node as not ready. Clients that connect directly are not affected. The message is the operator's reason.",
            "the `outrigger.audit` log, which shows who did it.",
            "When the work is done, end the maintenance on the status page of the node, or send DELETE to its maintenance route."),

    CHECK(
            CheckReport.REASON_PREFIX + "NAME",
            "A critical check is failing. Depending on its options, it may have to pass several times in a row to recover.",
            "`message`, `action` and `details` in `/health/checks/NAME`.",
            "Do what the check's action or the end of its message says. If neither has advice, look up the check's name in the manual of the host."),

    UNKNOWN(
            "unknown",
            "The node has just started, and a check does not have enough results yet.",
            "`/health/checks/NAME`.",
            "Wait for the first results of the check."),

    ERROR(
            "error",
            "A check threw an exception or returned null.",
            "`message` and `details.stack` in `/health/checks/NAME`, as a local or authenticated client."
                    + " The `outrigger.health` log has the stack trace too.",
            "The check could not finish. If its error is about a server or a file, make sure that the node can reach it. Otherwise, report the error to the developers of the host, with the stack trace from details.stack at /health."),

    TIMEOUT(
            "timeout",
            "A check finished, but took longer than its timeout.",
            "`duration_ms` in `/health/checks/NAME`.",
            "Find out what is slow. Look at any server that the check calls, and at the node's load, disk and garbage collection."),

    HUNG(
            "hung",
            "A check has exceeded its timeout and is still running. It is not called again until it returns.",
            "`details.stack` in `/health/checks/NAME`.",
            "Save the check's stack trace, which shows what it is waiting for. If it waits for another server, fix that server. Otherwise, restart the node if the check still hangs after a minute. If it hangs again, examine the disk."),

    STALE(
            "stale",
            "A check has produced no result for three of its intervals, so its last result no longer counts.",
            "the machine's load and the JVM's pauses.",
            "Find out whether the node is overloaded or short of memory. If the problem persists, restart the node."),

    SHUTDOWN(
            CheckReport.REASON_PREFIX + ShutdownDeadline.CHECK,
            "The node began to stop its engine 30 minutes ago, and the sidecar is still open. A shutdown hook probably hangs, so the liveness probe fails.",
            "the stack trace in the `outrigger.health` log, which shows where the shutdown waits.",
            "Save the stack trace from the log for the developers of the host. Then kill the process."),

    CLUSTER_UP(
            CheckReport.REASON_PREFIX + "cluster-up",
            "The cluster does not report this node as up, or the node cannot read the cluster's state.",
            "`/cluster/members`, on this node and on another member.",
            "Wait while the node joins or leaves its cluster. If the cluster reports it as down or removed, start it so that it joins again."),

    MEMBER_NOT_UP(
            "member_not_up",
            "`/health/quick` refuses traffic, because the cluster has not reported this node as up, or no longer does.",
            "`/health/checks/cluster-up`.",
            "Do what the check cluster-up advises."),

    TLS_CERTIFICATE(
            CheckReport.REASON_PREFIX + "tls-certificate",
            "A certificate in the sidecar's chain has expired or is not valid yet, or new certificate files cannot be loaded. The node keeps working.",
            "the machine's clock and the `outrigger.files` log. `curl --insecure` still connects, but does not verify the server, so use it only on the node itself.",
            "Replace the certificate and key files. The sidecar loads them within 5 seconds, without a restart. If the certificate should be valid today, correct the machine's clock instead."),

    ACCESS_FILES(
            CheckReport.REASON_PREFIX + "outrigger-access-files",
            "A file with tokens, a password or the authorities of clients is missing, empty or unreadable, or has a bad entry. The node keeps working, but may refuse clients.",
            "the message of the check. If your own token has stopped working, the `outrigger.files` log has the same text.",
            "Repair the file. The sidecar loads it within 10 seconds, without a restart."),

    DEADLOCK(
            CheckReport.REASON_PREFIX + "outrigger-deadlock",
            "Threads of the process wait for each other's locks, and will never continue. Requests that need these threads or locks hang.",
            "the check in `/health`, which has the threads and their stacks. The `outrigger.health` log has them too.",
            "Save the stacks, which are in the log and in this check's details, for the developers of the host. Then restart the node."),

    HEAP(
            CheckReport.REASON_PREFIX + "outrigger-heap",
            "The heap is still almost full after each garbage collection. The node is slow, and may soon run out of memory.",
            "`POST /admin/histogram`, which lists the classes that fill the heap.",
            "Find what fills the heap with POST /admin/histogram before you restart the node. If nothing leaks, raise -Xmx."),

    DESCRIPTORS(
            CheckReport.REASON_PREFIX + "outrigger-descriptors",
            "The process uses almost all the file descriptors that it may have. Without one, it can neither open a file nor accept a connection.",
            "the check in `/health`, which on Linux says what most of them refer to.",
            "If the number keeps growing, something does not close its files or connections, so report that and restart the node. Otherwise raise the limit of open files."),

    DISK(
            CheckReport.REASON_PREFIX + "outrigger-disk",
            "A volume that the node writes to is almost full, or does not answer.",
            "the check in `/health`, which names the path.",
            "Free space on the volume, or enlarge it. Do not delete files of the engine by hand."),

    SHARDS(
            "shards",
            "Too few shards are available on this node. By default, one available shard is enough.",
            "`/health?shard_status=unavailable`.",
            "Start any cluster members that are down. If a table is gone, restore it. Otherwise, search the log for shard errors."),

    QUICK_SHARD(
            "quick_shard",
            "`/health/quick` refuses traffic, because the one shard that decides it is unavailable. The node can still be ready. If the shard has lost its quorum, this happens on every node whose probe it decides.",
            "`/?verbose`, which names the shard. It is the open shard with the lowest id, unless the host has chosen another with `quickShard(…)`. With `quickRule(…)`, the host can let all shards count instead.",
            "Start any cluster members that are down. If all are running, search the log for errors of this shard."),

    SHARDS_UNAVAILABLE(
            "N of M here unavailable",
            "Some shards are open on this node, but serve no requests.",
            "`/health?shard_status=unavailable`.",
            "Start any cluster members that are down. If all are running, search the log for shard errors."),

    SHARDS_DEGRADED(
            "N of M here degraded",
            "Some shards on this node are degraded or have no leader, for example during an election.",
            "`/health?shard_status=degraded` and `/cluster/members`.",
            "Wait a minute for elections to end and replicas to catch up. Then start any members that are down, or search the log for shard errors."),

    SHARDS_RECOVERING(
            "N of M here recovering",
            "Some shards are loading their data, and serve no requests yet. The node is not ready if no other shard is available, or if its rule is `afterRecovery()` and this is its first recovery.",
            "`progress` in `/health?shard_status=unavailable`.",
            "Wait until the recovery is done. A restart may make it begin again."),
    RECOVERY_STALLED(
            "no progress for N minutes",
            "The recovery of a shard has made no progress for 15 minutes, or begins again and again.",
            "`progress` in `/health?shard_status=unavailable`, and at the node's log.",
            "Search the log for errors of this shard. Make sure that the source of its data can be reached, and that the disk has room."),
    SHARD_PROVIDER(
            "the shard provider fails",
            "The host's code that reports shard states hangs, throws an exception or reports nothing usable. After 15 seconds, all shards on the node count as unavailable. The node is then not ready and refuses traffic, unless its shard rule is `none()`.",
            "the message, or the `outrigger-check-N` threads in a thread dump.",
            "The host cannot tell the state of its shards. If it gives no answer, take a thread dump with jstack and restart the node. Otherwise, search the log for shard errors, and report the error to the developers of the host."),

    MONITOR_STALLED(
            "monitor_stalled",
            "The thread that evaluates the checks has stopped, so all results are out of date. After 1 minute, the liveness probe fails too.",
            "the `outrigger-monitor` thread in a thread dump, and at memory use.",
            "Take a thread dump with jstack, then restart the node if it has not recovered."),

    NO_ANSWER(
            "no_answer",
            "Another member's sidecar does not answer. The message says why, such as a refused connection, a timeout or a certificate, and the action fits that cause.",
            "`/health/cluster`, which has the member's address, and at that member's process and log.",
            "Start the member. If it is already running, check its log and the network between the members."),

    UNREACHABLE(
            "unreachable",
            "The cluster cannot reach a member, although that member's sidecar answers.",
            "`/cluster/members`, on this node and on that member.",
            "Make sure that the members can reach each other's data ports: look at firewalls and routes."),

    DOWN(
            "down",
            "An operator or the cluster has declared a member dead. The cluster continues without it.",
            "`/cluster/members` and the `outrigger.audit` log.",
            "Wait until the cluster has removed the member. To bring it back, start it so that it joins again."),

    MISSING_SHARDS(
            "missing_shards",
            "Some shards are not available on any member that answers.",
            "`missing_shards` in `/api/v1/status`.",
            "Start the members that are down. If all are running, search their logs for shard errors. If tables are gone, restore them from the last backup, which lacks all later writes."),

    QUORUM_LOSS(
            "quorum_loss",
            "If this node stops, some shards lose their majority and cannot accept writes or elect a leader.",
            "`/cluster/members`.",
            "Do not stop this node. First start the other members that hold these shards."),

    OFFLINE(
            "offline",
            "This node has the only up-to-date replica of some shards. If it stops, they become unavailable or lose writes.",
            "`recovered_percent` in `/cluster/restart-safety` on the other members.",
            "Do not stop this node. Wait until another replica of these shards is in sync."),

    BELOW_MIN_IN_SYNC(
            "below_min_in_sync",
            "If this node stops, some shards have too few replicas in sync and refuse writes.",
            "`recovered_percent` in `/cluster/restart-safety` on the other members.",
            "Do not stop this node. Wait until more replicas of these shards are in sync."),

    SINGLE_REPLICA(
            "single_replica",
            "Some shards exist on this node only. They are not available while it is down.",
            "`single_replica` and `shard_names` in `/cluster/restart-safety`.",
            "Stop this node only when nobody needs these shards, or add replicas first. Waiting does not help."),

    NO_READY_MEMBER(
            "no_ready_member",
            "Some shards move to another node when this node stops, but no other member is known to be up and ready. If the host reports no cluster, that is never known.",
            "the members in `/?verbose`, or `/ready` on the other nodes.",
            "Stop this node only if another node is ready to take over its shards. If there is none, start one first."),
    REPLICAS_UNKNOWN(
            "replicas_unknown",
            "The host's report of the replicas is incomplete, so nobody knows what is at risk if this node stops.",
            "the `outrigger.health` log, which names the first such shard.",
            "Do not stop this node until the host's own tools show that other nodes have its shards. If this lasts, report it to the developers of the host."),

    ENGINE_CLOSED(
            "engine_closed",
            "A backup or a restore has closed the engine, so nobody knows what is at risk if this node stops.",
            "`/api/v1/jobs` on this node.",
            "Wait until the job has opened the engine again. Stop this node before that only if /ready?verbose tells you to restart it."),

    MEMBERS_NOT_READY(
            "members_not_ready",
            "Other members are not ready or cannot be reached, so the cluster needs this node.",
            "`/ready?verbose` on those members. A member that stops answering causes this reason until it is declared dead or removed. With numbered shards it does so for only 12 seconds, and then the state of the replicas decides.",
            "Do not stop this node. First start or repair the other members. If a member cannot be repaired, remove it from the cluster."),

    LEAVE_FAILED(
            "leave_failed",
            "The node failed to leave its cluster. It is not ready, but may still be a member.",
            "the `outrigger.cluster` log, and at `/cluster/members` on another member.",
            "Check that the other members are running, and read the host's error in the outrigger.cluster log. Then send POST /cluster/leave again. To keep the node in the cluster, restart it.");

    private final String label;
    private final String meaning;
    private final String evidence;
    private final String action;

    BuiltInProblem(String label, String meaning, String evidence, String action) {
        this.label = label;
        this.meaning = meaning;
        this.evidence = evidence;
        this.action = action;
    }

    /** Returns the reason as responses show it. */
    public String label() {
        return label;
    }

    /** Returns what the reason means. */
    public String meaning() {
        return meaning;
    }

    /** Returns what to look at, in Markdown. */
    String evidence() {
        return evidence;
    }

    /** Returns what to do. */
    public String action() {
        return action;
    }

    /** Returns what to do on a node that has no other members. */
    String singleNodeAction() {
        if (this == SHARDS) {
            return "If a table is gone, restore it. Otherwise, search the log for shard errors.";
        }
        return this == SHARDS_UNAVAILABLE || this == SHARDS_DEGRADED || this == QUICK_SHARD
                ? "Search the log for shard errors."
                : action;
    }
}
