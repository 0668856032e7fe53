package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.settings.Settings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an operator can set of S3 without a rebuild. */
class OperatorS3SettingsTest {

    private static final Settings OPERATOR = Settings.fromEnvironment(Map.of(
            "OUTRIGGER_S3_ENDPOINT",
            "https://store:9000/s3",
            "OUTRIGGER_S3_REGION",
            "auto",
            "OUTRIGGER_S3_IGNORED_LIFECYCLE_RULE",
            "Old versions, 30 days",
            "OUTRIGGER_S3_STORAGE_CLASS",
            "glacier_ir"));
    private static final S3Settings CODE =
            S3Settings.builder().region("eu-west-3").attempts(7).build();

    @TempDir
    Path directory;

    private BackupsBuilder builder() {
        TestTables tables = new TestTables(directory.resolve("data"));
        return Backups.builder("node-1", "kv-node", "1.0", tables, tables, directory.resolve("ops"));
    }

    @Test
    void theLaterCallWinsAndKeepsWhatItDoesNotSet() {
        S3Settings operatorLast = builder().s3(CODE).settings(OPERATOR).s3InUse();
        S3Settings codeLast = builder().settings(OPERATOR).s3(CODE).s3InUse();

        assertThat(operatorLast.region()).contains("auto");
        assertThat(codeLast.region()).contains("eu-west-3");
        assertThat(List.of(operatorLast, codeLast)).allSatisfy(s3 -> {
            assertThat(s3.endpoint()).contains(URI.create("https://store:9000/s3"));
            assertThat(s3.pathStyle()).isTrue();
            assertThat(s3.storageClass()).contains("GLACIER_IR");
            assertThat(s3.ignoredLifecycleRule()).contains("Old versions, 30 days");
            assertThat(s3.attempts()).isEqualTo(7);
        });
    }

    @Test
    void anOperatorCanTakeBackEitherSwitchOfTheCode() {
        BackupsBuilder builder = builder()
                .allowUnconditionalStore()
                .s3(CODE.toBuilder().allowUnconditionalStore().build());
        assertThat(builder.settings(Settings.of(Map.of("allow-unconditional-store", "false")))
                        .s3InUse()
                        .unconditionalAllowed())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "s3-endpoint, store:9000",
        "s3-endpoint, http://me:hunter2@store",
        "s3-encryption, rot13",
        "allow-unconditional-store, maybe"
    })
    void aBadValueNamesItsSetting(String name, String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder().settings(Settings.of(Map.of(name, value))))
                .withMessageStartingWith(name + ": '")
                .withMessageNotContaining("hunter2");
    }

    @Test
    void aDirectoryBucketIsRefusedAtTheStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> builder().root("s3://kv--usw2-az1--x-s3/backups").open())
                .withMessageContaining("(expected: a general purpose bucket)");
    }

    @Test
    void backupsCannotBeScheduledWhereTheNodeOnlyReads() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder()
                        .root("s3://bucket")
                        .onlyRead("s3://bucket")
                        .policy(BackupPolicy.at("s3://bucket/kv").backupEvery(Duration.ofHours(1), Duration.ZERO))
                        .open())
                .withMessageContaining("which the host has declared onlyRead");
    }
}
