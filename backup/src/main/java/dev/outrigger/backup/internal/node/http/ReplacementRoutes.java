package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.operation.replacement.ReplacementCheck;
import dev.outrigger.backup.internal.operation.replacement.ReplacementNotice;
import dev.outrigger.backup.internal.operation.replacement.ReplacementService;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.SidecarContext;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Serves {@code /replacement} below the prefix of the admin API: the replacement notice of a node that finds backups which its data has not made.
 *
 * <pre>
 *   GET    …/replacement    {"replacement":{"message":"…","backups":[…],…}|null,"state":{…}|null}
 *   DELETE …/replacement    204: the notice is dismissed, and rules may delete the older backups
 * </pre>
 */
public final class ReplacementRoutes {

    private static final JsonSchema BACKUP = JsonSchema.object()
            .field("writer", JsonSchema.string().nullable(), "Null for a backup of Outrigger 0.1.0.")
            .field("backup_id", JsonSchema.string())
            .field("location", JsonSchema.string())
            .field("timestamp", JsonSchema.time(), CatalogSchemas.TIMESTAMP)
            .field("size_bytes", JsonSchema.integer(), "What a restore downloads.")
            .field("tables", JsonSchema.listOf(JsonSchema.string()));

    static final JsonSchema NOTICE = JsonSchema.object()
            .field("message", JsonSchema.string())
            .field(
                    "since",
                    JsonSchema.time(),
                    "When the node started with new data, or the time of the newest backup of other data if new_data"
                            + " is false. If the notice is only about lost shards, it is when the cluster noticed the"
                            + " loss.")
            .field(
                    "backups",
                    JsonSchema.listOf(BACKUP),
                    "Up to " + ReplacementNotice.MAX_BACKUPS + " backups that the node suggests for a restore.")
            .field("more_writers", JsonSchema.integer(), "The number of writers that backups leaves out.")
            .field(
                    "unreadable",
                    JsonSchema.integer(),
                    "The number of manifests that are damaged or signed with another key.")
            .field(
                    "new_data",
                    JsonSchema.bool(),
                    "True if the node has started with a new state directory or an emptied data directory, or if the"
                            + " notice is only about lost shards. False if other data has been backed up under this"
                            + " node's writer.")
            .optional(
                    "lost_tables",
                    JsonSchema.listOf(JsonSchema.string()),
                    "The tables of which the cluster has lost shards.");

    private static final String FOR_MEMBERS = "Only the other members of a cluster read this field.";

    private static final Operation GET = Operation.of(BackupRoutes.TAG)
            .responses(
                    200,
                    "The replacement notice, if there is one.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("replacement", NOTICE.nullable(), "Null if the node has no replacement notice.")
                            .field("state", JsonSchema.any(), FOR_MEMBERS)
                            .optional("new_member", JsonSchema.any(), FOR_MEMBERS));

    private static final Operation DELETE = Operation.of(BackupRoutes.TAG)
            .details("Dismisses the notice on all members. If the request fails because a location is unavailable, the"
                    + " node finishes it later. If the error says that the notice is not dismissed, send the"
                    + " request again.")
            .responses(
                    204,
                    "The replacement notice is dismissed, and retention rules may delete the older backups of this node's writer.")
            .error(502, BackupRoutes.STORE_REFUSES)
            .error(503, BackupRoutes.NO_STORE)
            .error(507, "The store is full.");

    private ReplacementRoutes() {}

    /**
     * Returns the replacement notice as a line of {@code GET /?verbose}.
     *
     * @param tablesLost tells whether the host has none of the tables of its backups, even if the state directory has survived
     */
    public static LibraryRegistrar.Line statusLine(
            Supplier<Optional<ReplacementNotice>> notice, BooleanSupplier tablesLost, Supplier<AdminApi> adminApi) {
        Supplier<String> remedy =
                () -> "Restore a backup, or send " + adminApi.get().request("PUT", "/dropped-tables/TABLE")
                        + "?location=LOCATION for each table that is gone on purpose.";
        return new LibraryRegistrar.Line(
                () -> notice.get()
                        .map(ReplacementNotice::message)
                        .orElse(tablesLost.getAsBoolean() ? remedy.get() : ""),
                () -> notice.get()
                        .flatMap(ReplacementNotice::headline)
                        .or(() -> Optional.of("This node has none of the tables of its backups")
                                .filter(any -> tablesLost.getAsBoolean())),
                Optional.of(ReplacementCheck.NAME));
    }

    public static List<Route> of(
            ReplacementService replacement, Supplier<Optional<ReplacementNotice>> notice, SidecarContext sidecar) {
        String path = sidecar.adminPrefix() + "/replacement";
        return List.of(
                Route.get(path)
                        .summary("The replacement notice: backups that this node does not remember making")
                        .describedBy(GET)
                        .handledBy(request -> {
                            request.notes().periodic(); // The members of a cluster ask each other.
                            return Response.json(
                                    200, JsonWriter.object(json -> write(json, replacement, notice.get())));
                        }),
                Route.writing(Method.DELETE, path)
                        .summary(
                                "Dismisses the replacement notice, so that retention rules may delete the older backups")
                        .describedBy(DELETE)
                        .handledBy(ErrorMapping.wrap(request -> {
                            request.notes().operation("dismiss the replacement notice");
                            replacement.dismiss();
                            return Response.empty(204);
                        })));
    }

    private static void write(JsonWriter json, ReplacementService replacement, Optional<ReplacementNotice> notice) {
        json.optionalObject("replacement", notice, (fields, found) -> found.write(fields))
                .optionalObject("state", replacement.state(), (fields, state) -> state.write(fields));
        replacement.newMember().ifPresent(member -> json.object("new_member", member::write));
    }
}
