package dev.outrigger.example.raft;

import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.kv.store.StoreException.Reason;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;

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
     * Starts the nodes at the same time, since each may wait for the start of another. All listen first. None waits for a leader.
     *
     * @throws IOException as {@link RaftNode#listen} and {@link RaftNode#start} do, for the first node that fails. The caller still has to
     *     close the nodes, which ends the start of the others
     */
    void start() throws IOException {
        for (RaftNode node : nodes) {
            node.listen();
        }
        CompletionService<RaftNode> starts = new ExecutorCompletionService<>(
                start -> daemon(start, "raft-starter").start());
        for (RaftNode node : nodes) {
            starts.submit(() -> {
                node.start();
                return node;
            });
        }
        for (int ended = 0; ended < nodes.size(); ended++) {
            awaitNext(starts);
        }
    }

    private static void awaitNext(CompletionService<RaftNode> starts) throws IOException {
        try {
            starts.take().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(Reason.CLOSED, "the start was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        }
    }

    /** Closes all nodes at the same time, so that their drain delays do not add up, and waits for them. */
    @Override
    public void close() {
        List<Thread> closers =
                nodes.stream().map(node -> daemon(node::close, "raft-closer")).toList();
        closers.forEach(Thread::start);
        closers.forEach(LocalNodes::join);
    }

    private static Thread daemon(Runnable work, String name) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    private static void join(Thread closer) {
        try {
            closer.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // do not wait for the other nodes either
        }
    }
}
