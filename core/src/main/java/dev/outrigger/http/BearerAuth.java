package dev.outrigger.http;

import dev.outrigger.file.WatchedResource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Authenticates callers by bearer tokens.
 *
 * @deprecated use {@link dev.outrigger.http.auth.BearerAuth}, to which each method forwards
 */
@Deprecated
public final class BearerAuth implements Authenticator {

    private final dev.outrigger.http.auth.BearerAuth tokens;

    private BearerAuth(dev.outrigger.http.auth.BearerAuth tokens) {
        this.tokens = tokens;
    }

    /** Forwards to {@code auth.BearerAuth.fromFile}. */
    public static BearerAuth fromFile(Path file) {
        return new BearerAuth(dev.outrigger.http.auth.BearerAuth.fromFile(file));
    }

    /** Forwards to {@code auth.BearerAuth.fromEnvironment}. */
    public static BearerAuth fromEnvironment(String variable) {
        return new BearerAuth(dev.outrigger.http.auth.BearerAuth.fromEnvironment(variable));
    }

    /** Forwards to {@code auth.BearerAuth.and}. */
    public BearerAuth and(BearerAuth other) {
        return new BearerAuth(tokens.and(other.tokens));
    }

    @Override
    public Optional<Principal> authenticate(Request head) {
        return tokens.authenticate(head);
    }

    @Override
    public List<WatchedResource> watched() {
        return tokens.watched();
    }
}
