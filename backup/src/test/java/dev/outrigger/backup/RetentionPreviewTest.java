package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator asks a running node what other {@code keep} settings would delete. */
class RetentionPreviewTest {

    @TempDir
    Path directory;

    private ConfiguredNode host;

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
        host.start(builder ->
                builder.policy(BackupPolicy.at(TEST_LOCATION).keepLast(10)).settings(settings(lines)));
    }

    /** Makes b1 to b5, from 2026-11-27 to 2026-12-21. */
    private void backUpEverySixDays() {
        for (int i = 1; i <= 5; i++) {
            host.node.clock.advance(Duration.ofDays(6));
            host.operator.backUp("b" + i);
        }
        host.operator.awaitIdle();
    }

    private JsonObject preview(String query) {
        String response = host.node.get("/retention?" + query);
        assertThat(response).startsWith("200");
        return json(response);
    }

    private static List<String> ids(JsonObject preview, String list) {
        return preview.objects(list).stream()
                .map(backup -> backup.string("backup_id"))
                .toList();
    }

    private static List<String> reasons(JsonObject preview) {
        return preview.objects("keep").stream()
                .map(backup -> backup.string("backup_id") + ": " + backup.string("reason"))
                .toList();
    }

    private List<StoredObject> files() throws IOException {
        return host.node.store().list("", "", 1_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "keep-last=2",
                "keep-last=1&keep-for=13d",
                "keep-last=none&keep-monthly=2",
                "keep-last=1&keep-weekly=3&time-zone=Asia/Tokyo"
            })
    void aRestartWithTheValuesKeepsWhatThePreviewHasKept(String query) throws Exception {
        start();
        backUpEverySixDays();
        List<StoredObject> before = files();
        int jobs = host.node.backups.jobs().size();

        JsonObject preview = preview(query);

        assertThat(files()).isEqualTo(before);
        assertThat(host.node.backups.jobs()).hasSize(jobs);
        assertThat(preview("").longValue("keep_count"))
                .as("with the node's own rule")
                .isEqualTo(5);
        assertThat(ids(preview, "delete")).isEmpty();
        List<String> forGood = preview.objects("keep").stream()
                .filter(backup -> !backup.string("reason").contains("stricter-rule"))
                .map(backup -> backup.string("backup_id"))
                .toList();
        assertThat(forGood).hasSizeLessThan(5);
        assertThat(preview.string("message")).contains("It would delete " + (5 - forGood.size()) + " more once");
        start(query.split("&"));
        assertThat(host.backups()).hasSize(5);
        host.operator.acknowledge("stricter-rule");
        assertThat(host.backups()).containsExactlyInAnyOrderElementsOf(forGood);
    }

    @Test
    void reasonsNameTheSettings() throws Exception {
        start("paused=true");
        backUpEverySixDays();
        host.node.backUp("by-hand");

        JsonObject preview = preview("keep_last=2&keep_for=13d&keep_monthly=1");

        assertThat(preview.string("message"))
                .isEqualTo("With backup-keep-last=2, backup-keep-for=13d, backup-keep-monthly=1, a cleanup would now"
                        + " delete 2 of this node's backups and keep 4. A manual backup stays until you delete it,"
                        + " unless its request has set the field rule to default."
                        + " For now, " + ConfiguredPolicies.PAUSED + ". This is a preview, and nothing was changed.");
        assertThat(ids(preview, "delete")).containsExactly("b2", "b1");
        assertThat(reasons(preview))
                .containsExactly(
                        "by-hand: no retention rule applies to it",
                        "b5: backup-keep-monthly=1 (2026-12)",
                        "b4: backup-keep-last=2 (1 good backup of this rule is newer)",
                        "b3: backup-keep-for=13d (the newest backup is less than 13d newer)");
    }

    @Test
    void theMessageNamesTheValuesOfTheNodeThatStillApply() throws Exception {
        start();

        assertThat(preview("keep_daily=7").string("message"))
                .contains("The node's present backup-keep-last=10 still applies.", "add &keep_last=none to the query");
    }

    @Test
    void anAgeIsNotWordedAsTheNumberThatFollowsFromTheSchedule() throws Exception {
        host.start("every=1h", "keep-for=7d", "paused=true");
        host.operator.backUp("b1");

        assertThat(host.operator.listed("retention"))
                .containsEntry(
                        "b1",
                        "stays: backup-keep-for=7d (no good backup of this rule is newer, and the schedule makes 168 in that time)");
        assertThat(preview("").string("message")).contains("For now, backups are paused by the setting backup-paused");
    }

    @Test
    void aNodeWithoutAPolicyPreviewsItsFirstRule() throws Exception {
        host.start(builder -> builder);
        backUpEverySixDays();
        String at = "location=" + TEST_LOCATION;

        assertThat(preview(at).string("message")).startsWith("Without a keep setting, all backups stay.");
        JsonObject preview = preview(at + "&keep_last=4");
        assertThat(ids(preview, "delete")).containsExactly("b1");
        assertThat(preview.string("message")).contains("assumes backup-location=" + TEST_LOCATION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep_last", "keep-last", "keepLast", "backup-keep-last", "OUTRIGGER_BACKUP_KEEP_LAST"})
    void aSettingHasTheNamesThatOperatorsKnow(String name) throws Exception {
        start();

        assertThat(preview(name + "=3").string("settings")).isEqualTo("backup-keep-last=3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keep_lats=3                 | is unknown. The query takes location, keep_last, keep_for
            location=s3://bucket/other  | Preview a location that has one: s3://bucket/backups
            keep_last=0                 | backup-keep-last: '0'
            keep_last=                  | backup-keep-last: ''
            keep_for=30                 | backup-keep-for: '30'
            time_zone=Mars              | backup-time-zone: 'Mars'
            keep_last=1&keep-last=2     | keep_last: repeated
            keep_last=none&keep_for=30d | keep_for needs keep_last
            """)
    void whatWouldStopTheNodeOrBeIgnoredIsRefused(String query, String error) throws Exception {
        start();

        assertThat(host.node.get("/retention?" + query)).startsWith("400").contains(error);
    }
}
