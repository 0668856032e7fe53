package dev.outrigger.internal.probe;

import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.Response;
import dev.outrigger.ops.EventLoopScheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The requests that wait for a verdict to change. They are entries in a map of the event loop and hold no thread. */
final class LongPolls {

    /** A client that has seen the drain waits for this long at most, so that it does not delay the end of the server. */
    private static final Duration MAX_WAIT_WHILE_DRAINING = Duration.ofSeconds(1);

    private final ProbeResponseCache responseCache;
    private final EventLoopScheduler loop;

    /** Each waiting request with the timer of its timeout. Used on the event loop only. */
    private final Map<LongPoll, EventLoopScheduler.Timer> polls = new LinkedHashMap<>();

    /** Written by the event loop. Read by publishing threads, which wake the event loop only if a request waits. */
    private volatile boolean hasPolls;

    LongPolls(ProbeResponseCache responseCache, EventLoopScheduler loop) {
        this.responseCache = responseCache;
        this.loop = loop;
    }

    private record LongPoll(
            Probe probe,
            ProbeQuery query,
            VerdictETag knownETag,
            boolean knownDraining,
            CompletableFuture<Response> response) {

        boolean hasChanged(ProbeResponses responses) {
            return !probe.etag(responses).equals(knownETag)
                    || (responses.report().isDraining() && !knownDraining);
        }
    }

    /**
     * Returns a response that completes when the verdict differs from the one seen, or when the node starts to drain,
     * since no request should wait when the port closes. After the wait, it completes with 304. Called on the event
     * loop.
     */
    Response add(Probe probe, ProbeQuery query, ProbeResponses seen, Duration wait) {
        LongPoll poll =
                new LongPoll(probe, query, probe.etag(seen), seen.report().isDraining(), new CompletableFuture<>());
        boolean shortened = poll.knownDraining() && wait.compareTo(MAX_WAIT_WHILE_DRAINING) > 0;
        polls.put(poll, loop.schedule(() -> expire(poll), shortened ? MAX_WAIT_WHILE_DRAINING : wait));
        hasPolls = true;
        // The verdict may have changed before hasPolls was set.
        completeChanged();
        return Response.longPoll(poll.response(), () -> remove(poll));
    }

    /** Called by any thread when the verdict may have changed. */
    void onChange() {
        if (hasPolls) {
            loop.execute(this::completeChanged);
        }
    }

    private void completeChanged() {
        ProbeResponses responses = responseCache.latest();
        for (LongPoll poll : List.copyOf(polls.keySet())) {
            if (poll.hasChanged(responses)) {
                remove(poll);
                respond(poll, responses);
            }
        }
    }

    private void respond(LongPoll poll, ProbeResponses responses) {
        try {
            Response response =
                    poll.probe().respond(responseCache.renewed(responses, poll.probe(), poll.query()), poll.query());
            if (response instanceof AsyncResponse async) {
                async.stage().whenComplete((result, failure) -> settle(poll.response(), result, failure));
            } else {
                poll.response().complete(response);
            }
        } catch (RuntimeException | Error failure) {
            poll.response().completeExceptionally(failure);
        }
    }

    private static void settle(
            CompletableFuture<Response> response, @Nullable Response result, @Nullable Throwable failure) {
        if (failure == null) {
            response.complete(result);
        } else {
            response.completeExceptionally(failure);
        }
    }

    private void expire(LongPoll poll) {
        if (remove(poll)) {
            poll.response()
                    .complete(Response.empty(304)
                            .withHeader("ETag", poll.knownETag().headerValue()));
        }
    }

    private boolean remove(LongPoll poll) {
        EventLoopScheduler.Timer timer = polls.remove(poll);
        hasPolls = !polls.isEmpty();
        if (timer == null) {
            return false;
        }
        timer.cancel();
        return true;
    }
}
