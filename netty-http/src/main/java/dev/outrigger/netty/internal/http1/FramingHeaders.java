package dev.outrigger.netty.internal.http1;

/**
 * The header fields that decide where a message ends and whether its connection is kept (RFC 9110, sections 7 and 10.1.1; RFC 9112,
 * sections 6 and 9). The parser passes each field once, so that nobody has to look them up again.
 */
public final class FramingHeaders {

    private long contentLength;
    private boolean hasContentLength;
    private boolean chunked;
    private boolean unknownTransferCoding;
    private boolean closeRequested;
    private boolean keepAliveRequested;
    private boolean keepAlive;
    private boolean continueExpected;
    private boolean hasHost;
    private boolean hasEmptyHost;
    private boolean clusterNameAsHost;

    void clear() {
        contentLength = 0;
        hasContentLength = false;
        chunked = false;
        unknownTransferCoding = false;
        closeRequested = false;
        keepAliveRequested = false;
        keepAlive = false;
        continueExpected = false;
        hasHost = false;
        hasEmptyHost = false;
        clusterNameAsHost = false;
    }

    public boolean hasBody() {
        return chunked || contentLength > 0;
    }

    boolean isChunked() {
        return chunked;
    }

    /** Returns the length of a body that is not chunked, in bytes; 0 if there is no body. */
    long contentLength() {
        return contentLength;
    }

    /** Returns whether the client expects {@code 100 Continue} before it sends the body. */
    public boolean isContinueExpected() {
        return continueExpected;
    }

    /** Returns whether the client wants to keep the connection after the response. */
    public boolean isKeepAlive() {
        return keepAlive;
    }

    /**
     * Returns whether {@code Host} is no valid host, but may be the name of a cluster, which Envoy sends there with its
     * checks. Such a name has a {@code |}, a {@code /} or a misplaced {@code :}, as in {@code outbound|6001||kv}.
     */
    public boolean hasClusterNameAsHost() {
        return clusterNameAsHost;
    }

    void accept(byte[] bytes, int nameStart, int nameEnd, int from, int to) {
        // Comparing the length first is cheap, and excludes nearly all other names.
        switch (nameEnd - nameStart) {
            case 4 -> {
                if (Ascii.equalsIgnoreCase(bytes, nameStart, nameEnd, "host")) {
                    parseHost(bytes, from, to);
                }
            }
            case 6 -> {
                if (Ascii.equalsIgnoreCase(bytes, nameStart, nameEnd, "expect")) {
                    parseExpect(bytes, from, to);
                }
            }
            case 10 -> {
                if (Ascii.equalsIgnoreCase(bytes, nameStart, nameEnd, "connection")) {
                    parseConnection(bytes, from, to);
                }
            }
            case 14 -> {
                if (Ascii.equalsIgnoreCase(bytes, nameStart, nameEnd, "content-length")) {
                    parseContentLength(bytes, from, to);
                }
            }
            case 17 -> {
                if (Ascii.equalsIgnoreCase(bytes, nameStart, nameEnd, "transfer-encoding")) {
                    parseTransferEncoding(bytes, from, to);
                }
            }
            default -> {
                // The field does not concern the server.
            }
        }
    }

    private void parseHost(byte[] bytes, int from, int to) {
        // Clients send an empty value if their target has no authority, as monitors do (RFC 9110, section 7.2).
        hasEmptyHost = from == to;
        clusterNameAsHost = !hasEmptyHost && !Ascii.isHost(bytes, from, to);
        if (hasHost || (clusterNameAsHost && !Ascii.isClusterName(bytes, from, to))) {
            throw ProtocolErrors.invalidHost();
        }
        hasHost = true;
    }

    private void parseExpect(byte[] bytes, int from, int to) {
        if (!Ascii.equalsIgnoreCase(bytes, from, to, "100-continue")) {
            throw ProtocolErrors.unknownExpectation();
        }
        continueExpected = true;
    }

    private void parseConnection(byte[] bytes, int from, int to) {
        int start = from;
        for (int i = from; i <= to; i++) {
            if (i == to || bytes[i] == ',') {
                parseConnectionOption(bytes, start, i);
                start = i + 1;
            }
        }
    }

    private void parseConnectionOption(byte[] bytes, int from, int to) {
        int start = from;
        int end = to;
        while (start < end && Ascii.isBlank(bytes[start])) {
            start++;
        }
        while (end > start && Ascii.isBlank(bytes[end - 1])) {
            end--;
        }
        if (Ascii.equalsIgnoreCase(bytes, start, end, "close")) {
            closeRequested = true;
        } else if (Ascii.equalsIgnoreCase(bytes, start, end, "keep-alive")) {
            keepAliveRequested = true;
        }
    }

    private void parseContentLength(byte[] bytes, int from, int to) {
        // 18 digits fit into a long. The limit for bodies is far lower.
        if (hasContentLength || from == to || to - from > 18) {
            throw ProtocolErrors.malformed("it must have only one Content-Length, which is a number");
        }
        long length = 0;
        for (int i = from; i < to; i++) {
            if (bytes[i] < '0' || bytes[i] > '9') {
                throw ProtocolErrors.malformed("it must have only one Content-Length, which is a number");
            }
            length = length * 10 + (bytes[i] - '0');
        }
        contentLength = length;
        hasContentLength = true;
    }

    private void parseTransferEncoding(byte[] bytes, int from, int to) {
        int last = to;
        while (last > from && bytes[last - 1] != ',') {
            last--;
        }
        while (last < to && Ascii.isBlank(bytes[last])) {
            last++;
        }
        // With another last coding nobody knows where the body ends, which must be a 400 (RFC 9112, section 6.3).
        if (chunked || unknownTransferCoding || !Ascii.equalsIgnoreCase(bytes, last, to, "chunked")) {
            throw ProtocolErrors.malformed("it must have only one Transfer-Encoding, which ends with chunked");
        }
        chunked = last == from;
        unknownTransferCoding = !chunked;
    }

    /** Checks the combination of the fields after the last one. */
    void finish(boolean version10, boolean safeMethod) {
        boolean encoded = chunked || unknownTransferCoding;
        if (encoded && (hasContentLength || version10)) {
            throw ProtocolErrors.malformed("it must not have Transfer-Encoding with Content-Length, or in HTTP/1.0");
        }
        if (unknownTransferCoding) {
            throw ProtocolErrors.unknownTransferCoding();
        }
        // Host protects requests that write against DNS rebinding, so these must name one.
        if ((!version10 && !hasHost) || (hasEmptyHost && !safeMethod)) {
            throw ProtocolErrors.invalidHost();
        }
        keepAlive = !closeRequested && (!version10 || keepAliveRequested);
        continueExpected &= !version10;
    }
}
