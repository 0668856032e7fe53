package dev.outrigger.internal.http;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines the address of a client behind proxies from {@code X-Forwarded-For}. Each proxy appends an address on the right.
 *
 * <p>The header is read from the right, since only addresses that a trusted proxy added are reliable. The first address that is
 * not a trusted proxy is the client. Addresses to its left are ignored, since the client can forge them.
 */
public final class TrustedProxies {

    /** Some proxies add a port: {@code 192.0.2.1:4711}, {@code [2001:db8::1]:4711}. */
    private static final Pattern WITH_PORT =
            Pattern.compile("([0-9.]+):[0-9]{1,5}|\\[([0-9a-fA-F:.]+)\\](?::[0-9]{1,5})?");

    private TrustedProxies() {}

    /**
     * Parses the ranges of the proxies. The JVM so initialises this class while there is memory: if that failed at a request, all requests
     * of proxies would fail until the process is restarted.
     */
    public static List<IpRange> parse(List<String> ranges) {
        return IpRange.parseAll("trusted proxies", ranges);
    }

    /**
     * Returns the address of the client that sent a request.
     *
     * @param peer the other end of the connection; if it is not a trusted proxy, it is the client
     * @param forwardedFor all values of {@code X-Forwarded-For}, in the order sent
     * @return the client; if all addresses are trusted proxies, the leftmost address, or the peer if the header is missing; empty
     *     if an address is malformed
     */
    public static Optional<InetAddress> client(List<IpRange> proxies, InetAddress peer, List<String> forwardedFor) {
        InetAddress client = peer;
        String chain = String.join(",", forwardedFor);
        int end = forwardedFor.isEmpty() ? -1 : chain.length();
        while (end >= 0 && IpRange.anyContains(proxies, client)) {
            int comma = chain.lastIndexOf(',', end - 1);
            Optional<InetAddress> next = address(chain.substring(comma + 1, end).strip());
            if (next.isEmpty()) {
                return Optional.empty();
            }
            client = next.get();
            end = comma;
        }
        return Optional.of(client);
    }

    /** Parses an address as proxies write it. */
    static Optional<InetAddress> address(String text) {
        Matcher withPort = WITH_PORT.matcher(text);
        if (!withPort.matches()) {
            return IpRange.address(text);
        }
        return withPort.group(1) != null
                ? IpRange.address(withPort.group(1))
                : IpRange.address(withPort.group(2))
                        .filter(address -> withPort.group(2).indexOf(':') >= 0);
    }
}
