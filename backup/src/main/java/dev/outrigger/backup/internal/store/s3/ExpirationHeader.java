package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.store.Expiry;
import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code x-amz-expiration: expiry-date="Fri, 21 Dec 2012 00:00:00 GMT", rule-id="old"}. Amazon documents the id as URL-encoded. Ceph and
 * MinIO send it as it is, even with commas and quotes.
 */
final class ExpirationHeader {

    private static final Pattern DATE = Pattern.compile("expiry-date=\"([^\"]{1,64})\"");

    /** An id has at most 255 characters, and the encoding makes up to nine of each. */
    private static final Pattern RULE =
            Pattern.compile("rule-id=\"(.{0,2295}?)\"\\s*(?:,\\s*expiry-date=\"[^\"]*\")?$");

    private ExpirationHeader() {}

    /** Returns what the header announces, unless it names the ignored rule. A header in an unknown form still announces an expiry. */
    static Optional<Expiry> parse(@Nullable String header, Optional<String> ignoredRule) {
        if (header == null || header.isBlank()) {
            return Optional.empty();
        }
        Optional<String> rule = find(RULE, header);
        boolean ignored = ignoredRule.isPresent()
                && (rule.equals(ignoredRule)
                        || rule.map(ExpirationHeader::decode).equals(ignoredRule));
        return ignored ? Optional.empty() : Optional.of(new Expiry(rule, find(DATE, header)));
    }

    private static Optional<String> find(Pattern field, String header) {
        return field.matcher(header)
                .results()
                .findFirst()
                .map(match -> match.group(1).strip())
                .filter(value -> !value.isEmpty());
    }

    private static String decode(String id) {
        try {
            return URLDecoder.decode(id, UTF_8);
        } catch (IllegalArgumentException e) {
            return id; // It has a percent sign of its own, so it is not encoded.
        }
    }
}
