package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.restore.PlannedTable.MemberProgress;
import dev.outrigger.backup.internal.operation.restore.RestorePlan.Phase;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writes the stored form of a {@link RestorePlan}, and reads that of any release, since a host's plan store cannot be migrated at the start. */
final class RestorePlanCodec {

    /** Earlier versions only lack fields and states. Version 1 has no number. */
    private static final int FORMAT_VERSION = 3;

    private RestorePlanCodec() {}

    static byte[] encode(RestorePlan plan) {
        return JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                .field("restore_id", plan.restore().value())
                .field("backup_id", plan.backup().value())
                .field("location", plan.location())
                .field("token", plan.token())
                .field("replaces", plan.replaces())
                .field("skips_existing", plan.mode() == RestoreMode.SKIP_IF_EXISTS)
                .field("coordinator", plan.coordinator().value())
                .field("phase", plan.phase().name().toLowerCase(Locale.ROOT))
                .objects("tables", plan.tables(), RestorePlanCodec::write)
                .field("heartbeats", plan.heartbeats())
                .strings(
                        "predecessors",
                        plan.predecessors().stream()
                                .map(RestoreId::value)
                                .sorted()
                                .toList())
                .objects("obstacles", new TreeMap<>(plan.obstacles()).entrySet(), RestorePlanCodec::writeObstacle));
    }

    private static void writeObstacle(JsonWriter json, Map.Entry<NodeAddress, String> obstacle) {
        json.field("address", obstacle.getKey().value()).field("reason", obstacle.getValue());
    }

    private static void write(JsonWriter json, PlannedTable table) {
        json.field("source", table.source().value())
                .field("target", table.target().value())
                .field("state", table.state().label())
                .field("error", table.error().orElse(null))
                .numbers("shards", new TreeSet<>(table.shards()))
                .field("bytes", table.bytes())
                .objects("members", table.members().entrySet(), RestorePlanCodec::writeMember);
        if (table.wasMissing()) {
            json.field("was_missing", true);
        }
        if (table.isCopy()) {
            json.field("is_copy", true);
        }
    }

    private static void writeMember(JsonWriter json, Map.Entry<NodeAddress, MemberProgress> member) {
        json.field("address", member.getKey().value())
                .numbers("staged_shards", new TreeSet<>(member.getValue().staged()))
                .field("swapped", member.getValue().swapped());
        if (member.getValue().gaveUp()) {
            json.field("gave_up", true);
        }
    }

    /** @throws RuntimeException if the plan is malformed, or of a later version */
    static RestorePlan decode(byte[] document) {
        JsonObject json = JsonReader.object(document, RestorePlan.MAX_BYTES);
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
                coordinator.orElse(RestorePlan.SINGLE_NODE),
                phase(json),
                tables,
                json.optionalObjects("obstacles").orElse(List.of()).stream()
                        .collect(Collectors.toMap(
                                obstacle -> new NodeAddress(obstacle.string("address")),
                                obstacle -> obstacle.string("reason"))),
                json.optionalLong("heartbeats").orElse(0),
                json.optionalStrings("predecessors").orElse(List.of()).stream()
                        .map(RestoreId::new)
                        .collect(Collectors.toSet()));
    }

    private static Phase phase(JsonObject json) {
        return json.optionalString("phase")
                .map(word -> Phase.valueOf(word.toUpperCase(Locale.ROOT)))
                .orElse(json.optionalBoolean("draft").orElse(false) ? Phase.DRAFT : Phase.ACTIVE);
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

    /** Reads a table in the first layout of a single node, which has the staged shards only. {@link PlanMigration} adds the others. */
    private static PlannedTable legacyTable(JsonObject table) {
        boolean live = TableState.of(table.string("state")) == TableState.LIVE;
        MemberProgress progress = new MemberProgress(ids(table, "staged_shards"), live, false);
        return table(table, Set.of(), new TreeMap<>(Map.of(RestorePlan.SINGLE_NODE, progress)));
    }

    private static SortedMap<NodeAddress, MemberProgress> members(JsonObject table) {
        SortedMap<NodeAddress, MemberProgress> members = new TreeMap<>();
        for (JsonObject member : table.objects("members")) {
            members.put(
                    new NodeAddress(member.string("address")),
                    new MemberProgress(
                            ids(member, "staged_shards"),
                            member.optionalBoolean("swapped").orElse(false),
                            member.optionalBoolean("gave_up").orElse(false)));
        }
        return members;
    }

    private static Set<Integer> ids(JsonObject json, String name) {
        return json.longValues(name).stream().map(Math::toIntExact).collect(Collectors.toSet());
    }
}
