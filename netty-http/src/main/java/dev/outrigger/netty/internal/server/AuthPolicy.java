package dev.outrigger.netty.internal.server;

import dev.outrigger.http.Access;
import java.util.Set;

/**
 * Decides which paths need authentication, if the sidecar has an authenticator. Immutable.
 *
 * @param anonymousPaths the templates of the paths that anybody may read
 * @param protectProbes whether probes need authentication too
 */
public record AuthPolicy(Set<String> anonymousPaths, boolean protectProbes) {

    /**
     * Returns whether a caller must authenticate.
     *
     * @param path the template of the path
     * @param access the kind of access that the caller wants
     */
    public boolean requiresAuth(String path, Access access) {
        return switch (access) {
            case PROBE -> protectProbes && !anonymousPaths.contains(path);
            case READ -> !anonymousPaths.contains(path);
            case WRITE -> true;
        };
    }
}
