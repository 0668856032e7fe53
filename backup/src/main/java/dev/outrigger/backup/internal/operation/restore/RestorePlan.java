package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.restore.PlannedTable.MemberProgress;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.text.Excerpt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The plan of a restore with the progress of each member. This is the whole persistent state of a restore. In a cluster, all members read
 * and change the same document. A single node is the only member.
 *
 * @param location of the backup, in canonical form
 * @param token of the backup's writer; another backup with the same id has another token
 * @param mode what happens to existing tables. An earlier version turns {@code SKIP_IF_EXISTS} into {@code FAIL_IF_EXISTS}, which keeps them too
 * @param coordinator the member that received the request, and reports the outcome
 * @param isDraft whether members must not run it yet, because conflicts with other restores are still being checked
 * @param tables in the requested order
 * @param obstacles why members cannot do their part at the moment, for people. Members of earlier versions ignore and drop them
 * @param heartbeats grows while members download, so that the others see progress within a large shard. Earlier versions ignore and drop it
 */
public record RestorePlan(
        RestoreId restore,
        BackupId backup,
        String location,
        String token,
        RestoreMode mode,
        NodeAddress coordinator,
        boolean isDraft,
        List<PlannedTable> tables,
        Map<NodeAddress, String> obstacles,
        long heartbeats) {

    /** The prefix of documents in the plan store that are not plans. The schedule of a cluster and the claims of backups have it. */
    public static final String SCHEDULE_PREFIX = "clock-";

    /** The size limit of a stored plan. */
    public static final int MAX_BYTES = 16 * 1024 * 1024;

    /** The version of a plan with obstacles. One without them has version 1, which is not written. */
    private static final int FORMAT_VERSION = 2;

    private static final int MAX_REASONS_CHARS = 50_000;
    private static final int MIN_REASON_CHARS = 80;

    /** The only member of a plan that a single node runs. */
    static final NodeAddress SINGLE_NODE = new NodeAddress("this-node");

    public RestorePlan {
        tables = List.copyOf(tables);
        obstacles = Map.copyOf(obstacles);
    }

    /** Tells whether a document in the plan store is the plan of a restore. */
    public static boolean isPlan(RestoreId name) {
        return !name.value().startsWith(SCHEDULE_PREFIX);
    }

    /** Tells whether existing tables may be replaced. */
    public boolean replaces() {
        return mode == RestoreMode.OVERWRITE;
    }

    /** Tells whether a single node runs the plan. */
    public boolean isLocal() {
        return coordinator.equals(SINGLE_NODE);
    }

    /** Returns a copy that no member runs yet. */
    public RestorePlan draftedBy(NodeAddress member) {
        return new RestorePlan(restore, backup, location, token, mode, member, true, tables, Map.of(), 0);
    }

    /** Returns a copy that members run. */
    public RestorePlan activated() {
        return new RestorePlan(restore, backup, location, token, mode, coordinator, false, tables, Map.of(), 0);
    }

    /** Returns a copy with another coordinator. */
    public RestorePlan coordinatedBy(NodeAddress member) {
        return new RestorePlan(restore, backup, location, token, mode, member, isDraft, tables, obstacles, heartbeats);
    }

    /** Returns why a member cannot do its part at the moment; empty if it has reported nothing. */
    public Optional<String> obstacle(NodeAddress member) {
        return Optional.ofNullable(obstacles.get(member));
    }

    /** Returns a copy in which the obstacle of a member is replaced or removed. */
    public RestorePlan withObstacle(NodeAddress member, Optional<String> obstacle) {
        Map<NodeAddress, String> changed = new TreeMap<>(obstacles);
        obstacle.ifPresentOrElse(reason -> changed.put(member, reason), () -> changed.remove(member));
        return new RestorePlan(
                restore, backup, location, token, mode, coordinator, isDraft, tables, changed, heartbeats);
    }

    /** Returns a copy that shows that a member has downloaded more. */
    public RestorePlan withHeartbeat() {
        return new RestorePlan(
                restore, backup, location, token, mode, coordinator, isDraft, tables, obstacles, heartbeats + 1);
    }

    /** Returns a copy in which one table is changed. */
    public RestorePlan with(TableName target, UnaryOperator<PlannedTable> step) {
        return withTables(table -> table.target().equals(target) ? step.apply(table) : table);
    }

    RestorePlan withMissing(Set<TableName> targets) {
        return withTables(table -> targets.contains(table.target()) ? table.markedMissing() : table);
    }

    private RestorePlan withTables(UnaryOperator<PlannedTable> step) {
        List<PlannedTable> changed = tables.stream().map(step).toList();
        return new RestorePlan(
                restore, backup, location, token, mode, coordinator, isDraft, changed, obstacles, heartbeats);
    }

    /** Returns a copy in which all tables that are not settled have failed. */
    RestorePlan aborted(String reason) {
        return aborted(any -> true, reason);
    }

    /** Returns a copy in which some tables have failed, unless they are settled. */
    public RestorePlan aborted(Predicate<TableName> fails, String reason) {
        // The reason is stored once for each table, and the plan store of a host may accept only 1 MiB.
        int most = Math.max(MIN_REASON_CHARS, MAX_REASONS_CHARS / Math.max(1, tables.size()));
        String bounded = Excerpt.of(reason, most);
        return withTables(table -> fails.test(table.target()) ? table.failed(bounded) : table);
    }

    /** Returns the tables that this restore will bring back under their own names. A table with the same name may exist. */
    public Set<TableName> pendingTables() {
        return tables.stream()
                .filter(table -> !table.state().isSettled() && table.source().equals(table.target()))
                .map(PlannedTable::target)
                .collect(Collectors.toSet());
    }

    /** Tells whether the restore has replaced a table, or has brought one back under its own name. */
    public boolean hasChangedLiveData() {
        return tables.stream().anyMatch(table -> table.state() == TableState.LIVE && !table.isCopy());
    }

    /** Returns a table by its name after the restore. */
    public Optional<PlannedTable> table(TableName target) {
        return tables.stream().filter(table -> table.target().equals(target)).findFirst();
    }

    /** Tells whether every table is settled and no remaining member has work to do. */
    public boolean isDone(Predicate<NodeAddress> isMember) {
        return tables.stream().allMatch(table -> table.isDone(isMember));
    }

    /** Returns the current or expected outcome of each table. */
    public List<TableRestoreOutcome> outcome() {
        return tables.stream()
                .map(table -> new TableRestoreOutcome(table.target(), table.state(), table.error()))
                .toList();
    }

    byte[] encode() {
        return JsonWriter.object(json -> {
            json.field("restore_id", restore.value())
                    .field("backup_id", backup.value())
                    .field("location", location)
                    .field("token", token)
                    .field("replaces", replaces())
                    .field("coordinator", coordinator.value())
                    .field("draft", isDraft)
                    .objects("tables", tables, RestorePlan::write);
            if (mode == RestoreMode.SKIP_IF_EXISTS) {
                json.field("skips_existing", true);
            }
            if (heartbeats > 0) {
                json.field("heartbeats", heartbeats);
            }
            if (!obstacles.isEmpty()) {
                json.field("format_version", FORMAT_VERSION);
                json.objects(
                        "obstacles",
                        new TreeMap<>(obstacles).entrySet(),
                        (fields, obstacle) -> fields.field(
                                        "address", obstacle.getKey().value())
                                .field("reason", obstacle.getValue()));
            }
        });
    }

    private static void write(JsonWriter json, PlannedTable table) {
        json.field("source", table.source().value())
                .field("target", table.target().value())
                .field("state", table.state().label())
                .field("error", table.error().orElse(null))
                .numbers("shards", new TreeSet<>(table.shards()))
                .field("bytes", table.bytes())
                .objects(
                        "members",
                        table.members().entrySet(),
                        (fields, member) -> fields.field(
                                        "address", member.getKey().value())
                                .numbers(
                                        "staged_shards",
                                        new TreeSet<>(member.getValue().staged()))
                                .field("swapped", member.getValue().swapped()));
        if (table.wasMissing()) {
            json.field("was_missing", true);
        }
        if (table.isCopy()) {
            json.field("is_copy", true);
        }
    }

    /** @throws RuntimeException if the plan is malformed, or of a later version */
    static RestorePlan decode(byte[] document) {
        JsonObject json = JsonReader.object(document, MAX_BYTES);
        long version = json.optionalLong("format_version").orElse(1);
        if (version > FORMAT_VERSION) {
            throw new IllegalArgumentException("the plan has the format_version " + version + " of a later version");
        }
        Optional<NodeAddress> coordinator = json.optionalString("coordinator").map(NodeAddress::new);
        List<PlannedTable> tables = json
                .optionalObjects("tables")
                .orElseThrow(() -> new IllegalArgumentException("the plan has no tables"))
                .stream()
                .map(table -> coordinator.isPresent()
                        ? table(table, ids(table, "shards"), members(table))
                        : legacyTable(table))
                .toList();
        return new RestorePlan(
                new RestoreId(json.string("restore_id")),
                new BackupId(json.string("backup_id")),
                json.string("location"),
                json.string("token"),
                mode(json),
                coordinator.orElse(SINGLE_NODE),
                json.optionalBoolean("draft").orElse(false),
                tables,
                json.optionalObjects("obstacles").orElse(List.of()).stream()
                        .collect(Collectors.toMap(
                                obstacle -> new NodeAddress(obstacle.string("address")),
                                obstacle -> obstacle.string("reason"))),
                json.optionalLong("heartbeats").orElse(0));
    }

    private static RestoreMode mode(JsonObject json) {
        if (json.optionalBoolean("replaces").orElse(false)) {
            return RestoreMode.OVERWRITE;
        }
        return json.optionalBoolean("skips_existing").orElse(false)
                ? RestoreMode.SKIP_IF_EXISTS
                : RestoreMode.FAIL_IF_EXISTS;
    }

    private static PlannedTable table(
            JsonObject table, Set<Integer> shards, SortedMap<NodeAddress, MemberProgress> members) {
        return new PlannedTable(
                new TableName(table.string("source")),
                new TableName(table.string("target")),
                TableState.of(table.string("state")),
                table.optionalString("error"),
                shards,
                table.optionalLong("bytes").orElse(0),
                table.optionalBoolean("was_missing").orElse(false),
                table.optionalBoolean("is_copy").orElse(false),
                members);
    }

    /** Reads a table in the first layout of a single node, which has the staged shards only. {@link SingleNodeRestore} adds the others. */
    private static PlannedTable legacyTable(JsonObject table) {
        boolean live = TableState.of(table.string("state")) == TableState.LIVE;
        MemberProgress progress = new MemberProgress(ids(table, "staged_shards"), live);
        return table(table, Set.of(), new TreeMap<>(Map.of(SINGLE_NODE, progress)));
    }

    private static SortedMap<NodeAddress, MemberProgress> members(JsonObject table) {
        SortedMap<NodeAddress, MemberProgress> members = new TreeMap<>();
        for (JsonObject member : table.objects("members")) {
            members.put(
                    new NodeAddress(member.string("address")),
                    new MemberProgress(
                            ids(member, "staged_shards"),
                            member.optionalBoolean("swapped").orElse(false)));
        }
        return members;
    }

    private static Set<Integer> ids(JsonObject json, String name) {
        return json.longValues(name).stream().map(Math::toIntExact).collect(Collectors.toSet());
    }
}
