package dev.outrigger.ops;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.runtime.LogQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Records the progress of background work that a request has started. The requests themselves are recorded elsewhere.
 * Called on any thread except an event loop.
 */
@FunctionalInterface
public interface AuditLog {

    /**
     * Records one event.
     *
     * @param operation the name of the operation, such as {@code cluster.leave}
     * @param outcome {@code begun}, {@code done} or {@code failed}
     * @param detail a message for operators; must not contain a secret
     */
    void log(String operation, String outcome, String detail);

    /**
     * Returns an audit log that writes each event with key-value pairs to the logger {@code outrigger.audit}, on the thread
     * {@code outrigger-log}. It drops no event. While the queue of that thread is full, each call waits up to 100 ms.
     */
    static AuditLog toLogger() {
        return (operation, outcome, detail) -> {
            Future<?> accepted = LogQueue.addAudit(() -> LogEntry.info(Log.of("outrigger.audit"))
                    .with("operation", operation)
                    .with("outcome", outcome)
                    .with("detail", detail)
                    .log(operation + " " + outcome + ": " + detail));
            try {
                accepted.get(100, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException e) {
                // The event stays in the queue. The wait only keeps a busy caller from filling the heap.
            }
        };
    }
}
