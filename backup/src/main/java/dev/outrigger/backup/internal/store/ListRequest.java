package dev.outrigger.backup.internal.store;

import java.util.Optional;

/**
 * The arguments of a listing.
 *
 * @param prefix only names that begin with this text
 * @param after only names greater than this one; empty for all
 * @param limit the maximum number of objects, 1 to 1,000
 */
public record ListRequest(String prefix, String after, int limit) {

    private static final int MAX_LIMIT = 1_000;

    public ListRequest {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("limit: " + limit + " (expected: 1 to " + MAX_LIMIT + ")");
        }
    }

    /** Returns the name of an object if it matches the request; empty if it does not, or is no object's name. */
    public Optional<ObjectName> match(String text) {
        boolean matches = text.startsWith(prefix) && text.compareTo(after) > 0;
        return matches && ObjectName.isValid(text) ? Optional.of(new ObjectName(text)) : Optional.empty();
    }
}
