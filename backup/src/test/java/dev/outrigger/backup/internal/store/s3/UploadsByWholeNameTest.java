package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** MinIO lists an open upload only if the request has the whole name of its object. Those of a killed node stayed. */
class UploadsByWholeNameTest {

    private static final String UPLOADS =
            "<ListMultipartUploadsResult><IsTruncated>false</IsTruncated>%s</ListMultipartUploadsResult>";
    private static final String UPLOAD = "<Upload><Key>p/shard-0</Key><UploadId>u1</UploadId></Upload>";

    private final Queue<String> aborted = new ConcurrentLinkedQueue<>();

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String query = exchange.getRequestURI().getQuery();
            if (exchange.getRequestMethod().equals("DELETE")) {
                aborted.add(exchange.getRequestURI().toString());
                exchange.sendResponseHeaders(204, -1);
            } else if (query.contains("uploadId=")) {
                exchange.sendResponseHeaders(404, -1);
            } else {
                boolean whole = List.of(query.split("&")).contains("prefix=p/shard-0");
                byte[] body = String.format(UPLOADS, whole ? UPLOAD : "").getBytes(UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Test
    void theOpenUploadsOfSomeObjectsAreAborted() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.createContext("/", this::handle);
        server.start();
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (S3Connection connection =
                S3ProxyClients.connect(S3ProxyClients.settings(endpoint).build())) {
            ObjectStore store = new S3Store(connection, new S3Location("backups", "p"));
            store.removeUnfinished(List.of(new ObjectName("shard-0"), new ObjectName("shard-1")));
        } finally {
            server.stop(0);
        }
        assertThat(aborted).containsExactly("/backups/p/shard-0?uploadId=u1");
    }
}
