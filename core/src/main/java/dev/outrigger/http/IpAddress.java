package dev.outrigger.http;

import dev.outrigger.text.InvalidValueException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An IPv4 or IPv6 address. An IPv4-mapped IPv6 address ({@code ::ffff:10.0.0.1}, RFC 4291, section 2.5.5.2) is the same as the
 * IPv4 address. Never resolves host names. Immutable.
 */
public final class IpAddress {

    /** The bits before the 32 bits of an IPv4 address. */
    private static final long MAPPED = 0xffff_0000_0000L;

    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
    private static final String DOTTED = OCTET + "(?:\\." + OCTET + "){3}";

    /** Matches texts that the JDK parses as an address and never looks up as a host name. The JDK alone would accept more numeric forms. */
    private static final Pattern LITERAL =
            Pattern.compile(DOTTED + "|(?:[0-9a-fA-F]{0,4}:){2,8}(?:" + DOTTED + "|[0-9a-fA-F]{0,4})");

    private static final int GROUPS = 8;

    private final long high;
    private final long low;

    private IpAddress(long high, long low) {
        this.high = high;
        this.low = low;
    }

    private static IpAddress v4(int bits) {
        return new IpAddress(0, MAPPED | (bits & 0xffff_ffffL));
    }

    /** Converts an address of the JDK. */
    public static IpAddress of(InetAddress address) {
        ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        return bytes.remaining() == 4 ? v4(bytes.getInt()) : new IpAddress(bytes.getLong(), bytes.getLong());
    }

    /**
     * Parses an address from a configuration. Only the canonical text is accepted, since other texts are ambiguous: some parsers
     * read {@code 010.0.0.1} as {@code 8.0.0.1}, others as {@code 10.0.0.1}. IPv4 is four decimal numbers without leading zeros,
     * IPv6 is the short form in lower case that RFC 5952 defines.
     *
     * @throws IllegalArgumentException if the text is not a canonical address, has a zone, or is a host name
     */
    public static IpAddress parse(String text) {
        IpAddress address = tryParse(text)
                .orElseThrow(() -> new InvalidValueException(
                        "address: '" + text + "'",
                        "four decimal numbers without leading zeros, or an IPv6 address without a zone"));
        String canonical = address.isV4() && text.indexOf(':') >= 0 ? "::ffff:" + address : address.toString();
        // An IPv4-mapped address has a second canonical text, without a dot.
        if (!text.equals(canonical) && !text.equals(formatV6(address.high, address.low))) {
            throw new InvalidValueException("address: '" + text + "'", "'" + canonical + "', its canonical spelling");
        }
        return address;
    }

    /** Parses an address from a request: any IPv6 form of RFC 4291 without a zone, or IPv4 as in {@link #parse}. */
    public static Optional<IpAddress> tryParse(String text) {
        if (!LITERAL.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(of(InetAddress.getByName(text)));
        } catch (UnknownHostException e) {
            return Optional.empty(); // It has too many groups, or too few.
        }
    }

    /** Returns whether this is an IPv4 address. */
    public boolean isV4() {
        return high == 0 && (low & 0xffff_ffff_0000_0000L) == MAPPED;
    }

    /**
     * Returns whether the first bits of both addresses are equal.
     *
     * @param count how many of 128 bits to compare; an IPv4 address counts as {@code ::ffff:a.b.c.d}, so its own bits begin at 96
     */
    public boolean hasSamePrefix(int count, IpAddress other) {
        return ((high ^ other.high) & mask(count)) == 0 && ((low ^ other.low) & mask(count - 64)) == 0;
    }

    /**
     * Returns the address with all bits after the first ones set to zero.
     *
     * @param bits how many of 128 bits to keep, counted as in {@link #hasSamePrefix}
     */
    public IpAddress truncate(int bits) {
        return new IpAddress(high & mask(bits), low & mask(bits - 64));
    }

    private static long mask(int bits) {
        return bits <= 0 ? 0 : bits >= 64 ? -1L : -1L << (64 - bits);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof IpAddress address && address.high == high && address.low == low;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(high) + Long.hashCode(low);
    }

    /** Returns the canonical text. */
    @Override
    public String toString() {
        return isV4() ? formatV4((int) low) : formatV6(high, low);
    }

    private static String formatV4(int bits) {
        return (bits >>> 24) + "." + (bits >>> 16 & 0xff) + "." + (bits >>> 8 & 0xff) + "." + (bits & 0xff);
    }

    /** Formats an address as defined in RFC 5952, section 4: {@code ::} replaces the first longest run of two or more zeros. */
    private static String formatV6(long high, long low) {
        int runStart = 0;
        int runLength = 1;
        for (int i = 0; i < GROUPS; i++) {
            int length = 0;
            while (i + length < GROUPS && group(high, low, i + length) == 0) {
                length++;
            }
            if (length > runLength) {
                runStart = i;
                runLength = length;
            }
        }
        if (runLength == 1) {
            return joinGroups(high, low, 0, GROUPS);
        }
        return joinGroups(high, low, 0, runStart) + "::" + joinGroups(high, low, runStart + runLength, GROUPS);
    }

    private static String joinGroups(long high, long low, int from, int to) {
        StringBuilder text = new StringBuilder();
        for (int i = from; i < to; i++) {
            text.append(i > from ? ":" : "").append(Integer.toHexString(group(high, low, i)));
        }
        return text.toString();
    }

    private static int group(long high, long low, int index) {
        return (int) ((index < 4 ? high : low) >>> (48 - 16 * (index % 4))) & 0xffff;
    }
}
