package dev.outrigger.health.internal;

/**
 * The reasons that the sidecar itself gives for a node that is not well, each with what to do. Loaded when the first of them is needed, never
 * while a healthy node starts.
 *
 * <p>{@code docs/troubleshooting.md} is generated from these texts. They are for somebody who has been woken up: short, and only what helps.
 */
public enum BuiltInReason {
    STARTING(
            "starting",
            "The node has not started yet: one of its gates has never been open.",
            "/startup, which shows the progress, and the gate in the reasons of /ready.",
            "Wait. If the progress stands still, look for the cause in the log of the node.",
            "each gate has been open once."),

    DRAINING(
            "draining",
            "The node shuts down or leaves its cluster, and takes no new traffic. It never becomes ready again.",
            "lifecycle in /api/v1/status: if it is leave_failed, see that reason. Who asked for a leave is in the log outrigger.audit.",
            "If nobody wants to stop the node, restart it.",
            "the node has been restarted."),

    GATE(
            "gate:NAME",
            "The node does work that must end before it takes traffic, such as a recovery. The message says which.",
            "progress in /ready.",
            "Wait until the work is done. If the progress stands still, look for the cause in the log of the node.",
            "the work is done and the node has opened the gate."),

    RESTORING(
            "gate:restoring",
            "A restore is bringing back tables that are missing on this node, and the message names them. Or the node cannot read yet whether there is one.",
            "the job of the restore in /api/v1/jobs.",
            "Wait. If a restore runs and its job fails, repair what its error names, and start the restore again.",
            "the node knows that no restore is left to wait for."),

    CLOSED_TABLES(
            "gate:backup-tables",
            "A backup or restore has closed a table that does not open again, and the node has no other open table. If it has one, only the check backup-tables fails.",
            "the log outrigger.backup, which has the exception of the host.",
            "Repair the cause that the log outrigger.backup names, or restore the table. The node keeps trying to open it.",
            "the table is open, restored or dropped."),

    MAINTENANCE(
            "gate:maintenance",
            "An operator has taken the node out of traffic with POST /admin/maintenance or on the status page. The message is their reason.",
            "the log outrigger.audit, which says who did it.",
            "When the work is done, end the maintenance on the status page of the node, or send DELETE to its maintenance route.",
            "the maintenance has been ended, or the node has been restarted."),

    CHECK(
            "check:NAME",
            "A critical check does not pass. Its message in /ready says why.",
            "message, action and details of the check in /health/checks/NAME.",
            "Follow the action of the check. Without one, repair what the message names.",
            "the check passes; several times in a row if its options say so."),

    UNKNOWN(
            "unknown",
            "A check has not had enough results yet, since the node has just started.",
            "age_ms and status of the check in /health/checks/NAME.",
            "Wait for the first results of the check.",
            "enough calls of the check have passed."),

    ERROR(
            "error",
            "The last call of a check threw an exception or returned nothing, so the state of the component is not known.",
            "message and details.stack of the check in /health/checks/NAME.",
            "Repair what the message names. If that is not clear, see details.stack of the check, which shows where the exception was thrown.",
            "the next call passes."),

    TIMEOUT(
            "timeout",
            "A check takes longer than its timeout, but its calls return.",
            "duration_ms of the check, and the load and the disks of the machine.",
            "Find out what is slow: the server that the check asks, or load, disk or garbage collection of the node.",
            "the next call passes in time."),

    HUNG(
            "hung",
            "A call of a check has exceeded its timeout and still runs. The check is not called again before it returns.",
            "details.stack of the check in /health/checks/NAME, which is the stack of its thread.",
            "Save the stack of the check, which shows what the call waits for. If that is another server, repair it: a restart does not help. Otherwise restart the node if the call does not return within a minute, and repair its disk if it hangs again.",
            "the call has returned, and the next one passes."),

    STALE(
            "stale",
            "A check has had no new result for three of its intervals, so its last result counts no more.",
            "the load of the machine, and pauses of the JVM.",
            "Find out what keeps the node from running its checks: load or lack of memory. If it lasts, restart the node.",
            "the next call passes."),

    CLUSTER_UP(
            "check:cluster-up",
            "The cluster does not count this node as up, or the node cannot read the state of its cluster.",
            "the status of this node in /cluster/members, here and on another node.",
            "Wait while the node joins or leaves its cluster. If the cluster reports it as down or removed, start it so that it joins again.",
            "the cluster reports this node as up."),

    TLS_CERTIFICATE(
            "check:tls-certificate",
            "The certificate of the sidecar, or one that it is sent with, has expired or is not valid yet, or its new files cannot be used. The node works, but clients that verify an expired certificate cannot connect.",
            "the clock of the machine, the metric outrigger_certificate_remaining_seconds, and the log outrigger.files, which says why new files cannot be used. Until this is repaired, use curl --insecure.",
            "Replace the files of certificate and key. The sidecar reads them within 5 s, without a restart.",
            "the sidecar has read the present files, and the certificate is valid."),

    SHARDS(
            "shards",
            "Too few shards on this node are available. Without a rule of the host, that means none. If those that are open are not well, see the next two.",
            "/health?shard_status=unavailable, here and on other nodes.",
            "In a cluster, first start the members that are missing. If a table is gone, restore it. Otherwise look for its shards in the log.",
            "a shard on this node is available again, or as many as the rule of the host asks for."),

    SHARDS_UNAVAILABLE(
            "N of M here unavailable",
            "Shards are open on this node, but serve no requests. The reason is shards.",
            "/health?shard_status=unavailable, here and on other nodes.",
            "In a cluster, first start the members that are missing. Otherwise look for these shards in the log.",
            "these shards serve requests again."),

    SHARDS_DEGRADED(
            "N of M here degraded",
            "No shard on this node is unavailable, but some are degraded or without a leader, for example during an election. The reason is shards.",
            "/health?shard_status=degraded, and /cluster/members.",
            "Wait a minute: an election ends by itself, and a replica catches up. Then start the members that are missing, or look for these shards in the log.",
            "each shard on this node is healthy and has a leader."),

    SHARD_PROVIDER(
            "the shard provider fails",
            "The node does not know the states of its shards: the call that reads them hangs or throws an exception. The last states count for 15 s. Then all shards of the node are unavailable, with the reason shards.",
            "the message, which has the exception, or the threads outrigger-check-N in a thread dump.",
            "Repair what its message in /api/v1/status names. If there is no answer, take a thread dump with jstack, which shows where the call hangs, and restart the node.",
            "the provider answers again."),

    MONITOR_STALLED(
            "monitor_stalled",
            "The thread that evaluates the checks has stopped reporting, so all other values are old. After a minute the node is not live.",
            "the thread outrigger-monitor in a thread dump, and the memory of the process.",
            "Take a thread dump with jstack, then restart the node if it has not recovered.",
            "there is a new report."),

    NO_ANSWER(
            "no_answer",
            "The sidecar of another member does not answer. Its process is down or hangs, or the network does not reach it.",
            "the process and the log of that member.",
            "Start the member. If its process runs, look at its log and at the network between the members.",
            "the member answers."),

    UNREACHABLE(
            "unreachable",
            "The cluster does not reach another member, although its sidecar answers.",
            "/cluster/members here and on that member.",
            "Let the members reach each other on their data ports: look at firewalls and routes.",
            "the cluster reaches the member."),

    DOWN(
            "down",
            "Somebody has declared another member dead, or the cluster has. It goes on without this member.",
            "/cluster/members. Who declared it dead is in the log outrigger.audit.",
            "Wait until the cluster has removed the member. To have it back, start it so that it joins again.",
            "the cluster has removed the member, or it has joined again."),

    MISSING_SHARDS(
            "missing_shards",
            "Shards are available on no member that answers. Their members are down, or their tables are gone.",
            "missing_shards in /api/v1/status.",
            "Start the members that are down. If all of them run, restore the tables from the last backup.",
            "a member serves these shards."),

    QUORUM_LOSS(
            "quorum_loss",
            "Without this node, some shards have no majority: no writes, and no new leader.",
            "which other members are down or behind, in /cluster/members.",
            "Do not stop this node. First start the other members that hold these shards.",
            "enough other voters of these shards run."),

    OFFLINE(
            "offline",
            "Some shards have no other replica in sync. Without this node, they are unavailable or lose writes.",
            "recovered_percent in /cluster/restart-safety of the other nodes.",
            "Do not stop this node. Wait until another replica of these shards is in sync.",
            "another replica of each of these shards is in sync."),

    BELOW_MIN_IN_SYNC(
            "below_min_in_sync",
            "Without this node, some shards have fewer replicas in sync than they need, and refuse writes.",
            "recovered_percent in /cluster/restart-safety of the other nodes.",
            "Do not stop this node. Wait until more replicas of these shards are in sync.",
            "enough other replicas of these shards are in sync."),

    SINGLE_REPLICA(
            "single_replica",
            "Some shards exist on this node only. They are not available while it is down.",
            "the ids in single_replica, and shard_names, in /cluster/restart-safety.",
            "Stop this node only when nobody needs these shards, or add replicas first. Waiting does not help.",
            "these shards have a replica on another node."),

    MEMBERS_NOT_READY(
            "members_not_ready",
            "The members in the list are not ready or are away, so the cluster needs this node.",
            "/ready?verbose of these members.",
            "Do not stop this node. First start or repair these members. Take one that cannot be repaired out of the cluster.",
            "these members are ready again or are out of the cluster. For one that does not answer, the shards decide after 12 s, if there are any."),

    LEAVE_FAILED(
            "leave_failed",
            "The node was told to leave its cluster, and could not. It is still a member, or may be, and takes no traffic.",
            "the error in the log outrigger.cluster, and /cluster/members on another node.",
            "Repair what the log names, and send POST /cluster/leave again. To keep the node in the cluster, restart it.",
            "the node has left, or has been restarted.");

    private final String label;
    private final String meaning;
    private final String evidence;
    private final String action;
    private final String end;

    BuiltInReason(String label, String meaning, String evidence, String action, String end) {
        this.label = label;
        this.meaning = meaning;
        this.evidence = evidence;
        this.action = action;
        this.end = end;
    }

    /** Returns the reason as responses show it. */
    public String label() {
        return label;
    }

    /** Returns what the reason means. */
    public String meaning() {
        return meaning;
    }

    /** Returns what to look at. */
    String evidence() {
        return evidence;
    }

    /** Returns what to do. */
    public String action() {
        return action;
    }

    /** Returns when the reason is gone. */
    String end() {
        return end;
    }
}
