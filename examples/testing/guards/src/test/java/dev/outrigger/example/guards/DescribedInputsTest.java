package dev.outrigger.example.guards;

import static dev.outrigger.example.guards.CompiledType.method;
import static dev.outrigger.testing.Systems.fileUrl;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.secrets.SecretStore;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the names that the library reads from requests, and looks for them in the OpenAPI document of a sidecar with all routes. If a file
 * reads for several routes, one of them must have the name.
 */
@Tag("documents")
class DescribedInputsTest {

    /** The operations for which each file reads. */
    private static final Map<String, String> READERS = Map.ofEntries(
            entry("RootRoute", "GET /"),
            entry("ProbeQuery", "GET /(health|ready)"),
            entry("ProbeHandler", "GET /ready"),
            entry("ShardPageQuery", "GET /health"),
            entry("ScrapeRequest", "GET /metrics"),
            entry("SummaryRoute", "GET /cluster/summary"),
            entry("RequestedShardReplicas", "GET /cluster/restart-safety"),
            entry("ClusterRoutes", "\\w+ /cluster/(shards|leave|down)"),
            entry("SecretRoutes", "PUT /api/v1/secrets/.*"),
            entry("RecordingRoute", "POST /admin/jfr"),
            entry("HistogramRoute", "POST /admin/histogram"),
            entry("LoggerRoutes", "\\w+ /admin/loggers"),
            entry("LevelRequest", "POST /admin/loggers"),
            entry("MaintenanceRoutes", "POST /admin/maintenance"),
            entry("JobRoutes", "GET /api/v1/jobs.*"),
            entry("JobResponse", "POST /api/v1/backup"),
            entry("BackupRequestBody", "POST /api/v1/backup"),
            entry("RequestDefaults", "GET /api/v1/backups/.*"),
            entry("RetentionRoute", "GET /api/v1/retention"),
            entry("AcknowledgementRoutes", "POST /api/v1/acknowledgements"),
            entry("RestoreRoutes", "POST /api/v1/restore"),
            entry("CatalogRoutes", "\\w+ /api/v1/(backups.*|gc)"),
            entry("DroppedTableRoutes", "PUT /api/v1/dropped-tables/.*"),
            entry("ChangedFileRoutes", "\\w+ /api/v1/changed-files.*"),
            entry("MemberProtocol", "POST /api/v1/backup/shards"),
            entry("ShardBackupRoutes", "POST /api/v1/backup/shards"),
            entry("ShardBackupRequest", "POST /api/v1/backup/shards"));

    private static final Predicate<MethodInsnNode> HEADER = method("Request", "headers?");

    /** A method of the query, or one that gets the query or the request and then a name. */
    private static final Predicate<MethodInsnNode> PARAMETER = method("Query", ".*")
            .or(call -> call.desc.startsWith("(Ldev/outrigger/http/Query;Ljava/lang/String;"))
            .or(call -> call.desc.startsWith("(Ldev/outrigger/http/Request;Ljava/lang/String;"));

    private static final Predicate<MethodInsnNode> READS_REQUESTS =
            HEADER.or(PARAMETER).or(method("JsonBody", "read")).or(method("BackupRequestBody", "object"));

    private static final Map<String, Predicate<MethodInsnNode>> READS = Map.of(
            "query", PARAMETER,
            "header", HEADER,
            "field", method("JsonObject", "string|optional[A-Z]\\w+|longValues?|objects?"));

    /** OpenAPI describes these headers by media types and security schemes, or proxies add them to any request. */
    private static final String NO_PARAMETERS =
            "header (Accept.*|Content-Type|Authorization)|header (X-Forwarded-For|X-Real-IP|Forwarded)";

    @Test
    void theDocumentHasEachParameterAndFieldThatARouteReads(@TempDir Path directory) throws Exception {
        Map<String, Set<String>> read = new TreeMap<>();
        CompiledType.all()
                .filter(type -> READERS.containsKey(type.name()) || type.calls(READS_REQUESTS))
                .forEach(type -> inputsOf(type)
                        .forEach(input -> read.computeIfAbsent(type.name(), key -> new TreeSet<>())
                                .add(input)));
        assertThat(read.keySet()).as("files that read requests").containsExactlyInAnyOrderElementsOf(READERS.keySet());

        Map<String, Object> document = YamlBlocks.read(document(directory));
        read.forEach((file, names) -> assertThat(described(document, READERS.get(file)))
                .as("inputs of %s, which %s reads", READERS.get(file), file)
                .containsAll(names));
    }

    private static Stream<String> inputsOf(CompiledType type) {
        Stream<String> own = READS.keySet().stream()
                .flatMap(kind -> type.stringsPassedTo(READS.get(kind)).map(name -> kind + " " + name))
                .filter(input -> !input.matches(NO_PARAMETERS));
        return type.calls(method("CatalogRoutes", "writer")) ? Stream.concat(own, Stream.of("query writer")) : own;
    }

    private static Set<String> described(Map<String, Object> document, String operations) {
        Set<String> names = new TreeSet<>();
        at(document, "paths")
                .forEach((path, methods) -> at(methods).forEach((method, operation) -> {
                    if ((method + " " + path).matches("(?i)" + operations)) {
                        if (at(operation).get("parameters") instanceof List<?> parameters) {
                            parameters.forEach(each -> names.add(at(each).get("in") + " " + at(each).get("name")));
                        }
                        at(operation, "requestBody", "content", "application/json", "schema", "properties")
                                .keySet()
                                .forEach(field -> names.add("field " + field));
                    }
                }));
        return names;
    }

    /** Returns the map at a path of keys; an empty one if there is none. */
    private static Map<?, ?> at(Object tree, String... keys) {
        Map<?, ?> map = tree instanceof Map<?, ?> found ? found : Map.of();
        return keys.length == 0 ? map : at(map.get(keys[0]), Arrays.copyOfRange(keys, 1, keys.length));
    }

    private static String document(Path directory) throws Exception {
        Backups backups = Backups.builder(
                        "n",
                        "p",
                        "1",
                        LibrarySources.stub(BackupSource.class),
                        LibrarySources.stub(RestoreTarget.class),
                        directory.resolve("state"))
                .root(fileUrl(Files.createDirectory(directory.resolve("backups"))))
                .cluster(LibrarySources.stub(ShardPlacement.class), PeerAccess.of(PeerCredentials.none()))
                .plans(LibrarySources.stub(PlanStore.class))
                .writer("cluster")
                .startedByHost()
                .open();
        OpsSidecarBuilder builder = OpsSidecar.builder("n")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .cluster(LibrarySources.stub(ClusterProvider.class))
                .secrets(LibrarySources.stub(SecretStore.class))
                .install(backups);
        Arrays.stream(OptionalRoute.values()).forEach(builder::enable);
        try (OpsSidecar sidecar = builder.start();
                InputStream body = URI.create(
                                "http://127.0.0.1:" + sidecar.address().getPort() + "/openapi.yaml")
                        .toURL()
                        .openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
