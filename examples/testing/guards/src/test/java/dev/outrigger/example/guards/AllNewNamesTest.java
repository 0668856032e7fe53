package dev.outrigger.example.guards;

import static dev.outrigger.example.guards.CompiledType.method;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.naming.LibraryNames;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.Extension;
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

/** Each check, gate and route that the library has added since 0.2.0 gives way. The test finds them, so it covers future ones too. */
class AllNewNamesTest {

    private static final Set<String> OF_KV_NODE =
            Set.of("check engine", "check disk", "check rocksdb", "check compaction", "gate recovery");

    /** The names of 0.2.0. Its OpenAPI document adds the routes, except the one that only members of a cluster have. */
    private static final Set<String> OLD = new TreeSet<>(Set.of(
            "check backup-state",
            "check cluster-up",
            "check tls-certificate",
            "gate restoring",
            "route POST /api/v1/backup/shards"));

    @TempDir
    static Path directory;

    /** Each is a kind and a name, such as {@code check backup-latest} or {@code route GET /ready}. */
    private static Set<String> names;

    private static String openApi;

    @BeforeAll
    static void findTheNames() throws IOException, UsageException {
        OpenApiFacts.of(Files.readString(ReleaseSample.RELEASES.resolve("07925c29/openapi.yaml"))).promises().stream()
                .filter(fact -> !fact.contains(":"))
                .forEach(route -> OLD.add("route " + route));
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
    void aHostThatHasAllNewNamesStarts() throws IOException, UsageException {
        assertThat(names).containsAll(OF_KV_NODE).contains("gate restoring");
        List<String> added = names.stream()
                .filter(name -> !OLD.contains(name) && !OF_KV_NODE.contains(name))
                .toList();
        assertThat(added).contains("check backup-latest", "check backup-locations", "route DELETE /api/v1/replacement");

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
            case "gate" -> host.gate(ReadinessGate.opened(words[1]));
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

    @Test
    void theFixedRoutesAreThoseOfTheOldRelease() {
        LibraryNames library = new LibraryNames("/api/v1");

        assertThat(names)
                .filteredOn(name -> name.startsWith("route "))
                .hasSizeGreaterThan(50)
                .allSatisfy(name -> assertThat(library.isFixed(name.split(" ", -1)[1], name.split(" ", -1)[2]))
                        .as(name)
                        .isEqualTo(OLD.contains(name)));
    }

    /** Covers the features that the node does not have. */
    @Test
    void theLibraryRegistersNothingInTheNameOfTheHost() {
        Stream<String> unmarked = CompiledType.all()
                .filter(type -> type.calls(method("HealthMonitorBuilder", "check|gate"))
                        || (type.implementsInterface(Extension.class)
                                && !type.calls(method("LibraryRegistrar", "<init>"))))
                .map(CompiledType::name);

        assertThat(unmarked)
                .as("only these pass on names of the host; others use libraryCheck(…) or a LibraryRegistrar")
                .containsExactlyInAnyOrder("OpsSidecarBuilder", "HealthMonitorBuilder", "ConnectivityChecks");
    }
}
