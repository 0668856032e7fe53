package dev.outrigger.naming;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.log.Log;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The names that the library has in one sidecar: chooses another one for what gives way, logs that, and tells which one is in effect. A
 * message that names a check or route which is not fixed takes the name from here.
 *
 * <p>Complete before the port of the sidecar opens. Safe for use by any thread.
 */
public final class LibraryNames {

    /** The field of the status that lists what has given way. */
    public static final String FIELD = "renamed";

    private static final Log LOG = Log.of("outrigger.sidecar");
    private static final String MARK = "outrigger";

    private final String pathPrefix;
    private final String adminPrefix;
    private final List<Change> changes = new CopyOnWriteArrayList<>();

    private record Change(NameKind kind, String from, String to) {}

    /** Creates the names of a sidecar whose paths have no common prefix. */
    public LibraryNames(String adminPrefix) {
        this("", adminPrefix);
    }

    /**
     * @param pathPrefix the prefix of all paths; may be empty
     * @param adminPrefix the path prefix of the admin API below that, such as {@code /api/v1}; may be empty
     */
    public LibraryNames(String pathPrefix, String adminPrefix) {
        this.pathPrefix = pathPrefix;
        this.adminPrefix = adminPrefix;
    }

    /** Returns names of which none has changed, for code that runs before or without a sidecar. */
    public static LibraryNames unchanged() {
        return new LibraryNames("");
    }

    /** Returns the names of another member, given its status. Empty if it runs a release that does not tell them. */
    public static Optional<LibraryNames> read(JsonObject status, String adminPrefix) {
        if (!status.has(FIELD)) {
            return Optional.empty();
        }
        LibraryNames names = new LibraryNames(adminPrefix);
        for (JsonObject change : status.objects(FIELD)) {
            for (NameKind kind : NameKind.values()) {
                if (kind.label().equals(change.string("kind"))) {
                    names.changes.add(new Change(kind, change.string("from"), change.string("to")));
                }
            }
        }
        return Optional.of(names);
    }

    /** Returns the name that is in effect for one that the library declares. */
    public String inEffect(NameKind kind, String name) {
        for (Change change : changes) {
            if (change.kind == kind && change.from.equals(name)) {
                return change.to;
            }
        }
        return name;
    }

    /** Returns the path that is in effect for a route of the library. Both paths are below the prefix of the admin API. */
    public String adminPath(String method, String path) {
        String start = route(method, adminPrefix);
        return inEffect(NameKind.ROUTE, start + path).substring(start.length());
    }

    /**
     * Returns a request for a message, as a client must send it to this node, such as {@code DELETE /api/v1/replacement}.
     *
     * @param path below the prefix of the admin API, as the library declares it
     */
    public String adminRequest(String method, String path) {
        return route(method, pathPrefix + adminPrefix + adminPath(method, path));
    }

    /** Tells whether a route of the library keeps its path whatever the host has. */
    public boolean isFixed(String method, String path) {
        return ReservedLibraryNames.has(NameKind.ROUTE, route(method, path))
                || (isAdminPath(path)
                        && ReservedLibraryNames.hasAdminRoute(route(method, path.substring(adminPrefix.length()))));
    }

    /**
     * Moves the routes of one path, and returns their new path: {@code /api/v1/x} becomes {@code /api/v1/outrigger/x}. While that is
     * taken, the segment is added again. A number would not do, since a parameter of the host matches any segment.
     */
    public String move(List<String> methods, String path, Predicate<String> isTaken) {
        String prefix = isAdminPath(path) ? adminPrefix : "";
        String other = path;
        do {
            other = prefix + "/" + MARK + other.substring(prefix.length());
        } while (isTaken.test(other));
        for (String method : methods) {
            changes.add(new Change(NameKind.ROUTE, route(method, path), route(method, other)));
        }
        LOG.warn(
                "The host has a route at {}, so the library serves {} at {}",
                path,
                String.join(" and ", methods),
                other);
        return other;
    }

    /** Renames something that is no route, and returns its new name: {@code outrigger-x}, or else {@code outrigger-x-2} and so on. */
    String rename(NameKind kind, String name, Predicate<String> isTaken) {
        String other = MARK + "-" + name;
        for (int number = 2; isTaken.test(other); number++) {
            other = MARK + "-" + name + "-" + number;
        }
        changes.add(new Change(kind, name, other));
        LOG.warn("The host has a {} named {}, so that of the library is named {}", kind.label(), name, other);
        return other;
    }

    /** Writes {@link #FIELD}. It is there also if it is empty, which tells other members that nothing has moved. */
    public void write(JsonWriter json) {
        json.objects(
                FIELD,
                changes,
                (fields, change) -> fields.field("kind", change.kind.label())
                        .field("from", change.from)
                        .field("to", change.to));
    }

    private boolean isAdminPath(String path) {
        return path.startsWith(adminPrefix + "/");
    }

    private static String route(String method, String path) {
        return method + " " + path;
    }

    /** The schema of {@link #FIELD}. */
    public static JsonSchema schema() {
        return JsonSchema.listOf(JsonSchema.object()
                .field("kind", JsonSchema.enumOf(NameKind.values(), NameKind::label))
                .field("from", JsonSchema.string(), "The usual name. That of a route has its method and its path.")
                .field("to", JsonSchema.string(), "The name on this node."));
    }
}
