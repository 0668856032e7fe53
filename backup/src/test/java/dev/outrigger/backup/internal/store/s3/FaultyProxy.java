package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A proxy between a client and an S3 server that simulates faults of networks, load balancers and other servers. Accepts one request per
 * connection, and forwards it unless the plan names a fault.
 */
final class FaultyProxy implements AutoCloseable {

    /** The fault for a request. */
    enum Fault {
        /** Forwards the request and the response. */
        NONE,
        /** Reads the request, and never responds. */
        STALLED,
        /** Resets the connection before the server gets the request. */
        RESET,
        /** Resets the connection in the middle of the request's body. */
        RESET_WHILE_SENT,
        /** Responds with 503 without forwarding the request. */
        UNAVAILABLE,
        /** Forwards the request, and never responds. */
        REPLY_STALLED,
        /** Forwards the request, and resets the connection. */
        REPLY_RESET,
        /** Forwards the request, and responds with 503. */
        REPLY_UNAVAILABLE,
        /** Truncates the response. */
        REPLY_CUT,
        /** Shortens the response, and sets its length accordingly. */
        REPLY_SHORTENED,
        /** Forwards the request twice, and returns the second response. */
        DUPLICATED,
        /** Responds as S3 does while another write to the same key is in progress. */
        CONFLICT,
        /** Responds like a server without conditional requests. */
        NOT_IMPLEMENTED,
        /** Responds with success without forwarding the request. */
        IGNORED,
        /** Removes the condition from the request. */
        UNCONDITIONAL,
        /** Removes the checksum from the request. */
        UNCHECKED,
        /** Lists two names at a time, without the token for the next ones. */
        LIST_WITHOUT_TOKEN,
        /** Lists the first two names each time, without a token. */
        LIST_REPEATED,
        /** Says that there are more uploads, but not how to list them. */
        UPLOADS_CUT,
        /** Closes the connection after the first mebibyte of a response. */
        REPLY_BROKEN,
        /** Removes the range and the condition from the request, and closes the connection after three mebibytes of the response. */
        RANGE_IGNORED,
        /** Responds like Amazon to a request for a bucket in another region. */
        OTHER_REGION,
        /** Responds with an empty ETag in a document, and with none in the header. */
        NO_ETAG
    }

    /** The kind of a request. */
    enum RequestType {
        PUT,
        CREATE,
        PART,
        COMPLETE,
        ABORT,
        LIST_PARTS,
        LIST_UPLOADS,
        HEAD,
        GET,
        LIST,
        DELETE;

        static RequestType of(String method, String target) {
            boolean upload = target.contains("uploadId=");
            return switch (method) {
                case "PUT" -> upload ? PART : PUT;
                case "POST" -> upload ? COMPLETE : CREATE;
                case "DELETE" -> upload ? ABORT : DELETE;
                case "HEAD" -> HEAD;
                case "GET" ->
                    upload
                            ? LIST_PARTS
                            : target.contains("?uploads") || target.contains("&uploads")
                                    ? LIST_UPLOADS
                                    : target.contains("list-type=") ? LIST : GET;
                default -> throw new IllegalArgumentException(method);
            };
        }
    }

    /** Chooses the faults of a test. Called by many threads. */
    @FunctionalInterface
    interface FaultPlan {

        /**
         * @param nth the number of the request among those of its type, from 1
         */
        Fault at(RequestType step, int nth);
    }

    private record Request(String method, String target, List<String> headers, byte[] body) {

        Optional<String> header(String name) {
            return headers.stream()
                    .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                    .map(line -> line.substring(name.length() + 1).strip())
                    .findFirst();
        }

        /** Returns a copy with another path or query. */
        Request changed(String pattern, String replacement) {
            return new Request(method, target.replaceAll(pattern, replacement), headers, body);
        }

        Request without(String name) {
            return new Request(
                    method,
                    target,
                    headers.stream()
                            .filter(line -> !line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                            .toList(),
                    body);
        }
    }

    private final int serverPort;
    private final ServerSocket listener;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "faulty-proxy");
        thread.setDaemon(true);
        return thread;
    });
    private final Set<Socket> openSockets = ConcurrentHashMap.newKeySet();
    private final ConcurrentHashMap<RequestType, AtomicInteger> requestCounts = new ConcurrentHashMap<>();

    private volatile FaultPlan plan = (step, nth) -> Fault.NONE;

    private FaultyProxy(int server, ServerSocket listener) {
        this.serverPort = server;
        this.listener = listener;
    }

    static FaultyProxy inFrontOf(int server) throws IOException {
        FaultyProxy proxy = new FaultyProxy(server, new ServerSocket(0, 100, InetAddress.getLoopbackAddress()));
        proxy.threads.execute(proxy::accept);
        return proxy;
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    /** Sets another plan, and resets the counts. */
    void plan(FaultPlan next) {
        requestCounts.clear();
        plan = next;
    }

    /** Returns the number of requests of a type since the plan was set. */
    int requestCount(RequestType step) {
        return requestCounts.getOrDefault(step, new AtomicInteger()).get();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                openSockets.add(client);
                threads.execute(() -> serve(client));
            } catch (IOException e) {
                // The proxy was closed.
            }
        }
    }

    private void serve(Socket client) {
        try (client) {
            InputStream in = client.getInputStream();
            String head = readHead(in);
            if (!head.isEmpty()) {
                serve(client, in, head);
            }
        } catch (IOException e) {
            // The client or the test has closed the connection.
        } finally {
            openSockets.remove(client);
        }
    }

    private void serve(Socket client, InputStream in, String head) throws IOException {
        List<String> lines = head.lines().toList();
        String[] line = lines.get(0).split(" ");
        RequestType step = RequestType.of(line[0], line[1]);
        Fault fault = plan.at(
                step,
                requestCounts.computeIfAbsent(step, any -> new AtomicInteger()).incrementAndGet());
        Request bare = new Request(line[0], line[1], lines.subList(1, lines.size()), new byte[0]);
        int length = bare.header("Content-Length").map(Integer::parseInt).orElse(0);
        if (bare.header("Expect").isPresent()) {
            client.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
        }
        if (fault == Fault.RESET_WHILE_SENT) {
            in.readNBytes(length / 2);
            reset(client);
            return;
        }
        Request request = new Request(bare.method(), bare.target(), bare.headers(), in.readNBytes(length));
        respond(client, request.without("Expect").without("Connection"), fault);
    }

    private void respond(Socket client, Request request, Fault fault) throws IOException {
        OutputStream out = client.getOutputStream();
        switch (fault) {
            case NONE -> out.write(forward(request));
            case STALLED -> client.getInputStream().read();
            case RESET, RESET_WHILE_SENT -> reset(client);
            case UNAVAILABLE -> out.write(error("503 Service Unavailable", "ServiceUnavailable"));
            case REPLY_STALLED -> {
                forward(request);
                client.getInputStream().read();
            }
            case REPLY_RESET -> {
                forward(request);
                reset(client);
            }
            case REPLY_UNAVAILABLE -> {
                forward(request);
                out.write(error("503 Service Unavailable", "ServiceUnavailable"));
            }
            case REPLY_CUT -> {
                byte[] reply = forward(request);
                out.write(reply, 0, reply.length - 10);
                out.flush();
            }
            case REPLY_SHORTENED -> out.write(shortened(forward(request)));
            case DUPLICATED -> {
                forward(request);
                out.write(forward(request));
            }
            case CONFLICT -> out.write(error("409 Conflict", "ConditionalRequestConflict"));
            case NOT_IMPLEMENTED ->
                out.write(
                        request.header("If-None-Match").isPresent()
                                ? error("501 Not Implemented", "NotImplemented")
                                : forward(request));
            case IGNORED -> out.write("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n".getBytes(ISO_8859_1));
            case UNCONDITIONAL -> out.write(forward(request.without("If-None-Match")));
            case UNCHECKED -> out.write(forward(request.without("Content-MD5")));
            case LIST_WITHOUT_TOKEN -> out.write(withoutToken(forward(request.changed("max-keys=\\d+", "max-keys=2"))));
            case LIST_REPEATED ->
                out.write(withoutToken(
                        forward(request.changed("max-keys=\\d+", "max-keys=2").changed("start-after=", "ignored="))));
            case UPLOADS_CUT -> out.write(cut(forward(request)));
            case REPLY_BROKEN -> sendFirst(1 << 20, forward(request), out);
            case RANGE_IGNORED ->
                sendFirst(3 << 20, forward(request.without("Range").without("If-Match")), out);
            case OTHER_REGION ->
                out.write(error("301 Moved Permanently\r\nx-amz-bucket-region: eu-west-3", "PermanentRedirect"));
            case NO_ETAG -> out.write(withoutETag(forward(request)));
        }
    }

    private static void sendFirst(int bytes, byte[] reply, OutputStream out) throws IOException {
        out.write(reply, 0, Math.min(bytes, reply.length));
        out.flush();
    }

    private static byte[] withoutETag(byte[] reply) {
        return Pattern.compile("<ETag>.*</ETag>")
                .matcher(new String(reply, ISO_8859_1).replaceFirst("(?i)\r\nETag:", "\r\nXTag:"))
                .replaceFirst(tag -> "<ETag></ETag>" + " ".repeat(tag.group().length() - "<ETag></ETag>".length()))
                .getBytes(ISO_8859_1);
    }

    private static byte[] cut(byte[] reply) {
        return new String(reply, ISO_8859_1)
                .replace("<IsTruncated>false</IsTruncated>", "<IsTruncated>true</IsTruncated>\n")
                .getBytes(ISO_8859_1);
    }

    /** Sends a request to the server, and returns the whole response. */
    private byte[] forward(Request request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            String head = request.headers().stream()
                    .collect(Collectors.joining(
                            "\r\n",
                            request.method() + " " + request.target() + " HTTP/1.1\r\n",
                            "\r\nConnection: close\r\n\r\n"));
            OutputStream out = socket.getOutputStream();
            out.write(head.getBytes(ISO_8859_1));
            sendIgnoringReset(out, request.body());
            return socket.getInputStream().readAllBytes();
        }
    }

    /** Sends the request's body. A server that refuses the request may respond and close the connection before it has read everything. */
    private static void sendIgnoringReset(OutputStream out, byte[] body) throws IOException {
        try {
            out.write(body);
            out.flush();
        } catch (SocketException e) {
            // The response can still be read.
        }
    }

    private static byte[] error(String status, String code) {
        String body = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Error><Code>" + code + "</Code></Error>";
        return ("HTTP/1.1 " + status + "\r\nContent-Type: application/xml\r\nContent-Length: " + body.length()
                        + "\r\nConnection: close\r\n\r\n" + body)
                .getBytes(ISO_8859_1);
    }

    /** Renames the element with the token, so that the length stays the same. */
    private static byte[] withoutToken(byte[] reply) {
        return new String(reply, ISO_8859_1)
                .replace("NextContinuationToken>", "SomethingElseEntirely>")
                .getBytes(ISO_8859_1);
    }

    private static byte[] shortened(byte[] reply) {
        String text = new String(reply, ISO_8859_1);
        int bodyAt = text.indexOf("\r\n\r\n") + 4;
        int length = reply.length - bodyAt;
        String head = text.substring(0, bodyAt)
                .replaceAll("(?i)content-length: *" + length, "Content-Length: " + (length - 10));
        ByteArrayOutputStream shorter = new ByteArrayOutputStream();
        shorter.writeBytes(head.getBytes(ISO_8859_1));
        shorter.writeBytes(Arrays.copyOfRange(reply, bodyAt, reply.length - 10));
        return shorter.toByteArray();
    }

    private static void reset(Socket client) throws IOException {
        client.setSoLinger(true, 0);
        client.close();
    }

    /** Returns the text before the empty line; empty at the end of the stream. */
    private static String readHead(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        int last = 0;
        for (int b = in.read(); b >= 0; b = in.read()) {
            head.write(b);
            last = last << 8 | b;
            if (last == 0x0d0a0d0a) {
                return head.toString(ISO_8859_1).strip();
            }
        }
        return "";
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            listener.close();
            for (Socket client : openSockets) {
                client.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
