package dev.outrigger.internal.http;

import dev.outrigger.internal.text.InvalidValueException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A range of addresses in CIDR notation, or a single address. An IPv6 range does not contain IPv4 addresses, except if it is a
 * range of IPv4-mapped addresses: {@code ::ffff:10.0.0.0/104} is {@code 10.0.0.0/8}. Never resolves host names.
 *
 * <p>Netty's {@code IpSubnetFilterRule} cannot take its place. In Netty 4.1.86, an IPv6 rule also matches each address whose prefix has only
 * ones, so {@code fc00::/7} would admit {@code fe80::1}.
 *
 * @param prefixLength the number of leading bits that all addresses of the range share: 0 to 32 for IPv4, 0 to 128 for IPv6
 */
public record IpRange(InetAddress first, int prefixLength) {

    /** Without leading zeros, since some parsers read {@code 010.0.0.1} as {@code 8.0.0.1}, and others as {@code 10.0.0.1}. */
    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";

    private static final String DOTTED = OCTET + "(?:\\." + OCTET + "){3}";

    /** Matches texts that the JDK parses as an address and never looks up as a host name. The JDK alone would accept more numeric forms. */
    private static final Pattern LITERAL =
            Pattern.compile(DOTTED + "|(?:[0-9a-fA-F]{0,4}:){2,8}(?:" + DOTTED + "|[0-9a-fA-F]{0,4})");

    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,2}");
    private static final int MAPPED_PREFIX_LENGTH = 96;

    public IpRange {
        String range = "range: " + first.getHostAddress() + "/" + prefixLength;
        if (prefixLength < 0 || prefixLength > bits(first)) {
            throw new InvalidValueException(range, "0 to " + bits(first) + " bits");
        }
        InetAddress lowest = prefix(first, prefixLength);
        if (!lowest.equals(first)) {
            throw new InvalidValueException(
                    range,
                    lowest.getHostAddress() + "/" + prefixLength + " for the range, or " + first.getHostAddress()
                            + " for the one address");
        }
    }

    /** Parses four decimal numbers, or any IPv6 form of RFC 4291 without a zone. An IPv4-mapped address becomes the IPv4 address. */
    public static Optional<InetAddress> address(String text) {
        try {
            return LITERAL.matcher(text).matches() ? Optional.of(InetAddress.getByName(text)) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty(); // It has too many groups, or too few.
        }
    }

    /**
     * Parses an {@linkplain #address address} or {@code address/bits}.
     *
     * @throws IllegalArgumentException if the text is malformed, or the address has bits set after the prefix
     */
    public static IpRange parse(String text) {
        String[] parts = text.split("/", 2);
        InetAddress first = address(parts[0])
                .orElseThrow(() -> new InvalidValueException(
                        "address: '" + parts[0] + "'",
                        "four decimal numbers without leading zeros, or an IPv6 address without a zone"));
        if (parts.length == 1) {
            return new IpRange(first, bits(first));
        }
        if (!NUMBER.matcher(parts[1]).matches()) {
            throw new InvalidValueException("range: '" + text + "'", "address/bits");
        }
        boolean mapped = first instanceof Inet4Address && parts[0].contains(":");
        return new IpRange(first, Integer.parseInt(parts[1]) - (mapped ? MAPPED_PREFIX_LENGTH : 0));
    }

    /**
     * Parses the ranges of a setting, in the format of {@link #parse}.
     *
     * @throws IllegalArgumentException if there is none, or one is malformed
     */
    public static List<IpRange> parseAll(String setting, List<String> texts) {
        if (texts.isEmpty()) {
            throw new InvalidValueException(setting + ": empty", "an address or a range");
        }
        return texts.stream().map(IpRange::parse).toList();
    }

    /** Returns whether an address is in one of the ranges. */
    public static boolean anyContains(List<IpRange> ranges, InetAddress address) {
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).contains(address)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether an address is in the range. */
    public boolean contains(InetAddress address) {
        return prefix(address, prefixLength).equals(first);
    }

    private static int bits(InetAddress address) {
        return address.getAddress().length * Byte.SIZE;
    }

    /** Returns an address with zeros after its first bits. */
    private static InetAddress prefix(InetAddress address, int length) {
        byte[] bytes = address.getAddress();
        for (int i = length / Byte.SIZE; i < bytes.length; i++) {
            int kept = Math.max(0, length - i * Byte.SIZE);
            bytes[i] = (byte) (bytes[i] & (0xff00 >> kept));
        }
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }
}
