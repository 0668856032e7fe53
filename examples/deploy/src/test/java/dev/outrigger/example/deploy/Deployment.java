package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.S3Proxy;
import dev.outrigger.testing.SeaweedFsServer;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the reader of the Kubernetes tutorial has before the first pod starts: the project, the keys, and a bucket at a real SeaweedFS. */
record Deployment(Path directory, Tutorial tutorial, SeaweedFsServer store) implements AutoCloseable {

    static final String KEYS_STEP = "5. Create the Secrets";

    /** Saves the files of the tutorial, and starts the store. */
    static Deployment begin(Path directory) throws IOException {
        // The user of the pods must get through to their files.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        Tutorial tutorial = Tutorial.begin(KubernetesTutorialTest.PAGE, directory.resolve("project"));
        return new Deployment(
                directory,
                tutorial,
                SeaweedFsServer.start(Files.createDirectory(directory.resolve("store")), Map.of()));
    }

    /** Builds the program without trying it, follows the steps up to the manifest, and creates the bucket. */
    void prepare() {
        tutorial.shell().run("mvn -q compile dependency:copy-dependencies");
        tutorial.shell().follow("4. Build an image");
        tutorial.shell().follow(KEYS_STEP);
        await().untilAsserted(() -> request("PUT", ""));
    }

    /** Sends a request without a body for a path in the bucket. It must succeed. */
    void request(String method, String path) {
        String command = "curl --silent --show-error --fail --noproxy * --request " + method
                + " --aws-sigv4 aws:amz:us-east-1:s3 --user " + S3Proxy.ACCESS_KEY + ":" + S3Proxy.SECRET_KEY
                + " --header x-amz-content-sha256:UNSIGNED-PAYLOAD " + store.endpoint() + "/my-bucket" + path;
        String[] words = command.split(" ", -1);
        assertThat(Running.toEnd(List.of(words), "")).isEqualTo(new Running.Outcome(0, ""));
    }

    /** Returns a pod of the StatefulSet with an empty volume. Each number has backups of its own. */
    PodProcesses pod(int number) throws IOException {
        StatefulSet pods = (StatefulSet)
                Manifests.parse(Files.readString(tutorial.directory().resolve("my-node.yaml")))
                        .get(0);
        String name = pods.getMetadata().getName() + "-" + number;
        PodFiles files = PodFiles.create(
                directory.resolve(name),
                tutorial.directory(),
                pods.getSpec().getTemplate().getSpec());
        return new PodProcesses(name, pods.getSpec().getTemplate().getSpec(), files, credentials(), FreePorts.next());
    }

    /** Returns the variables of {@code s3.env}, with the values that the reader fills in. */
    private Map<String, String> credentials() throws IOException {
        Map<String, String> filledIn = Map.of(
                "AWS_ACCESS_KEY_ID", S3Proxy.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY", S3Proxy.SECRET_KEY,
                "OUTRIGGER_S3_ENDPOINT", store.endpoint().toString());
        Map<String, String> variables = new TreeMap<>();
        for (String line : Files.readAllLines(tutorial.directory().resolve("s3.env"))) {
            String[] variable = line.split("=", 2);
            variables.put(variable[0], filledIn.getOrDefault(variable[0], variable[1]));
        }
        assertThat(variables).containsAllEntriesOf(filledIn);
        return variables;
    }

    @Override
    public void close() throws IOException {
        store.close();
        tutorial.close();
    }
}
