package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.StoredBackupService;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.schedule.EndedRun;
import dev.outrigger.backup.internal.job.schedule.LatestBackupCheck;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.BackupPage;
import dev.outrigger.backup.internal.operation.deletion.BackupSelection;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.SublocationsWithBackups;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.SidecarContext;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code /backups} below the prefix of the admin API: lists, verifies, tests and deletes backups.
 *
 * <pre>
 *   GET    …/backups?location=               {"backups":[…],"truncated":false,"next":null}, newest first; ?limit, ?cursor
 *   GET    …/backups                         the newest of all locations, and "locations":[{"location":"…","error":null}]; ?limit, ?cached
 *   GET    …/backups/{id}?location=          {"manifest":{…},"verification":{…}|null,"retention":"…"|null,"restores":[…]}
 *   POST   …/backups/{id}/verify             {"location":"…"}; returns 202 and the job
 *   POST   …/backups/{id}/prove              {"location":"…"}; returns 202 and the job
 *   DELETE …/backups?location=, ?writer=     returns 202 and the job; ?rule, ?older_than, ?last, ?own, ?dry_run
 *   DELETE …/backups/{id}?location=          returns 202 and the job; ?unfinished=true removes the files of a dead writer,
 *                                            ?last=true deletes the last good copy of a table too,
 *                                            ?dry_run=true only counts its files
 *   DELETE …/backups/{id}/restores/{restore_id}?location=    returns 204; the backup can be deleted although a restore has not ended
 *   POST   …/gc                              {"location":"…"}; returns 202 and the job; ?dry_run=true only tells what would be removed
 * </pre>
 *
 * <p>{@code dry_run} may also be a field of the body. The location has a {@linkplain RequestDefaults default} unless the request deletes.
 */
public final class CatalogRoutes {

    static final int DEFAULT_LIMIT = 100;

    private final StoredBackupService storedBackups;
    private final AllLocationsListing overview;
    private final LatestBackupCheck latest;
    private final RequestDefaults defaults;
    private final JobResponse jobResponse;

    private CatalogRoutes(
            StoredBackupService storedBackups,
            AllLocationsListing overview,
            LatestBackupCheck latest,
            RequestDefaults defaults,
            JobResponse jobResponse) {
        this.storedBackups = storedBackups;
        this.overview = overview;
        this.latest = latest;
        this.defaults = defaults;
        this.jobResponse = jobResponse;
    }

    public static List<Route> of(
            StoredBackupService storedBackups,
            AllLocationsListing overview,
            LatestBackupCheck latest,
            RequestDefaults defaults,
            JobResponse jobResponse,
            SidecarContext sidecar) {
        CatalogRoutes routes = new CatalogRoutes(storedBackups, overview, latest, defaults, jobResponse);
        String all = sidecar.adminPrefix() + "/backups";
        return List.of(
                Route.get(all)
                        .summary("The backups at one location or at all, newest first")
                        .describedBy(CatalogOpenApi::list)
                        .handledBy(ErrorMapping.wrap(routes::list)),
                Route.get(all + "/{id}")
                        .summary("One backup")
                        .describedBy(CatalogOpenApi.GET)
                        .handledBy(ErrorMapping.wrap(routes::get)),
                Route.writing(Method.DELETE, all)
                        .summary("Deletes the backups of a writer that no longer exists")
                        .describedBy(CatalogOpenApi.DELETE_SELECTED)
                        .handledBy(ErrorMapping.wrap(routes::deleteSelected)),
                Route.writing(Method.DELETE, all + "/{id}")
                        .summary("Deletes a backup")
                        .describedBy(CatalogOpenApi.DELETE)
                        .handledBy(ErrorMapping.wrap(routes::delete)),
                Route.writing(Method.DELETE, all + "/{id}/restores/{restore}")
                        .summary("Removes the record that an abandoned restore is using the backup")
                        .describedBy(CatalogOpenApi.FORGET_RESTORE)
                        .handledBy(ErrorMapping.wrap(routes::forgetRestore)),
                Route.writing(Method.POST, all + "/{id}/verify")
                        .summary("Verifies all files of a backup")
                        .describedBy(CatalogOpenApi.VERIFY)
                        .handledBy(ErrorMapping.wrap(request -> routes.submit(
                                VerifyTask.JOB.name(), request, CatalogOpenApi.VERIFY, storedBackups::verify))),
                Route.writing(Method.POST, all + "/{id}/prove")
                        .summary("Runs a test restore of a backup")
                        .describedBy(CatalogOpenApi.TEST_RESTORE)
                        .handledBy(ErrorMapping.wrap(request -> routes.submit(
                                TestRestoreTask.JOB.name(),
                                request,
                                CatalogOpenApi.TEST_RESTORE,
                                storedBackups::testRestore))),
                Route.writing(Method.POST, sidecar.adminPrefix() + "/gc")
                        .summary("Deletes expired backups, and files that belong to no backup")
                        .describedBy(CatalogOpenApi.CLEANUP)
                        .handledBy(ErrorMapping.wrap(routes::cleanUp)));
    }

    private Response list(Request request) throws IOException, RejectedRequestException {
        int limit = request.query().number("limit", 1, BackupCatalog.MAX_LIMIT).orElse(DEFAULT_LIMIT);
        if (request.query().first("location").isEmpty()) {
            return listAll(request, limit);
        }
        Location location = location(request);
        Optional<String> cursor = request.query().first("cursor");
        BackupPage page = storedBackups.listOnRequest(location, limit, cursor);
        SublocationsWithBackups below =
                page.backups().isEmpty() && cursor.isEmpty() ? overview.below(location) : SublocationsWithBackups.NONE;
        Optional<EndedRun> failure = latest.failures().stream()
                .filter(backup -> backup.location().equals(location.toString()))
                .findFirst();
        return Response.json(200, CatalogJson.page(page, below, failure));
    }

    private Response listAll(Request request, int limit) throws IOException {
        if (request.query().first("cursor").isPresent()) {
            throw ErrorMapping.malformed("cursor: without a location (expected: the location of the page before)");
        }
        Response all = Response.json(
                200,
                CatalogJson.overview(
                        overview.list(limit, flag(request, "cached")),
                        latest.failures().stream().findFirst()));
        request.notes().periodic(); // The status page asks every few seconds.
        return all;
    }

    private Response get(Request request) throws IOException, RejectedRequestException {
        return Response.json(
                200,
                CatalogJson.backup(
                        storedBackups.describe(id(request), defaults.locationInQuery(request, CatalogOpenApi.GET))));
    }

    @FunctionalInterface
    private interface Submission {

        Job submit(BackupId id, Location location) throws Exception;
    }

    private Response submit(String type, Request request, Operation operation, Submission job) throws Exception {
        BackupId id = id(request);
        Location location = ErrorMapping.parse(() -> defaults.locationInBody(request, operation));
        jobResponse.requireAccepting();
        request.notes().operation(type + " " + id).backend(location.toString());
        Job submitted = job.submit(id, location);
        return jobResponse.accepted(submitted, id, "running", json -> {});
    }

    private Response delete(Request request) throws IOException, RejectedRequestException {
        DestructiveRequest checked = DestructiveRequest.of(request, CatalogOpenApi.DELETE);
        BackupId id = id(request);
        Location location = location(request);
        boolean unfinished = flag(request, "unfinished");
        boolean last = flag(request, "last");
        boolean dryRun = checked.isDryRun();
        jobResponse.requireAccepting();
        request.notes().operation("delete " + id).backend(location.toString());
        Job job = unfinished
                ? storedBackups.deleteUnfinished(id, location, dryRun)
                : storedBackups.delete(id, location, last, dryRun);
        return jobResponse.accepted(job, id, dryRun ? "running" : "deleting", checked::writeWarnings);
    }

    private Response forgetRestore(Request request) throws IOException, RejectedRequestException {
        BackupId id = id(request);
        Location location = location(request);
        RestoreId restore = ErrorMapping.parse(() -> new RestoreId(request.pathParameter("restore")));
        request.notes().operation("forget restore " + restore + " of " + id).backend(location.toString());
        storedBackups.forgetRestore(id, restore, location);
        return Response.empty(204);
    }

    private Response cleanUp(Request request) throws RejectedRequestException, IOException {
        DestructiveRequest checked = DestructiveRequest.of(request, CatalogOpenApi.CLEANUP);
        Location location = bodyLocation(request);
        boolean dryRun = checked.isDryRun();
        jobResponse.requireAccepting();

        request.notes().operation("gc").backend(location.toString());
        return accepted(storedBackups.cleanUp(location, dryRun), checked);
    }

    private Response deleteSelected(Request request) throws RejectedRequestException, IOException {
        DestructiveRequest checked = DestructiveRequest.of(request, CatalogOpenApi.DELETE_SELECTED);
        Location location = location(request);
        String writer = request.query()
                .first("writer")
                .orElseThrow(() -> ErrorMapping.malformed(
                        "The query parameter writer is missing. Add the writer that the list of backups shows."));
        boolean last = flag(request, "last");
        BackupSelection selection = ErrorMapping.parse(() -> new BackupSelection(
                new WriterName(writer), request.query().first("rule").map(RuleName::new), olderThan(request), last));
        boolean own = flag(request, "own");
        boolean dryRun = checked.isDryRun();
        jobResponse.requireAccepting();
        request.notes().operation("delete backups of " + selection.writer()).backend(location.toString());
        return accepted(storedBackups.deleteSelected(selection, location, own, dryRun), checked);
    }

    private static Optional<Instant> olderThan(Request request) {
        try {
            return request.query().first("older_than").map(Instant::parse);
        } catch (DateTimeException e) {
            throw ErrorMapping.malformed("older_than: malformed (expected: a time such as 2026-01-31T00:00:00Z)");
        }
    }

    private Response accepted(Job job, DestructiveRequest checked) {
        return jobResponse.accepted(
                job,
                JsonWriter.object(json -> checked.writeWarnings(
                        json.field("job_id", job.id().value()).field("status", "running"))));
    }

    private static BackupId id(Request request) throws RejectedRequestException {
        return ErrorMapping.parse(() -> BackupId.ofClient(request.pathParameter("id")));
    }

    private static Location bodyLocation(Request request) throws RejectedRequestException {
        return ErrorMapping.parse(() -> RepositoryFactory.parseLocation(
                BackupRequestBody.object(request).string("location")));
    }

    private static boolean flag(Request request, String name) {
        return ErrorMapping.flag(name, request.query().first(name).orElse("false"));
    }

    static Location location(Request request) throws RejectedRequestException {
        String text = request.query()
                .first("location")
                .orElseThrow(() -> ErrorMapping.malformed(
                        "The query parameter location is missing. Add the location that the list of backups shows."));
        // A query turns the directory "c++" into "c  ", and that must not delete anything in "c".
        if (!request.method().isSafe() && text.endsWith(" ")) {
            throw ErrorMapping.malformed(
                    "location: ends with a space, which is what + means in a query (expected: %2B for a +, or no space)");
        }
        return RepositoryFactory.parseLocation(text);
    }

    static WriterName writer(Request request, WriterName own) throws RejectedRequestException {
        return ErrorMapping.parse(
                () -> request.query().first("writer").map(WriterName::new).orElse(own));
    }
}
