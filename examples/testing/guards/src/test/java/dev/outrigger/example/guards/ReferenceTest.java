package dev.outrigger.example.guards;

import static dev.outrigger.example.guards.CompiledType.method;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.tree.MethodInsnNode;

/** Compares the routes, metrics and loggers in the manual with a node that has all features, and with the code of the library. */
@Tag("documents")
class ReferenceTest {

    private static final Path ROOT = ProjectFiles.file("");
    private static final String ROUTE = "`(GET|POST|PUT|PATCH|DELETE) (/[^`?\\s]*)[^`]*`";
    private static final String METRIC_ROW = "^\\| `(outrigger_\\w+)[^`]*` \\| (\\w+) \\|";

    private static List<JsonObject> routes;
    private static String scrape;

    @BeforeAll
    static void askANode(@TempDir Path directory) throws IOException, UsageException {
        try (Node node = EquippedNode.create(directory, sidecar -> {})) {
            AdminClient client = new AdminClient(node.start().opsAddress().getPort());
            routes = client.json("/router/registry").objects("routes");
            scrape = client.get("/metrics").body();
        }
    }

    @Test
    void theIndexHasEachRouteWithItsClass() throws IOException {
        Set<String> rows = find(
                "^\\| " + ROUTE + " \\| ([PRW]) \\|",
                page("reference/routes.md"),
                row -> row.group(1) + " " + row.group(2) + " " + row.group(3));

        assertThat(rows)
                .containsExactlyInAnyOrderElementsOf(routes.stream()
                        .map(route -> route.string("method") + " " + route.string("path") + " " + route.string("class"))
                        .toList());
    }

    @Test
    void theTablesOfMetricsHaveEachThatIsServedWithItsType() throws IOException {
        Set<String> served = find("^# TYPE (outrigger_\\w+ \\w+)", scrape, line -> line.group(1));

        assertThat(served).isNotEmpty();
        assertThat(find(METRIC_ROW, page("reference/metrics.md"), row -> row.group(1) + " " + row.group(2)))
                .containsAll(served);
    }

    /** A scrape leaves out a metric that has no samples yet, or whose feature is off. */
    @Test
    void eachMetricInTheTablesIsServedOrNamedInTheCode() throws IOException {
        assertThat(find(METRIC_ROW, page("reference/metrics.md"), row -> row.group(1)))
                .filteredOn(name -> !scrape.contains("# TYPE " + name + " "))
                .map(name -> name.replaceFirst("outrigger", ""))
                .isSubsetOf(partsOfMetricNames());
    }

    /** Finds metrics of features that the node does not have. The code builds each name from a prefix and one or two parts. */
    @Test
    void eachPartOfAMetricNameInTheCodeIsOnThePageOfMetrics() throws IOException {
        Set<String> parts = partsOfMetricNames();

        assertThat(parts).contains("_certificate_remaining_seconds", "_scrape_errors_total");
        assertThat(page("reference/metrics.md")).contains(parts);
    }

    @Test
    void theTableOfLoggersHasThoseOfTheCode() throws IOException {
        assertThat(find("^\\| `(outrigger\\.\\w+)` \\|", page("reference/logs.md"), row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(stringsPassedTo(method("Log", "of")));
    }

    /** Returns the strings such as {@code _ready} in the types that create metrics. */
    private static Set<String> partsOfMetricNames() {
        return CompiledType.all()
                .filter(type ->
                        type.calls(method("ScrapeErrors", "family").or(call -> call.desc.endsWith("/MetricFamily;"))))
                .flatMap(CompiledType::strings)
                .filter(text -> text.matches("_[a-z]\\w+"))
                .collect(toCollection(TreeSet::new));
    }

    private static Set<String> stringsPassedTo(Predicate<MethodInsnNode> calls) {
        return CompiledType.all().flatMap(type -> type.stringsPassedTo(calls)).collect(toCollection(TreeSet::new));
    }

    private static Set<String> find(String pattern, String text, Function<MatchResult, String> value) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(value)
                .collect(toCollection(TreeSet::new));
    }

    private static String page(String name) throws IOException {
        return Files.readString(ROOT.resolve("docs").resolve(name));
    }
}
