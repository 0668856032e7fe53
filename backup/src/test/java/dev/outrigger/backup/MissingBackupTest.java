package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.json;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The last backup of a node vanishes without a tombstone. */
class MissingBackupTest {

    static final String ACKNOWLEDGE = "{\"reasons\":[\"missing-backup\"]}";

    private static final String MONDAY = "Backup monday is missing at " + TEST_LOCATION;
    private static final String KEEP = "keep-last=3";

    @TempDir
    Path directory;

    private ConfiguredNode configured;
    private TestNode node;
    private Operator operator;

    /** Removes all files beside the pieces, and returns them. */
    static Map<ObjectName, byte[]> empty(ObjectStore store) throws IOException {
        Map<ObjectName, byte[]> removed = new HashMap<>();
        for (StoredObject object : store.list("", "", 1_000)) {
            store.read(object.name(), Integer.MAX_VALUE).ifPresent(content -> removed.put(object.name(), content));
            store.delete(object.name());
        }
        return removed;
    }

    static void putBack(ObjectStore store, Map<ObjectName, byte[]> files) throws IOException {
        for (Map.Entry<ObjectName, byte[]> file : files.entrySet()) {
            store.replace(file.getKey(), file.getValue());
        }
    }

    @BeforeEach
    void backUpMonday() throws Exception {
        configured = new ConfiguredNode(directory);
        node = configured.node;
        operator = configured.operator;
        configured.start(KEEP);
        operator.backUp("monday");
        assertThat(operator.upkeep()).isEmpty();
    }

    @AfterEach
    void close() throws Exception {
        configured.close();
    }

    private Map<ObjectName, byte[]> vanish() throws IOException {
        return empty(node.store().newClient());
    }

    private List<String> findings() {
        return json(node.get("/acknowledgements")).objects("findings").stream()
                .map(finding -> finding.string("reason") + ": " + finding.string("message"))
                .toList();
    }

    private String status() {
        return node.sidecar.statusLines.get("backup").get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "backup", "cleanup"})
    void theNodeLooksAtItsStartBeforeABackupAndInACleanup(String occasion) throws Exception {
        vanish();
        assertThat(findings()).isEmpty();

        switch (occasion) {
            case "start" -> configured.start(KEEP);
            case "backup" -> operator.backUp("tuesday");
            default -> operator.run("/gc");
        }

        assertThat(findings()).singleElement().asString().startsWith("missing-backup: " + MONDAY);
        assertThat(operator.upkeep()).startsWith(MONDAY).contains("POST /api/v1/acknowledgements with");
    }

    @Test
    void backupsAndRestartsGoOnAndOnlyAnAcknowledgementEndsTheLoss() throws Exception {
        vanish();
        configured.start(KEEP);
        assertThat(status()).isEqualTo("the last backup at " + TEST_LOCATION + " is missing");

        operator.backUp("tuesday", "wednesday");
        configured.start(KEEP);
        node.post("/acknowledgements?dry_run=true", ACKNOWLEDGE);
        node.post("/acknowledgements", "{\"reasons\":[\"missing-schedule\"]}");

        assertThat(configured.backups()).containsOnly("tuesday", "wednesday");
        assertThat(operator.upkeep()).startsWith(MONDAY);
        assertThat(status()).contains("was completed", "an earlier backup at " + TEST_LOCATION + " is missing");

        assertThat(node.post("/acknowledgements", ACKNOWLEDGE)).contains(MONDAY);
        assertThat(operator.upkeep()).isEmpty();
        configured.start(KEEP);
        assertThat(operator.upkeep()).isEmpty();
        assertThat(status()).doesNotContain("missing");
    }

    @Test
    void anAcknowledgementDoesNotCoverTheNextLoss() throws Exception {
        vanish();
        configured.start(KEEP);
        node.post("/acknowledgements", ACKNOWLEDGE);
        configured.start(KEEP);
        assertThat(operator.upkeep()).isEmpty();
        assertThat(status()).endsWith("is missing");

        configured.setClock(ofDays(-365));
        operator.backUp("tuesday");
        vanish();
        operator.run("/gc");

        assertThat(operator.upkeep()).startsWith("Backup tuesday is missing");
    }

    @Test
    void aBackupThatReturnsEndsTheLossWithoutAJob() throws Exception {
        Map<ObjectName, byte[]> files = vanish();
        configured.start(KEEP);
        assertThat(operator.upkeep()).startsWith(MONDAY);

        putBack(node.store().newClient(), files);
        configured.advance(ofMinutes(5));

        assertThat(operator.upkeep()).isEmpty();
        assertThat(status()).doesNotContain("missing");
    }

    @Test
    void aLaterBackupWithTheSameIdIsNotTheMissingOne() throws Exception {
        vanish();
        operator.backUp("monday");
        operator.run("/gc");

        assertThat(operator.upkeep()).startsWith(MONDAY);
    }

    @Test
    void aBackupThatIsDeletedRightAfterItsReturnIsNotMissing() throws Exception {
        Map<ObjectName, byte[]> files = vanish();
        operator.run("/gc");
        assertThat(findings()).hasSize(1);
        putBack(node.store().newClient(), files);

        operator.delete("monday", "&last=true");

        assertThat(findings()).isEmpty();
    }

    @Test
    void aDeletedBackupIsNotMissing() throws Exception {
        operator.delete("monday", "&last=true");
        configured.start(KEEP);

        assertThat(configured.backups()).isEmpty();
        assertThat(operator.upkeep()).isEmpty();
    }

    @Test
    void aStoreThatDoesNotAnswerHasLostNothing() throws Exception {
        node.store().setHook(StoreHooks.failingAlways());
        configured.start(KEEP);

        assertThat(operator.upkeep()).isEmpty();
    }

    @Test
    void aBackupWhoseLookHasFailedDoesNotHideTheLoss() throws Exception {
        vanish();
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (name.equals("monday-cluster-metadata.json")) {
                    throw MemoryStore.refusal("denied");
                }
            }
        });
        operator.backUp("tuesday");
        assertThat(findings()).isEmpty();

        node.store().setHook(StoreHooks.NONE);
        configured.start(KEEP);

        assertThat(operator.upkeep()).startsWith(MONDAY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"location=s3://bucket/other", "writer=other"})
    void anotherLocationOrWriterIsNoLoss(String change) throws Exception {
        vanish();
        configured.start(KEEP, change);
        operator.run("/gc");

        assertThat(operator.upkeep()).isEmpty();
    }

    @Test
    void eachPolicyHasItsOwnLastBackup() throws Exception {
        String second = "s3://bucket/second";
        configured.start(
                builder -> builder.policy(BackupPolicy.at(TEST_LOCATION)).policy(BackupPolicy.at(second)));
        new Operator(node, second).backUp("tuesday");
        vanish();
        operator.run("/gc");

        node.post("/acknowledgements", "{\"reasons\":[\"missing-backup\"],\"location\":\"" + second + "\"}");

        assertThat(findings()).singleElement().asString().contains(MONDAY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRecordsOfJobsTellTheLastBackupIfTheFileIsAbsentOrDamaged(boolean isAbsent) throws Exception {
        configured.close();
        Path file = directory.resolve("ops/.expected.json");
        Files.delete(file);
        if (!isAbsent) {
            TestFiles.write(file, "{");
        }
        vanish();
        configured.start(KEEP);

        assertThat(operator.upkeep()).startsWith(MONDAY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prove", "scrub"})
    void aScheduledJobThatFindsNoBackupFailsWhileOneIsMissing(String type) throws Exception {
        configured.start(KEEP, type.equals("prove") ? "prove-at=13:00" : "verify-at=13:00");
        vanish();
        configured.advance(ofHours(1));

        JsonObject job = node.jobs(type).get(0);
        assertThat(job.string("state")).isEqualTo("failed");
        assertThat(job.string("last_error")).startsWith(MONDAY);

        node.post("/acknowledgements", ACKNOWLEDGE);
        configured.advance(ofDays(1));
        assertThat(node.jobs(type).get(0).string("state")).isEqualTo("completed");
    }
}
