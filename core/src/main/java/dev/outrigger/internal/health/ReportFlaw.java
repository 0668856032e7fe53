package dev.outrigger.internal.health;

/**
 * A flaw in what the host reports about its shards, replicas or members. It costs only the description that has it, and changes no probe.
 *
 * <p>Anonymous readers see the warnings, so they name no shard and no member. The log does.
 */
public enum ReportFlaw {
    SHARD_ORDER(Source.SHARDS, "the ids do not ascend, so the shards are read again and sorted"),
    SHARD_REPEATED(Source.SHARDS, "a shard is listed twice, so its worse status counts"),
    SHARD_NEGATIVE_ID(Source.SHARDS, "a shard has a negative id, so it is counted but not listed"),
    SHARD_WITHOUT_STATUS(Source.SHARDS, "the status of a shard is null, so it counts as degraded"),
    SHARD_NULL(Source.SHARDS, "a shard is null, so it is left out"),
    SHARD_WITHOUT_LEADERSHIP(Source.SHARDS, "the leadership of a shard is null, so it counts as having no leader"),
    TOTAL_TOO_LOW(Source.SHARDS, "the total is below the number of open shards, so that number is shown"),
    TOTAL_UNKNOWN(Source.SHARDS, "the total is not known, so the last known one is shown"),
    LISTENER_REFUSED(Source.SHARDS, "onChange has failed, so a change shows only at the next poll"),

    STATED_TOTAL_UNKNOWN(Source.CENSUS, "the total of the cluster is not known, so the last known one counts, if any"),
    STATED_TOTAL_TOO_LOW(Source.CENSUS, "the total is below the number on this node, so missing ones are not counted"),
    TOO_MANY_NAMES(Source.CENSUS, "this node has too many to tell other members, so missing ones are not counted"),

    REPLICA_ORDER(Source.REPLICAS, "an id is negative or out of order, which changes no risk"),
    REPLICA_LOST(Source.REPLICAS, "the report is incomplete, so a restart does not count as safe"),

    MEMBER_REPEATED(Source.MEMBERS, "a member is listed twice, so its worse status counts"),
    MEMBER_ROLE(Source.MEMBERS, "a role is not 1 to 128 printable ASCII characters, so it is left out"),
    MEMBER_VERSION(Source.MEMBERS, "a version is not 1 to 128 printable ASCII characters, so it is left out"),
    MEMBER_URL(
            Source.MEMBERS,
            "an ops URL is not of the form http(s)://host:port/path, so that member is not asked for its health");

    private final Source source;
    private final String text;

    ReportFlaw(Source source, String text) {
        this.source = source;
        this.text = text;
    }

    /** A report of the host. Each is read on its own. */
    public enum Source {
        SHARDS("shards"),
        CENSUS("shards"),
        REPLICAS("replicas"),
        MEMBERS("members");

        private final String label;

        Source(String label) {
            this.label = label;
        }
    }

    Source source() {
        return source;
    }

    /** Returns the flaw and its cost, as {@link HealthReport#warnings()} shows them. */
    public String warning() {
        return source.label + ": " + text;
    }
}
