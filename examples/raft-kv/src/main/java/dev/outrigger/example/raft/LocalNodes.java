package dev.outrigger.example.raft;

import java.io.IOException;
import java.util.List;

/** The nodes that run in this process. Started once and closed once, by any thread. */
final class LocalNodes implements AutoCloseable {

    private final List<RaftNode> nodes;

    /** Creates the nodes. {@link #start} starts them. */
    LocalNodes(Options options) {
        this.nodes = options.localNodes().stream()
                .map(self -> new RaftNode(self, options))
                .toList();
    }

    /**
     * Starts the nodes one after another. All listen first, since each waits for an answer of the others. None waits for a leader.
     *
     * @throws IOException as {@link RaftNode#listen} and {@link RaftNode#start} do; the caller still has to close the nodes
     */
    void start() throws IOException {
        for (RaftNode node : nodes) {
            node.listen();
        }
        for (RaftNode node : nodes) {
            node.start();
        }
    }

    /** Closes all nodes at the same time, so that their drain delays do not add up, and waits for them. */
    @Override
    public void close() {
        List<Thread> closers = nodes.stream().map(LocalNodes::closingThread).toList();
        closers.forEach(Thread::start);
        closers.forEach(LocalNodes::join);
    }

    private static Thread closingThread(RaftNode node) {
        Thread closer = new Thread(node::close, "raft-closer");
        closer.setDaemon(true);
        return closer;
    }

    private static void join(Thread closer) {
        try {
            closer.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // do not wait for the other nodes either
        }
    }
}
