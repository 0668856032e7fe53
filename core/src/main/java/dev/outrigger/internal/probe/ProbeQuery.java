package dev.outrigger.internal.probe;

import dev.outrigger.http.Method;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Query;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.http.AcceptMatch;
import dev.outrigger.internal.http.QualityValue;
import dev.outrigger.internal.http.ServerRequest;
import dev.outrigger.internal.text.TypedValues;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The parameters of a probe request. Immutable.
 *
 * @param asText whether the response is text with one line for each check, as {@code kubectl get
 *     --raw='/readyz?verbose'} shows it; else it is JSON
 * @param headersOnly whether only the status and the headers will be sent
 * @param includeShards whether the response contains the list of shards
 * @param drainAs404 whether the status is 404 if the node is not ready only because it drains ({@code ?drain=404}, for
 *     {@code disable-on-404} of HAProxy)
 * @param degradedAs429 whether the status is 429 if the node is degraded ({@code ?degraded=429}, for Consul)
 */
record ProbeQuery(
        DetailLevel detailLevel,
        boolean asText,
        boolean headersOnly,
        CheckSelection checks,
        boolean includeShards,
        ShardPageQuery page,
        boolean drainAs404,
        boolean degradedAs429) {

    private static final ProbeQuery DEFAULT_SUMMARY = defaultFor(DetailLevel.SUMMARY);
    private static final ProbeQuery DEFAULT_REDACTED = defaultFor(DetailLevel.REDACTED);
    private static final ProbeQuery DEFAULT_FULL = defaultFor(DetailLevel.FULL);

    /**
     * @param listsShards whether the probe supports the page parameters; other probes ignore them
     * @throws dev.outrigger.http.ProblemException with 400 if a page parameter is not valid
     */
    static ProbeQuery of(Request request, DetailLevel detailLevel, boolean listsShards) {
        boolean headersOnly = request.method() != Method.GET;
        boolean hidesShards = listsShards && request instanceof ServerRequest proxied && proxied.followsProxyHeader();
        if (request.query().isEmpty() && !headersOnly && !hidesShards) {
            // Nearly all probes take this path, so it allocates nothing.
            if (detailLevel == DetailLevel.SUMMARY) {
                return DEFAULT_SUMMARY;
            }
            return detailLevel == DetailLevel.FULL ? DEFAULT_FULL : DEFAULT_REDACTED;
        }
        Query query = request.query();
        return new ProbeQuery(
                detailLevel,
                prefersText(request),
                headersOnly,
                CheckSelection.of(query),
                !hidesShards && (query.all("shards").size() != 1 || !isFalse(query, "shards")),
                listsShards ? ShardPageQuery.of(query) : ShardPageQuery.ALL,
                query.all("drain").contains("404"),
                query.all("degraded").contains("429"));
    }

    /** Tells whether the response that was encoded in advance fits this query. */
    boolean isDefault() {
        return !asText && checks.isAll() && !drainAs404 && !degradedAs429;
    }

    private static boolean prefersText(Request request) {
        Query query = request.query();
        if (!query.has("verbose") || isFalse(query, "verbose")) {
            return false;
        }
        // The JSON document is verbose already. A client that accepts JSON by name gets it.
        List<QualityValue> ranges = QualityValue.parse(String.join(",", request.headers("Accept")));
        return !AcceptMatch.of(ranges, Response.JSON).isExact();
    }

    private static boolean isFalse(Query query, String name) {
        for (String value :
                query.all(name)) { // A stream would initialize classes, which can fail for good without memory.
            if (TypedValues.is(value, "false")) {
                return true;
            }
        }
        return false;
    }

    private static ProbeQuery defaultFor(DetailLevel detailLevel) {
        return new ProbeQuery(detailLevel, false, false, CheckSelection.ALL, true, ShardPageQuery.ALL, false, false);
    }

    /**
     * Selects checks: {@code ?only=a}, {@code ?exclude=a&exclude=b,c}. The verdict follows from the selected checks, the
     * gates, the shards and the lifecycle. Immutable.
     *
     * @param only the names of the selected checks; empty for all
     */
    record CheckSelection(Set<String> only, Set<String> exclude) {

        static final CheckSelection ALL = new CheckSelection(Set.of(), Set.of());

        private static final int MAX_NAME_LENGTH = 64;

        static CheckSelection of(Query query) {
            return new CheckSelection(names(query, "only"), names(query, "exclude"));
        }

        boolean isAll() {
            return only.isEmpty() && exclude.isEmpty();
        }

        /**
         * Returns the report with the selected checks only.
         *
         * @throws dev.outrigger.http.ProblemException with 404 if {@code only} names an unknown check
         */
        HealthReport applyTo(HealthReport report) {
            if (isAll()) {
                return report;
            }
            for (String name : only) {
                if (report.check(name).isEmpty()) {
                    throw Problem.notFound("No such check: " + shorten(name) + ". GET /ready?verbose lists all checks.")
                            .asException();
                }
            }
            return report.filterChecks(check -> isSelected(check.name()));
        }

        /** Returns the warnings of the report, and one for each unknown name in {@code exclude}. */
        List<String> warnings(HealthReport report) {
            List<String> warnings = new ArrayList<>(report.warnings());
            for (String name : exclude) {
                if (report.check(name).isEmpty()) {
                    warnings.add("exclude: no such check: " + shorten(name));
                }
            }
            return List.copyOf(warnings);
        }

        private boolean isSelected(String name) {
            return (only.isEmpty() || only.contains(name)) && !exclude.contains(name);
        }

        private static Set<String> names(Query query, String parameter) {
            Set<String> names = new LinkedHashSet<>();
            for (String value : query.all(parameter)) {
                for (String name : value.split(",", -1)) {
                    if (!name.isBlank()) {
                        names.add(name.trim());
                    }
                }
            }
            return names;
        }

        private static String shorten(String name) {
            return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH) + "…";
        }
    }
}
