import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.outrigger.netty.OpsSidecar;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MinimalNodeTest {
    @TempDir
    Path data;

    OpsSidecar sidecar;

    @BeforeEach
    void start() {
        sidecar = MinimalNode.builder("test", 0, data).drainDelay(Duration.ZERO).start();
    }

    @AfterEach
    void close() {
        sidecar.close();
    }

    @Test
    void aHealthyNodeTakesTraffic() throws Exception {
        sidecar.runChecks();
        assertEquals(200, status("/health/quick"));
    }

    @Test
    void aNodeWithoutItsDiskIsLiveButNotReady() throws Exception {
        Files.delete(data);
        sidecar.runChecks();
        assertEquals(List.of("check:disk"), sidecar.notReadyReasons());
        assertEquals(200, status("/health"));
    }

    @Test
    void aNodeTakesTrafficUntilItsLastShardIsBroken() throws Exception {
        Files.createFile(data.resolve("broken-orders"));
        sidecar.runChecks();
        assertEquals(200, status("/health/quick"));

        Files.createFile(data.resolve("broken-users"));
        sidecar.runChecks();
        assertEquals(503, status("/health/quick"));
    }

    private int status(String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.address().getPort() + path);
        return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode();
    }
}
