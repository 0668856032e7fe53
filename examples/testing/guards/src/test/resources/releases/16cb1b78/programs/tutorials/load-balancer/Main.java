import com.sun.net.httpserver.HttpServer;
import dev.outrigger.netty.OpsSidecar;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

public class Main {
    /** The arguments are the node's name, the port for clients and the port of the sidecar. */
    public static void main(String[] args) throws Exception {
        String name = args[0];
        HttpServer engine = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[1])), 0);
        engine.createContext("/", exchange -> {
            MinimalNode.REQUESTS.inc();
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write((name + "\n").getBytes());
            exchange.close();
        });
        engine.start();

        OpsSidecar sidecar = MinimalNode.builder(name, Integer.parseInt(args[2]), Files.createDirectories(Path.of(name)))
                .version("1.0")
                .drainDelay(Duration.ofSeconds(5)) // Longer than HAProxy needs for two checks.
                .whenDrained(() -> engine.stop(1))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
    }
}
