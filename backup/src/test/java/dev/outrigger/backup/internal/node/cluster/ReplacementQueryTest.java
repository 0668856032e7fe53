package dev.outrigger.backup.internal.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.operation.replacement.NewClusterQuery.Answers;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.PeerCredentials;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The name of each other member tells how it answers. */
class ReplacementQueryTest {

    private static final String NEW = "{\"state\":{\"format_version\":1,\"since\":\"2026-01-01T00:00:00Z\"}}";
    private static final String ESTABLISHED = "{\"state\":null}";

    @Test
    void newMembersDecideWithoutASilentOne() {
        Answers answers = ask("new", "silent");

        assertThat(answers.states()).hasSize(1);
        assertThat(answers.unknown()).isFalse();
    }

    /** Otherwise two members that join during an upgrade would take the cluster for new, and replace its lineage. */
    @Test
    void newMembersDoNotDecideWithoutOneOfAnotherVersion() {
        Answers answers = ask("new", "another-version");

        assertThat(answers.established()).isFalse();
        assertThat(answers.unknown()).isTrue();
    }

    @Test
    void oneEstablishedMemberOfTheSameVersionDecides() {
        assertThat(ask("another-version", "established")).isEqualTo(new Answers(true, List.of(), false));
    }

    private static Answers ask(String... members) {
        PeerClient client = (sidecar, path, body) -> switch (sidecar.getHost()) {
            case "new" -> answer(NEW, Optional.of(MemberProtocol.VERSION));
            case "established" -> answer(ESTABLISHED, Optional.of(MemberProtocol.VERSION));
            case "another-version" -> answer(ESTABLISHED, Optional.empty());
            default -> throw new ConnectException("nobody listens");
        };
        Placement placement = new Placement(
                new NodeAddress("self"),
                Arrays.stream(members)
                        .collect(Collectors.toMap(NodeAddress::new, member -> URI.create("http://" + member))));
        PeerAccess peers = PeerAccess.of(PeerCredentials.none());
        return new ReplacementQuery(
                        new ClusterContext(placement, peers, client, Duration.ZERO, InstantSource.system(), false))
                .states();
    }

    private static PeerClient.Response answer(String json, Optional<String> version) {
        return new PeerClient.Response(200, json.getBytes(UTF_8), version);
    }

    private record Placement(NodeAddress self, Map<NodeAddress, URI> members) implements ShardPlacement {

        @Override
        public List<TableName> tables() {
            return List.of();
        }

        @Override
        public Set<Integer> shards(TableName table) {
            return Set.of();
        }

        @Override
        public Optional<NodeAddress> leader(TableName table, int shard) {
            return Optional.empty();
        }

        @Override
        public Set<NodeAddress> replicas(TableName table, int shard) {
            return Set.of();
        }
    }
}
