package dev.outrigger.internal.admin;

import dev.outrigger.http.Handler;
import dev.outrigger.http.JsonBody;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.secrets.SecretEntry;
import dev.outrigger.secrets.SecretKey;
import dev.outrigger.secrets.SecretStatus;
import dev.outrigger.secrets.SecretStore;
import dev.outrigger.secrets.SecretStoreException;
import dev.outrigger.secrets.SecretValue;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Serves {@code /secrets} below the prefix of the admin API: lists the names of secrets, sets and deletes secrets. Never returns a value.
 *
 * <pre>
 *   GET    …/secrets         {"secrets":[{"key":"…","status":"configured_keystore","env_var":"…","created_at":"…","updated_at":"…"}]}
 *   PUT    …/secrets/{key}   {"value":"…"} gives 200 and the entry
 *   DELETE …/secrets/{key}   204
 * </pre>
 *
 * <p>The checks run in this order, and the first failure is returned: a malformed key, a body that is not JSON or has no value,
 * more than one node, a draining node, a key that is not in the keystore.
 */
public final class SecretRoutes {

    private static final Log LOG = Log.of("outrigger.http");
    private static final int RETRY_SECONDS = 5;

    private static final JsonSchema ENTRY = JsonSchema.object()
            .field("key", JsonSchema.string())
            .field(
                    "status",
                    JsonSchema.enumOf(SecretStatus.values(), SecretStatus::label),
                    "Whether the secret is in the keystore, in the environment, or in both. The keystore takes"
                            + " precedence.")
            .field("env_var", JsonSchema.string(), "The name of the environment variable that can provide the secret.")
            .field(
                    "created_at",
                    JsonSchema.time().nullable(),
                    "When the secret was first stored in the keystore. Null if it is not there.")
            .field(
                    "updated_at",
                    JsonSchema.time().nullable(),
                    "When the secret was last stored in the keystore. Null if it is not there.")
            .named("Secret");

    private static final String TAG = "secrets";

    private static final Operation LIST = Operation.of(TAG)
            .responses(
                    200,
                    "The secrets without their values, sorted by key.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("secrets", JsonSchema.listOf(ENTRY))
                            .named("Secrets"));

    private static final Operation CHANGE = Operation.of(TAG)
            .path("key", JsonSchema.pattern("[A-Za-z0-9._-]{1,128}"))
            .error(400, "The key or the body is malformed.")
            .error(503, "The node is in a cluster or drains, or the keystore cannot be changed now.");

    private static final Operation PUT = CHANGE.requestBody(
                    JsonSchema.object().field("value", JsonSchema.string().length(1, 65_536)))
            .responses(200, "The entry, without the value.", Response.JSON, ENTRY)
            .error(409, "The keystore is full.");

    private static final Operation DELETE = CHANGE.responses(
                    204, "The secret is removed from the keystore. A value in the environment remains.")
            .error(404, "The keystore has no such secret.");

    private static final Problem NO_VALUE = Problem.badRequest("value: empty (expected: at least one character)");

    /** All nodes of a cluster need the same secrets, so the keystore of one node cannot hold them. */
    private static final Problem MANY_NODES = Problem.of(
            503,
            "Secrets can be changed on a single node only, and this is one of several. Change the secret where each node gets it: in its environment or its keystore file.");

    private static final Problem DRAINING = Problem.busy(
            "The node is draining, and changes no secrets. Send the request again after the restart.", RETRY_SECONDS);
    private static final Problem UNKNOWN =
            Problem.notFound("The keystore has no secret with this key. Check the key in the list of secrets. A"
                    + " secret from the environment cannot be deleted here.");
    private static final Problem UNUSABLE = Problem.busy(
            "The keystore cannot be read, so nothing was changed. Check its file and its"
                    + " password. The node's log says which is wrong.",
            RETRY_SECONDS);
    private static final Problem BUSY =
            Problem.busy("Another process is changing the keystore. Try again in a few seconds.", RETRY_SECONDS);
    private static final Problem CLOSED = Problem.busy(
            "The application has closed the keystore, as it does when it stops. Try again after" + " the restart.",
            RETRY_SECONDS);
    private static final Problem FULL =
            Problem.of(409, "The keystore is full. Delete secrets that are no longer used, or store a shorter value.");

    private final SecretStore store;
    private final boolean singleNode;
    private final BooleanSupplier draining;

    private SecretRoutes(SecretStore store, boolean singleNode, BooleanSupplier draining) {
        this.store = store;
        this.singleNode = singleNode;
        this.draining = draining;
    }

    /**
     * Returns the routes.
     *
     * @param prefix the path prefix of the admin API, such as {@code /api/v1}
     * @param singleNode whether secrets can be changed here; in a cluster they can only be listed
     * @param draining called for each change
     */
    public static List<Route> of(SecretStore store, String prefix, boolean singleNode, BooleanSupplier draining) {
        SecretRoutes routes = new SecretRoutes(store, singleNode, draining);
        String one = prefix + "/secrets/{key}";
        return List.of(
                Route.get(prefix + "/secrets")
                        .summary("The names of the secrets, and where each is configured")
                        .describedBy(LIST)
                        .handledBy(routes::list),
                Route.writing(Method.PUT, one)
                        .summary("Stores a secret in the keystore")
                        .describedBy(PUT)
                        .handledBy(routes.changeHandler(routes::put)),
                Route.writing(Method.DELETE, one)
                        .summary("Removes a secret from the keystore")
                        .describedBy(DELETE)
                        .handledBy(routes.changeHandler(routes::delete)));
    }

    private Response list(Request request) {
        List<SecretEntry> entries = store.entries();
        return Response.json(200, JsonWriter.object(json -> json.objects("secrets", entries, SecretRoutes::write)));
    }

    private Response put(Request request) {
        SecretKey key = key(request);
        SecretValue value = value(request);
        requireChangeable();
        SecretEntry entry = store.put(key, value);
        return Response.json(200, JsonWriter.object(json -> write(json, entry)));
    }

    private Response delete(Request request) {
        SecretKey key = key(request);
        requireChangeable();
        if (!store.delete(key)) {
            throw UNKNOWN.asException();
        }
        return Response.empty(204);
    }

    private static SecretKey key(Request request) {
        try {
            return new SecretKey(request.pathParameter("key"));
        } catch (IllegalArgumentException e) {
            throw Problem.badRequest(String.valueOf(e.getMessage())).asException();
        }
    }

    private static SecretValue value(Request request) {
        String text = JsonBody.read(request, body -> body.string("value"));
        if (text.isEmpty()) {
            throw NO_VALUE.asException();
        }
        return SecretValue.of(text);
    }

    private void requireChangeable() {
        if (!singleNode) {
            throw MANY_NODES.asException();
        }
        if (draining.getAsBoolean()) {
            throw DRAINING.asException();
        }
    }

    /** Returns a handler that converts the exceptions of the store into problem responses. */
    private Handler changeHandler(Handler change) {
        return request -> {
            try {
                return change.handle(request);
            } catch (SecretStoreException e) {
                throw switch (e.reason()) {
                    case WRONG_PASSWORD, DAMAGED, UNREADABLE -> UNUSABLE.asException();
                    case BUSY -> BUSY.asException();
                    case CLOSED -> CLOSED.asException();
                    case FULL -> FULL.asException();
                    case NOT_WRITTEN -> notWritten(request, e);
                };
            }
        };
    }

    /** Answers with 500, since a retry may not help. Only the log gets the path. */
    private static RuntimeException notWritten(Request request, SecretStoreException e) {
        if (!(e.getCause() instanceof IOException cause)) {
            return e; // From a store of the host.
        }
        LogEntry.error(LOG)
                .with("request_id", request.requestId())
                .with("path", request.path())
                .cause(cause)
                .log("Request " + request.requestId() + " to " + request.path() + " failed. " + e.getMessage());
        return Problem.of(500, IoCause.of(cause).explain("Cannot write the keystore"))
                .asException();
    }

    private static void write(JsonWriter json, SecretEntry entry) {
        json.field("key", entry.key().value())
                .field("status", entry.status().label())
                .field("env_var", entry.key().environmentName())
                .field("created_at", entry.createdAt().orElse(null))
                .field("updated_at", entry.updatedAt().orElse(null));
    }
}
