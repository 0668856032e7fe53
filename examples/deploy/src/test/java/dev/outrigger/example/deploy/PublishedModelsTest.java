package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TypeRegistry;
import com.google.protobuf.util.JsonFormat;
import io.envoyproxy.envoy.config.bootstrap.v3.Bootstrap;
import io.envoyproxy.envoy.config.core.v3.HealthCheck;
import io.envoyproxy.envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The files for Kubernetes and Envoy have only fields that the published models know. */
class PublishedModelsTest {

    @Test
    void kubernetesKnowsEachField() throws IOException {
        assertThat(read("kubernetes.yaml"))
                .map(HasMetadata::getKind)
                .containsExactly("StatefulSet", "Service", "NetworkPolicy", "ServiceMonitor");
    }

    @Test
    void membersWithTheAgentCanFormAQuorumBeforeTheyAreReady() throws IOException {
        for (String file : List.of("agent-kafka.yaml", "agent-zookeeper.yaml")) {
            List<HasMetadata> objects = read(file);
            StatefulSet members = (StatefulSet) objects.get(0);
            Service service = (Service) objects.get(1);

            assertThat(members.getSpec().getPodManagementPolicy()).isEqualTo("Parallel");
            assertThat(members.getSpec().getServiceName())
                    .isEqualTo(service.getMetadata().getName());
            assertThat(service.getSpec().getPublishNotReadyAddresses()).isTrue();
        }
    }

    @Test
    void kubernetesKnowsEachFieldOfTheTutorial() throws IOException {
        assertThat(Manifests.parse(Tutorial.files(KubernetesTutorialTest.PAGE).get("my-node.yaml")))
                .map(HasMetadata::getKind)
                .containsExactly("StatefulSet", "Service", "ServiceMonitor");
    }

    private static List<HasMetadata> read(String file) throws IOException {
        return Manifests.parse(Files.readString(Path.of(file)));
    }

    @Test
    void anUnknownFieldWouldBeAnError() {
        assertThatThrownBy(() -> Manifests.YAML.readValue("spec: {replica: 1}", StatefulSet.class))
                .hasMessageContaining("replica");
    }

    @Test
    void envoyKnowsEachField() throws IOException {
        assertThat(envoy().getClusters(0).getHealthChecksCount()).isEqualTo(1);
    }

    /** Without the field, Envoy checks once a minute until the first client connects. */
    @Test
    void envoyChecksAsOftenBeforeTheFirstTrafficAsAfterIt() throws IOException {
        HealthCheck check = envoy().getClusters(0).getHealthChecks(0);

        assertThat(check.getNoTrafficInterval()).isEqualTo(check.getInterval());
    }

    private Bootstrap.StaticResources envoy() throws IOException {
        TypeRegistry types =
                TypeRegistry.newBuilder().add(TcpProxy.getDescriptor()).build();
        Bootstrap.Builder bootstrap = Bootstrap.newBuilder();

        JsonFormat.parser()
                .usingTypeRegistry(types)
                .merge(Manifests.YAML.readTree(Path.of("envoy.yaml").toFile()).toString(), bootstrap);
        return bootstrap.getStaticResources();
    }
}
