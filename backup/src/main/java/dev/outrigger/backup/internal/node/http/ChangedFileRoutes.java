package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.retention.TableChangeRecords;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.ops.SidecarContext;
import java.io.IOException;
import java.util.List;

/**
 * Serves {@code /changed-files} below the prefix of the admin API: the records of files that have changed, although the host has declared
 * them immutable.
 *
 * <pre>
 *   GET    …/changed-files?location=                         200 and a page of records; ?writer, ?cursor
 *   DELETE …/changed-files/{table}?location=&amp;version=    204: rules may delete the earlier backups; ?writer
 * </pre>
 */
public final class ChangedFileRoutes {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final Operation AT_LOCATION = Operation.of(BackupRoutes.TAG)
            .query("writer", JsonSchema.string(), "The writer of the backups. Default: this node's writer.")
            .error(403, BackupRoutes.NOT_ALLOWED)
            .error(502, BackupRoutes.STORE_REFUSES)
            .error(503, BackupRoutes.NO_STORE);

    private static final Operation LIST = AT_LOCATION
            .query("location", JsonSchema.string(), RequestDefaults.OF_LOCATION)
            .query("cursor", JsonSchema.string(), "The field next of the previous page.")
            .responses(200, "The records, sorted by table.", Response.JSON, ChangedFilesJson.SCHEMA)
            .error(400, "The writer or the location is malformed.");

    private static final Operation DELETE = AT_LOCATION
            .requiredQuery("location", JsonSchema.string(), "The location of the backups.")
            .requiredQuery("version", JsonSchema.string(), "The version of the table's records, as the list shows it.")
            .responses(
                    204,
                    "The records of the table are removed, and retention rules may delete the backups that they kept.")
            .error(400, "The table, the writer or the location is malformed, or the version is missing.")
            .error(404, "The table has no record.")
            .error(409, "The records have another version, for example because one was added since they were listed.");

    private final JobServices services;
    private final RequestDefaults defaults;

    private ChangedFileRoutes(JobServices services, RequestDefaults defaults) {
        this.defaults = defaults;
        this.services = services;
    }

    public static List<Route> of(JobServices services, RequestDefaults defaults, SidecarContext sidecar) {
        ChangedFileRoutes routes = new ChangedFileRoutes(services, defaults);
        String path = sidecar.adminPrefix() + "/changed-files";
        return List.of(
                Route.get(path)
                        .summary("The immutable files that have changed, and the backups that are kept for them")
                        .describedBy(LIST)
                        .handledBy(ErrorMapping.wrap(routes::list)),
                Route.writing(Method.DELETE, path + "/{table}")
                        .summary(
                                "Removes the records of a table's changed files, so that retention rules may delete the earlier backups")
                        .describedBy(DELETE)
                        .handledBy(ErrorMapping.wrap(routes::delete)));
    }

    private Response list(Request request) throws IOException, RejectedRequestException {
        WriterName writer = CatalogRoutes.writer(request, services.backup().writer());
        Location location = defaults.locationInQuery(request, LIST);
        request.notes().operation("list changed files").backend(location.toString());
        String cursor = request.query().first("cursor").orElse("");
        return services.repositories()
                .ask(
                        location,
                        repository -> Response.json(
                                200,
                                ChangedFilesJson.page(
                                        TableChangeRecords.read(services.backup(), repository, writer),
                                        repository.changes(),
                                        writer,
                                        cursor)));
    }

    private Response delete(Request request) throws IOException, RejectedRequestException {
        TableName table = ErrorMapping.parse(() -> new TableName(request.pathParameter("table")));
        WriterName writer = CatalogRoutes.writer(request, services.backup().writer());
        Location location = CatalogRoutes.location(request);
        // Required, so that a request which is delayed or repeated removes no record that the operator has not seen.
        String version = request.query()
                .first("version")
                .orElseThrow(() ->
                        ErrorMapping.malformed("version: missing (expected: that of the table's records, which "
                                + RepositoryFactory.withLocation(
                                        services.backup().request("GET", "/changed-files"), location)
                                + " lists)"));
        request.notes()
                .operation("remove the records of changed files of table " + table)
                .backend(location.toString());
        int removed = services.repositories()
                .ask(location, repository -> TableChangeRecords.remove(repository, writer, table, version));
        LOG.info(
                "An operator has removed the records of changed files of table {} at {} ({} in all)",
                table,
                location,
                removed);
        return Response.empty(204);
    }
}
