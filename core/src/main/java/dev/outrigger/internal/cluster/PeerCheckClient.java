package dev.outrigger.internal.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.outrigger.cluster.ConnectivityProbe;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.security.NoSuchAlgorithmException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Sends GET requests to the sidecar of a peer, on the calling thread and with one connection each. The HTTP client of the
 * JDK is not used because it starts threads of its own.
 *
 * <p>The caller should interrupt a call at its timeout: the socket belongs to a channel, which an interrupt closes.
 */
final class PeerCheckClient {

    private static final int TIMEOUT_MILLIS = (int) ConnectivityProbe.INTERVAL.toMillis();
    private static final int MAX_HEAD_BYTES = 16 * 1024;
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([1-5][0-9][0-9])( .*)?");
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,9}");

    private final URI opsUrl;
    private final Optional<SSLContext> tls;

    /**
     * @param opsUrl the address of the peer's sidecar, including its path prefix
     * @param tls for an {@code https} address; empty for the platform's default
     */
    PeerCheckClient(URI opsUrl, Optional<SSLContext> tls) {
        this.opsUrl = opsUrl;
        this.tls = tls;
    }

    /**
     * The answer of a peer.
     *
     * @param etag of the body, if it has one
     * @param body empty if its length is not known in advance, or above the limit
     */
    record Answer(int status, Optional<String> etag, Optional<byte[]> body) {}

    /**
     * Sends a request.
     *
     * @param maxBytes the limit of the body. A longer one is not read
     * @throws IOException if there is no complete HTTP answer
     */
    Answer get(String path, Map<String, String> headers, int maxBytes) throws IOException {
        boolean secure = "https".equalsIgnoreCase(opsUrl.getScheme());
        InetSocketAddress endpoint = OpsUrls.endpoint(opsUrl).orElseThrow();
        String host = endpoint.getHostString();
        int port = endpoint.getPort();
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new UnknownHostException("unknown host");
        }
        byte[] request = request(path, headers);
        try (SocketChannel channel = SocketChannel.open()) {
            Socket plain = channel.socket();
            plain.connect(address, TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            if (!secure) {
                return exchange(plain, request, maxBytes);
            }
            try (Socket secured = secure(plain, host, port)) {
                return exchange(secured, request, maxBytes);
            }
        }
    }

    private byte[] request(String path, Map<String, String> headers) {
        StringBuilder head = new StringBuilder("GET ")
                .append(opsUrl.getRawPath().replaceAll("/+$", ""))
                .append(path)
                .append(" HTTP/1.1\r\nHost: ")
                .append(opsUrl.getRawAuthority())
                .append("\r\nUser-Agent: outrigger\r\nConnection: close\r\n");
        headers.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        return head.append("\r\n").toString().getBytes(ISO_8859_1);
    }

    private Socket secure(Socket plain, String host, int port) throws IOException {
        SSLContext context = tls.orElseGet(PeerCheckClient::platformTls);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static SSLContext platformTls() {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this platform has no TLS", e);
        }
    }

    private static Answer exchange(Socket socket, byte[] request, int maxBytes) throws IOException {
        socket.getOutputStream().write(request);
        socket.getOutputStream().flush();
        HeadReader head = new HeadReader(new BufferedInputStream(socket.getInputStream()));
        Matcher statusLine = STATUS_LINE.matcher(head.line());
        if (!statusLine.matches()) {
            throw new ProtocolException("no HTTP answer");
        }
        int status = Integer.parseInt(statusLine.group(1));
        Map<String, String> fields = status == 200 ? head.fields() : Map.of();
        int length = Optional.ofNullable(fields.get("content-length"))
                .filter(text -> LENGTH.matcher(text).matches())
                .map(Integer::valueOf)
                .filter(bytes -> bytes <= maxBytes && !fields.containsKey("transfer-encoding"))
                .orElse(-1);
        return new Answer(
                status,
                Optional.ofNullable(fields.get("etag")),
                length < 0 ? Optional.empty() : Optional.of(head.body(length)));
    }

    /** Reads a response, whose head has a limit. */
    private static final class HeadReader {

        private final InputStream in;
        private int remaining = MAX_HEAD_BYTES;

        HeadReader(InputStream in) {
            this.in = in;
        }

        /** Returns the next line without its end. */
        String line() throws IOException {
            StringBuilder line = new StringBuilder();
            for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
                if (--remaining < 0) {
                    throw new ProtocolException("no HTTP answer");
                }
                line.append((char) next);
            }
            int end = line.length() - 1;
            return end >= 0 && line.charAt(end) == '\r' ? line.substring(0, end) : line.toString();
        }

        /** Returns the header fields by their name in lower case. */
        Map<String, String> fields() throws IOException {
            Map<String, String> fields = new TreeMap<>();
            for (String line = line(); !line.isEmpty(); line = line()) {
                int colon = line.indexOf(':');
                if (colon > 0) {
                    fields.put(
                            line.substring(0, colon).toLowerCase(Locale.ROOT),
                            line.substring(colon + 1).strip());
                }
            }
            return fields;
        }

        byte[] body(int length) throws IOException {
            byte[] body = in.readNBytes(length);
            if (body.length < length) {
                throw new ProtocolException("the answer ends too early");
            }
            return body;
        }
    }
}
