package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.ops.OptionalRoute;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A provider needs {@code leave} and {@code down} only for the routes that call them. */
final class OptionalClusterMethodsTest {

    private static final ClusterState ALONE = ClusterState.standalone(Member.of("n1:2552", 1, MemberStatus.UP));

    private interface Leaving extends ClusterProvider {

        @Override
        default void leave() {}
    }

    private static OpsSidecarBuilder builder(ClusterProvider provider) {
        return OpsSidecar.builder("n1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .cluster(provider);
    }

    @Test
    void aLambdaIsAProviderAndItsNodeCannotBeToldToLeave() {
        try (OpsSidecar sidecar = builder(() -> ALONE).start()) {
            await().until(sidecar::isReady);

            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").statusCode())
                    .isEqualTo(404);
            assertThat(sidecar.isReady()).isTrue();
        }
    }

    @Test
    void theRouteForLeavingIsRefusedWithoutItsMethod() {
        assertThatIllegalArgumentException()
                .isThrownBy(builder(() -> ALONE).enable(OptionalRoute.CLUSTER_LEAVE)::start)
                .withMessage("The route CLUSTER_LEAVE calls ClusterProvider.leave, which the provider does not"
                        + " implement. Override that method, or do not enable the route.");
    }

    @Test
    void anInheritedMethodServesItsOwnRouteOnly() {
        Leaving provider = () -> ALONE;

        builder(provider).enable(OptionalRoute.CLUSTER_LEAVE).start().close();

        assertThatIllegalArgumentException()
                .isThrownBy(builder(provider).enable(OptionalRoute.CLUSTER_DOWN)::start)
                .withMessageStartingWith("The route CLUSTER_DOWN calls ClusterProvider.down, which");
    }

    @Test
    void theDefaultsNeverPretendToHaveWorked() {
        ClusterProvider provider = () -> ALONE;

        assertThatThrownBy(provider::leave).hasMessageContaining("does not implement leave()");
        assertThatThrownBy(() -> provider.down(new NodeAddress("n2:2552")))
                .hasMessageContaining("does not implement down(address)");
    }
}
