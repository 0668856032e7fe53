package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.Ticker;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketTest extends ToolTestBase {

    private static final String AT = " s3://backups/prod/ ";

    private FakeBucket bucket;
    private TestBackups prod;
    private Manifest backup;

    @BeforeEach
    void start() throws Exception {
        System.setProperty("aws.accessKeyId", "operator");
        System.setProperty("aws.secretAccessKey", "not-a-secret");
        bucket = new FakeBucket(backups.directory);
        prod = new TestBackups(backups.directory.resolve("prod"));
        backup = prod.small("b1");
    }

    @AfterEach
    void stop() {
        bucket.close();
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        assertThat(bucket.methods).as("the tool only reads").isSubsetOf("GET", "HEAD");
    }

    private Run s3(String line) {
        return Run.in(
                home,
                Map.of("AWS_REGION", "eu-west-3"),
                false,
                (line + " --s3-endpoint " + bucket.endpoint()).split(" +"));
    }

    @Test
    void listAndShowTellUntilWhenABackupIsLocked() throws Exception {
        assertThat(s3("list" + AT).out()).doesNotContain("LOCKED");
        prod.location = "s3://backups/prod";
        prod.lockedUntil = Optional.of(Instant.parse("2001-01-01T00:00:00Z"));
        prod.small("old");
        prod.lockedUntil = Optional.of(Instant.parse("2999-01-01T00:00:00Z"));
        prod.small("new");
        bucket.lockedUntil = prod.lockedUntil;

        assertThat(s3("list" + AT).succeeded().out())
                .contains("LOCKED UNTIL", "2999-01-01T00:00:00Z  ", "2001-01-01T00:00:00Z (ended)");
        assertThat(s3("show" + AT + "new").out()).contains("Locked until  2999-01-01T00:00:00Z\n");
        assertThat(s3("show" + AT + "new --json").json().string("locked_until")).startsWith("2999-01-01T");
        assertThat(run("show backups/prod new").out()).as("a copy").doesNotContain("Locked");
    }

    @Test
    void aDownloadSaysThatItWaitsAndContinuesAfterAnOutage() {
        AtomicLong nanos = new AtomicLong();
        Ticker ticker = new Ticker() {
            @Override
            public long nanoTime() {
                return nanos.get();
            }

            @Override
            public void sleep(long more) {
                nanos.addAndGet(more);
            }
        };
        bucket.beforeGet = key -> {
            if (key.contains("shard-0-users") && nanos.get() == 0) {
                throw new IOException("the connection is closed without an answer");
            }
        };

        Run run = Run.during(
                new OutageTracker(ticker, OutageTracker.MAX_DURATION),
                home,
                Map.of("AWS_REGION", "eu-west-3"),
                ("verify" + AT + "b1 --s3-endpoint " + bucket.endpoint()).split(" +"));

        assertThat(run.code()).isZero();
        assertThat(run.err()).containsOnlyOnce("The download waits, and then resumes");
    }

    @Test
    void aCommandOutlastsTwoMinutesOfThrottling() {
        AtomicLong seconds = new AtomicLong();
        bucket.isThrottling = () -> seconds.get() <= 120 && seconds.addAndGet(25) > 0;

        Run run = Run.during(
                new OutageTracker(() -> Duration.ofSeconds(seconds.get()).toNanos(), Duration.ZERO),
                home,
                Map.of("AWS_REGION", "eu-west-3"),
                ("list" + AT + "--s3-endpoint " + bucket.endpoint()).split(" +"));

        assertThat(run.succeeded().out()).contains("b1");
        assertThat(bucket.throttled).hasValue(5);
    }

    @Test
    void allCommandsWorkInABucket() throws Exception {
        assertThat(s3("list s3://backups").succeeded().out())
                .contains("No backups at s3://backups\n", "  s3://backups/prod\n");
        assertThat(s3("list" + AT).succeeded().out()).contains("orders, users");
        assertThat(s3("show" + AT + "b1 --files --table users").succeeded().out())
                .contains("sub/b.txt");
        s3("verify" + AT + "b1").succeeded();
        s3("extract" + AT + "b1 --to out").succeeded();

        assertThat(home.resolve("out/users/0/a.txt")).hasContent("users 0");
        assertThat(bucket.authorizations).isNotEmpty().allMatch(header -> header.contains("/eu-west-3/"));
    }

    @Test
    void aMalformedAwsFileDoesNotStopACommandThatNeedsNothingFromIt() throws Exception {
        Path config = Files.writeString(home.resolve("config"), "[default]\nregion: eu-west-3\n");
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("aws.configFile", config.toString());
        try {
            s3("show" + AT + "b1").succeeded();

            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
            s3("show" + AT + "b1").failed(ExitCode.USAGE, "line 2 of the AWS file in aws.configFile");
        } finally {
            System.setProperties(before);
        }
    }

    @Test
    void optionsComeBeforeVariables() {
        Map<String, String> variables = Map.of("AWS_ENDPOINT_URL", "http://127.0.0.1:1", "AWS_REGION", "eu-west-3");

        Run.in(home, variables, false, "--s3-region=auto", "show", AT, "b1", "--s3-endpoint", bucket.endpoint())
                .succeeded();

        assertThat(bucket.authorizations).isNotEmpty().allMatch(header -> header.contains("/auto/"));
    }

    @Test
    void aRefusedFileIsNoDamageAndCostsOnlyItself() throws Exception {
        bucket.refusals.put("prod/shard-0-orders-b1.tar.zst", "AccessDenied");

        Run run = s3("extract" + AT + "b1 --to out").failed(ExitCode.STORE, "1 of 6 files", "may be intact");

        assertThat(run.out()).contains("unread: shard-0-orders-b1.tar.zst", "s3:GetObject");
        assertThat(tree("out"))
                .contains("EXTRACTION~incomplete", "orders~incomplete/1/a.txt", "users/0/a.txt")
                .hasSize(9);
    }

    @Test
    void aListWithAManifestThatIsRefusedSaysThatItHasAGap() throws Exception {
        prod.backup("b2");
        bucket.refusals.put("prod/b2-cluster-metadata.json", "AccessDenied");

        Run list = s3("list" + AT + "--json").failed(ExitCode.STORE, "1 manifest");

        assertThat(list.each("backups", "status")).containsExactly("completed", "unread");
    }

    @Test
    void allArchivedObjectsAreNamed() {
        List<String> archives = backup.files()
                .map(file -> file.name().value())
                .filter(name -> name.endsWith(".zst"))
                .toList();
        archives.forEach(name -> bucket.refusals.put("prod/" + name, "InvalidObjectState"));

        assertThat(s3("verify" + AT + "b1").failed(ExitCode.STORE, "Thaw").err())
                .contains(archives);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "InvalidAccessKeyId | AWS_ACCESS_KEY_ID or the AWS profile, and that --s3-endpoint names",
                "ExpiredToken | AWS_SESSION_TOKEN or the AWS profile.",
                "NoSuchBucket | does not exist. Correct the location or --s3-endpoint.",
                "KMS.DisabledException | the key in which the backup is encrypted exists",
                "SomethingElse | The option --verbose shows its message."
            })
    void aRemedyNamesOnlyWhatTheToolHas(String code, String remedy) {
        bucket.refusals.put("prod/b1-cluster-metadata.json", code);

        assertThat(s3("show" + AT + "b1").failed(ExitCode.STORE, remedy).err())
                .doesNotContain("application", "restart", "The log", " s3-", "..");
    }

    @Test
    void aWrongRegionNamesTheOption() {
        bucket.refusals.put("prod/b1-cluster-metadata.json", "AuthorizationHeaderMalformed");

        s3("show" + AT + "b1").failed(ExitCode.STORE, "--s3-region or AWS_REGION");
    }

    @Test
    void aBackupThatIsDeletedMeanwhileIsNotDamaged() {
        bucket.beforeGet = key -> {
            if (key.endsWith("shard-0-users-b1.tar.zst")) {
                prod.write(backup.withStatus(ManifestStatus.DELETED));
                Files.deleteIfExists(prod.directory.resolve("shard-0-users-b1.tar.zst"));
            }
        };

        s3("show" + AT + "b1 --files --json")
                .failed(ExitCode.NOT_FOUND, "was deleted while it was read")
                .json();
    }
}
