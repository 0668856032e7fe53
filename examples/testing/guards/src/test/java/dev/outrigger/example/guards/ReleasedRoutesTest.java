package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.Options;
import dev.outrigger.secrets.FastKeystore;
import dev.outrigger.testing.ReleasedFacts;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes of each release since 0.8.0 still exist, with their parameters and fields. */
@Tag("documents")
final class ReleasedRoutesTest {

    private static final ReleasedFacts ROUTES = new ReleasedFacts(
            "openapi.yaml", "Clients use these. Keep each route and field, and accept what it accepted.");
    private static final Path RELEASED = ReleaseSample.RELEASES.resolve("16cb1b78/openapi.yaml");

    @Test
    void theOpenApiDocumentBreaksNoClient(@TempDir Path directory) throws Exception {
        try (Node node = new Node(Options.parse(
                "--port=0",
                "--ops-port=0",
                "--drain-seconds=0",
                "--data=" + directory.resolve("data"),
                "--keystore-password-file=" + FastKeystore.createIn(directory.resolve("data")),
                "--token=" + AdminClient.TOKEN))) {
            String current = new AdminClient(node.start().opsAddress().getPort())
                    .get("/openapi.yaml")
                    .body();
            Files.writeString(Releases.next(ROUTES.file()), current);

            assertThat(Releases.files(ROUTES.file())).contains(RELEASED);
            for (Path released : Releases.files(ROUTES.file())) {
                ROUTES.assertNoneBroken(breaks(Files.readString(released), current));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '  /ready:'      | '  /prepared:'    | gone: GET /ready
            ' request_id:'   | ' requestId:'     | .request_id
            'name: verbose'  | 'name: long'      | gone: GET /: query verbose
            'type: boolean'  | 'type: string'    | type boolean
            '- overwrite'    | '- replace'       | .restore_mode: value overwrite
            'minimum: 1'     | 'minimum: 2'      | => minimum 2
            """)
    void aChangeThatBreaksClientsIsNamed(String before, String after, String expected) throws IOException {
        String released = Files.readString(RELEASED);

        assertThat(breaks(released, released.replace(before, after))).anyMatch(line -> line.contains(expected));
    }

    @Test
    void additionsAndWiderLimitsPass() throws IOException {
        String released = Files.readString(RELEASED);
        String wider = released.replace("minimum: 1", "minimum: 0")
                .replaceAll("(?m)^( +)properties:$", "$0\n$1  added:\n$1    type: string");

        assertThat(wider).isNotEqualTo(released);
        assertThat(breaks(released, wider)).isEmpty();
    }

    private static List<String> breaks(String releasedYaml, String currentYaml) {
        OpenApiFacts released = OpenApiFacts.of(releasedYaml);
        OpenApiFacts current = OpenApiFacts.of(currentYaml);
        return Stream.concat(
                        released.promises().stream()
                                .filter(line -> !current.promises().contains(line))
                                .map(line -> "gone: " + line),
                        current.restrictions().stream()
                                .filter(line -> !released.implies(line))
                                .filter(line -> released.promises().contains(line.split(" => ")[0]))
                                .map(line -> "new: " + line))
                .toList();
    }
}
