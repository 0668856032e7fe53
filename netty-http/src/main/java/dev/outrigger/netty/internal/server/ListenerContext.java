package dev.outrigger.netty.internal.server;

import dev.outrigger.netty.internal.http1.HttpLimits;
import dev.outrigger.netty.internal.http1.RequestIds;

/**
 * The objects that all connections to one address of a server share.
 *
 * @param limits the time and size limits for clients
 * @param auditBacklog the audit events that wait for room in the log
 * @param unreadBodies the large responses that wait for clients
 * @param dispatcher finds and calls the handlers
 * @param workerPools the threads for handlers that may block
 * @param clock the clock of the event loop
 * @param requestIds generates ids for requests that have none
 * @param warnings logs errors of clients
 * @param requestRecorder records requests in metrics and logs
 */
public record ListenerContext(
        HttpLimits limits,
        ConnectionRegistry connections,
        AuditBacklog auditBacklog,
        UnsentResponseLimit unreadBodies,
        Dispatcher dispatcher,
        WorkerPools workerPools,
        CachedClock clock,
        RequestIds requestIds,
        RateLimitedWarnings warnings,
        RequestRecorder requestRecorder) {}
