package dev.outrigger.backup.internal.operation.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Plans in the store that all members share. */
class RestorePlansTest {

    private static final RestoreId RESTORE = new RestoreId("r-1");
    private static final TableName ORDERS = new TableName("orders");
    private static final TableName USERS = new TableName("users");
    private static final NodeAddress N1 = new NodeAddress("n1");
    private static final NodeAddress N2 = new NodeAddress("n2");

    private final MemoryPlanStore store = new MemoryPlanStore();
    private final RestorePlans plans = new RestorePlans(store);
    private final RestorePlan plan = new RestorePlan(
            RESTORE,
            new BackupId("b1"),
            "s3://bucket/backups",
            "token",
            RestoreMode.OVERWRITE,
            N1,
            RestorePlan.Phase.DRAFT,
            List.of(
                    PlannedTable.of(ORDERS, new TableName("old-orders"), TableState.STAGING, Set.of(0, 1), 7),
                    PlannedTable.of(USERS, USERS, TableState.SKIPPED, Set.of(0), 5)),
            Map.of(),
            0,
            Set.of());

    @Test
    void aPlanIsReadAsWritten() throws IOException {
        RestorePlan changed = plan.with(
                        new TableName("old-orders"),
                        table -> table.withStaged(N1, Set.of(1))
                                .withStaged(N2, Set.of(0, 1))
                                .withState(TableState.LIVE)
                                .withSwapped(N2))
                .activated(Set.of(new RestoreId("earlier")));
        plans.create(changed);

        assertThat(plans.read(RESTORE)).contains(changed);
        assertThat(plans.list().plans()).containsExactly(changed);
    }

    @Test
    void aPlanSupersedesItsPredecessorsBeforeItIsRemoved() throws IOException {
        TableName table = new TableName("old-orders");
        RestorePlan live =
                plan.with(table, staging -> staging.withStaged(N1, Set.of(0, 1)).withState(TableState.LIVE));
        plans.create(live.activated(Set.of()).canceled("canceled"));
        String successor = new String(
                live.with(table, pending -> pending.withSwapped(N1))
                        .activated(Set.of(RESTORE))
                        .encode(),
                UTF_8);

        plans.end(RestorePlan.decode(
                successor.replaceFirst(RESTORE.value(), "later").getBytes(UTF_8)));

        assertThat(plans.read(RESTORE).orElseThrow().table(table).orElseThrow().state())
                .isEqualTo(TableState.SUPERSEDED);
    }

    @Test
    void anUnreadableDocumentIsNamedAndNotChanged() throws IOException {
        RestoreId other = new RestoreId("rubbish");
        store.write(other, 0, new byte[] {'{'});
        plans.create(plan);

        assertThat(plans.list()).isEqualTo(new RestorePlans.Listing(List.of(plan), List.of(other)));
        assertThat(plans.update(other, RestorePlan::withHeartbeat)).isEmpty();
        assertThat(store.read(other).orElseThrow().version()).isEqualTo(1);
    }

    @Test
    void obstaclesAreAnOptionalFieldAtTheEndOfAPlan() {
        String without = new String(plan.encode(), UTF_8).strip().replace(",\"obstacles\":[]", "");
        String sample = without.substring(0, without.length() - 1)
                + ",\"obstacles\":[{\"address\":\"n2\",\"reason\":\"no answer\"}]}";

        assertThat(without).doesNotContain("obstacles");
        assertThat(RestorePlan.decode(sample.getBytes(UTF_8)))
                .isEqualTo(plan.withObstacle(N2, Optional.of("no answer")));
    }

    @Test
    void theModeThatSkipsAndMissingTablesAreOptionalFieldsOfVersion1() {
        String sample = """
                {"restore_id":"r1","backup_id":"b1","location":"file:///backups","token":"t","replaces":false,\
                "coordinator":"n1","draft":false,"tables":[{"source":"users","target":"users","state":"staging",\
                "error":null,"shards":[0],"bytes":5,"members":[],"was_missing":true}],"skips_existing":true}""";
        RestorePlan read = RestorePlan.decode(sample.getBytes(UTF_8));
        RestorePlan earlier = RestorePlan.decode(
                sample.replaceAll(",\"(was_missing|skips_existing)\":true", "").getBytes(UTF_8));

        assertThat(read.mode()).isEqualTo(RestoreMode.SKIP_IF_EXISTS);
        assertThat(read.tables()).allMatch(PlannedTable::wasMissing);
        assertThat(RestorePlan.decode(read.encode())).isEqualTo(read);
        assertThat(earlier.mode()).isEqualTo(RestoreMode.FAIL_IF_EXISTS);
        assertThat(earlier.tables()).noneMatch(PlannedTable::wasMissing);
    }

    @Test
    void heartbeatsAreAnOptionalFieldOfVersion1() {
        String sample = """
                {"restore_id":"r1","backup_id":"b1","location":"file:///backups","token":"t","replaces":true,\
                "coordinator":"n1","draft":false,"tables":[],"heartbeats":1}""";
        RestorePlan earlier =
                RestorePlan.decode(sample.replace(",\"heartbeats\":1", "").getBytes(UTF_8));

        assertThat(RestorePlan.decode(sample.getBytes(UTF_8))).isEqualTo(earlier.withHeartbeat());
        assertThat(RestorePlan.decode(earlier.withHeartbeat().encode())).isEqualTo(earlier.withHeartbeat());
    }

    @Test
    void aPlanOfVersion2IsReadAndALaterVersionIsRefused() {
        String sample = """
                {"restore_id":"r1","backup_id":"b1","location":"file:///backups","token":"t","replaces":true,\
                "coordinator":"n1","draft":false,"tables":[],\
                "format_version":2,"obstacles":[{"address":"n2","reason":"no answer"}]}""";
        RestorePlan read = RestorePlan.decode(sample.getBytes(UTF_8));

        assertThat(read.obstacle(N2)).contains("no answer");
        assertThat(RestorePlan.decode(read.encode())).isEqualTo(read);
        byte[] later =
                sample.replace("\"format_version\":2", "\"format_version\":4").getBytes(UTF_8);
        assertThatThrownBy(() -> RestorePlan.decode(later))
                .hasMessage("the plan has the format_version 4 of a later version");
    }
}
