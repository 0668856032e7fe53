package dev.outrigger.netty;

import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.testing.Http;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A host that logs before, during and after a change of a level, with whatever backend its class path has. */
final class LoggingHost {

    private static final Logger LOG = LoggerFactory.getLogger("shop.Cart");

    private LoggingHost() {}

    public static void main(String[] arguments) {
        try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .enable(OptionalRoute.ADMIN_LOGGERS)
                .start()) {
            int port = sidecar.address().getPort();
            LOG.debug("line before");
            Http.post(port, "/admin/loggers", "{\"logger\":\"root\",\"level\":\"off\"}");
            Http.post(port, "/admin/loggers", "{\"logger\":\"shop\",\"level\":\"debug\"}");
            LOG.debug("line during");
            System.out.println(Http.get(port, "/admin/loggers?filter=cart").body());
        }
        LOG.debug("line after");
        LOG.info("line at the end");
    }
}
