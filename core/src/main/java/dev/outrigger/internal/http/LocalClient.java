package dev.outrigger.internal.http;

import dev.outrigger.http.Request;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;

/**
 * Defines which clients are local: those on a Unix domain socket, 127.0.0.1 or ::1, unless {@code X-Forwarded-For},
 * {@code Forwarded} or {@code X-Real-IP} names another client. The headers count whether or not the proxy is trusted,
 * because a client that forges them can only lose rights.
 */
public final class LocalClient {

    private static final InetAddress V4 = IpRange.parse("127.0.0.1").first();
    private static final InetAddress V6 = IpRange.parse("::1").first();

    /** What nginx forwards for a client on a Unix domain socket. */
    private static final String UNIX_SOCKET = "unix:";

    private LocalClient() {}

    /** Tells whether an address is 127.0.0.1 or ::1. Some service meshes pass on remote clients from other loopback addresses. */
    public static boolean isLocal(InetAddress address) {
        return address.equals(V4) || address.equals(V6);
    }

    /** Tells whether a header names a client that is not local. So does a value that is no address, such as {@code unknown}. */
    public static boolean isForwardedForOther(Request request) {
        return namesOther(request.headers("X-Forwarded-For"))
                || namesOther(request.headers("X-Real-IP"))
                || forwardedNamesOther(request.headers("Forwarded"));
    }

    private static boolean namesOther(List<String> lists) {
        for (String list : lists) {
            for (String client : list.split(",", -1)) {
                if (!client.isBlank() && !isLocal(client.strip())) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Reads the parameters {@code for} of RFC 7239. Also splits within quotes, so that a quote which a client has left
     * open cannot hide what the proxy appends.
     */
    private static boolean forwardedNamesOther(List<String> fields) {
        for (String field : fields) {
            for (String parameter : field.split("[,;]", -1)) {
                String[] pair = parameter.split("=", 2);
                boolean isClient = pair.length == 2
                        && pair[0].strip().toLowerCase(Locale.ROOT).equals("for");
                if (isClient && !isLocal(pair[1].replace("\"", "").strip())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isLocal(String client) {
        return client.equals(UNIX_SOCKET)
                || TrustedProxies.address(client).filter(LocalClient::isLocal).isPresent();
    }
}
