package dev.outrigger.example.raft;

import dev.outrigger.example.raft.engine.MemberAddress;

/** The message that the process prints when its nodes have started: their addresses, and commands to try first. */
final class StartupMessage {

    private StartupMessage() {}

    static String of(Options options) {
        StringBuilder text = new StringBuilder();
        options.localNodes().forEach(node -> text.append(nodeLine(node, options)));
        MemberAddress first = options.localNodes().get(0);
        MemberAddress last = options.localNodes().get(options.localNodes().size() - 1);
        return """
                raft-kv serves. Its data is in %1$s

                %2$s
                Any node serves any key:
                  redis-cli -p %3$s set greeting hello
                  redis-cli -p %4$s get greeting
                  curl -s %5$s/cluster/members
                  curl -s '%5$s/cluster/shards?type=kv'
                  curl -s %5$s/cluster/restart-safety
                %6$s
                %7$sCtrl-C stops it.
                """.formatted(
                        options.data().toAbsolutePath().normalize(),
                        text,
                        first.respPort(),
                        last.respPort(),
                        url(first, options),
                        accessHint(options),
                        options.backups()
                                .sameDiskWarning(options.data(), options.settings())
                                .map(warning -> "Warning: " + warning + "\n\n")
                                .orElse(""));
    }

    private static String nodeLine(MemberAddress node, Options options) {
        return "  %-4s RESP %s:%s   sidecar %s\n"
                .formatted(node.id(), node.host(), node.respPort(), url(node, options));
    }

    private static String accessHint(Options options) {
        return options.access().requiresAuthentication()
                ? "All routes but the probes need a token: -H \"Authorization: Bearer $TOKEN\"\n"
                : "Callers need no token; --token or --token-file requires one.\n";
    }

    private static String url(MemberAddress node, Options options) {
        return (options.access().isTls() ? "https://" : "http://") + node.host() + ":" + node.opsPort();
    }
}
