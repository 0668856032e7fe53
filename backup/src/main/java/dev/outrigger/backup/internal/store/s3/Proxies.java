package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.internal.http.IpRange;
import java.net.URI;
import java.net.URL;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the proxy of a request by the usual properties and variables. The AWS SDK reads only those for {@code http}; if it is told to read
 * those for {@code https}, it speaks TLS to the proxy. Immutable.
 */
final class Proxies {

    private static final Pattern URL = Pattern.compile(
            "(?i)(?:(https?)://)?(?!\\w+://)(?:([^:/]*)(?::(.*))?@)?([\\w.-]+|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?/?");

    private final S3Environment environment;
    private final List<String> exceptions;

    /** A proxy. {@code user} is empty if the proxy needs no authentication. */
    record Proxy(URI endpoint, String user, String password) {

        @Override
        public String toString() {
            return endpoint.toString();
        }
    }

    /** Does not parse the proxy settings yet, because one that this class cannot use may be meant for other programs. */
    Proxies(S3Environment environment) {
        this.environment = environment;
        String entries = environment.first("http.nonProxyHosts").orElse("") + ","
                + environment.first("no_proxy", "NO_PROXY").orElse("");
        this.exceptions = Arrays.stream(entries.toLowerCase(Locale.ROOT).split("[|,\\s]+"))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    private Optional<Proxy> read(String scheme) throws StoreException {
        Optional<String> host = environment.first(scheme + ".proxyHost");
        if (host.isPresent()) {
            String port = environment.first(scheme + ".proxyPort").orElse(scheme.equals("https") ? "443" : "80");
            return Optional.of(new Proxy(
                    parse(scheme + ".proxyHost and its port", host.get() + ":" + port)
                            .endpoint(),
                    environment.first(scheme + ".proxyUser").orElse(""),
                    environment.first(scheme + ".proxyPassword").orElse("")));
        }
        String variable = scheme.toUpperCase(Locale.ROOT) + "_PROXY";
        Optional<String> url = environment.first(scheme + "_proxy", variable);
        return url.isPresent() ? Optional.of(parse(variable, url.get())) : Optional.empty();
    }

    private static Proxy parse(String setting, String text) throws StoreException {
        Matcher url = URL.matcher(text);
        if (url.matches()) {
            String scheme = requireNonNullElse(url.group(1), "http").toLowerCase(Locale.ROOT);
            String port = requireNonNullElse(url.group(5), scheme.equals("https") ? "443" : "80");
            URI endpoint = URI.create(scheme + "://" + url.group(4) + ":" + port);
            if (endpoint.getHost() != null && endpoint.getPort() > 0 && endpoint.getPort() <= 0xffff) {
                return new Proxy(endpoint, decode(url.group(2)), decode(url.group(3)));
            }
        }
        // The message omits the value, which may contain a password.
        throw new StoreException(
                Kind.REFUSED,
                "The proxy in " + setting + " is malformed, so no request was sent.",
                "Write it as in http://host:3128; SOCKS is not supported.");
    }

    private static String decode(@Nullable String part) {
        String text = requireNonNullElse(part, "");
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) { // The text has a literal percent sign.
            return text;
        }
    }

    /**
     * Returns the proxy for a request; empty for a direct connection.
     *
     * @throws StoreException if its setting is malformed: the request must not take another way than the operator has meant
     */
    Optional<Proxy> choose(String scheme, String host, int port) throws StoreException {
        String name = host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        if (exceptions.stream().anyMatch(entry -> matches(entry, name, port))) {
            return Optional.empty();
        }
        Optional<Proxy> forHttps = scheme.equalsIgnoreCase("https") ? read("https") : Optional.empty();
        return forHttps.isPresent() ? forHttps : read("http"); // The SDK uses the http proxy for https too.
    }

    /** Matches a host against a no-proxy entry. A name includes its subdomains, as in curl. A star matches any text, as in Java. */
    private static boolean matches(String entry, String host, int port) {
        if (entry.contains("/")) {
            return isInRange(entry, host);
        }
        String pattern = entry.replaceFirst("(?<!:):" + port + "$", "").replaceAll("^\\.|[\\[\\]]", "");
        return host.matches("(.*\\.)?" + Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
    }

    private static boolean isInRange(String range, String host) {
        try {
            return IpRange.address(host).filter(IpRange.parse(range)::contains).isPresent();
        } catch (IllegalArgumentException e) { // The entry may be meant for other programs that share the list.
            return false;
        }
    }
}
