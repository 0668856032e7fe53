package dev.outrigger.backup.internal.node.cluster;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.secrets.SecretValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * Sends requests by HTTP on the calling thread. Each request uses its own connection, and asks the peer to close it. If a proxy keeps the
 * connection open, the JDK keeps it for some seconds in a daemon thread of its own.
 */
public final class PeerHttpClient implements PeerClient {

    private static final int CHUNK_BYTES = 8 * 1024;

    /** The limit for a whole response, as a multiple of the timeout. */
    private static final int MAX_TIMEOUTS = 4;

    private final PeerAccess access;

    public PeerHttpClient(PeerAccess access) {
        this.access = access;
    }

    /** Keeps the JDK from using the credentials of its default authenticator. */
    private static final class NoAuthenticator extends Authenticator {}

    @Override
    public Response send(URI sidecar, String path, byte[] body) throws IOException {
        HttpURLConnection connection = connect(sidecar, path);
        try {
            if (body.length > 0) {
                post(connection, body);
            }
            int status = connection.getResponseCode();
            if (status < 0) {
                throw new PeerException("It does not answer in HTTP. " + PeerException.CHECK_ADDRESS);
            }
            return new Response(
                    status, read(connection), Optional.ofNullable(connection.getHeaderField(MemberProtocol.HEADER)));
        } catch (HttpRetryException e) {
            // The JDK does not return the body of a 401 response to a POST.
            return new Response(e.responseCode(), new byte[0], Optional.empty());
        } finally {
            connection.disconnect();
        }
    }

    private HttpURLConnection connect(URI sidecar, String path) throws IOException {
        String base = sidecar.toString().replaceAll("/+$", "");
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(base + path).toURL().openConnection(Proxy.NO_PROXY);
        int millis = (int) access.timeout().toMillis();
        connection.setConnectTimeout(Math.max(1, millis));
        connection.setReadTimeout(Math.max(1, millis));
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setAuthenticator(new NoAuthenticator());
        connection.setRequestProperty("Connection", "close");
        connection.setRequestProperty("Accept", "application/json");
        connection.setRequestProperty("User-Agent", "outrigger");
        connection.setRequestProperty(MemberProtocol.HEADER, MemberProtocol.VERSION);
        access.credentials()
                .token()
                .map(token -> requireNonNull(token.get(), "token"))
                .map(SecretValue::reveal)
                .ifPresent(token -> connection.setRequestProperty("Authorization", "Bearer " + token));
        if (connection instanceof HttpsURLConnection secured) {
            access.credentials().tls().map(SSLContext::getSocketFactory).ifPresent(secured::setSSLSocketFactory);
        }
        return connection;
    }

    private static void post(HttpURLConnection connection, byte[] body) throws IOException {
        connection.setRequestMethod("POST");
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        // Streams the body, because the JDK sends a buffered request again if the first response does not arrive.
        connection.setFixedLengthStreamingMode(body.length);
        try (OutputStream out = connection.getOutputStream()) {
            out.write(body);
        }
    }

    private byte[] read(HttpURLConnection connection) throws IOException {
        long deadline =
                System.nanoTime() + access.timeout().multipliedBy(MAX_TIMEOUTS).toNanos();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        InputStream in = connection.getErrorStream();
        try (InputStream response = in == null ? connection.getInputStream() : in) {
            byte[] piece = new byte[CHUNK_BYTES];
            for (int n = response.read(piece); n >= 0; n = response.read(piece)) {
                body.write(piece, 0, n);
                if (body.size() > MAX_RESPONSE_BYTES) {
                    throw new PeerException("Its answer is too large, with more than " + MAX_RESPONSE_BYTES + " bytes. "
                            + PeerException.CHECK_ADDRESS);
                }
                if (System.nanoTime() > deadline) {
                    throw new SocketTimeoutException("the response of the peer takes too long");
                }
            }
        }
        return body.toByteArray();
    }
}
