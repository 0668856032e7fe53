package dev.outrigger.backup;

import static dev.outrigger.backup.TestKey.OFFLINE;
import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestKey.OTHER;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which settings of a sidecar fail the check {@code backup-settings}. */
class SettingsInEffectTest {

    private static final String SIGNING_KEY = "the signing key of tests";
    private static final String OLD_KEY = "an earlier signing key";

    @TempDir
    Path directory;

    private TestNode node;

    @BeforeEach
    void create() throws IOException {
        node = new TestNode(directory);
    }

    @AfterEach
    void close() throws Exception {
        if (node.sidecar != null) {
            node.close();
        }
    }

    /** Has each setting of backups, with a value that is not its default. */
    private Map<String, String> all() throws IOException {
        Map<String, String> all = new HashMap<>();
        """
        backup-roots=s3://bucket/, s3://second
        backup-only-read=s3://second
        allow-unconditional-store=TRUE
        s3-endpoint=http://127.0.0.1:2/
        s3-region=eu-test-1
        s3-encryption=AWS:KMS
        s3-kms-key=alias/backups
        s3-storage-class=standard_ia
        s3-ignored-lifecycle-rule=versions
        backup-allow-clear=true
        backup-accept-unsigned=true
        backup-location=s3://bucket/backups/
        backup-at=02:00
        backup-every=6h
        backup-time-zone=Etc/GMT-1
        backup-verify-at=0 4 * * sun
        backup-prove-at=@monthly
        backup-random-delay=10m
        backup-latest-delay=2h
        backup-keep-last=3
        backup-keep-for=14d
        backup-keep-daily=7
        backup-keep-weekly=4
        backup-keep-monthly=12
        backup-keep-yearly=2
        backup-may-shrink=queue, cache
        backup-incremental=5
        backup-paused=true
        backup-wait-for-restore=true
        backup-bytes-per-second=50MB
        backup-parallel-shards=7
        backup-writer=staging
        """.lines().map(line -> line.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
        all.put("backup-signing-key-file", file("signing", SIGNING_KEY));
        all.put("backup-accept-signing-key-file", file("old", OLD_KEY));
        all.put("backup-recipients-file", file("recipients", OFFLINE.recipient() + "\n" + ONLINE.recipient()));
        all.put("backup-identity-file", file("identity", ONLINE.identity()));
        return all;
    }

    private static BackupsBuilder allInCode(BackupsBuilder builder) {
        return ONLINE.withPrivateKey()
                .apply(builder)
                .acceptSigningKey(OLD_KEY.getBytes(UTF_8))
                .acceptUnsigned()
                .waitForRestore()
                .parallelShards(7)
                .writer("staging")
                .allowClear()
                .root("s3://second")
                .onlyRead("s3://second")
                .allowUnconditionalStore()
                .s3(S3Settings.builder()
                        .endpoint(URI.create("http://127.0.0.1:2"))
                        .region("eu-test-1")
                        .kmsKey("alias/backups")
                        .storageClass("STANDARD_IA")
                        .ignoredLifecycleRule("versions")
                        .build())
                .policy(BackupPolicy.at(TEST_LOCATION)
                        .backupAt("0 2 * * *", Duration.ofMinutes(10))
                        .timeZone(ZoneOffset.ofHours(1))
                        .verifyAt("0 4 * * 0")
                        .proveAt("0 0 1 * *")
                        .latestDelay(Duration.ofHours(2))
                        .keepLast(3)
                        .keepFor(Duration.ofDays(14))
                        .keepDaily(7)
                        .keepWeekly(4)
                        .keepMonthly(12)
                        .keepYearly(2)
                        .mayShrink("cache", "queue")
                        .incremental(5))
                .settings(ConfiguredNode.settings("paused=true", "bytes-per-second=50000kB"));
    }

    @Test
    void eachSettingThatOnlyTheSidecarWasGivenIsNamed() throws Exception {
        Map<String, String> everySetting = new HashMap<>();
        List.of(Setting.values()).forEach(setting -> everySetting.put(BackupSettings.name(setting), "x"));

        open(builder -> builder, Settings.of(all()));

        assertThat(named())
                .containsExactlyInAnyOrderElementsOf(new BackupSettings(List.of(Settings.of(everySetting)))
                        .values().keySet().stream().map(BackupSettings::name).toList());
        assertThat(check().message().orElseThrow()).endsWith("deletes nothing by retention.");
        assertThat(check().action().orElseThrow()).contains("BackupsBuilder.settings()", "restart");
    }

    @Test
    void theSameSettingsForBothBuildersAreInEffectEvenIfTheirFilesAreGone() throws Exception {
        Settings all = Settings.of(all());
        node.install(new TestSidecar().settings(all), builder -> builder.settings(all));
        Files.delete(directory.resolve("signing"));
        Files.delete(directory.resolve("recipients"));
        node.sidecar.listen();

        assertThat(check()).isEqualTo(HealthResult.healthy());
    }

    @Test
    void theSameValuesInCodeAreInEffectInAnySpelling() throws Exception {
        open(SettingsInEffectTest::allInCode, Settings.of(all()));

        assertThat(named()).isEmpty();
    }

    @Test
    void theSameKeysInOtherFilesAreInEffect() throws Exception {
        Map<String, String> copies = all();
        for (Map.Entry<String, String> setting : copies.entrySet()) {
            if (setting.getKey().endsWith("-file")) {
                setting.setValue(file(setting.getKey(), Files.readString(Path.of(setting.getValue()))));
            }
        }

        open(builder -> builder.settings(Settings.of(copies)), Settings.of(all()));

        assertThat(named()).isEmpty();
    }

    @Test
    void otherKeysAndTimesAreNamedAndNothingElse() throws Exception {
        Map<String, String> others = Map.of(
                "backup-signing-key-file", file("other-signing", OLD_KEY),
                "backup-accept-signing-key-file", "none",
                "backup-recipients-file", file("other-recipients", ONLINE.recipient()),
                "backup-identity-file", file("other-identity", OTHER.identity()),
                "backup-verify-at", "0 4 * * mon",
                "backup-time-zone", "Europe/Berlin",
                "backup-keep-yearly", "none",
                "backup-paused", "false");

        open(SettingsInEffectTest::allInCode, Settings.of(all()), Settings.of(others));

        assertThat(named()).containsExactlyInAnyOrderElementsOf(others.keySet());
        assertThat(check().message().orElseThrow()).endsWith(", so this node deletes nothing by retention.");
    }

    @Test
    void valuesThatTurnOffWhatIsOffAreInEffect() throws Exception {
        open(
                builder -> builder,
                ConfiguredNode.settings(
                        "at=none",
                        "keep-last=none",
                        "keep-daily=0",
                        "time-zone=UTC",
                        "paused=false",
                        "recipients-file=none",
                        "identity-file=none",
                        "location=s3://bucket"));

        assertThat(named()).isEmpty();
    }

    @Test
    void aLaterIntervalReplacesEarlierTimesAsInTheBuilder() throws Exception {
        Settings times = ConfiguredNode.settings("at=02:00");
        Settings interval = ConfiguredNode.settings("every=6h");

        open(builder -> builder.settings(times).settings(interval), times, interval);
        assertThat(named()).isEmpty();

        open(builder -> builder.settings(times), times, interval);
        assertThat(named()).contains("backup-every");
    }

    @Test
    void aValueThatTheHostOverridesIsNamed() throws Exception {
        Settings region = Settings.of(Map.of("s3-region", "eu-test-1"));

        open(
                builder -> builder.settings(region)
                        .s3(S3Settings.builder().region("eu-test-2").build()),
                region);

        assertThat(named()).containsExactly("s3-region");
    }

    @Test
    void aValueMustBeInEachPolicyUnlessTheLocationNamesOne() throws Exception {
        UnaryOperator<BackupsBuilder> host =
                builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).keepLast(9))
                        .policy(BackupPolicy.at("s3://bucket/second").keepLast(1));

        open(host, ConfiguredNode.settings("keep-last=9"));
        assertThat(named()).containsExactly("backup-keep-last");

        open(host, ConfiguredNode.settings("keep-last=9", "location=" + TEST_LOCATION));
        assertThat(named()).isEmpty();
    }

    @Test
    void aSettingOfTheHostWithOneOfOurNamesIsNotCompared() throws Exception {
        open(builder -> builder, Settings.of(Map.of("backup-at", "noon"), List.of("backup-at")));

        assertThat(named()).isEmpty();
    }

    @Test
    void invalidValuesStopNoStartAndAreNeverShown() throws Exception {
        for (String value : List.of("", "s3://user:hunter2@host/\0", ONLINE.identity())) {
            Map<String, String> invalid = all();
            invalid.replaceAll((name, valid) -> value);

            open(SettingsInEffectTest::allInCode, Settings.of(invalid));

            assertThat(named()).containsExactlyInAnyOrderElementsOf(invalid.keySet());
            assertThat(check().toString())
                    .doesNotContain("hunter2", ONLINE.identity().substring(20, 50));
        }
    }

    @Test
    void aPipeThatTheHostHasReadIsNotReadAgain() throws Exception {
        Path device = Path.of("/dev/null");
        assumeTrue(Files.exists(device));
        Settings given = ConfiguredNode.settings("signing-key-file=" + device);

        open(builder -> builder.signingKey(SIGNING_KEY.getBytes(UTF_8)), given);
        assertThat(named()).isEmpty();

        open(builder -> builder, given);
        assertThat(named()).containsExactly("backup-signing-key-file");
    }

    @Test
    void privateKeysAreComparedAsTheyComeAndGo() throws Exception {
        AtomicReference<SecretValue> supplied = new AtomicReference<>();
        open(
                builder -> builder.decryptWith(supplied::get),
                ConfiguredNode.settings("identity-file=" + directory.resolve("identity")));
        assertThat(named()).isEmpty();

        file("identity", ONLINE.identity());
        assertThat(named()).as("the supplier has an outage").isEmpty();

        supplied.set(OTHER.file());
        assertThat(named()).containsExactly("backup-identity-file");

        supplied.set(ONLINE.file());
        assertThat(named()).isEmpty();
    }

    private String file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    /** Runs no jobs. */
    private void open(UnaryOperator<BackupsBuilder> host, Settings... ofSidecar) throws Exception {
        close();
        TestSidecar sidecar = new TestSidecar();
        List.of(ofSidecar).forEach(sidecar::settings);
        node.install(sidecar, host).sidecar.listen();
    }

    private HealthResult check() throws Exception {
        return node.sidecar.checks.get("backup-settings").check();
    }

    private List<String> named() throws Exception {
        return check().message()
                .map(message -> List.of(message.replaceAll(".* was given for |, so this node .*|\\.$", "")
                        .split(", ", -1)))
                .orElse(List.of());
    }
}
