package dev.outrigger.cluster;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.outrigger.internal.cluster.OpsUrls;
import java.net.URI;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One member of the cluster, as this node sees it. Immutable: each setter returns a copy.
 *
 * <p>No role, version or URL makes a constructor or a setter throw, because all members read the same list. The sidecar
 * leaves out with a warning a role or version that is not 1 to 128 printable ASCII characters, and a URL that it cannot
 * use. A version or URL that is null counts as unknown.
 *
 * @param roles the roles of the member, sorted
 * @param version the version of the host's product on that member, if known
 * @param opsUrl the address of the member's sidecar, if known; this node then asks it for its health every 2 s. It
 *     must have http or https and a host, and no user, query or fragment. Any other URL may contain a password, and is
 *     replaced by {@code about:invalid}
 */
public record Member(
        UniqueAddress uniqueAddress,
        MemberStatus status,
        SortedSet<String> roles,
        Optional<String> version,
        Optional<URI> opsUrl) {

    public Member {
        requireNonNull(uniqueAddress, "uniqueAddress");
        requireNonNull(status, "status");
        roles = Collections.unmodifiableSortedSet(sorted(roles));
        version = requireNonNullElse(version, Optional.empty());
        opsUrl = opsUrl == null ? Optional.empty() : opsUrl.map(OpsUrls::usableOrInvalid);
    }

    /**
     * Returns a member without roles, version and sidecar address.
     *
     * @param uid distinguishes the incarnations of a node; 0 if the host's cluster has no such number
     * @throws IllegalArgumentException if the address is not valid
     */
    public static Member of(String address, long uid, MemberStatus status) {
        return new Member(UniqueAddress.of(address, uid), status, new TreeSet<>(), Optional.empty(), Optional.empty());
    }

    /** Sets the roles of the member. Default: none. */
    public Member roles(String... newRoles) {
        return new Member(
                uniqueAddress, status, sorted(newRoles == null ? null : Arrays.asList(newRoles)), version, opsUrl);
    }

    /** Sets the version of the host's product on this member. Default: unknown. */
    public Member version(String newVersion) {
        return new Member(uniqueAddress, status, roles, Optional.ofNullable(newVersion), opsUrl);
    }

    /**
     * Sets the address of the member's sidecar. Default: unknown.
     *
     * @param url such as {@code http://10.0.0.7:8080}, including the path prefix of that sidecar, if any
     */
    public Member opsUrl(String url) {
        return new Member(
                uniqueAddress, status, roles, version, Optional.ofNullable(url).map(OpsUrls::parse));
    }

    /** Returns the address of the member. */
    public NodeAddress address() {
        return uniqueAddress.address();
    }

    /** A null among the roles becomes an empty role, about which the sidecar warns. */
    private static SortedSet<String> sorted(@Nullable Collection<String> roles) {
        SortedSet<String> sorted = new TreeSet<>();
        if (roles != null) {
            roles.forEach(role -> sorted.add(requireNonNullElse(role, "")));
        }
        return sorted;
    }
}
