package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.S3Proxy;
import dev.outrigger.testing.SeaweedFsServer;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the reader of the Kubernetes tutorial has before the first pod starts: the project, the keys, and a bucket at a real SeaweedFS. */
record Deployment(Path directory, Tutorial tutorial, SeaweedFsServer store) implements AutoCloseable {

    static final String KEYS_STEP = "5. Create the Secrets";
    static final String MANIFEST = "my-node.yaml";
    static final String MANIFEST_OF_COPY = "staging.yaml";

    private static final Pattern COPY_COMMAND = Pattern.compile("(?ms)^\\$ (sed .*? > staging\\.yaml)$");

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
        assertThat(send(method, path)).isEmpty();
    }

    /** Returns the store's list of the objects at a location, with their times and checksums. */
    String objectsAt(String location) {
        return send("GET", "?prefix=" + pathOf(location).substring(1).replace("/", "%2F") + "%2F");
    }

    static String pathOf(String location) {
        return URI.create(location).getPath();
    }

    private String send(String method, String path) {
        String command = "curl --silent --show-error --fail --noproxy * --request " + method
                + " --aws-sigv4 aws:amz:us-east-1:s3 --user " + S3Proxy.ACCESS_KEY + ":" + S3Proxy.SECRET_KEY
                + " --header x-amz-content-sha256:UNSIGNED-PAYLOAD " + store.endpoint() + "/my-bucket" + path;
        Running.Outcome outcome = Running.toEnd(List.of(command.split(" ", -1)), "");
        assertThat(outcome.code()).as(outcome.output()).isZero();
        return outcome.output();
    }

    /** Returns a pod of the StatefulSet with an empty volume. Each number has backups of its own. */
    PodProcesses pod(int number) throws IOException {
        return pod("default", MANIFEST, number);
    }

    /** Returns a pod of the StatefulSet in a file of the project, as it is in a namespace. */
    PodProcesses pod(String namespace, String manifest, int number) throws IOException {
        String name = statefulSet(manifest).getMetadata().getName() + "-" + number;
        PodSpec spec = spec(manifest);
        PodFiles files = PodFiles.create(directory.resolve(namespace + "." + name), tutorial.directory(), spec);
        return new PodProcesses(namespace, name, spec, files, credentials(), FreePorts.next());
    }

    PodSpec spec(String manifest) throws IOException {
        return statefulSet(manifest).getSpec().getTemplate().getSpec();
    }

    private StatefulSet statefulSet(String manifest) throws IOException {
        return (StatefulSet)
                Manifests.parse(Files.readString(tutorial.directory().resolve(manifest)))
                        .get(0);
    }

    /** Returns the tutorial's command that writes the manifest of the copy. */
    static String copyCommand() throws IOException {
        Matcher command = COPY_COMMAND.matcher(Files.readString(ProjectFiles.file(KubernetesTutorialTest.PAGE)));
        assertThat(command.find()).isTrue();
        return command.group(1);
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
