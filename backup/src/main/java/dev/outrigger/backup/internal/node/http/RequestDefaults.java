package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.http.Operation;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.internal.text.EditDistance;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Fills in what a request leaves out. Immutable.
 *
 * <p>A default applies only if the client certainly wants it. A field that is null or empty may come from an unset variable of a script, and an
 * unknown name may be the field itself, misspelt or misplaced. Such a request is refused.
 */
public final class RequestDefaults {

    /** Describes the default for OpenAPI. */
    static final String OF_LOCATION =
            "The location defaults to that of the node's only policy, or to its only root if it has no policy. If"
                    + " there are several, the request fails with 400 and lists them. A default applies only to a"
                    + " request without unknown or misplaced names, and a null or empty value is refused.";

    private static final String LOCATION = "location";
    private static final int MAX_NAME_CHARS = 100;

    private final List<Location> locations;

    /** @param locations those of the policies, or the roots if there is no policy */
    public RequestDefaults(List<Location> locations) {
        this.locations = locations.stream().distinct().toList();
    }

    /** Returns the location in the JSON body of a request, or the default. */
    Location locationInBody(Request request, Operation operation) throws RejectedRequestException {
        Optional<String> given = field(request, operation, LOCATION);
        return given.isPresent() ? RepositoryFactory.parseLocation(given.get()) : onlyLocation();
    }

    /** Returns the location in the query of a request that has no body, or the default. */
    Location locationInQuery(Request request, Operation operation) throws RejectedRequestException {
        if (request.query().has(LOCATION)) {
            return CatalogRoutes.location(request);
        }
        if (request.body().length > 0) {
            throw ErrorMapping.malformed("This route reads no body. Give the location in the query, or send no body"
                    + " to let the node fill it in.");
        }
        requireKnownNames(LOCATION, request, List.of(), operation);
        return onlyLocation();
    }

    /**
     * Returns a text field of the JSON body; empty if its default applies.
     *
     * @throws ProblemException with 400 if the field has no text, and the client may not want the default
     */
    static Optional<String> field(Request request, Operation operation, String name) {
        JsonObject body = BackupRequestBody.object(request);
        if (body.has(name)) {
            return Optional.of(body.string(name));
        }
        if (body.names().contains(name)) {
            throw ErrorMapping.malformed(name + ": null (expected: a text, or no such field for the default)");
        }
        requireKnownNames(name, request, body.names(), operation);
        return Optional.empty();
    }

    private static void requireKnownNames(
            String missing, Request request, Collection<String> fields, Operation operation) {
        InputNames known = InputNames.of(operation);
        for (String name : request.query().names()) {
            if (!known.parameters().contains(name)) {
                throw unknown(missing, "query parameter", name, known);
            }
        }
        for (String name : fields) {
            if (!known.fields().contains(name)) {
                throw unknown(missing, "field", name, known);
            }
        }
    }

    private static ProblemException unknown(String missing, String kind, String name, InputNames known) {
        String remedy = similar(name, known.fields())
                .map(field -> "Write it as the field " + field + " of the body")
                .or(() -> similar(name, known.parameters())
                        .map(parameter -> "Write it as the query parameter " + parameter))
                .orElse("Check its spelling"); // To leave out "preview" or "only" would replace more data than the
        // client wants.
        return ErrorMapping.malformed(Sentences.join(
                "The " + kind + " '" + Excerpt.of(name, MAX_NAME_CHARS) + "' is unknown",
                remedy,
                known.describe(),
                "The node fills in " + missing + " only for a request without unknown names"));
    }

    /** Also finds a name by one of its words, such as {@code backup_id} for {@code id}. */
    private static Optional<String> similar(String name, List<String> known) {
        return known.stream()
                .filter(other -> EditDistance.resembles(name, other)
                        || other.endsWith("_" + name)
                        || EditDistance.resembles(name, other.split("_", 2)[0]))
                .findFirst();
    }

    /** Returns the default location, for a request that has neither a location nor an unknown name. */
    Location onlyLocation() {
        if (locations.size() == 1) {
            return locations.get(0);
        }
        throw ErrorMapping.malformed(
                locations.isEmpty()
                        ? "The request has no location, and this node allows none. Give the node a root for its backups."
                        : "The request has no location, and this node has " + locations.size()
                                + ". Give one of these as location: "
                                + locations.stream().map(Location::toString).collect(Collectors.joining(", ")));
    }
}
