package dev.outrigger.netty.internal.http1;

import dev.outrigger.http.Method;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * Parses a request head (RFC 9112) strictly. It rejects everything that two servers could read as two different requests,
 * because a proxy may stand in front of this server. Lines end in CR LF. Folded lines, a space before a colon, control bytes
 * and more than one way to determine the body's length are errors.
 *
 * <p>Each line is checked as soon as it is complete, and the first byte at once, so that a client of another protocol gets an
 * early response. After an exception the connection cannot be read any further.
 */
public final class RequestParser {

    /** A longer request target gets a 414. */
    static final int MAX_TARGET_BYTES = 8 * 1024;

    /** Room for the longest known method, a version and the separators. */
    private static final int METHOD_AND_VERSION_BYTES = 32;

    private static final int MAX_REQUEST_LINE_BYTES = MAX_TARGET_BYTES + METHOD_AND_VERSION_BYTES;

    /** A header with more fields gets a 431. */
    static final int MAX_FIELDS = 100;

    private static final byte LF = '\n';
    private static final byte[] GET = Ascii.bytes("GET");
    private static final byte[][] METHODS = methods();

    private final FramingHeaders framing = new FramingHeaders();
    private final RequestIds requestIds;
    private final HttpLimits limits;
    private RequestHead head;

    private int emptyLineBytes;
    private int scanned;
    private int lineStart;
    private int headerStart;

    public RequestParser(RequestIds ids, HttpLimits limits) {
        this.requestIds = ids;
        this.limits = limits;
        this.head = new RequestHead(ids);
        reset();
    }

    private static byte[][] methods() {
        byte[][] names = new byte[Method.values().length][];
        for (Method method : Method.values()) {
            names[method.ordinal()] = Ascii.bytes(method.name());
        }
        return names;
    }

    public RequestHead head() {
        return head;
    }

    public FramingHeaders framing() {
        return framing;
    }

    /** Prepares the parser for the next request, and reuses the head. */
    public void reset() {
        head.clear();
        framing.clear();
        emptyLineBytes = 0;
        scanned = 0;
        lineStart = 0;
        headerStart = 0;
    }

    /** Prepares the parser for the next request with a new head, because another thread may still use the present one. */
    public void resetWithNewHead() {
        head = new RequestHead(requestIds);
        reset();
    }

    /**
     * Reads the bytes of the head from the input.
     *
     * @return true if the head is complete; if not, all input was read
     * @throws dev.outrigger.http.ProblemException if the head is malformed or too large
     */
    public boolean parse(ByteBuf input) {
        if (scanned == 0 && !skipEmptyLine(input)) {
            return false;
        }
        int count = Math.min(input.readableBytes(), MAX_REQUEST_LINE_BYTES + limits.maxHeaderBytes() - head.length());
        byte[] bytes = head.ensureCapacity(count);
        input.readBytes(bytes, head.length(), count);
        head.grow(count);
        if (scanned == 0 && !Ascii.isToken(bytes, 0, 1)) {
            throw ProtocolErrors.malformed("it must begin with a method, such as GET");
        }
        int end = head.length();
        // With a loop over single bytes here, the JIT compiler would compile the whole parser early, and twice.
        for (int i = indexOf(bytes, LF, scanned, end); i >= 0; i = indexOf(bytes, LF, i + 1, end)) {
            if (parseLine(bytes, i)) {
                head.truncate(i + 1);
                input.readerIndex(input.readerIndex() - (end - (i + 1)));
                finish();
                return true;
            }
        }
        scanned = end;
        checkSize(end);
        return false;
    }

    /**
     * Skips one empty line before the request line, which some clients send after a body (RFC 9112, section 2.2).
     *
     * @return true if there is more input
     */
    private boolean skipEmptyLine(ByteBuf input) {
        if (emptyLineBytes == 0 && input.getByte(input.readerIndex()) == '\r') {
            input.skipBytes(1);
            emptyLineBytes = 1;
        }
        if (emptyLineBytes == 1 && input.isReadable()) {
            if (input.readByte() != '\n') {
                throw ProtocolErrors.malformed("it must begin with a method, such as GET");
            }
            emptyLineBytes = 2;
        }
        return input.isReadable();
    }

    /** Returns whether a part of the request line has been read. */
    public boolean hasStarted() {
        return scanned > 0;
    }

    /** Rejects a line that is too long, whether it is complete or not. */
    private void checkSize(int end) {
        if (headerStart == 0 && end >= MAX_REQUEST_LINE_BYTES) {
            boolean longMethod = indexOf(head.bytes(), (byte) ' ', 0, METHOD_AND_VERSION_BYTES) < 0;
            throw longMethod ? ProtocolErrors.unknownMethod() : ProtocolErrors.targetTooLong(MAX_TARGET_BYTES);
        }
        if (headerStart > 0 && end - headerStart >= limits.maxHeaderBytes()) {
            throw ProtocolErrors.headerTooLarge(limits.maxHeaderBytes() + " bytes");
        }
    }

    /** Parses the line that ends at a line feed. Returns true for the empty line at the end of the head. */
    private boolean parseLine(byte[] bytes, int lineFeed) {
        checkSize(lineFeed);
        int start = lineStart;
        int end = lineFeed - 1;
        if (end < start || bytes[end] != '\r') {
            throw ProtocolErrors.malformed("each line must end in CR LF");
        }
        lineStart = lineFeed + 1;
        if (headerStart == 0) {
            parseRequestLine(bytes, start, end);
            headerStart = lineStart;
            return false;
        }
        if (start == end) {
            return true;
        }
        parseField(bytes, start, end);
        return false;
    }

    private void parseRequestLine(byte[] bytes, int start, int end) {
        int methodEnd = indexOf(bytes, (byte) ' ', start, end);
        int targetStart = methodEnd + 1;
        int targetEnd = methodEnd < 0 ? -1 : indexOf(bytes, (byte) ' ', targetStart, end);
        if (targetEnd < 0 || !Ascii.isToken(bytes, start, methodEnd)) {
            throw ProtocolErrors.malformed("its first line must be a method, a target and a version");
        }
        if (targetEnd - targetStart > MAX_TARGET_BYTES) {
            throw ProtocolErrors.targetTooLong(MAX_TARGET_BYTES);
        }
        if (!Ascii.isTarget(bytes, targetStart, targetEnd)) {
            throw ProtocolErrors.malformed("its target must be a path, with special characters percent-encoded");
        }
        int minorVersion = parseMinorVersion(bytes, targetEnd + 1, end);
        parseTarget(parseMethod(bytes, start, methodEnd), minorVersion, bytes, targetStart, targetEnd);
    }

    private static int indexOf(byte[] bytes, byte value, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == value) {
                return i;
            }
        }
        return -1;
    }

    private static Method parseMethod(byte[] bytes, int from, int to) {
        if (isEqual(GET, bytes, from, to)) {
            return Method.GET;
        }
        for (Method method : Method.values()) {
            if (method != Method.UNKNOWN && isEqual(METHODS[method.ordinal()], bytes, from, to)) {
                return method;
            }
        }
        return Method.UNKNOWN;
    }

    private static boolean isEqual(byte[] name, byte[] bytes, int from, int to) {
        return Arrays.equals(name, 0, name.length, bytes, from, to);
    }

    private static int parseMinorVersion(byte[] bytes, int from, int to) {
        boolean wellFormed = to - from == 8
                && bytes[from] == 'H'
                && bytes[from + 1] == 'T'
                && bytes[from + 2] == 'T'
                && bytes[from + 3] == 'P'
                && bytes[from + 4] == '/'
                && isDigit(bytes[from + 5])
                && bytes[from + 6] == '.'
                && isDigit(bytes[from + 7]);
        if (!wellFormed) {
            throw ProtocolErrors.malformed("its first line must end with a version, such as HTTP/1.1");
        }
        if (bytes[from + 5] != '1') {
            throw ProtocolErrors.unknownVersion();
        }
        // A later minor version is compatible, and is answered as HTTP/1.1 (RFC 9110, section 2.5).
        return bytes[from + 7] == '0' ? 0 : 1;
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }

    /**
     * Finds the path in the three forms of a target (RFC 9112, section 3.2): origin form, absolute form, and the asterisk of
     * OPTIONS.
     */
    private void parseTarget(Method method, int minorVersion, byte[] bytes, int start, int end) {
        int pathStart = start;
        if (bytes[start] != '/') {
            boolean asterisk = end - start == 1 && bytes[start] == '*' && method == Method.OPTIONS;
            if (method != Method.UNKNOWN && !asterisk) {
                pathStart = absoluteFormPathStart(bytes, start, end);
            }
        }
        int queryStart = indexOf(bytes, (byte) '?', pathStart, end);
        head.setRequestLine(method, minorVersion, pathStart, queryStart < 0 ? end : queryStart, end);
    }

    private static int absoluteFormPathStart(byte[] bytes, int start, int end) {
        int authority = start
                + (Ascii.equalsIgnoreCase(bytes, start, Math.min(start + 7, end), "http://")
                        ? 7
                        : Ascii.equalsIgnoreCase(bytes, start, Math.min(start + 8, end), "https://") ? 8 : end);
        int path = authority;
        while (path < end && bytes[path] != '/' && bytes[path] != '?') {
            path++;
        }
        if (authority >= end || !Ascii.isHost(bytes, authority, path)) {
            throw ProtocolErrors.malformed("its target must be a path, with special characters percent-encoded");
        }
        return path;
    }

    private void parseField(byte[] bytes, int start, int end) {
        int colon = indexOf(bytes, (byte) ':', start, end);
        // A line that starts with a space would continue the previous one (obs-fold). Servers disagree about a space
        // before the colon. In both cases the name is not a token, so the line is rejected.
        if (colon < 0 || !Ascii.isToken(bytes, start, colon)) {
            throw ProtocolErrors.malformed("each header line must be a name, a colon and a value");
        }
        int valueStart = colon + 1;
        int valueEnd = end;
        while (valueStart < valueEnd && Ascii.isBlank(bytes[valueStart])) {
            valueStart++;
        }
        while (valueEnd > valueStart && Ascii.isBlank(bytes[valueEnd - 1])) {
            valueEnd--;
        }
        if (!Ascii.isFieldValue(bytes, valueStart, valueEnd)) {
            throw ProtocolErrors.malformed("a header value must not have control bytes");
        }
        if (head.fieldCount() == MAX_FIELDS) {
            throw ProtocolErrors.headerTooLarge(MAX_FIELDS + " fields");
        }
        head.addField(start, colon, valueStart, valueEnd);
        framing.accept(bytes, start, colon, valueStart, valueEnd);
    }

    private void finish() {
        framing.finish(head.isVersion10(), head.method().isSafe());
        if (head.method() == Method.UNKNOWN) {
            throw ProtocolErrors.unknownMethod();
        }
    }
}
