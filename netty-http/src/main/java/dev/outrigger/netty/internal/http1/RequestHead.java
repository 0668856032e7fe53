package dev.outrigger.netty.internal.http1;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Query;
import dev.outrigger.http.RequestNotes;
import dev.outrigger.internal.http.LocalClient;
import dev.outrigger.internal.http.ServerRequest;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The head of a request: its bytes, and the positions of its parts. Strings are created only on demand, so that a probe, which
 * needs only the path, creates none.
 *
 * <p>A connection reuses one head for many requests, as long as the event loop answers them. A head that is passed to another
 * thread is not reused.
 */
public final class RequestHead implements ServerRequest {

    /**
     * Enough for the head of a probe; the array grows for a larger one. Many probes open a connection each, so it must be
     * small.
     */
    private static final int INITIAL_BYTES = 256;

    private static final int INITIAL_FIELDS = 6;
    private static final int INTS_PER_FIELD = 4;
    private static final byte[] NO_BODY = new byte[0];
    private static final String REQUEST_ID = "X-Request-Id";
    static final int MAX_REQUEST_ID_BYTES = 128;

    private final RequestIds ids;

    private byte[] bytes = new byte[INITIAL_BYTES];
    private int length;

    private Method method = Method.UNKNOWN;
    private int minorVersion;
    private int pathStart;
    private int pathEnd;
    private int targetEnd;

    private int[] fields = new int[INITIAL_FIELDS * INTS_PER_FIELD];
    private int fieldCount;

    private String path = "";
    private Map<String, String> pathParameters = Map.of();
    private @Nullable Query query;
    private String requestId = "";
    private byte[] body = NO_BODY;
    private boolean seesDetails;
    private boolean insecureWrites;
    private @Nullable RemotePeer peer;
    private @Nullable InetAddress forwardedAddress;
    private @Nullable Principal principal;
    private @Nullable RequestNotes notes;

    RequestHead(RequestIds ids) {
        this.ids = ids;
    }

    /** Resets the head for the next request. */
    void clear() {
        length = 0;
        fieldCount = 0;
        query = null;
        requestId = "";
        body = NO_BODY;
        seesDetails = false;
        insecureWrites = false;
        forwardedAddress = null;
        principal = null;
        notes = null;
    }

    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return length;
    }

    /** Makes room for more bytes after the present ones, and returns the array. */
    byte[] ensureCapacity(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + more));
        }
        return bytes;
    }

    void grow(int more) {
        length += more;
    }

    /** Removes the bytes at the end that do not belong to the head. */
    void truncate(int newLength) {
        length = newLength;
    }

    void setRequestLine(Method method, int minorVersion, int pathStart, int pathEnd, int targetEnd) {
        this.method = method;
        this.minorVersion = minorVersion;
        this.pathStart = pathStart;
        this.pathEnd = pathEnd;
        this.targetEnd = targetEnd;
    }

    void addField(int nameStart, int nameEnd, int valueStart, int valueEnd) {
        int at = fieldCount * INTS_PER_FIELD;
        if (at == fields.length) {
            fields = Arrays.copyOf(fields, fields.length * 2);
        }
        fields[at] = nameStart;
        fields[at + 1] = nameEnd;
        fields[at + 2] = valueStart;
        fields[at + 3] = valueEnd;
        fieldCount++;
    }

    int fieldCount() {
        return fieldCount;
    }

    public void setMatchedPath(String path, Map<String, String> pathParameters) {
        this.path = path;
        this.pathParameters = pathParameters;
    }

    public void setPeer(RemotePeer newPeer) {
        this.peer = newPeer;
    }

    public RemotePeer peer() {
        return Objects.requireNonNull(peer, "peer");
    }

    /** Sets the client's address as a trusted proxy reports it. */
    public void setForwardedAddress(InetAddress client) {
        this.forwardedAddress = client;
    }

    @Override
    public boolean followsProxyHeader() {
        return peer().hasProxyHeader();
    }

    /** Returns whether the request has an {@code Authorization} header or its connection has a client certificate. */
    public boolean hasCredentials() {
        return indexOf("Authorization") >= 0 || peer().hasCertificate();
    }

    /** Sets the authenticated caller, who may see details. */
    public void setPrincipal(Principal caller) {
        this.principal = caller;
        this.seesDetails = true;
    }

    public void setBody(byte[] body) {
        this.body = body;
    }

    /**
     * Notes that the sidecar has no authentication, so that the caller sees details.
     *
     * @param everybodyWrites whether the caller may write even if it is neither local nor has a certificate
     */
    public void setOpenAccess(boolean everybodyWrites) {
        this.seesDetails = true;
        this.insecureWrites = everybodyWrites;
    }

    public boolean isVersion10() {
        return minorVersion == 0;
    }

    public int pathStart() {
        return pathStart;
    }

    public int pathEnd() {
        return pathEnd;
    }

    /** Returns the path as it was sent, percent-encoded. */
    public String rawPath() {
        return pathStart == pathEnd ? "/" : new String(bytes, pathStart, pathEnd - pathStart, US_ASCII);
    }

    @Override
    public Method method() {
        return method;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public String pathParameter(String name) {
        String value = pathParameters.get(name);
        if (value == null) {
            throw new IllegalArgumentException(
                    "path parameter: " + name + " (expected: one of " + pathParameters.keySet() + ")");
        }
        return value;
    }

    @Override
    public Query query() {
        Query parsed = query;
        if (parsed == null) {
            int start = Math.min(pathEnd + 1, targetEnd);
            parsed = start == targetEnd
                    ? Query.empty()
                    : Query.parse(new String(bytes, start, targetEnd - start, US_ASCII));
            query = parsed;
        }
        return parsed;
    }

    @Override
    public Optional<String> header(String name) {
        int field = indexOf(name);
        return field < 0 ? Optional.empty() : Optional.of(value(field));
    }

    /** Returns the index of the first field with a name; -1 if there is none. */
    public int indexOf(String name) {
        for (int i = 0; i < fieldCount; i++) {
            if (isNamed(i, name)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the position in {@link #bytes()} where a field's value starts. */
    public int valueStart(int field) {
        return fields[field * INTS_PER_FIELD + 2];
    }

    /** Returns the position after the end of a field's value. */
    public int valueEnd(int field) {
        return fields[field * INTS_PER_FIELD + 3];
    }

    @Override
    public List<String> headers(String name) {
        int first = indexOf(name);
        if (first < 0) {
            return List.of();
        }
        List<String> values = new ArrayList<>(1);
        for (int i = first; i < fieldCount; i++) {
            if (isNamed(i, name)) {
                values.add(value(i));
            }
        }
        return values;
    }

    private boolean isNamed(int field, String name) {
        int at = field * INTS_PER_FIELD;
        return Ascii.equalsIgnoreCase(bytes, fields[at], fields[at + 1], name);
    }

    private String value(int field) {
        return new String(bytes, valueStart(field), valueEnd(field) - valueStart(field), ISO_8859_1);
    }

    @Override
    public String requestId() {
        if (requestId.isEmpty()) {
            int field = indexOfRequestId();
            requestId = field >= 0 ? value(field) : ids.next();
        }
        return requestId;
    }

    /** Returns the index of the field with the client's request id; -1 if there is none or it is malformed. */
    public int indexOfRequestId() {
        int field = indexOf(REQUEST_ID);
        boolean wellFormed = field >= 0
                && valueEnd(field) - valueStart(field) <= MAX_REQUEST_ID_BYTES
                && Ascii.isRequestId(bytes, valueStart(field), valueEnd(field));
        return wellFormed ? field : -1;
    }

    /** Returns whether {@link #requestId()} has been called for this request. */
    public boolean hasAssignedRequestId() {
        return !requestId.isEmpty();
    }

    @Override
    public byte[] body() {
        return body.clone();
    }

    @Override
    public boolean canSeeDetails() {
        return seesDetails;
    }

    @Override
    public boolean canSeeExceptions() {
        return seesDetails && (principal != null || isLocalOrCertified());
    }

    @Override
    public boolean mayWrite() {
        return principal != null
                ? principal.permission() == Permission.WRITE
                : seesDetails && (insecureWrites || isLocalOrCertified());
    }

    /** Evaluated on demand, because most probes do not need it. */
    private boolean isLocalOrCertified() {
        return (peer().isLocal() && !LocalClient.isForwardedForOther(this))
                || peer().certificate().isPresent();
    }

    @Override
    public Optional<Principal> principal() {
        return Optional.ofNullable(principal);
    }

    @Override
    public Optional<X509Certificate> clientCertificate() {
        return peer().certificate();
    }

    @Override
    public Optional<InetAddress> clientAddress() {
        return forwardedAddress != null ? Optional.of(forwardedAddress) : peer().address();
    }

    /** Returns what logs and statistics show as the client's address. */
    public String clientName() {
        return forwardedAddress != null ? NetUtil.toAddressString(forwardedAddress) : peer().toString();
    }

    @Override
    public RequestNotes notes() {
        RequestNotes current = notes;
        if (current == null) {
            current = new RequestNotes();
            notes = current;
        }
        return current;
    }

    /** Returns the notes of the handler; null if it has made none. */
    @Nullable
    public RequestNotes notesOrNull() {
        return notes;
    }
}
