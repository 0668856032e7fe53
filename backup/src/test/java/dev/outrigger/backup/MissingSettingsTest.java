package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node is started without its schedule, or without its signing key. */
class MissingSettingsTest {

    private static final String NIGHTLY = "at=02:00";
    private static final String NO_SCHEDULE = "This node had a schedule of backups at " + TEST_LOCATION;
    private static final String NO_KEY = "This node had a signing key";

    @TempDir
    Path directory;

    private ConfiguredNode configured;
    private Operator operator;
    private String key;

    @BeforeEach
    void create() throws Exception {
        configured = new ConfiguredNode(directory);
        operator = configured.operator;
        TestFiles.write(directory.resolve("signing.key"), "the signing key of tests");
        key = "signing-key-file=" + directory.resolve("signing.key");
    }

    @AfterEach
    void close() throws Exception {
        configured.close();
    }

    private String upkeepWith(String... lines) throws Exception {
        configured.start(lines);
        return operator.upkeep();
    }

    private void acknowledge(String reason) {
        assertThat(configured.node.post("/acknowledgements", "{\"reasons\":[\"" + reason + "\"]}"))
                .startsWith("200");
    }

    @Test
    void aScheduleIsMissingUntilItIsBack() throws Exception {
        assertThat(upkeepWith()).isEmpty();
        assertThat(upkeepWith(NIGHTLY)).isEmpty();

        assertThat(upkeepWith()).startsWith(NO_SCHEDULE).contains("backup-at or backup-every", "missing-schedule");
        operator.backUp("requested");
        assertThat(upkeepWith()).startsWith(NO_SCHEDULE);

        assertThat(upkeepWith("every=6h")).isEmpty();
    }

    @Test
    void aScheduleThatWentWithTheWholePolicyIsMissing() throws Exception {
        configured.start(NIGHTLY);
        configured.start(builder -> builder);

        assertThat(operator.upkeep()).startsWith(NO_SCHEDULE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at=none", "every=none"})
    void oneStartWithNoneEndsTheLoss(String none) throws Exception {
        configured.start(NIGHTLY);
        assertThat(upkeepWith()).startsWith(NO_SCHEDULE);

        assertThat(upkeepWith(none)).isEmpty();
        assertThat(upkeepWith()).isEmpty();
    }

    @Test
    void noneAlsoCountsInTheSettingsOfTheSidecar() throws Exception {
        configured.start(NIGHTLY, key);
        configured.close();

        TestSidecar sidecar = new TestSidecar().settings(settings("at=none", "signing-key-file=none"));
        configured.node.install(sidecar, builder -> builder).sidecar.start();

        assertThat(operator.upkeep()).isEmpty();
    }

    @Test
    void anAcknowledgementEndsOnlyItsReasonAndOnlyThisLoss() throws Exception {
        configured.start(NIGHTLY, key);
        assertThat(upkeepWith()).contains(NO_SCHEDULE, NO_KEY);

        acknowledge("missing-schedule");
        assertThat(upkeepWith()).startsWith(NO_KEY).doesNotContain(NO_SCHEDULE);
        acknowledge("missing-signing-key");
        assertThat(upkeepWith()).isEmpty();

        configured.start(NIGHTLY, key);
        assertThat(upkeepWith()).contains(NO_SCHEDULE, NO_KEY);
    }

    @Test
    void aPauseIsNoLossAndDoesNotForgetTheSchedule() throws Exception {
        configured.start(NIGHTLY);

        assertThat(upkeepWith(NIGHTLY, "paused=true")).isEmpty();
        assertThat(upkeepWith()).startsWith(NO_SCHEDULE);
    }

    @Test
    void aScheduleMayMoveToAnotherLocation() throws Exception {
        configured.start(NIGHTLY);

        assertThat(upkeepWith(NIGHTLY, "location=s3://bucket/second")).isEmpty();
        assertThat(upkeepWith("location=s3://bucket/third"))
                .startsWith("This node had a schedule of backups at s3://bucket/second")
                .doesNotContain(TEST_LOCATION);
    }

    @Test
    void oneOfTwoSchedulesOfTheHostIsMissed() throws Exception {
        BackupPolicy second = BackupPolicy.at("s3://bucket/second").backupAt("03:00");
        configured.start(builder ->
                builder.policy(second).policy(BackupPolicy.at(TEST_LOCATION).backupAt("02:00")));
        configured.start(builder -> builder.policy(second));

        assertThat(operator.upkeep()).startsWith(NO_SCHEDULE).doesNotContain("bucket/second");
    }

    @Test
    void aScheduleThatIsForgottenInAnUpgradeIsMissed() throws Exception {
        configured.start(NIGHTLY);
        configured.close();
        Files.delete(directory.resolve("ops/.expected.json"));

        assertThat(upkeepWith()).startsWith(NO_SCHEDULE);
        assertThat(upkeepWith()).startsWith(NO_SCHEDULE);
    }

    @Test
    void aSigningKeyIsMissingUntilItIsBackOrNone() throws Exception {
        assertThat(upkeepWith(key)).isEmpty();

        assertThat(upkeepWith()).startsWith(NO_KEY).contains("backup-signing-key-file=none", "missing-signing-key");
        assertThat(upkeepWith()).startsWith(NO_KEY);
        assertThat(upkeepWith(key)).isEmpty();

        assertThat(upkeepWith("signing-key-file=none")).isEmpty();
        assertThat(upkeepWith()).isEmpty();
    }
}
