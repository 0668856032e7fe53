package dev.outrigger.example.kv;

import static java.util.stream.Collectors.joining;

import java.net.InetSocketAddress;

/** The message that the node prints when it has started: its addresses, and commands to try first. */
final class StartupMessage {

    private StartupMessage() {}

    static String of(RunningNode node) {
        return """
                kv-node serves. Its data is in %1$s

                  RESP     %5$s
                             redis-cli -p %2$s set greeting hello
                             redis-benchmark -p %2$s -t ping,set,get -q
                  sidecar  %3$s
                             curl -s %3$s/health
                             curl -s %3$s/ready
                             curl -s %3$s/metrics
                %4$s
                %6$sCtrl-C stops it.
                """.formatted(
                        node.data(),
                        node.respAddress().getPort(),
                        url(node.opsAddress(), node.tls()),
                        accessHint(node),
                        hostAndPort(node.respAddress()),
                        node.warnings().stream()
                                .map(text -> "Warning: " + text + "\n\n")
                                .collect(joining()));
    }

    private static String accessHint(RunningNode node) {
        if (!node.authenticated()) {
            return """
                             callers need no token; --token or --token-file requires one
                """;
        }
        return """
                             all routes but the probes need a token: -H "Authorization: Bearer $TOKEN"
                """;
    }

    private static String url(InetSocketAddress address, boolean tls) {
        return (tls ? "https://" : "http://") + hostAndPort(address);
    }

    private static String hostAndPort(InetSocketAddress address) {
        boolean everywhere = address.getAddress().isAnyLocalAddress();
        String host = everywhere ? "127.0.0.1" : address.getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }
}
