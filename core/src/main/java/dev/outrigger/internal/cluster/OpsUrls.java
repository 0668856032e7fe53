package dev.outrigger.internal.cluster;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules for the address of a member's sidecar. */
public final class OpsUrls {

    /** Stands for a URL that cannot be used. That URL is not kept, because it may contain a password. */
    private static final URI INVALID = URI.create("about:invalid");

    /** {@link URI#getHost()} knows no names with an underscore, which Docker Compose gives to its containers. */
    private static final Pattern AUTHORITY =
            Pattern.compile("(?:\\[([^\\]]+)\\]|([A-Za-z0-9._-]+))(?::0*([0-9]{1,5})|:)?");

    private OpsUrls() {}

    /** Returns the URL of a text, or {@code about:invalid}. */
    public static URI parse(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            return INVALID;
        }
    }

    /** Returns the URL if it can be used, and otherwise {@code about:invalid}. */
    public static URI usableOrInvalid(URI url) {
        return isUsable(url) ? url : INVALID;
    }

    static boolean isUsable(URI url) {
        return endpoint(url).isPresent();
    }

    /** Returns the unresolved host and port; empty unless the URL has http or https and a host, and neither user, query nor fragment. */
    static Optional<InetSocketAddress> endpoint(URI url) {
        boolean secure = "https".equalsIgnoreCase(url.getScheme());
        boolean http = secure || "http".equalsIgnoreCase(url.getScheme());
        Matcher authority = AUTHORITY.matcher(url.getRawAuthority() == null ? "" : url.getRawAuthority());
        if (!http || url.getRawQuery() != null || url.getRawFragment() != null || !authority.matches()) {
            return Optional.empty();
        }
        String host = authority.group(1) == null ? authority.group(2) : authority.group(1);
        int port = authority.group(3) != null ? Integer.parseInt(authority.group(3)) : secure ? 443 : 80;
        return port == 0 || port > 65_535
                ? Optional.empty()
                : Optional.of(InetSocketAddress.createUnresolved(host, port));
    }
}
