package dev.outrigger.http.internal;

import dev.outrigger.http.IpAddress;
import dev.outrigger.text.InvalidValueException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A range of addresses in CIDR notation, or a single address. An IPv6 range does not contain IPv4 addresses, except if it is a
 * range of IPv4-mapped addresses: {@code ::ffff:10.0.0.0/104} is {@code 10.0.0.0/8}.
 *
 * @param prefixLength the number of leading bits that all addresses of the range share: 0 to 32 for IPv4, 0 to 128 for IPv6
 */
public record IpRange(IpAddress first, int prefixLength) {

    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,2}");
    private static final int MAPPED_PREFIX_LENGTH = 96;

    public IpRange {
        int max = first.isV4() ? 32 : 128;
        if (prefixLength < 0 || prefixLength > max) {
            throw new InvalidValueException("range: " + first + "/" + prefixLength, "0 to " + max + " bits");
        }
        IpAddress lowest = first.truncate(mappedPrefixLength(first, prefixLength));
        if (!lowest.equals(first)) {
            throw new InvalidValueException(
                    "range: " + first + "/" + prefixLength,
                    lowest + "/" + prefixLength + " for the range, or " + first + " for the one address");
        }
    }

    /**
     * Parses an address or {@code address/bits}. The address must be canonical, see {@link IpAddress#parse}.
     *
     * @throws IllegalArgumentException if the text is malformed, or the address has bits set after the prefix
     */
    public static IpRange parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            IpAddress address = IpAddress.parse(text);
            return new IpRange(address, address.isV4() ? 32 : 128);
        }
        String bits = text.substring(slash + 1);
        if (!NUMBER.matcher(bits).matches()) {
            throw new InvalidValueException("range: '" + text + "'", "address/bits");
        }
        String address = text.substring(0, slash);
        IpAddress first = IpAddress.parse(address);
        boolean mapped = first.isV4() && address.indexOf(':') >= 0;
        return new IpRange(first, Integer.parseInt(bits) - (mapped ? MAPPED_PREFIX_LENGTH : 0));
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

    /** Returns whether an address is in one of the ranges. Does not allocate, since it is called for each request. */
    public static boolean anyContains(List<IpRange> ranges, IpAddress address) {
        for (int i = 0; i < ranges.size(); i++) {
            if (ranges.get(i).contains(address)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether an address is in the range. */
    public boolean contains(IpAddress address) {
        return first.isV4() == address.isV4() && first.hasSamePrefix(mappedPrefixLength(first, prefixLength), address);
    }

    /** Converts a prefix length to the 128-bit form in which IPv4 addresses are stored too. */
    private static int mappedPrefixLength(IpAddress first, int bits) {
        return first.isV4() ? MAPPED_PREFIX_LENGTH + bits : bits;
    }

    @Override
    public String toString() {
        return first + "/" + prefixLength;
    }
}
