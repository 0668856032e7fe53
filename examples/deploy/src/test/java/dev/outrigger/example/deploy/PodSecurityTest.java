package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.ProjectFiles;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Submits all manifests to a real API server, in namespaces that enforce the Pod Security level {@code restricted}. That level refuses only pods,
 * not their templates, so the real controller of StatefulSets creates the pods. The real controller of disruption budgets decides which of them
 * may be evicted.
 */
@Tag("slow")
class PodSecurityTest {

    private static final Pattern YAML_BLOCK = Pattern.compile("(?ms)^```ya?ml\n(.*?)^```$");

    /** Stands for the definition of the Prometheus Operator. {@link PublishedModelsTest} checks the fields. */
    private static final String SERVICE_MONITORS = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: servicemonitors.monitoring.coreos.com}
            spec:
              group: monitoring.coreos.com
              scope: Namespaced
              names: {kind: ServiceMonitor, plural: servicemonitors}
              versions:
                - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
            """;

    @TempDir
    static Path directory;

    private static ControlPlane cluster;

    @BeforeAll
    static void startCluster() throws IOException {
        cluster = new ControlPlane(directory);
        cluster.start();
        cluster.kubectl("create -f -", SERVICE_MONITORS);
        await().untilAsserted(() -> cluster.kubectl("get servicemonitors"));
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("manifests")
    void eachManifestIsAcceptedAndGetsItsPods(String manifest) {
        String kubectl = inRestrictedNamespace();

        cluster.kubectl(kubectl + "apply --validate=strict --warnings-as-errors -f -", manifest);

        for (HasMetadata object : Manifests.parse(manifest)) {
            if (object instanceof StatefulSet) {
                await().untilAsserted(() -> assertThat(cluster.kubectl(kubectl + "get pods -o name"))
                        .contains("pod/" + object.getMetadata().getName() + "-"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "agent-kafka.yaml, kafka-0, kafka-1, kafka-2",
        "agent-zookeeper.yaml, zookeeper-1, zookeeper-2, zookeeper-3"
    })
    void theMembersOfAClusterAreEvictedOneAtATime(String file, String first, String second, String third)
            throws IOException {
        Pods pods = apply(example(file));
        pods.setReady(true, first, second, third);
        pods.awaitBudget(3, 1);

        pods.assertEvicted(first);
        pods.assertProtected(second, third);

        pods.setReady(false, first);
        pods.awaitBudget(2, 0);
        pods.assertProtected(second, third);

        pods.setReady(true, first);
        pods.awaitBudget(3, 1);
        pods.assertEvicted(second);
        pods.assertProtected(first, third);
    }

    @ParameterizedTest
    @CsvSource({
        "agent-kafka.yaml, kafka-0, kafka-1, kafka-2",
        "agent-zookeeper.yaml, zookeeper-1, zookeeper-2, zookeeper-3"
    })
    void anUnreadyMemberIsEvictedOnlyWhileTheOthersHaveAQuorum(String file, String first, String second, String third)
            throws IOException {
        Pods pods = apply(example(file));
        pods.setReady(false, first, second);
        pods.setReady(true, third);
        pods.awaitBudget(1, 0);
        pods.assertProtected(first, second, third);

        pods.setReady(true, second);
        pods.awaitBudget(2, 0);

        pods.assertEvicted(first);
    }

    @Test
    void anUnreadySingleNodeDoesNotBlockTheDrainOfItsMachine() throws IOException {
        Map<String, String> manifests = Map.of(
                "kv-node-0", example("kubernetes.yaml"),
                "my-node-0", Tutorial.files(KubernetesTutorialTest.PAGE).get("my-node.yaml"));

        manifests.forEach((pod, manifest) -> {
            Pods pods = apply(manifest);
            pods.setReady(false, pod);

            pods.assertEvicted(pod);
        });
    }

    @Test
    void aTemplateThatAllowsMorePrivilegesGetsNoPod() throws IOException {
        String kubectl = inRestrictedNamespace();
        String manifest = Tutorial.files(KubernetesTutorialTest.PAGE).get("my-node.yaml");

        cluster.kubectl(kubectl + "apply -f -", manifest.replace("Escalation: false", "Escalation: true"));

        await().untilAsserted(() -> assertThat(cluster.kubectl(kubectl + "get events"))
                .contains("is forbidden: violates PodSecurity \"restricted:latest\": allowPrivilegeEscalation"));
        assertThat(cluster.kubectl(kubectl + "get pods -o name")).isEmpty();
    }

    @Test
    void theCommandsOfTheTutorialCreateItsSecretsReplaceItsClaimAndStartACopy() throws IOException {
        String kubectl = inRestrictedNamespace();
        for (Map.Entry<String, String> file :
                Tutorial.files(KubernetesTutorialTest.PAGE).entrySet()) {
            Files.writeString(directory.resolve(Path.of(file.getKey()).getFileName()), file.getValue());
        }
        PageCommands shell = PageCommands.of(KubernetesTutorialTest.PAGE, directory);
        shell.follow(Deployment.KEYS_STEP);
        shell.run(Deployment.copyCommand());
        List<String> claims = new ArrayList<>();

        for (String line : Files.readAllLines(ProjectFiles.file(KubernetesTutorialTest.PAGE))) {
            if (line.startsWith("kubectl rollout status")) { // Without a kubelet, it would wait forever.
                await().untilAsserted(() -> cluster.kubectl(kubectl + "get pod my-node-0"));
                claims.add(cluster.kubectl(kubectl + "get pvc -o jsonpath={.items[*].metadata.uid}"));
            } else if (line.startsWith("kubectl -n staging rollout status")) {
                await().untilAsserted(() -> assertThat(cluster.kubectl("-n staging get pod my-node-0 -o yaml"))
                        .contains("- s3://my-bucket/default/$(POD_NAME)\n", "- default.$(POD_NAME)\n"));
            } else if (line.equals("kubectl create namespace staging")) {
                cluster.kubectl("create namespace staging");
                cluster.kubectl("label namespace staging pod-security.kubernetes.io/enforce=restricted");
            } else if (line.startsWith("kubectl ") && !line.contains("port-forward")) {
                // A namespace in the line comes later, and so wins.
                cluster.kubectl(kubectl + line.substring("kubectl ".length()));
            }
        }

        assertThat(claims).hasSize(2).doesNotHaveDuplicates().doesNotContain("");
        assertThat(cluster.kubectl(kubectl + "describe secret my-node-keys")).contains("prometheus.token:");
        assertThat(cluster.kubectl(kubectl + "describe secret my-node-s3")).contains("AWS_SECRET_ACCESS_KEY:");
        assertThat(cluster.kubectl("-n staging get secrets,pvc -o name"))
                .contains("my-node-keys", "my-node-s3", "disk-my-node-0");
    }

    private static String example(String file) throws IOException {
        return Files.readString(ProjectFiles.file("examples/deploy/" + file));
    }

    private static Pods apply(String manifest) {
        String kubectl = inRestrictedNamespace();
        cluster.kubectl(kubectl + "apply -f -", manifest);
        return new Pods(cluster, kubectl.substring(kubectl.indexOf('=') + 1).strip());
    }

    /** Creates a namespace, and returns the option that selects it. */
    private static String inRestrictedNamespace() {
        String name = cluster.kubectl("create -f - -o jsonpath={.metadata.name}", """
                apiVersion: v1
                kind: Namespace
                metadata:
                  generateName: restricted-
                  labels: {pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/warn: restricted}
                """);
        return "--namespace=" + name + " ";
    }

    /** Returns the manifests among the files of this module and the blocks of the manual. */
    static List<Named<String>> manifests() throws IOException {
        List<Named<String>> found = new ArrayList<>();
        try (Stream<Path> examples = Files.list(ProjectFiles.file("examples/deploy"));
                Stream<Path> manual = Files.walk(ProjectFiles.file("docs"))) {
            for (Path file : Stream.concat(examples, manual).sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(".yaml")) {
                    found.add(Named.of(name, Files.readString(file)));
                } else if (name.endsWith(".md")) {
                    YAML_BLOCK
                            .matcher(Files.readString(file))
                            .results()
                            .forEach(block -> found.add(Named.of(name, block.group(1))));
                }
            }
        }
        found.removeIf(text -> !text.getPayload().contains("apiVersion:"));
        assertThat(found)
                .map(Named::getName)
                .contains("kubernetes.md", "kubernetes.yaml", "agent-kafka.yaml", "agent-zookeeper.yaml");
        return found;
    }
}
