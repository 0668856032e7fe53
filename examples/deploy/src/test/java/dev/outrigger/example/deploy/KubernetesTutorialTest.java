package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.Running;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs neither Docker nor Kubernetes. It starts the command of the image itself, and sends the requests that the manifests describe. */
@Tag("slow")
class KubernetesTutorialTest {

    static final String PAGE = "docs/tutorials/kubernetes.md";

    /** Stands for 0.0.0.0. The program listens here only if the variable of the manifest has an effect. */
    private static final String POD_ADDRESS = "127.0.0.2";

    private final int port = FreePorts.next();
    private StatefulSet pods;
    private Container container;
    private Service service;
    private ServiceMonitor monitor;

    @BeforeEach
    void readManifests() throws IOException {
        List<HasMetadata> manifests = Manifests.parse(Tutorial.files(PAGE).get("my-node.yaml"));
        pods = (StatefulSet) manifests.get(0);
        container = pods.getSpec().getTemplate().getSpec().getContainers().get(0);
        service = (Service) manifests.get(1);
        monitor = (ServiceMonitor) manifests.get(2);
    }

    @Test
    void labelsAndPortsLeadFromPrometheusAndTheKubeletToTheProgram() throws IOException {
        ContainerPort ops = container.getPorts().get(0);

        assertThat(monitor.getSpec().getSelector().getMatchLabels())
                .isEqualTo(service.getMetadata().getLabels());
        assertThat(pods.getSpec().getTemplate().getMetadata().getLabels())
                .isEqualTo(service.getSpec().getSelector())
                .isEqualTo(pods.getSpec().getSelector().getMatchLabels());
        assertThat(service.getSpec().getPorts()).singleElement().satisfies(served -> {
            assertThat(served.getName())
                    .isEqualTo(monitor.getSpec().getEndpoints().get(0).getPort());
            assertThat(served.getPort()).isEqualTo(ops.getContainerPort());
        });
        assertThat(probes())
                .map(probe -> probe.getHttpGet().getPort().getStrVal())
                .containsOnly(ops.getName());
        assertThat(Tutorial.files(PAGE).get("src/main/java/MyNode.java"))
                .contains(".listen(\"127.0.0.1\", " + ops.getContainerPort() + ")");
    }

    @Test
    void theProgramAnswersTheProbesOfTheManifestUntilItHasDrained(@TempDir Path directory) throws IOException {
        try (Tutorial tutorial = Tutorial.begin(PAGE, directory)) {
            // The example of the README needs the same dependencies, so this build compiles it too.
            Files.writeString(
                    directory.resolve("src/main/java/Operations.java"),
                    PageExample.blocks("README.md").get(0));
            tutorial.followAllSteps();

            try (Running pod = startContainer(tutorial)) {
                await().untilAsserted(() -> assertThat(probes()).allMatch(probe -> answers(probe, 200)));
                assertThat(get(monitor.getSpec().getEndpoints().get(0).getPath()))
                        .contains("\norders_placed_total 1", "\njvm_memory_used_bytes{", "\noutrigger_ready 1");

                pod.terminate();
                await().until(() -> answers(container.getReadinessProbe(), 503));
                assertThat(answers(container.getLivenessProbe(), 200)).isTrue();
                pod.awaitEnd();
                assertThat(pod.output()).contains("Stop your engine here.");
            }
        }
    }

    private Running startContainer(Tutorial tutorial) throws IOException {
        Path image = Files.createDirectory(tutorial.directory().resolve("image"));
        List<String> command = new ArrayList<>(List.of("env", "--chdir=" + image, "OUTRIGGER_PORT=" + port));
        container
                .getEnv()
                .forEach(variable -> command.add(
                        variable.getName() + "=" + variable.getValue().replace("0.0.0.0", POD_ADDRESS)));
        for (String line : Files.readAllLines(tutorial.directory().resolve("Dockerfile"))) {
            String[] instruction = line.split(" ", 2);
            if (instruction[0].equals("COPY")) {
                tutorial.shell().run("cp -R " + instruction[1].replace(" ", " image/"));
            } else if (instruction[0].equals("ENTRYPOINT")) {
                command.addAll(List.of(Manifests.YAML.readValue(instruction[1], String[].class)));
            }
        }
        return Running.start(image, "pod", command);
    }

    private List<Probe> probes() {
        return List.of(container.getStartupProbe(), container.getLivenessProbe(), container.getReadinessProbe());
    }

    private boolean answers(Probe probe, int status) {
        return get(probe.getHttpGet().getPath()).startsWith("HTTP/1.1 " + status);
    }

    private String get(String path) {
        return Running.toEnd(List.of("curl", "-si", "--noproxy", "*", "http://" + POD_ADDRESS + ":" + port + path), "")
                .output();
    }
}
