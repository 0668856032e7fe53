package dev.outrigger.example.raft.engine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The main class of a process that runs one node. The arguments are {@code DIRECTORY SELF ID:PORT…}. Prints {@code listening}, and exits at
 * the end of its standard input.
 */
final class KilledMember {

    private KilledMember() {}

    public static void main(String[] arguments) throws Exception {
        List<MemberAddress> members = new ArrayList<>();
        for (String member : List.of(arguments).subList(2, arguments.length)) {
            String[] parts = member.split(":", 2);
            members.add(new MemberAddress(parts[0], "127.0.0.1", Integer.parseInt(parts[1]), 1, 1));
        }
        MemberAddress self = members.stream()
                .filter(member -> member.id().equals(arguments[1]))
                .findFirst()
                .orElseThrow();
        try (RaftEngine engine = new RaftEngine(RaftEngineSettings.builder(self, members, Path.of(arguments[0]))
                .shards(2)
                .snapshotThreshold(300)
                .segmentBytes(64 << 10)
                .build())) {
            engine.listen();
            System.out.println("listening");
            engine.start();
            while (System.in.read() >= 0) {
                // until the test process ends
            }
        }
    }
}
