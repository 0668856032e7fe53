package dev.outrigger.backup.internal.node.http;

import static dev.outrigger.internal.http.DryRunGuard.DRY_RUN;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.operation.restore.DryRunDepth;
import dev.outrigger.http.Operation;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Request;
import dev.outrigger.internal.http.DryRunGuard;
import dev.outrigger.internal.text.EditDistance;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A request that deletes or replaces data, checked for misspelt or misplaced names: {@code dryrun=true} must not delete a backup. Other unknown names
 * are ignored, since clients may send them.
 *
 * @param dryRuns all values of {@code dry_run}, in the query and in the body
 * @param warnings name what is ignored
 */
record DestructiveRequest(List<String> dryRuns, List<String> warnings) {

    static final JsonSchema WARNINGS = JsonSchema.listOf(JsonSchema.string());

    /** Describes the field {@code warnings}. */
    static final String IGNORED = "The unknown names in the request, which the node has ignored.";

    /** Describes the response with the status 400. */
    static final String REFUSED =
            "The request is malformed, or two values of dry_run differ. A name is also refused if it resembles a known"
                    + " one, such as dryRun, or stands in the query instead of the body or the other way round.";

    private static final String TABLE_NAMES = "table_names";

    /** Responses use these field names for tables, so a client may send them instead of {@code table_names}. */
    private static final Set<String> NAMES_OF_TABLES = Set.of("table", "tables");

    private static final Pattern WORD = Pattern.compile("[\\w-]+");

    private static final int MAX_WARNINGS = 20;
    private static final int MAX_NAME_CHARS = 100;

    /**
     * Checks the names of a request.
     *
     * @param operation has the known query parameters and fields
     * @throws ProblemException with 400 and the right name
     */
    static DestructiveRequest of(Request request, Operation operation) {
        InputNames known = InputNames.of(operation);
        List<String> parameters = known.parameters();
        // Deletions accept dry_run but declare no body, since that would make it required.
        List<String> fields = operation.body().isPresent() ? known.fields() : List.of(DRY_RUN);
        JsonObject body = DryRunGuard.fields(request);
        List<String> warnings = new ArrayList<>();
        for (String name : request.query().names()) {
            if (!parameters.contains(name)) {
                refuseSimilar(name, parameters, fields, "body");
                if (request.query().all(name).contains("")) {
                    refuseJoinedValue(name, parameters);
                }
                warnings.add(ignored(name, "query parameter"));
            }
        }
        for (String name : body.names()) {
            if (!fields.contains(name)) {
                refuseSimilar(name, fields, parameters, "query");
                warnings.add(ignored(name, "field"));
            }
        }
        if (operation.body().isEmpty() && body.names().isEmpty()) {
            // In UTF-16, zero bytes stand between the letters.
            String text = new String(request.body(), UTF_8).replace("\0", "");
            checkText(text, parameters).ifPresent(warnings::add);
        }
        return new DestructiveRequest(
                DryRunGuard.values(request, body, DRY_RUN),
                warnings.stream().limit(MAX_WARNINGS).toList());
    }

    /**
     * Checks a body without fields. It may be a form with a filter, as {@code curl -d} sends one, or JSON with a typing error.
     *
     * @return a warning, if the body has any word
     */
    private static Optional<String> checkText(String body, List<String> parameters) {
        List<String> words =
                WORD.matcher(body).results().map(MatchResult::group).toList();
        words.forEach(word -> refuseSimilar(word, List.of(), parameters, "query"));
        return words.isEmpty() ? Optional.empty() : Optional.of("body: no JSON object, ignored");
    }

    private static void refuseSimilar(String name, List<String> here, List<String> elsewhere, String otherPlace) {
        Optional<String> misspelt = meant(name, here);
        if (misspelt.isPresent()) {
            throw ErrorMapping.malformed(name + ": unknown (expected: " + misspelt.get() + ")");
        }
        Optional<String> misplaced = meant(name, elsewhere);
        if (misplaced.isPresent()) {
            throw ErrorMapping.malformed(
                    name + ": has no effect here (expected: " + misplaced.get() + " in the " + otherPlace + ")");
        }
        if (meant(name, List.of(TABLE_NAMES)).isPresent()) {
            throw ErrorMapping.malformed(name + ": unknown (expected: no tables, since this concerns all of them)");
        }
    }

    private static Optional<String> meant(String name, List<String> known) {
        return known.stream()
                .filter(other -> EditDistance.resembles(name, other)
                        || (other.equals(TABLE_NAMES) && NAMES_OF_TABLES.contains(EditDistance.letters(name))))
                .findFirst();
    }

    /** Refuses a parameter whose {@code =} is missing or mistyped, such as {@code dry_run:true}. */
    private static void refuseJoinedValue(String name, List<String> parameters) {
        for (String known : parameters) {
            if (name.startsWith(known)) {
                throw ErrorMapping.malformed(name + ": no value (expected: " + known + "=…)");
            }
        }
    }

    private static String ignored(String name, String kind) {
        return Excerpt.of(name, MAX_NAME_CHARS) + ": unknown " + kind + ", ignored";
    }

    /** Tells whether a deletion or a cleanup only counts. */
    boolean isDryRun() {
        return only(dryRuns.stream().map(word -> ErrorMapping.flag(DRY_RUN, word)))
                .orElse(false);
    }

    /** Returns how much the dry run of a restore checks; empty if the request is not a dry run. */
    Optional<DryRunDepth> depth() {
        return only(dryRuns.stream().map(DestructiveRequest::depth)).flatMap(depth -> depth);
    }

    private static Optional<DryRunDepth> depth(String word) {
        return switch (word.strip().toLowerCase(Locale.ROOT)) {
            case "false" -> Optional.empty();
            case "true" -> Optional.of(DryRunDepth.METADATA);
            default ->
                Optional.of(ErrorMapping.constant(
                        DRY_RUN, word, DryRunDepth.values(), "true, false, files, metadata or data"));
        };
    }

    private static <T> Optional<T> only(Stream<T> values) {
        return values.distinct().reduce((one, other) -> {
            throw ErrorMapping.malformed(DRY_RUN + ": different values (expected: one)");
        });
    }

    /** Returns a copy with more warnings, before those about names. */
    DestructiveRequest withWarnings(List<String> more) {
        return new DestructiveRequest(
                dryRuns, Stream.concat(more.stream(), warnings.stream()).toList());
    }

    /** Writes the field {@code warnings}, if there are any. */
    void writeWarnings(JsonWriter json) {
        if (!warnings.isEmpty()) {
            json.strings("warnings", warnings);
        }
    }
}
