package dev.outrigger.ops;

import dev.outrigger.http.Method;
import dev.outrigger.http.Route;

/** A route of the sidecar that is disabled by default, and responds with 404 until the host enables it. */
public enum OptionalRoute {

    /** {@code POST /cluster/leave}: removes this node from the cluster. Needs a cluster whose provider implements {@code leave}. */
    CLUSTER_LEAVE(Method.POST, "/cluster/leave", "Takes this node out of the cluster", true),

    /** {@code POST /cluster/down}: declares another member dead. Needs a cluster whose provider implements {@code down}. */
    CLUSTER_DOWN(Method.POST, "/cluster/down", "Declares another member dead", true),

    /**
     * {@code GET /admin/threads}: the threads of the process with their stacks. A node with a run file also gets
     * {@code GET /admin/evidence}, which has the threads of earlier processes that hung.
     */
    ADMIN_THREADS(Method.GET, "/admin/threads", "The threads of the process, deadlocks first", false),

    /** {@code GET /admin/transitions}: the last status changes. */
    ADMIN_TRANSITIONS(Method.GET, "/admin/transitions", "The latest changes of health, with their causes", false),

    /**
     * {@code POST /admin/jfr}: a recording of the whole process by Java's Flight Recorder. With {@code gc_roots}, it pauses the
     * process to find what holds the old objects.
     */
    ADMIN_JFR(
            Method.POST,
            "/admin/jfr",
            "Records the process with Java Flight Recorder; a search for GC roots pauses it",
            false),

    /** {@code POST /admin/histogram}: the classes that fill the heap. Counting them pauses the process. */
    ADMIN_HISTOGRAM(
            Method.POST, "/admin/histogram", "Pauses the process, and returns the classes that fill its heap", false),

    /**
     * {@code POST /admin/loggers}: changes the level of a logger for a time, in Logback, Log4j 2 or {@code java.util.logging}.
     * {@code GET} lists the levels, and {@code DELETE} ends a change.
     */
    ADMIN_LOGGERS(Method.POST, "/admin/loggers", "Changes the level of a logger for a time", false),

    /**
     * {@code POST /admin/maintenance}: marks this node as not ready, until a {@code DELETE} or the end of the process. Clients that do
     * not follow the probes are not affected. {@code GET} tells the state.
     * The node gets the gate {@code maintenance}, which affects neither liveness nor {@code /startup}.
     */
    ADMIN_MAINTENANCE(Method.POST, "/admin/maintenance", "Marks this node as not ready, for a maintenance", false);

    private final Method method;
    private final String path;
    private final String summary;
    private final boolean needsCluster;

    OptionalRoute(Method method, String path, String summary, boolean needsCluster) {
        this.method = method;
        this.path = path;
        this.summary = summary;
        this.needsCluster = needsCluster;
    }

    /** Tells whether the route exists only if the node is part of a cluster. */
    public boolean needsCluster() {
        return needsCluster;
    }

    /** Returns a builder of the route, without a handler. It describes the route also while it is disabled. */
    public Route.Builder draft() {
        Route.Builder draft = method == Method.GET ? Route.get(path) : Route.writing(method, path);
        return draft.summary(summary);
    }
}
