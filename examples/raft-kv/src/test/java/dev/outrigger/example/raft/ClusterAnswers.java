package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the sidecars of a cluster answer about its members and shards. */
final class ClusterAnswers {

    private static final Pattern SHARDS = Pattern.compile("\"shards\":\\[([0-9,]*)\\]");

    private final ClusterProcesses cluster;

    ClusterAnswers(ClusterProcesses cluster) {
        this.cluster = cluster;
    }

    /** Waits until the first node knows a leader, and returns it. */
    String awaitLeader() {
        await("a leader").until(() -> !cluster.leader("n1").isEmpty());
        return cluster.leader("n1");
    }

    /** Waits until a node may be restarted. */
    void awaitSafe(String node) {
        await(node)
                .untilAsserted(
                        () -> assertThat(get(node, "/cluster/restart-safety")).contains("\"safe\":true"));
    }

    String get(String node, String path) {
        return Http.get(cluster.ops(node), path).body();
    }

    /** Returns the members as a node lists them. The random numbers in it are replaced by 1. */
    String members(String node) {
        return get(node, "/cluster/members").replaceAll("\"uid\":[0-9-]+", "\"uid\":1");
    }

    /** Returns how a node lists one member. */
    String member(String name, String status, String asked) {
        String version = name.equals(asked) ? "\"development\"" : "null";
        return "{\"address\":\"" + name + "\",\"status\":\"" + status
                + "\",\"roles\":[\"data\"],\"uniqueAddress\":{\"address\":\""
                + name + "\",\"uid\":1},\"version\":" + version + ",\"ops_url\":\"http://127.0.0.1:" + cluster.ops(name)
                + "\"}";
    }

    /** Returns the shards that have a leader, as a node sees it. */
    List<String> shards(String node) {
        List<String> shards = new ArrayList<>();
        for (Matcher found = SHARDS.matcher(get(node, "/cluster/shards?type=kv")); found.find(); ) {
            Stream.of(found.group(1).split(",")).filter(id -> !id.isEmpty()).forEach(shards::add);
        }
        return shards;
    }
}
