package dev.outrigger.backup.store.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.S3Location;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** A write was refused because its name is taken, and the server did not tell by whom. The log said only that the name is taken. */
class S3ErrorReasonTest {

    @Test
    void theReasonIsTheRequestThatTheServerDidNotAnswer() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(exchange.getRequestMethod().equals("PUT") ? 412 : 503, -1);
            exchange.close();
        });
        server.start();
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (S3Connection connection = S3ProxyClients.connect(
                S3ProxyClients.settings(endpoint).attempts(1).build())) {
            ObjectStore store = new S3Store(connection, new S3Location("backups", "p"));
            assertThatThrownBy(() -> store.putIfAbsent(new ObjectName("a"), new byte[1]))
                    .hasMessageStartingWith("The store at " + endpoint + " answered HeadObject for s3://backups/p with 503: ");
        } finally {
            server.stop(0);
        }
    }
}
