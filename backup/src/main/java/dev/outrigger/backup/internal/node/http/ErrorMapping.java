package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.backup.internal.store.file.DiskErrors;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Method;
import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.json.JsonFormatException;
import java.io.IOException;

/** Maps errors of backups and restores to HTTP responses. */
public final class ErrorMapping {

    private static final Log LOG = Log.of("outrigger.backup");

    static final int RETRY_SECONDS = 5;
    private static final Problem FULL = Problem.busy(
            "Too many jobs are waiting on this node. Try again when some have ended, or cancel those that you do not need.",
            RETRY_SECONDS);
    static final Problem DRAINING = Problem.busy(
            "The node is draining, and starts no job. End the drain, or in a cluster ask another member.",
            RETRY_SECONDS);
    static final Problem CLOSED = Problem.busy(
            "The node is shutting down. Try again after its restart, or in a cluster ask another member.",
            RETRY_SECONDS);

    private static final Problem STATE_FULL = Problem.of(
            507,
            "The job cannot be recorded, since the node's state directory is full. That is the local directory in which the application lets it record jobs, and the node's log has its path. Free space on that disk, or enlarge it.");

    private static final String BY_HAND =
            "If you cannot add any, see \"A full location\" in the manual for the files that you may remove by hand.";

    private ErrorMapping() {}

    static ProblemException malformed(String message) {
        return Problem.badRequest(message).asException();
    }

    /**
     * Returns the constant whose name a client has sent, in any case.
     *
     * @param expected all of these names, for people
     */
    static <E extends Enum<E>> E constant(String field, String word, E[] constants, String expected) {
        return TypedValues.constant(word, constants)
                .orElseThrow(() -> malformed(field + ": unknown (expected: " + expected + ")"));
    }

    /** Reads a flag that decides what is deleted. Accepts only {@code true} and {@code false}, in any case. */
    static boolean flag(String name, String word) {
        if (!TypedValues.is(word, "true") && !TypedValues.is(word, "false")) {
            throw malformed(name + ": unknown (expected: true or false)");
        }
        return TypedValues.is(word, "true");
    }

    /** Returns a handler that responds with a problem document when a request is rejected or the store fails. */
    public static Handler wrap(Handler handler) {
        return new Mapped(handler, () -> {});
    }

    /** Returns a handler that also reports store failures. A handler that is not {@linkplain #wrap wrapped} uses no store, and is unchanged. */
    static Handler observed(Handler handler, Runnable storeFailed) {
        return handler instanceof Mapped mapped ? new Mapped(mapped.handler(), storeFailed) : handler;
    }

    private record Mapped(Handler handler, Runnable storeFailed) implements Handler {

        @Override
        public Response handle(Request request) throws Exception {
            try {
                return handler.handle(request);
            } catch (RejectedRequestException e) {
                throw Problem.of(status(e.reason()), String.valueOf(e.getMessage()))
                        .asException();
            } catch (TaskRefusedException e) {
                throw answer(e);
            } catch (TaskStoreException e) {
                throw answer(e, request);
            } catch (StoreFullException e) {
                storeFailed.run();
                LOG.warn("Request {} has failed", request.requestId(), e);
                throw Problem.of(507, Sentences.join(e.reason(), request.method() == Method.DELETE ? BY_HAND : ""))
                        .asException();
            } catch (IOException e) {
                if (!(e instanceof StoreException)
                        && DiskErrors.isFull(e)) { // A full location throws the exception above.
                    LOG.warn("Request {}: the state directory is full", request.requestId(), e);
                    throw STATE_FULL.asException();
                }
                LOG.warn("Request {} has failed", request.requestId(), e);
                storeFailed.run();
                throw answer(e).asException();
            }
        }
    }

    static ProblemException answer(TaskRefusedException e) {
        return switch (e.reason()) {
            case FULL -> FULL.asException();
            case CLOSED -> CLOSED.asException();
        };
    }

    private static Problem answer(IOException e) {
        String sentence =
                e instanceof ArchivedObjectsException archived ? archived.describeAll() : RepositoryFactory.describe(e);
        return switch (e instanceof StoreException store ? store.kind() : Kind.WAIT) {
            case WAIT -> Problem.busy(sentence, RETRY_SECONDS);
            case REFUSED, DAMAGED -> Problem.of(502, sentence);
            case ARCHIVED -> Problem.of(409, sentence);
        };
    }

    private static RuntimeException answer(TaskStoreException e, Request request) {
        if (e.reason() == TaskStoreException.Reason.CLOSED) {
            return CLOSED.asException();
        }
        LOG.warn("Request {}: the state directory cannot be used", request.requestId(), e);
        return e.reason() == TaskStoreException.Reason.FULL
                ? STATE_FULL.asException()
                : Problem.of(500, IoCause.of(e).explain("The node cannot use its state directory"))
                        .asException();
    }

    /** Parses a part of a request. */
    @FunctionalInterface
    public interface Parser<T> {

        T parse() throws RejectedRequestException;
    }

    /**
     * Parses values of a request. The message of an {@link IllegalArgumentException} is sent to the client, so the parser must only create
     * value types, whose messages are safe.
     */
    public static <T> T parse(Parser<T> parser) throws RejectedRequestException {
        try {
            return parser.parse();
        } catch (IllegalArgumentException | JsonFormatException e) {
            throw malformed(String.valueOf(e.getMessage()));
        }
    }

    private static int status(RejectedRequestException.Reason reason) {
        return switch (reason) {
            case MALFORMED -> 400;
            case NOT_ALLOWED -> 403;
            case NOT_FOUND -> 404;
            case CONFLICT -> 409;
            case UNUSABLE -> 422;
            case UNSUPPORTED -> 501;
            case NO_SPACE -> 507;
        };
    }
}
