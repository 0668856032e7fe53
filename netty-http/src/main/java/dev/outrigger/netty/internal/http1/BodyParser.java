package dev.outrigger.netty.internal.http1;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Parses a request body that has a length or comes in chunks (RFC 9112, sections 6 and 7.1), and stores it in memory up to a
 * limit.
 */
public final class BodyParser {

    /**
     * The extensions behind a chunk size: {@code *( ";" name [ "=" ( token / quoted-string ) ] )}.
     *
     * <p>No extension has a meaning here. A malformed one is an error nevertheless, because a proxy that reads an open quotation
     * across the end of the line finds another end of the body than this server. RFC 9112, section 7.1.1, also allows blanks
     * around the separators, and escapes and bytes above ASCII in a quotation. Other servers refuse some of them, clients do not
     * send them, and here they are errors too. In a class of its own: if there is no memory for the pattern when it is first needed, other
     * bodies can be parsed all the same.
     */
    private static final class Extensions {

        static final Pattern VALID = Pattern.compile(
                "(?:;[!#$%&'*+.^_`|~0-9A-Za-z-]++(?:=(?:[!#$%&'*+.^_`|~0-9A-Za-z-]++|\"[ !#-\\[\\]-~]*+\"))?+)*+");
    }

    private static final int MAX_LINE_BYTES = 1024;
    private static final int MAX_TRAILERS = 32;

    private enum State {
        DATA,
        CHUNK_SIZE,
        CHUNK_DATA,
        CHUNK_END,
        TRAILER
    }

    private final int limitBytes;
    private final byte[] line = new byte[MAX_LINE_BYTES];
    private int lineLength;
    private State state = State.DATA;
    private long remaining;
    private int trailerCount;
    private byte[] body = new byte[0];
    private int length;

    /**
     * Creates a parser for one body.
     *
     * @throws dev.outrigger.http.ProblemException if the {@code Content-Length} is over the limit
     */
    public BodyParser(FramingHeaders framing, int limitBytes) {
        if (framing.contentLength() > limitBytes) {
            throw ProtocolErrors.bodyTooLarge(limitBytes);
        }
        this.limitBytes = limitBytes;
        if (framing.isChunked()) {
            state = State.CHUNK_SIZE;
        } else {
            remaining = framing.contentLength();
            body = new byte[(int) framing.contentLength()];
        }
    }

    /** Returns the body after {@link #parse} has returned true. */
    public byte[] body() {
        return length == body.length ? body : Arrays.copyOf(body, length);
    }

    /**
     * Reads the bytes of the body from the input.
     *
     * @return true if the body is complete; if not, all input was read
     * @throws dev.outrigger.http.ProblemException if a chunk is malformed, or the chunks together are over the limit
     */
    public boolean parse(ByteBuf input) {
        while (input.isReadable()) {
            boolean complete = switch (state) {
                case DATA -> readData(input);
                case CHUNK_DATA -> readChunkData(input);
                case CHUNK_SIZE, CHUNK_END, TRAILER -> readLine(input) && parseLine();
            };
            if (complete) {
                return true;
            }
        }
        return false;
    }

    private boolean readData(ByteBuf input) {
        copyBytes(input);
        return remaining == 0;
    }

    private boolean readChunkData(ByteBuf input) {
        copyBytes(input);
        if (remaining == 0) {
            state = State.CHUNK_END;
        }
        return false;
    }

    private void copyBytes(ByteBuf input) {
        int count = (int) Math.min(remaining, input.readableBytes());
        if (body.length - length < count) {
            body = Arrays.copyOf(body, Math.min(limitBytes, Math.max(body.length * 2, length + count)));
        }
        input.readBytes(body, length, count);
        length += count;
        remaining -= count;
    }

    /** Reads bytes up to the end of a line. Returns true if the line is complete. */
    private boolean readLine(ByteBuf input) {
        while (input.isReadable()) {
            byte b = input.readByte();
            if (b == '\n') {
                if (lineLength == 0 || line[--lineLength] != '\r') {
                    throw ProtocolErrors.malformed("each line of a chunk must end in CR LF");
                }
                return true;
            }
            if (lineLength == MAX_LINE_BYTES) {
                throw ProtocolErrors.malformed("a line of a chunk must have at most " + MAX_LINE_BYTES + " bytes");
            }
            line[lineLength++] = b;
        }
        return false;
    }

    private boolean parseLine() {
        int end = lineLength;
        lineLength = 0;
        switch (state) {
            case CHUNK_SIZE -> parseChunkSize(end);
            case CHUNK_END -> parseChunkEnd(end);
            case TRAILER -> {
                return parseTrailer(end);
            }
            case DATA, CHUNK_DATA -> throw new IllegalStateException(state + " has no lines");
        }
        return false;
    }

    private void parseChunkSize(int end) {
        int digits = 0;
        while (digits < end && Character.digit(line[digits], 16) >= 0) {
            digits++;
        }
        if (digits == 0 || digits > 8) {
            throw ProtocolErrors.malformed("the size of a chunk must be a hexadecimal number");
        }
        if (digits < end
                && !Extensions.VALID
                        .matcher(new String(line, digits, end - digits, ISO_8859_1))
                        .matches()) {
            throw ProtocolErrors.malformed("a chunk extension must begin with a semicolon and have no control bytes");
        }
        long size = 0;
        for (int i = 0; i < digits; i++) {
            size = size << 4 | Character.digit(line[i], 16);
        }
        if (length + size > limitBytes) {
            throw ProtocolErrors.bodyTooLarge(limitBytes);
        }
        remaining = size;
        state = size == 0 ? State.TRAILER : State.CHUNK_DATA;
    }

    private void parseChunkEnd(int end) {
        if (end != 0) {
            throw ProtocolErrors.malformed("a chunk must not be longer than its size");
        }
        state = State.CHUNK_SIZE;
    }

    /**
     * Checks a trailer field and ignores it, because no route uses trailers. Returns true at the empty line after the last one.
     */
    private boolean parseTrailer(int end) {
        if (end == 0) {
            return true;
        }
        int colon = 0;
        while (colon < end && line[colon] != ':') {
            colon++;
        }
        boolean wellFormed = colon < end && Ascii.isToken(line, 0, colon) && Ascii.isFieldValue(line, colon + 1, end);
        if (!wellFormed || ++trailerCount > MAX_TRAILERS) {
            throw ProtocolErrors.malformed("a trailer field must be a name, a colon and a value");
        }
        return false;
    }
}
