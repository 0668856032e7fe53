package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pod of the Kubernetes tutorial starts with its data, or not at all. Each test begins with a first start, and a backup of one note. */
@Tag("slow")
class PodRestartTest {

    private static final String ENDPOINT = "OUTRIGGER_S3_ENDPOINT";
    private static final String WRITER = "OUTRIGGER_BACKUP_WRITER";

    @TempDir
    static Path directory;

    private static Deployment deployment;
    private static int pods;

    private PodProcesses pod;

    @BeforeAll
    static void deploy() throws IOException {
        deployment = Deployment.begin(directory);
        deployment.prepare();
        deployment.tutorial().shell().run(Deployment.copyCommand());
    }

    @AfterAll
    static void stopStore() throws IOException {
        deployment.close();
    }

    @BeforeEach
    void startAndBackUp() throws IOException {
        pod = deployment.pod(pods++);
        pod.start();
        assertThat(pod.notes())
                .as("a new pod, whatever other pods have backed up")
                .isEmpty();
        pod.add("one");
        pod.backUp("first");
    }

    @AfterEach
    void stopPod() {
        pod.close();
    }

    @Test
    void aRestartKeepsTheWritesSinceTheBackupAndNeedsNoStore() throws IOException {
        pod.add("two");
        pod.kill();
        Map<String, Long> before = PodFiles.checksums(pod.files().volume());

        assertThat(pod.runInitContainer().code()).isZero();
        assertThat(PodFiles.checksums(pod.files().volume())).isEqualTo(before);

        pod.credentials().put(ENDPOINT, deadEndpoint());
        pod.start();
        assertThat(pod.notes()).isEqualTo("one, two");
    }

    @Test
    void theNewestBackupComesBackAfterEachLossOfTheVolume() throws IOException {
        assertThatALossLeaves("one");
        assertThatALossLeaves("one");
        pod.add("two");
        pod.backUp("second");
        assertThatALossLeaves("one, two");
        assertThatALossLeaves("one, two");

        pod.add("three");
        pod.kill();
        pod.start();
        assertThat(pod.notes()).isEqualTo("one, two, three");
    }

    @Test
    void aPodThatLosesItsVolumeBeforeItsFirstBackupStartsEmpty() throws IOException {
        try (PodProcesses other = deployment.pod(pods++)) {
            other.start();
            other.loseVolume();

            other.start();
            assertThat(other.notes()).isEmpty();
        }
    }

    @Test
    void anEmptyVolumeWaitsForTheStore() throws IOException {
        pod.loseVolume();

        assertThatTheInitContainerRefuses(ENDPOINT, deadEndpoint(), 6);
        assertThatTheInitContainerRefuses("AWS_SECRET_ACCESS_KEY", "wrong", 6);

        pod.start();
        assertThat(pod.notes()).isEqualTo("one");
    }

    @Test
    void anEmptyVolumeWaitsForTheRightKeys() throws IOException {
        pod.loseVolume();

        byte[] signingKey = pod.files().replaceKey("signing.key", new byte[32]);
        assertThatTheInitContainerRefuses(5);
        pod.files().replaceKey("signing.key", signingKey);

        deployment.tutorial().shell().run("age-keygen -o other.key");
        byte[] otherKey = Files.readAllBytes(deployment.tutorial().directory().resolve("other.key"));
        byte[] privateKey = pod.files().replaceKey("private.key", otherKey);
        assertThatTheInitContainerRefuses(9);
        pod.files().replaceKey("private.key", privateKey);

        pod.start();
        assertThat(pod.notes()).isEqualTo("one");
    }

    @Test
    void afterDamageToTheNewestBackupTheOperatorChoosesAnOlderOne() throws IOException {
        pod.add("two");
        pod.backUp("second");
        pod.loseVolume();
        deployment.request("DELETE", Deployment.pathOf(pod.location()) + "/shard-0-data-second.tar.zst.age");

        assertThat(assertThatTheInitContainerRefuses(3)).contains("second", "first");

        pod.initContainer().getArgs().add("first");
        pod.start();
        assertThat(pod.notes()).isEqualTo("one");
        pod.backUp("third");
        pod.initContainer().getArgs().remove("first");
        assertThatALossLeaves("one");
    }

    @Test
    void withoutTheInitContainerTheEmptyNodeIsLiveButNotReady() throws IOException {
        pod.loseVolume();

        pod.start(pod.node(), "");
        assertThatTheNodeWaits();

        pod.kill();
        assertThat(pod.runInitContainer().code())
                .as("the empty database counts as data")
                .isZero();
        pod.start(pod.node(), "");
        assertThatTheNodeWaits();
    }

    @Test
    void aCopyInAnotherNamespaceReadsTheBackupsOfProductionAndWritesOnlyItsOwn() throws IOException {
        pod.add("two");
        backUpForRetention(pod, "second");
        backUpForRetention(pod, "third");
        pod.kill();
        String ofProduction = deployment.objectsAt(pod.location());
        assertThat(ofProduction).contains("second-cluster-metadata.json", "third-cluster-metadata.json");

        try (PodProcesses copy = deployment.pod("staging", Deployment.MANIFEST_OF_COPY, pods - 1)) {
            copy.set("OUTRIGGER_BACKUP_KEEP_FOR", "none");
            copy.set("OUTRIGGER_BACKUP_KEEP_LAST", "1");
            copy.start();
            assertThat(copy.notes()).isEqualTo("one, two");
            assertThatItIsHealthy(copy);
            copy.add("staged");
            backUpForRetention(copy, "older");
            backUpForRetention(copy, "newer");
            await().untilAsserted(() -> assertThat(copy.get("/api/v1/backups"))
                    .contains("\"backup_id\":\"newer\"")
                    .doesNotContain("\"backup_id\":\"older\""));

            copy.apply(deployment.spec(Deployment.MANIFEST));
            copy.loseVolume();
            copy.start();
            assertThat(copy.notes()).isEqualTo("one, two, staged");
            assertThatItIsHealthy(copy);

            copy.apply(deployment.spec(Deployment.MANIFEST_OF_COPY));
            copy.loseVolume();
            copy.start();
            assertThat(copy.notes()).isEqualTo("one, two");
            await().untilAsserted(() -> assertThat(copy.get("/health")).contains("restore its backup newer"));
        }

        assertThat(deployment.objectsAt(pod.location())).isEqualTo(ofProduction);
        assertThatALossLeaves("one, two");
    }

    @Test
    void inAnotherNamespaceTheSameManifestStartsEmptyButACopyOfNothingDoesNotStart() throws IOException {
        try (PodProcesses other = deployment.pod("other", Deployment.MANIFEST, pods - 1);
                PodProcesses copy = deployment.pod("staging", Deployment.MANIFEST_OF_COPY, pods++)) {
            other.start();
            assertThat(other.notes()).isEmpty();
            assertThat(copy.runInitContainer().code()).isEqualTo(4);
        }
    }

    @Test
    void anEmptyVolumeWaitsForTheRightWriter() throws IOException {
        pod.loseVolume();

        pod.set(WRITER, "other");
        assertThat(assertThatTheInitContainerRefuses(4)).contains(WRITER, "'default.my-node-");
        pod.unset(WRITER);
        assertThat(assertThatTheInitContainerRefuses(2)).contains(WRITER);

        pod.apply(deployment.spec(Deployment.MANIFEST));
        assertThatALossLeaves("one");
    }

    private static void backUpForRetention(PodProcesses node, String id) throws IOException {
        assertThat(node.post("/api/v1/backup", "{\"backup_id\":\"" + id + "\",\"rule\":\"default\"}"))
                .endsWith("\"status\":\"completed\"}\n");
    }

    private void assertThatTheNodeWaits() {
        await().failFast(() -> pod.status(pod.node().getReadinessProbe()) == 200)
                .untilAsserted(() -> {
                    assertThat(pod.status(pod.node().getStartupProbe())).isEqualTo(200);
                    assertThat(pod.get("/?verbose")).contains("may have lost its data");
                });
        assertThat(pod.status(pod.node().getReadinessProbe())).isEqualTo(503);
        assertThat(pod.status(pod.node().getLivenessProbe())).isEqualTo(200);
    }

    private void assertThatALossLeaves(String notes) throws IOException {
        pod.loseVolume();
        pod.start();
        assertThat(pod.notes()).isEqualTo(notes);
        assertThatItIsHealthy(pod);
    }

    private static void assertThatItIsHealthy(PodProcesses node) throws IOException {
        assertThat(node.get("/?verbose")).doesNotContain("may have lost its data");
        await().untilAsserted(() ->
                assertThat(node.get("/health")).contains("\"healthy\"").doesNotContain("degraded", "unhealthy"));
    }

    private void assertThatTheInitContainerRefuses(String variable, String value, int code) throws IOException {
        String right = pod.credentials().put(variable, value);
        assertThatTheInitContainerRefuses(code);
        pod.credentials().put(variable, right);
    }

    /** Returns its output. */
    private String assertThatTheInitContainerRefuses(int code) throws IOException {
        Running.Outcome outcome = pod.runInitContainer();
        System.out.print(outcome.output());
        assertThat(outcome.code()).as(outcome.output()).isEqualTo(code);
        assertThat(PodFiles.checksums(pod.files().volume())).isEmpty();
        return outcome.output();
    }

    private static String deadEndpoint() {
        return "http://127.0.0.1:" + FreePorts.next();
    }
}
