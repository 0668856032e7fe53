package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Lane;

/** The worker pools of the lanes. Each lane has its own threads, so that one cannot block another. */
public final class WorkerPools {

    static final int THREADS = 2;
    static final int MAX_QUEUED = 64;

    private final BoundedLane scrape = new BoundedLane("scrape", THREADS, MAX_QUEUED);
    private final BoundedLane ops = new BoundedLane("ops", THREADS, MAX_QUEUED);

    /** Never calls the host, so the status page also loads while the lanes hang. */
    private final BoundedLane load;

    /** Each connection can wait for one handler to load. */
    public WorkerPools(int maxConnections) {
        this.load = new BoundedLane("load", 1, maxConnections);
    }

    /** Returns the pool of a lane; {@link Lane#LOOP} has none. */
    public BoundedLane of(Lane lane) {
        return switch (lane) {
            case SCRAPE -> scrape;
            case OPS -> ops;
            case LOOP -> throw new IllegalArgumentException("lane: LOOP (expected: a lane with its own threads)");
        };
    }

    /** Returns the pool that loads handlers for the event loop. */
    BoundedLane loader() {
        return load;
    }

    /** Returns whether the caller is a thread of a lane, for example in a handler. */
    public boolean isCalledOnWorker() {
        return scrape.isCalledOnWorker() || ops.isCalledOnWorker();
    }

    public void close() {
        scrape.close();
        ops.close();
        load.close();
    }
}
