package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schemas of the host keep their names in the OpenAPI document. */
class HostSchemaNamesTest {

    private static String openApi;

    @BeforeAll
    static void readTheDocument(@TempDir Path data) throws IOException, UsageException {
        try (Node node = EquippedNode.create(data, sidecar -> {})) {
            AdminClient client = new AdminClient(node.start().opsAddress().getPort());
            openApi = client.get("/openapi.yaml").body();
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
