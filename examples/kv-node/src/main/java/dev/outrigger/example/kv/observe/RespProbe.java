package dev.outrigger.example.kv.observe;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/**
 * Sends {@code PING} to the node's own RESP port, as a client does. Fails while the store is being opened, since the answer is {@code
 * -LOADING}. Safe for use by many threads.
 */
public final class RespProbe implements HealthCheck {

    private static final int TIMEOUT_MILLIS = 1_500;
    private static final byte[] PING = "*1\r\n$4\r\nPING\r\n".getBytes(US_ASCII);
    private static final String PONG = "+PONG";

    private volatile Optional<InetSocketAddress> address = Optional.empty();

    /** Returns this check as a connectivity probe for a sidecar. */
    public ConnectivityProbe asConnectivityProbe() {
        return ConnectivityProbe.of("resp", this).kind("listener");
    }

    /** Sets the address to probe from now on. */
    public void setAddress(InetSocketAddress newAddress) {
        address = Optional.of(newAddress);
    }

    @Override
    public HealthResult check() throws IOException {
        return address.isPresent()
                ? ping(address.get())
                : HealthResult.unhealthy("The RESP port is not open yet. Wait until the node has started.");
    }

    private static HealthResult ping(InetSocketAddress target) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(target, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(PING);
            String answer = new String(socket.getInputStream().readNBytes(PONG.length()), US_ASCII);
            return answer.equals(PONG)
                    ? HealthResult.healthy()
                    : HealthResult.unhealthy("The RESP port answered " + answer
                            + " to PING. Wait if the node is starting; otherwise see /ready.");
        }
    }
}
