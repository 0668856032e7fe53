package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node starts with a rule that keeps less than an earlier one, by a slip or on purpose. */
@Tag("integration")
class StricterRuleTest {

    private static final BackupPolicy KEEP_ONE = BackupPolicy.at(TEST_LOCATION).keepLast(1);
    private static final ObjectName FIRST_RECORD = new ObjectName("node-1~keep~default~000000000001.json");

    @TempDir
    Path directory;

    private ConfiguredNode host;
    private BackupPolicy ofHost = KEEP_ONE;

    @BeforeEach
    void create() throws IOException {
        host = new ConfiguredNode(directory);
        host.node.store().setClock(host.node.clock);
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private void start(String... lines) throws Exception {
        host.start(builder -> builder.policy(ofHost).settings(settings(lines)));
    }

    private void backUpInThreeYears() {
        for (String id : List.of("b1", "b2", "b3")) {
            host.node.clock.advance(Duration.ofDays(365));
            host.operator.backUp(id);
        }
    }

    private List<StoredObject> records() throws IOException {
        return host.node.store().list("node-1~keep~", "", 100);
    }

    @ParameterizedTest
    @CsvSource({
        "keep-last=3, keep-last=1",
        "keep-for=1000d, keep-for=1d",
        "keep-daily=3, keep-daily=1",
        "keep-weekly=3, keep-weekly=none",
        "keep-monthly=12, keep-monthly=1",
        "keep-yearly=3, paused=false"
    })
    void theEarlierValueKeepsTheBackupsUntilTheOperatorAcceptsTheNewOne(String earlier, String slip) throws Exception {
        start(earlier);
        backUpInThreeYears();

        start(slip);
        assertThat(host.operator.listed("retention")).containsOnlyKeys("b1", "b2", "b3");
        assertThat(host.operator.listed("retention").get("b2"))
                .startsWith("stays: the retention rule has become stricter, and an earlier one keeps it: backup-"
                        + earlier);
        assertThat(host.operator.upkeep())
                .contains(
                        "the node has had backup-" + earlier + " before",
                        "backups b2, b1,",
                        "POST /api/v1/acknowledgements with {\"reasons\":[\"stricter-rule\"],\"location\":\""
                                + TEST_LOCATION + "\"}");

        start(earlier);
        assertThat(host.operator.upkeep()).isEmpty();

        start(slip);
        assertThat(host.operator.acknowledge("stricter-rule"))
                .singleElement()
                .asString()
                .contains("b2, b1");
        assertThat(host.backups()).containsOnly("b3");
        assertThat(host.operator.upkeep()).isEmpty();
    }

    @Test
    void aLowerValueInTheCodeOfTheHostIsAStricterRuleToo() throws Exception {
        ofHost = KEEP_ONE.keepLast(3);
        start();
        backUpInThreeYears();

        ofHost = KEEP_ONE;
        start();

        assertThat(host.backups()).hasSize(3);
        assertThat(host.operator.upkeep())
                .contains("it is backup-keep-last=1, and the node has had backup-keep-last=3 before");
    }

    @Test
    void theRecordKeepsTheWidestOfSeveralRules() throws Exception {
        start("keep-last=2");
        start("keep-last=3");
        start("keep-last=2");
        start();
        backUpInThreeYears();

        assertThat(host.backups()).hasSize(3);
    }

    @Test
    void aRuleAfterNoneIsStricter() throws Exception {
        start("keep-last=none");
        backUpInThreeYears();

        start();

        assertThat(host.operator.listed("retention").get("b1")).contains("an earlier one keeps all backups");
        assertThat(host.operator.upkeep()).contains("the node has had no keep setting before");
        host.operator.acknowledge("stricter-rule");
        assertThat(host.backups()).containsOnly("b3");
    }

    @Test
    void aWiderRuleAppliesAtOnceAndFailsNoCheck() throws Exception {
        start();
        start("keep-last=2");
        backUpInThreeYears();

        assertThat(host.backups()).containsOnly("b2", "b3");
        assertThat(host.operator.upkeep()).isEmpty();
        assertThat(host.node.get("/acknowledgements")).contains("\"findings\":[]");
    }

    @Test
    void aStricterRuleThatKeepsNothingYetFailsNoCheckAndCanBeAcceptedEarly() throws Exception {
        start("keep-last=3");
        start();

        assertThat(host.operator.upkeep()).isEmpty();
        assertThat(host.node.get("/acknowledgements")).contains("\"reason\":\"stricter-rule\"");
        assertThat(host.operator.acknowledge("stricter-rule")).hasSize(1);
        backUpInThreeYears();
        assertThat(host.backups()).containsOnly("b3");
    }

    @Test
    void aRarerScheduleIsAStricterRule() throws Exception {
        start("keep-for=1000d", "every=250d");
        start("keep-for=1000d", "every=1000d");

        assertThat(host.operator.acknowledge("stricter-rule"))
                .singleElement()
                .asString()
                .contains("has had a more frequent schedule before");
    }

    @Test
    void anAgeThatKeepsMoreThanTheEarlierNumberIsNoStricterRule() throws Exception {
        start("keep-last=3", "every=100d");
        start("keep-last=none", "keep-for=700d", "every=100d");

        assertThat(host.operator.acknowledge("stricter-rule")).isEmpty();
    }

    @Test
    void anotherSpellingOfTheZoneIsNoOtherRule() throws Exception {
        start("keep-daily=3");
        start("keep-daily=3", "time-zone=Etc/UTC");

        assertThat(host.operator.acknowledge("stricter-rule")).isEmpty();
        assertThat(records()).hasSize(1);
    }

    @Test
    void thePreviewSaysWhatAnAcknowledgementWouldDelete() throws Exception {
        start("keep-last=3");
        backUpInThreeYears();

        assertThat(host.node.get("/retention?keep_last=1"))
                .contains(
                        "\"delete_count\":0",
                        "It would delete 2 more once you have acknowledged the stricter rule",
                        "an earlier one keeps it");
        assertThat(records()).hasSize(1);
    }

    @Test
    void anAgeKeepsBackupsWhenItsScheduleIsForgottenToo() throws Exception {
        ofHost = BackupPolicy.at(TEST_LOCATION).keepDaily(1);
        start("keep-for=1d", "every=100d");
        host.operator.backUp("b1", "b2");
        start();
        assertThat(host.backups()).containsOnly("b1", "b2");
    }

    @Test
    void aForgottenZoneKeepsTheLastBackupOfItsDay() throws Exception {
        ofHost = BackupPolicy.at(TEST_LOCATION).keepDaily(2);
        start("time-zone=Asia/Tokyo");
        host.operator.backUp("friday-utc");
        for (String id : List.of("before-midnight", "after-midnight")) {
            host.node.clock.advance(Duration.ofHours(2));
            host.operator.backUp(id);
        }
        host.node.clock.advance(Duration.ofHours(2));
        host.operator.backUp("newest");

        start();
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("before-midnight", "newest");
        host.node.clock.advance(Duration.ofHours(7));
        host.operator.backUp("next-day-utc");
        assertThat(host.operator.listed("retention").get("before-midnight"))
                .contains("an earlier one keeps it: backup-keep-daily=2 (2026-11-21) in the time zone Asia/Tokyo");
        assertThat(host.operator.upkeep())
                .contains("has had backup-time-zone=Asia/Tokyo before", "backup before-midnight,");
    }

    @Test
    void aZoneIsRecordedBeforeAnyPeriodIsKept() throws Exception {
        ofHost = BackupPolicy.at(TEST_LOCATION).keepLast(1);
        start("time-zone=Asia/Tokyo");
        assertThat(host.node.store().read(FIRST_RECORD, 1_000).orElseThrow())
                .asString(UTF_8)
                .isEqualTo("""
                        {"format_version":2,"widest":{"last":1,"scheduled":0},"accepted_sizes":{},"time_zones":["Asia/Tokyo"]}""");
        start();
        assertThat(host.node.get("/acknowledgements")).doesNotContain("stricter-rule");

        start("keep-daily=2");
        host.operator.backUp("friday-utc");
        for (String id : List.of("before-midnight", "after-midnight", "newest")) {
            host.node.clock.advance(Duration.ofHours(2));
            host.operator.backUp(id);
        }
        assertThat(host.backups()).containsOnly("friday-utc", "before-midnight", "newest");

        assertThat(host.operator.acknowledge("stricter-rule")).hasSize(1);
        assertThat(host.backups()).containsOnly("friday-utc", "newest");
    }

    @Test
    void theRecordOutlastsTheDisk() throws Exception {
        start("keep-yearly=3");
        backUpInThreeYears();
        host.close();
        TestFiles.remove(directory.resolve("ops"));
        start();
        host.node.delete("/replacement");
        host.operator.run("/gc");
        assertThat(host.backups()).hasSize(3);
    }

    @Test
    void onlyAChangeWritesARecord() throws Exception {
        start();
        start("keep-monthly=6", "paused=true");
        start("keep-monthly=none");
        assertThat(records()).hasSize(1);

        start("keep-monthly=12");
        backUpInThreeYears();
        start("keep-monthly=12");
        start();
        assertThat(records()).hasSize(2);
    }

    @Test
    void nothingIsDeletedBeforeTheRecordIsWritten() throws Exception {
        start("paused=true");
        backUpInThreeYears();
        host.node.store().setHook(StoreHooks.failing(MemoryStore.Operation.PUT_IF_ABSENT, FIRST_RECORD.value()));
        start("keep-last=2");
        assertThat(host.backups()).hasSize(3);
    }

    @Test
    void aNoneInVersionOneThatHasRemovedTheRuleOfTheHostKeepsAllBackups() throws Exception {
        String record = "{\"format_version\":1,\"settings\":{\"backup-keep-last\":\"none\"}}";
        host.node.store().replace(FIRST_RECORD, record.getBytes(UTF_8));

        start();
        backUpInThreeYears();

        assertThat(host.backups()).hasSize(3);
    }

    @Test
    void theRecordHasItsFormat() throws Exception {
        String sample = """
                {"format_version":2,"widest":{"last":0,"scheduled":1,"for":"PT36H","calendar":{"daily":7,"weekly":4,\
                "monthly":12,"yearly":3,"time_zones":["Europe/Berlin"]}},"accepted_sizes":{}}""";
        start(
                "keep-last=none",
                "keep-for=PT36H",
                "every=100d",
                "keep-daily=7",
                "keep-weekly=4",
                "keep-monthly=12",
                "keep-yearly=3",
                "time-zone=europe/berlin");
        assertThat(host.node.store().read(FIRST_RECORD, 1_000).orElseThrow())
                .asString(UTF_8)
                .isEqualTo(sample);

        start();
        assertThat(host.operator.acknowledge("stricter-rule"))
                .singleElement()
                .asString()
                .contains("for=36h", "daily=7", "weekly=4", "monthly=12", "yearly=3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"format_version\":1}",
                "{\"format_version\":2,\"settings\":{}}",
                "{\"format_version\":3,\"widest\":null,\"accepted_sizes\":{}}",
                "{\"format_version\":2,\"widest\":{},\"accepted_sizes\":{}}",
                "{\"format_version\":1,\"settings\":{\"backup-keep-hourly\":\"3\"}}",
                "{\"format_version\":1,\"settings\":{\"backup-keep-last\":\"-1\"}}",
                "{\"format_version\":1,\"settings\":{\"backup-time-zone\":\"Mars\"}}"
            })
    void aMalformedRecordStopsDeletionsUntilItIsRemoved(String content) throws Exception {
        host.node.store().replace(FIRST_RECORD, content.getBytes(UTF_8));
        requireStopped();

        host.node.store().delete(FIRST_RECORD);
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("b2");
        assertThat(host.operator.upkeep()).isEmpty();
    }

    @Test
    void aRecordThatTheStoreDoesNotReturnStopsDeletions() throws Exception {
        start("keep-daily=1");
        host.operator.backUp("b0");
        host.node
                .store()
                .setHook(StoreHooks.unreadable(
                        FIRST_RECORD.value(),
                        new StoreFaultException(new Diagnosis("reading: Input/output error", ""), "disk", null)));
        requireStopped();
    }

    private void requireStopped() throws Exception {
        start("keep-daily=1");
        host.operator.backUp("b1", "b2");
        JsonObject cleanup = host.operator.run("/gc").object("result");
        assertThat(cleanup.optionalStrings("warnings").orElseThrow())
                .singleElement()
                .asString()
                .contains(FIRST_RECORD.value());
        assertThat(host.operator.listed("retention").get("b1")).startsWith("stays");
        assertThat(host.operator.upkeep())
                .contains("Retention deletes nothing", FIRST_RECORD.value(), "Repair that file");
    }

    @Test
    void anOutageIsNoUnreadableRecord() throws Exception {
        start("keep-monthly=12");
        host.node.store().setHook(StoreHooks.failingAlways());
        start("keep-monthly=12");
        assertThat(host.operator.upkeep()).isEmpty();
    }
}
