package dev.outrigger.internal.http;

import dev.outrigger.file.WatchedResource;
import dev.outrigger.http.AuthScheme;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Request;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Accepts the callers of two authenticators. */
public record CompositeAuthenticator(Authenticator first, Authenticator second) implements Authenticator {

    @Override
    public Optional<Principal> authenticate(Request head) {
        Optional<Principal> caller = first.authenticate(head);
        return second.authenticate(head)
                .map(other -> Principal.mostPrivileged(caller, other))
                .orElse(caller);
    }

    @Override
    public List<WatchedResource> watched() {
        List<WatchedResource> both = new ArrayList<>(first.watched());
        both.addAll(second.watched());
        return both;
    }

    @Override
    public Set<AuthScheme> schemes() {
        Set<AuthScheme> both = EnumSet.noneOf(AuthScheme.class);
        both.addAll(first.schemes());
        both.addAll(second.schemes());
        return both;
    }
}
