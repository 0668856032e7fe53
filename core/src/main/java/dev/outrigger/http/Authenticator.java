package dev.outrigger.http;

import static java.util.Objects.requireNonNull;

import dev.outrigger.file.WatchedResource;
import dev.outrigger.internal.http.CompositeAuthenticator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Identifies the caller of a request.
 *
 * <p>Called on the event loop, before the body is read, so it must not block. If it throws, the caller is unknown.
 */
@FunctionalInterface
public interface Authenticator {

    /** Returns the caller. Empty if the credential in the request head is missing, wrong or malformed. */
    Optional<Principal> authenticate(Request head);

    /** Returns the files that the credentials come from. Another thread refreshes them every 5 s. Default: none. */
    default List<WatchedResource> watched() {
        return List.of();
    }

    /** Returns the supported schemes, for the OpenAPI document. Default: bearer tokens. */
    default Set<AuthScheme> schemes() {
        return Set.of(AuthScheme.BEARER_TOKEN);
    }

    /**
     * Returns an authenticator that accepts the callers of this one and of another one. If both identify a caller, the one with
     * the higher permission is returned, or that of this authenticator if the permissions are equal.
     */
    default Authenticator or(Authenticator other) {
        return new CompositeAuthenticator(this, requireNonNull(other, "other"));
    }
}
