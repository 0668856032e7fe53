import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.cluster.UniqueAddress;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.secrets.SecretValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code sidecars} maps every member, including this one, to its sidecar's URL, such as http://10.0.0.1:8080. */
record FixedCluster(String self, Map<String, String> sidecars, Predicate<String> isAlive) implements ClusterProvider {

    static OpsSidecar start(String self, String address, int port, String token, Map<String, String> sidecars, Predicate<String> isAlive) {
        return OpsSidecar.builder(self)
                .listen(address, port)
                .cluster(new FixedCluster(self, sidecars, isAlive))
                .auth(BearerAuth.of("member", token, Permission.READ))
                .peerCredentials(PeerCredentials.ofToken(() -> SecretValue.of(token)))
                .start();
    }

    @Override
    public ClusterState state() {
        List<Member> members = sidecars.keySet().stream().map(this::member).toList();
        return new ClusterState(UniqueAddress.of(self, 0), Optional.empty(), members); // or Optional.of(new NodeAddress(leader))
    }

    private Member member(String name) {
        return Member.of(name, 0, isAlive.test(name) ? MemberStatus.UP : MemberStatus.UNREACHABLE).opsUrl(sidecars.get(name));
    }
}
