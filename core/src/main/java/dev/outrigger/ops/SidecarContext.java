package dev.outrigger.ops;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.health.Lifecycle;
import java.util.Optional;

/**
 * The sidecar as an {@link Extension} sees it, after all settings are known. The host does not implement it.
 *
 * <p>Safe for use by any thread until the sidecar is closed. The settings never change.
 */
public interface SidecarContext {

    /** Returns the name of the node in responses. */
    String nodeId();

    /** Returns the version of the host's product; {@code unknown} if the host has not set it. */
    String version();

    /** Returns the prefix that clients put before the path of each route, such as {@code /ops}; empty by default. */
    String pathPrefix();

    /** Returns the path prefix of the admin API: {@code /api/v1} unless the host has changed it. May be empty. */
    String adminPrefix();

    /** Returns the prefix of the sidecar's metric names: {@code outrigger} unless the host has changed it. */
    String metricsPrefix();

    /** Returns the current lifecycle state of the node. One volatile read. */
    Lifecycle lifecycle();

    /** Returns the provider of the cluster, if the node is part of one. */
    Optional<ClusterProvider> cluster();

    /** Returns the audit log for background work that a request has started. */
    AuditLog audit();

    /** Returns the event loop, to run timers of responses that complete later. Tasks on it must not block. */
    EventLoopScheduler loop();

    /** Returns the executor for work that follows a step on the event loop. Bounded, and shared by all routes. */
    LaneExecutor lane();

    /** Tells whether the node is draining or closed. It should start no new work then. */
    default boolean isDraining() {
        return switch (lifecycle()) {
            case STARTING, RUNNING -> false;
            case DRAINING, CLOSED -> true;
        };
    }

    /**
     * Returns a path of the admin API as a client sends it, for the header {@code Location}.
     *
     * @param path the path below the admin API, starting with a slash
     */
    default String adminPath(String path) {
        return pathPrefix() + adminPrefix() + path;
    }
}
