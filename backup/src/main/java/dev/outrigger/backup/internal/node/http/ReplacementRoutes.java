package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.operation.replacement.ReplacementCheck;
import dev.outrigger.backup.internal.operation.replacement.ReplacementNotice;
import dev.outrigger.backup.internal.operation.replacement.ReplacementService;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.naming.LibraryNames;
import dev.outrigger.ops.SidecarContext;
import dev.outrigger.ops.internal.LibraryRegistrar;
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

    static final JsonSchema NOTICE = JsonSchema.object()
            .field("message", JsonSchema.string())
            .field("since", JsonSchema.time())
            .field(
                    "backups",
                    JsonSchema.listOf(JsonSchema.object()
                            .field("writer", JsonSchema.string().nullable())
                            .field("backup_id", JsonSchema.string())
                            .field("location", JsonSchema.string())
                            .field("timestamp", JsonSchema.time())
                            .field("size_bytes", JsonSchema.integer())
                            .field("tables", JsonSchema.listOf(JsonSchema.string()))))
            .field("more_writers", JsonSchema.integer())
            .field("unreadable", JsonSchema.integer())
            .field("new_data", JsonSchema.bool())
            .optional("lost_tables", JsonSchema.listOf(JsonSchema.string()));

    private static final Operation GET = Operation.of(BackupRoutes.TAG)
            .responses(
                    200,
                    "The replacement notice, or null. The fields state and new_member are for the other members of a cluster.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("replacement", NOTICE.nullable())
                            .field("state", JsonSchema.any())
                            .optional("new_member", JsonSchema.any()));

    private static final Operation DELETE = Operation.of(BackupRoutes.TAG)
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
            Supplier<Optional<ReplacementNotice>> notice, BooleanSupplier tablesLost, Supplier<LibraryNames> names) {
        Supplier<String> remedy =
                () -> "Restore a backup, or send " + names.get().adminRequest("PUT", "/dropped-tables/TABLE")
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
                        .summary("The backups that this node's present data has not made, and that it may need")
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
