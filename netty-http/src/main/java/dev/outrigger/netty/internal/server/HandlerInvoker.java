package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Access;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.http.AuditEvent.Phase;
import dev.outrigger.internal.http.LaneHandOffHandler;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.netty.internal.http1.RequestHead;
import io.netty.channel.Channel;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Calls the handlers for the requests of one connection: on the event loop or on a lane, and with audit events if they write.
 * Confined to the event loop, except for {@link #tryExecute}.
 */
final class HandlerInvoker {

    private static final Log LOG = Log.of("outrigger.http");

    private final ListenerContext context;
    private final Channel channel;
    private final ResponseWriter responseWriter;

    HandlerInvoker(ListenerContext context, Channel channel, ResponseWriter responseWriter) {
        this.context = context;
        this.channel = channel;
        this.responseWriter = responseWriter;
    }

    /** Calls a handler and sends its response. */
    void invoke(Route route, RequestHead head) {
        boolean loads = route.handler() instanceof LazyHandler lazy && !lazy.isLoaded() && tryLoad(lazy, route, head);
        if (!loads) {
            call(route, head);
        }
    }

    /** Returns false if no thread can load the handler. The event loop then does that itself, which is better than no answer. */
    private boolean tryLoad(LazyHandler handler, Route route, RequestHead head) {
        Runnable load = () -> {
            try {
                handler.load();
            } catch (RuntimeException | Error e) { // The next request tries again.
                responseWriter.continueOnEventLoop(() -> responseWriter.send(notLoadedResponse(head, e)));
                return;
            }
            responseWriter.continueOnEventLoop(() -> call(route, head));
        };
        return context.workerPools().loader().tryExecute(() -> responseWriter.runOrReset(load));
    }

    private Response notLoadedResponse(RequestHead head, Throwable cause) {
        if (!(cause instanceof OutOfMemoryError)) {
            return context.dispatcher().errorResponse(head, cause);
        }
        LOG.warn("Request " + head.requestId() + " failed, because the JVM is out of memory.", cause);
        return Problem.busy("The node has too little memory for this request. Give the JVM more memory.", 1)
                .toResponse(head.requestId());
    }

    private void call(Route route, RequestHead head) {
        if (route.access() == Access.WRITE) {
            boolean full = context.auditBacklog().isFull();
            responseWriter.send(full ? logFullResponse(head) : new AuditedInvocation(route, head).start());
        } else if (route.lane() == Lane.LOOP) {
            responseWriter.send(context.dispatcher().handle(route, head));
        } else if (route.handler() instanceof LaneHandOffHandler) {
            boolean full = context.workerPools().of(route.lane()).isFull();
            responseWriter.send(full ? busyResponse(head) : context.dispatcher().handle(route, head));
        } else if (!tryExecute(
                route, () -> responseWriter.sendFromLane(context.dispatcher().handle(route, head)))) {
            responseWriter.send(busyResponse(head));
        }
    }

    /** Sends the response to a rejected request; if its route writes, after the audit log has accepted the event. */
    void refuse(HttpExchange exchange, RequestHead head, Problem problem) {
        CompleteResponse response = problem.toResponse(head.requestId());
        if (!exchange.isWrite()) {
            responseWriter.send(response);
        } else if (context.auditBacklog().isFull()) {
            responseWriter.send(logFullResponse(head));
        } else {
            String template = exchange.meteredRoute().template();
            CompletableFuture<Response> audited = audit(Phase.REFUSED, head, template, OptionalInt.of(problem.status()))
                    .<Response>thenApply(done -> response)
                    .toCompletableFuture();
            responseWriter.send(audited.isDone() ? response : Response.async(audited));
        }
    }

    /** Runs a task where the handler of a route runs. Returns false if the lane is full or closed. Safe for any thread. */
    boolean tryExecute(Route route, Runnable task) {
        if (route.lane() != Lane.LOOP) {
            return context.workerPools().of(route.lane()).tryExecute(() -> responseWriter.runOrReset(task));
        }
        try {
            ConnectionTasks.execute(channel, task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    static Response busyResponse(RequestHead head) {
        return Problem.busy("The node is busy with too many requests. Try again in a second.", 1)
                .toResponse(head.requestId());
    }

    /** This response has no audit event, since nothing was changed. */
    private static Response logFullResponse(RequestHead head) {
        String error = "The log of the node is blocked or slow, and too many requests wait for it. Nothing was changed."
                + " Check what receives the log, then try again.";
        return Problem.busy(error, 1).toResponse(head.requestId());
    }

    private CompletionStage<@Nullable Void> audit(Phase phase, RequestHead head, String template, OptionalInt status) {
        return context.auditBacklog().add(context.requestRecorder().audit(phase, head, template, status));
    }

    /**
     * The call of a handler that writes, with its events in the audit log. The handler runs after the audit log has accepted the
     * first event. The response is sent after the audit log has accepted the second one. No thread waits in between.
     *
     * <p>The second event is logged even if the client has disconnected: with the status of the response, or as {@code client_left}
     * if the response was still pending.
     */
    private final class AuditedInvocation {

        private final Route route;
        private final RequestHead head;
        private final CompletableFuture<Response> auditedResponse = new CompletableFuture<>();
        private final AtomicBoolean endAudited = new AtomicBoolean();
        private final AtomicBoolean handlerCancelled = new AtomicBoolean();
        private volatile boolean clientDisconnected;
        private volatile @Nullable AsyncResponse pendingResponse;

        AuditedInvocation(Route route, RequestHead head) {
            this.route = route;
            this.head = head;
        }

        /** Starts the call. Runs on the event loop. */
        AsyncResponse start() {
            Runnable invocation = this::invokeHandler;
            audit(Phase.BEFORE, OptionalInt.empty()).thenRun(() -> responseWriter.runOrReset(invocation));
            return Response.async(auditedResponse, this::cancel);
        }

        /** Runs on the event loop, or on the thread that writes the log if the log was full. */
        private void invokeHandler() {
            if (clientDisconnected) {
                auditEnd(OptionalInt.empty());
            } else if (!tryExecute(route, () -> onResponse(context.dispatcher().handle(route, head)))) {
                onResponse(busyResponse(head));
            }
        }

        private void onResponse(Response response) {
            if (response instanceof AsyncResponse async) {
                pendingResponse = async;
                async.stage().whenComplete(this::onResponse);
                if (clientDisconnected) {
                    cancel(); // The client disconnected while the handler was running.
                }
            } else {
                auditEnd(OptionalInt.of(status(response))).thenRun(() -> auditedResponse.complete(response));
            }
        }

        private void onResponse(@Nullable Response response, @Nullable Throwable failure) {
            if (failure != null && clientDisconnected) {
                auditedResponse.completeExceptionally(failure); // There is no client to answer.
            } else {
                onResponse(context.dispatcher().toResponse(head, response, failure));
            }
        }

        private static int status(Response response) {
            if (response instanceof CompleteResponse complete) {
                return complete.status();
            }
            return response instanceof StreamResponse stream
                    ? stream.status()
                    : 200; // Event streams always have status 200.
        }

        /** Called when the client has disconnected. Runs on the event loop or on the lane. */
        private void cancel() {
            clientDisconnected = true;
            AsyncResponse async = pendingResponse;
            if (async != null && handlerCancelled.compareAndSet(false, true)) {
                auditEnd(OptionalInt.empty());
                try {
                    async.onDisconnect().run();
                } catch (Throwable e) { // This may be the host's code.
                    LOG.warn("The disconnect callback of a handler failed", e);
                }
            }
        }

        /** Logs the second event, once. */
        private CompletionStage<@Nullable Void> auditEnd(OptionalInt status) {
            return endAudited.compareAndSet(false, true)
                    ? audit(Phase.AFTER, status)
                    : CompletableFuture.completedFuture(null);
        }

        private CompletionStage<@Nullable Void> audit(Phase phase, OptionalInt status) {
            return HandlerInvoker.this.audit(phase, head, route.path().toString(), status);
        }
    }
}
