package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.Running;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.openshift.api.model.monitoring.v1.Endpoint;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs neither Docker nor Kubernetes. It starts the commands of the containers itself, and sends the requests that the manifests describe. */
@Tag("slow")
class KubernetesTutorialTest {

    static final String PAGE = "docs/tutorials/kubernetes.md";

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
    void thePodAnswersItsProbesAndItsNoteReachesANewVolumeAndACopy(@TempDir Path directory) throws IOException {
        try (Deployment deployment = Deployment.begin(directory)) {
            PageCommands shell = deployment.tutorial().shell();
            shell.follow("3. Try it");
            deployment.prepare();

            try (PodProcesses pod = deployment.pod(0)) {
                Running node = pod.start();
                assertThat(probes()).map(pod::status).containsOnly(200);
                assertThatMetricsNeedTheToken(pod);
                assertThat(pod.get("/admin/threads", "operator.token")).contains("outrigger-run-file");
                assertThat(pod.status("/admin/evidence")).isEqualTo(401);
                shell.set("NODE", pod.url());
                shell.set("no_proxy", "*");
                shell.follow("7. Make a backup");

                node.terminate();
                await().until(() -> pod.status(container.getReadinessProbe()) == 503);
                assertThat(pod.status(container.getLivenessProbe())).isEqualTo(200);
                node.awaitEnd();
                assertThat(PodFiles.checksums(pod.files().data()))
                        .as("a closed database")
                        .containsOnlyKeys("notes.db");

                pod.loseVolume();
                pod.start();
                shell.follow("8. Delete the volume");
            }
            shell.run(Deployment.copyCommand());
            try (PodProcesses copy = deployment.pod("staging", Deployment.MANIFEST_OF_COPY, 0)) {
                copy.start();
                shell.set("NODE", copy.url());
                shell.follow("9. Copy the data to another namespace");
            }
            assertThat(shell.remaining()).isEmpty();
        }
    }

    private void assertThatMetricsNeedTheToken(PodProcesses pod) throws IOException {
        Endpoint scraped = monitor.getSpec().getEndpoints().get(0);
        SecretKeySelector token = scraped.getAuthorization().getCredentials();

        assertThat(token.getName())
                .isEqualTo(pods.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getVolumes()
                        .get(0)
                        .getSecret()
                        .getSecretName());
        assertThat(pod.get(scraped.getPath(), token.getKey()))
                .contains("\njvm_memory_used_bytes{", "\noutrigger_ready 1");
        assertThat(pod.status(scraped.getPath())).isEqualTo(401);
    }

    private List<Probe> probes() {
        return List.of(container.getStartupProbe(), container.getLivenessProbe(), container.getReadinessProbe());
    }
}
