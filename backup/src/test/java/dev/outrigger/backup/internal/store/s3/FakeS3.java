package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One bucket in memory that answers as the API reference of Amazon S3 says: its error codes, the permission of each request, versions, archived
 * objects and the headers of encryption. It reads key and region from a signature, but does not verify it. It also answers as STS. Thread-safe.
 */
public final class FakeS3 implements AutoCloseable {

    public static final String BUCKET = "backups";
    public static final S3Credentials KEYS = S3Credentials.of("known", "secret");
    public static final String WEB_TOKEN = "token-of-the-pod";

    private static final Pattern SCOPE = Pattern.compile("Credential=([^/]+)/\\d+/([^/]+)/");
    private static final String ENCRYPTION = "x-amz-server-side-encryption";
    private static final String STORAGE_CLASS = "x-amz-storage-class";

    /** All requests, in order. */
    public final List<Call> calls = new CopyOnWriteArrayList<>();

    /** The actions that were asked for, and allowed. */
    public final Set<String> allowedActions = ConcurrentHashMap.newKeySet();

    /** Decides about an action on a resource. */
    public volatile BiPredicate<String, String> policy = (action, resource) -> true;

    /** May answer instead of the bucket. */
    public volatile Function<Call, Optional<Answer>> fault = call -> Optional.empty();

    public volatile String region = "us-east-1";
    public volatile String path = "";
    public volatile boolean versioned;
    public volatile boolean ignoresCondition;

    /** The headers of Object Lock that a new object gets, by its key. */
    public volatile Function<String, Map<String, String>> defaultRetention = key -> Map.of();

    /** The policy of the bucket denies a write without this key. */
    public volatile Optional<String> demandedKey = Optional.empty();

    /** How many tenths of a second a completion takes. */
    public volatile int completionTenths;

    public volatile boolean silentWhileCompleting;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final NavigableMap<String, Stored> objects = new TreeMap<>();
    private final Map<String, Upload> uploads = new TreeMap<>();
    private int changes;

    /** A request, with the name that the reference has for it. */
    public record Call(String operation, String key, Map<String, String> query, Headers headers, byte[] body) {

        public Optional<String> header(String name) {
            return Optional.ofNullable(headers.getFirst(name));
        }

        /** Returns the keys in the body of DeleteObjects. */
        public List<String> deletedKeys() {
            return Pattern.compile("<Key>(.*?)</Key>")
                    .matcher(new String(body, UTF_8))
                    .results()
                    .map(key -> key.group(1))
                    .toList();
        }
    }

    /** A response. */
    public record Answer(int status, Map<String, String> headers, byte[] body) {

        public static Answer xml(String text) {
            return new Answer(200, Map.of(), text.getBytes(UTF_8));
        }

        public static Answer error(int status, String code) {
            return error(status, code, "as the test wants");
        }

        public static Answer error(int status, String code, String message) {
            String text = "<Error>" + tag("Code", code) + tag("Message", message) + "</Error>";
            return new Answer(status, Map.of(), text.getBytes(UTF_8));
        }
    }

    private record Stored(byte[] content, Map<String, String> headers) {

        boolean isArchived() {
            return (Set.of("GLACIER", "DEEP_ARCHIVE").contains(headers.getOrDefault(STORAGE_CLASS, ""))
                            || headers.containsKey("x-amz-archive-status"))
                    && !headers.getOrDefault("x-amz-restore", "").contains("false");
        }
    }

    private record Upload(Call begin, SortedMap<Integer, byte[]> parts) {}

    public FakeS3() throws IOException {
        this(HttpServer.create());
    }

    /** Binds a server, which may be one with TLS, and starts it. */
    public FakeS3(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    public int port() {
        return server.getAddress().getPort();
    }

    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + port() + path);
    }

    public S3Settings.Builder settings() {
        return S3Settings.builder().endpoint(endpoint()).credentials(() -> KEYS).attempts(1);
    }

    /** Answers all requests of one kind in the same way. */
    public void answer(String operation, Answer answer) {
        fault = call -> Optional.of(answer).filter(any -> call.operation().matches(operation));
    }

    public synchronized List<String> keys(String prefix) {
        return objects.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
    }

    public synchronized int openUploads() {
        return uploads.size();
    }

    /** Changes what HEAD shows of some objects, as a lifecycle rule or RestoreObject does. */
    public synchronized void setHeader(Collection<String> keys, String name, String value) {
        keys.forEach(key -> objects.get(key).headers().put(name, value));
    }

    /** Writes the objects below one prefix to another one, as new objects. */
    public synchronized void copy(String from, String to) {
        for (String key : keys(from)) {
            add(to + key.substring(from.length()), objects.get(key).content());
        }
    }

    /** Writes an object without a request. */
    public synchronized void add(String key, byte[] content) {
        Call call = new Call("PutObject", key, Map.of(), new Headers(), new byte[0]);
        put(call, call, content);
    }

    public synchronized Optional<String> header(String key, String name) {
        return Optional.ofNullable(objects.get(key).headers().get(name));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Call call = read(exchange);
            calls.add(call);
            if (call.operation().equals("CompleteMultipartUpload") && completionTenths > 0) {
                completeSlowly(call, exchange);
                return;
            }
            Answer answer = fault.apply(call).orElseGet(() -> answer(call));
            answer.headers().forEach(exchange.getResponseHeaders()::set);
            boolean hasBody = answer.body().length > 0 && !call.operation().equals("HeadObject");
            if (call.operation().equals("HeadObject") && answer.status() == 200) {
                exchange.getResponseHeaders().set("Content-Length", String.valueOf(answer.body().length));
            }
            // Otherwise the body waits for a delayed acknowledgement of the head.
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(answer.status(), hasBody ? answer.body().length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(answer.body());
            }
        }
    }

    /** Sends the status at once, and spaces until the result. Gives up if the client leaves. */
    private void completeSlowly(Call call, HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        for (int i = 0; i < completionTenths; i++) {
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            if (!silentWhileCompleting || i == completionTenths - 1) {
                exchange.getResponseBody().write(' ');
                exchange.getResponseBody().flush();
            }
        }
        exchange.getResponseBody().write(answer(call).body());
    }

    private Call read(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String target = exchange.getRequestURI().getPath();
        if (target.equals("/")) {
            return new Call(
                    "AssumeRoleWithWebIdentity",
                    "",
                    parse(new String(body, UTF_8)),
                    exchange.getRequestHeaders(),
                    body);
        }
        Map<String, String> query =
                parse(String.valueOf(exchange.getRequestURI().getRawQuery()));
        Matcher inBucket = Pattern.compile(Pattern.quote(path + "/" + BUCKET) + "(?:/(.*))?")
                .matcher(target);
        String key = inBucket.matches() ? Objects.toString(inBucket.group(1), "") : "?";
        boolean ofUpload = query.containsKey("uploadId");
        String operation = switch (exchange.getRequestMethod()) {
            case "HEAD" -> "HeadObject";
            case "PUT" -> ofUpload ? "UploadPart" : "PutObject";
            case "POST" ->
                ofUpload
                        ? "CompleteMultipartUpload"
                        : query.containsKey("delete") ? "DeleteObjects" : "CreateMultipartUpload";
            case "DELETE" -> ofUpload ? "AbortMultipartUpload" : "DeleteObject";
            default ->
                ofUpload
                        ? "ListParts"
                        : query.containsKey("uploads")
                                ? "ListMultipartUploads"
                                : query.containsKey("list-type") ? "ListObjectsV2" : "GetObject";
        };
        return new Call(operation, key, query, exchange.getRequestHeaders(), body);
    }

    private static Map<String, String> parse(String query) {
        Map<String, String> values = new HashMap<>();
        for (String pair : query.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            values.put(parts[0], parts.length > 1 ? URLDecoder.decode(parts[1], UTF_8) : "");
        }
        return values;
    }

    private synchronized Answer answer(Call call) {
        if (call.operation().equals("AssumeRoleWithWebIdentity")) {
            return assumeRole(call);
        }
        return refusal(call).orElseGet(() -> switch (call.operation()) {
            case "HeadObject", "GetObject" -> get(call);
            case "ListObjectsV2" -> list(call);
            case "PutObject" -> put(call, call, call.body());
            case "DeleteObject" -> {
                objects.remove(call.key());
                yield new Answer(204, versioned ? Map.of("x-amz-delete-marker", "true") : Map.of(), new byte[0]);
            }
            case "DeleteObjects" -> deleteAll(call);
            case "CreateMultipartUpload" -> {
                uploads.put("upload-" + ++changes, new Upload(call, new TreeMap<>()));
                yield Answer.xml(tag("InitiateMultipartUploadResult", tag("UploadId", "upload-" + changes)));
            }
            case "ListMultipartUploads" ->
                Answer.xml(tag(
                        "ListMultipartUploadsResult",
                        uploads.entrySet().stream()
                                .filter(open -> open.getValue()
                                        .begin()
                                        .key()
                                        .startsWith(call.query().get("prefix")))
                                .map(open -> tag(
                                        "Upload",
                                        tag("Key", open.getValue().begin().key()) + tag("UploadId", open.getKey())))
                                .collect(Collectors.joining())));
            default -> ofUpload(call);
        });
    }

    /** Amazon checks the permission for each key, and answers with the status 200 even if it denies all. */
    private Answer deleteAll(Call call) {
        if (!call.header("Content-MD5")
                .equals(Optional.of(PartBuffer.of(call.body()).md5()))) {
            return Answer.error(400, "InvalidRequest");
        }
        if (call.deletedKeys().size() > 1_000) {
            return Answer.error(400, "MalformedXML");
        }
        StringBuilder results = new StringBuilder();
        for (String key : call.deletedKeys()) {
            if (isAllowed("s3:DeleteObject", key)) {
                objects.remove(key);
                results.append(tag("Deleted", tag("Key", key) + (versioned ? tag("DeleteMarker", true) : "")));
            } else {
                results.append(tag("Error", tag("Key", key) + tag("Code", "AccessDenied")));
            }
        }
        return Answer.xml(tag("DeleteResult", results));
    }

    private static Answer assumeRole(Call call) {
        if (!WEB_TOKEN.equals(call.query().get("WebIdentityToken"))) {
            return new Answer(
                    400,
                    Map.of(),
                    tag("ErrorResponse", tag("Error", tag("Code", "InvalidIdentityToken")))
                            .getBytes(UTF_8));
        }
        String keys = tag("AccessKeyId", KEYS.accessKey())
                + tag("SecretAccessKey", "secret")
                + tag("SessionToken", "session")
                + tag("Expiration", Instant.now().plusSeconds(3600));
        return Answer.xml(tag(
                "AssumeRoleWithWebIdentityResponse", tag("AssumeRoleWithWebIdentityResult", tag("Credentials", keys))));
    }

    private Optional<Answer> refusal(Call call) {
        Matcher scope = SCOPE.matcher(call.header("Authorization").orElse(""));
        if (!scope.find() || !scope.group(1).equals(KEYS.accessKey())) {
            return Optional.of(Answer.error(403, "InvalidAccessKeyId"));
        }
        if (!scope.group(2).equals(region)) {
            return Optional.of(
                    Answer.error(400, "AuthorizationHeaderMalformed", "wrong region; expecting '" + region + "'"));
        }
        if (call.key().equals("?")) {
            return Optional.of(Answer.error(404, "NoSuchBucket"));
        }
        boolean begins = call.operation().matches("PutObject|CreateMultipartUpload");
        if (!defaultRetention.apply(call.key()).isEmpty()
                && call.operation().matches("PutObject|UploadPart")
                && call.header("Content-MD5").isEmpty()) {
            return Optional.of(Answer.error(400, "InvalidRequest"));
        }
        if (!begins && call.header(ENCRYPTION).isPresent()) {
            return Optional.of(Answer.error(400, "InvalidArgument"));
        }
        boolean isEncrypted = call.header(ENCRYPTION).equals(Optional.of("aws:kms"))
                && call.header(ENCRYPTION + "-aws-kms-key-id").equals(demandedKey);
        boolean isAllowed = call.operation().equals("DeleteObjects") || isAllowed(actionOf(call), call.key());
        if (!isAllowed || (begins && demandedKey.isPresent() && !isEncrypted)) {
            return Optional.of(Answer.error(403, "AccessDenied"));
        }
        String kms = begins ? "kms:GenerateDataKey" : "kms:Decrypt";
        if (demandedKey.isPresent() && (begins || call.operation().matches("GetObject|UploadPart|ListParts"))) {
            if (!policy.test(kms, demandedKey.get())) {
                return Optional.of(
                        Answer.error(403, "AccessDenied", "User: arn:secret is not authorized to perform: " + kms));
            }
            allowedActions.add(kms);
        }
        return Optional.empty();
    }

    private static String actionOf(Call call) {
        return switch (call.operation()) {
            case "HeadObject" -> "s3:GetObject";
            case "ListObjectsV2" -> "s3:ListBucket";
            case "CreateMultipartUpload", "UploadPart", "CompleteMultipartUpload" -> "s3:PutObject";
            case "ListParts" -> "s3:ListMultipartUploadParts";
            case "ListMultipartUploads" -> "s3:ListBucketMultipartUploads";
            default -> "s3:" + call.operation();
        };
    }

    private boolean isAllowed(String action, String key) {
        boolean allowed = policy.test(action, "arn:aws:s3:::" + BUCKET + (key.isEmpty() ? "" : "/" + key));
        if (allowed) {
            allowedActions.add(action);
        }
        return allowed;
    }

    private Answer get(Call call) {
        Stored object = objects.get(call.key());
        if (object == null) {
            return isAllowed("s3:ListBucket", "") ? Answer.error(404, "NoSuchKey") : Answer.error(403, "AccessDenied");
        }
        if (call.operation().equals("GetObject") && object.isArchived()) {
            return Answer.error(403, "InvalidObjectState");
        }
        if (call.header("Range").isPresent() && object.content().length == 0) {
            return Answer.error(416, "InvalidRange");
        }
        Map<String, String> headers = new HashMap<>(object.headers());
        headers.keySet()
                .removeIf(name ->
                        name.startsWith("x-amz-object-lock-") && !isAllowed("s3:GetObjectRetention", call.key()));
        return new Answer(200, headers, object.content());
    }

    private Answer list(Call call) {
        String prefix = call.query().get("prefix");
        int max = Integer.parseInt(call.query().get("max-keys"));
        List<String> keys = objects.tailMap(call.query().getOrDefault("start-after", ""), false).keySet().stream()
                .filter(key -> key.startsWith(prefix) && key.indexOf('/', prefix.length()) < 0)
                .toList();
        return Answer.xml(tag(
                "ListBucketResult",
                tag("IsTruncated", keys.size() > max)
                        + keys.stream()
                                .limit(max)
                                .map(key -> tag(
                                        "Contents",
                                        tag("Key", key)
                                                + tag("Size", objects.get(key).content().length)
                                                + tag(
                                                        "StorageClass",
                                                        objects.get(key)
                                                                .headers()
                                                                .getOrDefault(STORAGE_CLASS, "STANDARD"))
                                                + tag(
                                                        "ETag",
                                                        objects.get(key)
                                                                .headers()
                                                                .get("ETag"))))
                                .collect(Collectors.joining())));
    }

    /** The ETag is no MD5, as with a KMS key. */
    private Answer put(Call call, Call begin, byte[] content) {
        if (call.header("Content-MD5")
                .filter(md5 -> !md5.equals(PartBuffer.of(call.body()).md5()))
                .isPresent()) {
            return Answer.error(400, "BadDigest");
        }
        if (call.header("If-None-Match").isPresent() && objects.containsKey(call.key()) && !ignoresCondition) {
            return Answer.error(412, "PreconditionFailed");
        }
        Map<String, String> headers = new HashMap<>(defaultRetention.apply(call.key()));
        headers.put("ETag", "\"" + ++changes + "\"");
        headers.put(
                "Last-Modified",
                DateTimeFormatter.RFC_1123_DATE_TIME.format(Instant.now().atOffset(ZoneOffset.UTC)));
        Stream.of(STORAGE_CLASS, "x-amz-meta-" + S3ConditionalWrites.TOKEN_METADATA_KEY)
                .forEach(name -> begin.header(name).ifPresent(value -> headers.put(name, value)));
        if (versioned) {
            headers.put("x-amz-version-id", "version-" + changes);
        }
        objects.put(call.key(), new Stored(content, headers));
        return new Answer(200, Map.copyOf(headers), new byte[0]);
    }

    private Answer ofUpload(Call call) {
        String id = call.query().get("uploadId");
        Upload upload = uploads.get(id);
        if (upload == null) {
            return Answer.error(404, "NoSuchUpload");
        }
        if (call.operation().equals("UploadPart")) {
            upload.parts().put(Integer.valueOf(call.query().get("partNumber")), call.body());
            return new Answer(200, Map.of("ETag", "\"part\""), new byte[0]);
        }
        if (call.operation().equals("AbortMultipartUpload")) {
            uploads.remove(id);
            return new Answer(204, Map.of(), new byte[0]);
        }
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        upload.parts().values().forEach(content::writeBytes);
        Answer written = put(call, upload.begin(), content.toByteArray());
        if (written.status() != 200) {
            return written;
        }
        uploads.remove(id);
        return Answer.xml(tag(
                "CompleteMultipartUploadResult", tag("ETag", written.headers().get("ETag"))));
    }

    private static String tag(String name, Object content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
