package dev.outrigger.internal.http;

import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.runtime.LogText;
import java.util.Optional;

/**
 * Identifies a request and its client. Immutable.
 *
 * @param trace the trace of the request, if it has one
 * @param principal the authenticated name of the client
 */
public record CallerInfo(String requestId, Optional<TraceParent> trace, String address, Optional<String> principal) {

    LogEntry addTo(LogEntry event) {
        event.with("request_id", requestId);
        if (trace.isPresent()) {
            event.with("trace_id", trace.get().traceId())
                    .with("span_id", trace.get().spanId());
        }
        event.with("client", address);
        return principal.isPresent() ? event.with("principal", LogText.sanitize(principal.get())) : event;
    }
}
