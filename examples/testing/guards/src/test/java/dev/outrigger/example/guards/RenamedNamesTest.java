package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.naming.LibraryNames;
import dev.outrigger.netty.OpsSidecarBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks and routes of 0.7.0 that are not reserved give way to those of the host, as its manual says. */
class RenamedNamesTest {

    private static final Set<String> CHECKS =
            Set.of("check backup-latest", "check backup-locations", "check backup-upkeep");

    @TempDir
    static Path directory;

    /** Each is a kind and a name, such as {@code check backup-latest} or {@code route GET /ready}. */
    private static Set<String> names;

    private static String openApi;

    @BeforeAll
    static void findTheNames() throws IOException, UsageException {
        try (Node node = EquippedNode.create(Files.createDirectory(directory.resolve("plain")), sidecar -> {})) {
            AdminClient client = new AdminClient(node.start().opsAddress().getPort());
            names = namesOf(client);
            openApi = client.get("/openapi.yaml").body();
        }
    }

    private static Set<String> namesOf(AdminClient client) {
        Set<String> found = new TreeSet<>();
        Pattern.compile("^outrigger_(?:health_status|gate_open)\\{(check|gate)=\"([^\"]+)\"", Pattern.MULTILINE)
                .matcher(client.get("/metrics").body())
                .results()
                .forEach(series -> found.add(series.group(1) + " " + series.group(2)));
        client.json("/router/registry")
                .objects("routes")
                .forEach(route -> found.add("route " + route.string("method") + " " + route.string("path")));
        return found;
    }

    @Test
    void aHostThatHasAllTheseNamesStarts() throws IOException, UsageException {
        LibraryNames library = new LibraryNames("/api/v1");
        Stream<String> routes =
                OpenApiFacts.of(Files.readString(ReleaseSample.RELEASES.resolve("e68461dd/openapi.yaml")))
                        .promises()
                        .stream()
                        .filter(fact -> !fact.contains(":"))
                        .filter(route -> !library.isFixed(route.split(" ", -1)[0], route.split(" ", -1)[1]))
                        .map(route -> "route " + route);
        List<String> added = Stream.concat(CHECKS.stream(), routes).toList();
        assertThat(added).contains("route DELETE /api/v1/replacement");

        try (Node node = EquippedNode.create(directory, sidecar -> added.forEach(name -> take(name, sidecar)))) {
            AdminClient client = new AdminClient(node.start().opsAddress().getPort());
            List<String> from = new ArrayList<>();
            Set<String> expected = new TreeSet<>(names);
            client.json("/api/v1/status").objects("renamed").forEach(change -> {
                from.add(change.string("kind") + " " + change.string("from"));
                expected.add(change.string("kind") + " " + change.string("to"));
            });

            assertThat(from).containsExactlyInAnyOrderElementsOf(added);
            assertThat(namesOf(client)).isEqualTo(expected).hasSize(names.size() + added.size());
        }
    }

    private static void take(String name, OpsSidecarBuilder host) {
        String[] words = name.split(" ", -1);
        switch (words[0]) {
            case "check" -> host.check(words[1], CheckOptions.readiness(), HealthResult::healthy);
            default ->
                host.route((words[1].equals("GET")
                                ? Route.get(words[2])
                                : Route.writing(Method.valueOf(words[1]), words[2]))
                        .handledBy(request -> Response.empty(204)));
        }
    }

    @Test
    void aHostThatHasAllNamesOfSchemasKeepsThem(@TempDir Path data) throws IOException, UsageException {
        List<String> schemas = Pattern.compile("#/components/schemas/(\\w+)")
                .matcher(openApi)
                .results()
                .map(reference -> reference.group(1))
                .distinct()
                .toList();
        JsonSchema all = JsonSchema.object();
        for (String name : schemas) {
            all = all.field(name, JsonSchema.bool().named(name));
        }
        Route route = Route.get("/all")
                .describedBy(Operation.of("host")
                        .responses(200, "All.", Response.JSON, all)
                        .error(404, "None."))
                .handledBy(request -> Response.empty(204));

        try (Node node = EquippedNode.create(data, sidecar -> sidecar.route(route))) {
            AdminClient client = new AdminClient(node.start().opsAddress().getPort());
            String document = client.get("/openapi.yaml").body();

            assertThat(schemas).contains("JobPart", "ShardReplicas");
            for (String name : schemas) {
                assertThat(document).contains("\n    " + name + ":\n      type: boolean\n");
            }
            Set<String> kept = OpenApiFacts.of(document).promises();
            assertThat(OpenApiFacts.of(openApi).promises()).allMatch(kept::contains);
        }
    }
}
