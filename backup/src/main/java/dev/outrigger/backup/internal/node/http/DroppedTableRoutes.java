package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.DroppedTableService;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.ops.SidecarContext;
import java.io.IOException;
import java.util.List;

/**
 * Serves {@code /dropped-tables} below the prefix of the admin API. An operator says here that a table is missing from later backups because
 * it was dropped on purpose.
 *
 * <pre>
 *   PUT    …/dropped-tables/{table}?location=    200 and the backups that have a copy, which rules may now delete; ?writer
 *   DELETE …/dropped-tables/{table}?location=    204: the last copies have to stay again; ?writer
 * </pre>
 */
public final class DroppedTableRoutes {

    private static final Operation AT_LOCATION = Operation.of(BackupRoutes.TAG)
            .requiredQuery("location", JsonSchema.string(), "The location of the backups.")
            .query("writer", JsonSchema.string(), "The writer of the backups. Default: this node's writer.")
            .error(400, "The table, the writer or the location is malformed.")
            .error(403, BackupRoutes.NOT_ALLOWED)
            .error(502, BackupRoutes.STORE_REFUSES)
            .error(503, BackupRoutes.NO_STORE);

    private static final Operation PUT = AT_LOCATION
            .responses(
                    200,
                    "Retention rules may delete the copies of the table.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("table", JsonSchema.string())
                            .field("writer", JsonSchema.string())
                            .field(
                                    "backups",
                                    JsonSchema.listOf(JsonSchema.string()),
                                    "The ids of up to " + BackupId.MAX_LISTED
                                            + " backups that have a copy of the table.")
                            .field(
                                    "retention",
                                    JsonSchema.string(),
                                    "Says in words what may now happen to these copies."))
            .error(404, "No backup of the writer has the table.")
            .error(409, "The table exists.")
            .error(422, "A manifest of the writer is damaged, or the host cannot tell whether the table exists.");

    private static final Operation DELETE = AT_LOCATION
            .responses(204, "Retention rules keep the last copies of the table again.")
            .error(404, "The table is not marked as dropped.");

    private final DroppedTableService tables;
    private final JobResponse jobResponse;

    private DroppedTableRoutes(DroppedTableService tables, JobResponse jobResponse) {
        this.tables = tables;
        this.jobResponse = jobResponse;
    }

    public static List<Route> of(DroppedTableService tables, JobResponse jobResponse, SidecarContext sidecar) {
        DroppedTableRoutes routes = new DroppedTableRoutes(tables, jobResponse);
        String path = sidecar.adminPrefix() + "/dropped-tables/{table}";
        return List.of(
                Route.writing(Method.PUT, path)
                        .summary("Marks a table as dropped, so that retention rules may delete its last copies")
                        .describedBy(PUT)
                        .handledBy(ErrorMapping.wrap(routes::put)),
                Route.writing(Method.DELETE, path)
                        .summary("Stops treating a table as dropped")
                        .describedBy(DELETE)
                        .handledBy(ErrorMapping.wrap(routes::delete)));
    }

    private Response put(Request request) throws IOException, RejectedRequestException {
        TableName table = table(request);
        WriterName writer = CatalogRoutes.writer(request, tables.writer());
        Location location = CatalogRoutes.location(request);
        jobResponse.requireAccepting(); // Before the start the host does not know its tables.
        request.notes().operation("dropped table " + table).backend(location.toString());
        return Response.json(200, CatalogJson.dropped(table, writer, tables.add(table, writer, location)));
    }

    private Response delete(Request request) throws IOException, RejectedRequestException {
        TableName table = table(request);
        WriterName writer = CatalogRoutes.writer(request, tables.writer());
        Location location = CatalogRoutes.location(request);
        request.notes().operation("undo dropped table " + table).backend(location.toString());
        tables.remove(table, writer, location);
        return Response.empty(204);
    }

    private static TableName table(Request request) throws RejectedRequestException {
        return ErrorMapping.parse(() -> new TableName(request.pathParameter("table")));
    }
}
