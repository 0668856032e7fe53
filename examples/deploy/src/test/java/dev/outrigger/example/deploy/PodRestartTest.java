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

    @TempDir
    static Path directory;

    private static Deployment deployment;
    private static int pods;

    private PodProcesses pod;

    @BeforeAll
    static void deploy() throws IOException {
        deployment = Deployment.begin(directory);
        deployment.prepare();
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
        deployment.request("DELETE", "/" + pod.name() + "/shard-0-data-second.tar.zst.age");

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
        assertThat(pod.get("/?verbose")).doesNotContain("may have lost its data");
        await().untilAsserted(() ->
                assertThat(pod.get("/health")).contains("\"healthy\"").doesNotContain("degraded", "unhealthy"));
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
