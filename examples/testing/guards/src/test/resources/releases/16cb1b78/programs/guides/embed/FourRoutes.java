import dev.outrigger.netty.OpsSidecar;
import java.util.Set;

class FourRoutes {

    private static final Set<String> PATHS = Set.of("/health", "/ready", "/health/quick", "/metrics");

    static OpsSidecar start(int port) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .editRoutes(routes -> routes.stream().filter(route -> PATHS.contains(route.path().toString())).toList())
                .start();
    }
}
