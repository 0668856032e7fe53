package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
                    .hasMessageStartingWith(
                            "The store at " + endpoint + " answered HeadObject for s3://backups/p with 503: ");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''  | the connection broke off. The store may have stopped or restarted, so check first that it is running.
            <a< | the answer is not understood, and may not be that of an S3 store.
            """)
    void aClosedConnectionAndAStrangeAnswerAreToldApart(String body, String reason) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.createContext("/", exchange -> {
            if (!body.isEmpty()) {
                exchange.sendResponseHeaders(200, body.length());
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        server.start();
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (S3Connection connection = S3ProxyClients.connect(
                S3ProxyClients.settings(endpoint).attempts(1).build())) {
            ObjectStore store = new S3Store(connection, new S3Location("backups", "p"));
            assertThatThrownBy(() -> store.list("", "", 1)).hasMessageContaining(reason);
        } finally {
            server.stop(0);
        }
    }
}
