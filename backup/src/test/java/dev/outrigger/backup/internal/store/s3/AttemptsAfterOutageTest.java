package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The AWS SDK repeats no request any more after some that have failed, until many others succeed. So one closed connection was enough to end
 * each attempt at a backup, long after an outage.
 */
class AttemptsAfterOutageTest {

    private static final int ATTEMPTS = 3;
    private static final int REQUESTS = 40;

    @Test
    void theNumberOfAttemptsDoesNotDependOnEarlierFailures() throws Exception {
        AtomicInteger received = new AtomicInteger();
        ExecutorService threads = Executors.newFixedThreadPool(16);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.createContext("/", exchange -> {
            received.incrementAndGet();
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        });
        server.start();
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (S3Connection connection = S3ProxyClients.connect(
                S3ProxyClients.settings(endpoint).attempts(ATTEMPTS).build())) {
            ObjectStore store = new S3Store(connection, new S3Location("backups", ""));
            for (Future<?> request : IntStream.range(0, REQUESTS)
                    .mapToObj(i -> threads.submit(() -> assertThatThrownBy(() -> store.stat(new ObjectName("a")))
                            .isInstanceOf(StoreException.class)))
                    .toList()) {
                request.get();
            }
        } finally {
            server.stop(0);
            threads.shutdownNow();
        }
        assertThat(received).hasValue(REQUESTS * ATTEMPTS);
    }
}
