package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.context.Acknowledgement;
import dev.outrigger.backup.internal.context.AcknowledgementReason;
import dev.outrigger.backup.internal.context.Finding;
import dev.outrigger.backup.internal.context.FindingSource;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.ops.SidecarContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves {@code /acknowledgements} below the prefix of the admin API: what may be an accident, and the operator's word that it is none.
 *
 * <pre>
 *   GET  …/acknowledgements    {"findings":[{"reason":"shrunk-table","location":"…","table":"…","message":"…"}]}
 *   POST …/acknowledgements    {"reasons":["shrunk-table"]}: 200 and the findings that have ended; ?dry_run
 * </pre>
 */
public final class AcknowledgementRoutes {

    private static final Log LOG = Log.of("outrigger.backup");

    /** How many findings a response lists at most. Each of 10,000 tables can have one. */
    static final int MAX_LISTED = 100;

    private static final List<String> LABELS = Stream.of(AcknowledgementReason.values())
            .map(AcknowledgementReason::label)
            .toList();

    private static final JsonSchema REASON = JsonSchema.enumOf(LABELS.toArray(String[]::new));

    private static final JsonSchema FINDINGS = JsonSchema.listOf(JsonSchema.object()
            .field("reason", REASON)
            .field("location", JsonSchema.string().nullable(), "Null if the finding concerns no single location.")
            .field("table", JsonSchema.string().nullable(), "Null if the finding concerns no single table.")
            .field("message", JsonSchema.string(), "What the node has found, and what it keeps because of that."));

    private static final String OMITTED = "The number of findings beyond the first " + MAX_LISTED + ".";

    private static final Operation LIST = Operation.of(BackupRoutes.TAG)
            .responses(
                    200,
                    "The findings that wait for an acknowledgement.",
                    Response.JSON,
                    JsonSchema.object().field("findings", FINDINGS).field("omitted", JsonSchema.integer(), OMITTED));

    private static final Operation ACCEPT = Operation.of(BackupRoutes.TAG)
            .query("dry_run", JsonSchema.bool(), "Changes nothing, and lists the findings that would end.")
            .requestBody(JsonSchema.object()
                    .field("reasons", JsonSchema.listOf(REASON), "The kinds of findings to accept.")
                    .optional("location", JsonSchema.string(), "Accepts no finding at another location.")
                    .optional(
                            "table_names",
                            JsonSchema.listOf(JsonSchema.string()),
                            "Accepts no finding of another table.")
                    .optional("dry_run", JsonSchema.bool(), "The same as the query parameter dry_run."))
            .details("The node then deletes the backups and tables that only these findings have kept. The request"
                    + " ends no replacement notice. If it fails, some findings may have ended, and it can be repeated.")
            .responses(
                    200,
                    "The findings that have ended, or would end.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("dry_run", JsonSchema.bool())
                            .field("acknowledged", FINDINGS)
                            .field("omitted", JsonSchema.integer(), OMITTED))
            .error(400, "The request is malformed, names no reason, or has an unknown name.")
            .error(422, "A manifest or the recorded retention settings are unreadable.")
            .error(502, BackupRoutes.STORE_REFUSES)
            .error(503, BackupRoutes.NO_STORE)
            .error(507, "The store or the state directory is full.");

    private final List<FindingSource> sources;

    private AcknowledgementRoutes(List<FindingSource> sources) {
        this.sources = List.copyOf(sources);
    }

    public static List<Route> of(List<FindingSource> sources, SidecarContext sidecar) {
        AcknowledgementRoutes routes = new AcknowledgementRoutes(sources);
        String path = sidecar.adminPrefix() + Acknowledgement.PATH;
        return List.of(
                Route.get(path)
                        .summary("What may be an accident, such as a shrunk table or a stricter retention rule")
                        .describedBy(LIST)
                        .handledBy(routes::list),
                Route.writing(Method.POST, path)
                        .summary("Accepts the findings of the named reasons, and gives up what they have kept")
                        .describedBy(ACCEPT)
                        .handledBy(ErrorMapping.wrap(routes::accept)));
    }

    private Response list(Request request) {
        request.notes().periodic(); // The status page polls.
        List<Finding> findings =
                sources.stream().flatMap(source -> source.findings().stream()).toList();
        return Response.json(200, JsonWriter.object(json -> write(json, "findings", findings)));
    }

    private Response accept(Request request) throws IOException, RejectedRequestException {
        DestructiveRequest checked = DestructiveRequest.of(request, ACCEPT);
        if (!checked.warnings().isEmpty()) {
            // An unknown name may be meant to limit the request.
            throw ErrorMapping.malformed("Nothing is acknowledged, since the request has an unknown name. "
                    + InputNames.of(ACCEPT).describe());
        }
        boolean dryRun = checked.isDryRun();
        Acknowledgement acknowledgement = ErrorMapping.parse(() -> parse(request));
        request.notes().operation(dryRun ? "preview an acknowledgement" : "acknowledge findings");
        List<Finding> accepted = new ArrayList<>();
        for (FindingSource source : sources) {
            List<Finding> ended = source.accept(acknowledgement, dryRun);
            if (!dryRun) {
                ended.forEach(each -> LOG.info(
                        "An operator has acknowledged {}: {}", each.reason().label(), each.message()));
            }
            accepted.addAll(ended);
        }
        return Response.json(
                200, JsonWriter.object(json -> write(json.field("dry_run", dryRun), "acknowledged", accepted)));
    }

    private static Acknowledgement parse(Request request) throws RejectedRequestException {
        JsonObject body = BackupRequestBody.object(request);
        Set<AcknowledgementReason> reasons = body.optionalStrings("reasons").orElse(List.of()).stream()
                .map(AcknowledgementRoutes::reason)
                .collect(Collectors.toSet());
        if (reasons.isEmpty()) {
            throw ErrorMapping.malformed("reasons: none (expected: a list with some of " + LABELS + ")");
        }
        List<TableName> tables = BackupRequestBody.tables(body);
        if (tables.isEmpty() && body.names().contains("table_names")) {
            throw ErrorMapping.malformed("table_names: empty (expected: names, or no such field for all tables)");
        }
        Optional<String> location = RequestDefaults.field(request, ACCEPT, "location");
        return new Acknowledgement(
                reasons,
                location.isPresent() ? Optional.of(RepositoryFactory.parseLocation(location.get())) : Optional.empty(),
                Set.copyOf(tables));
    }

    private static AcknowledgementReason reason(String word) {
        return ErrorMapping.constant(
                "reasons", word.replace('-', '_'), AcknowledgementReason.values(), "some of " + LABELS);
    }

    private static void write(JsonWriter json, String name, List<Finding> findings) {
        json.objects(
                        name,
                        findings.stream().limit(MAX_LISTED).toList(),
                        (fields, each) -> fields.field("reason", each.reason().label())
                                .field(
                                        "location",
                                        each.location().map(Location::toString).orElse(null))
                                .field(
                                        "table",
                                        each.table().map(TableName::value).orElse(null))
                                .field("message", each.message()))
                .field("omitted", Math.max(0, findings.size() - MAX_LISTED));
    }
}
