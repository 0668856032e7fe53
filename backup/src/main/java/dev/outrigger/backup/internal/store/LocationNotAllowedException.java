package dev.outrigger.backup.internal.store;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if a location is not under a configured root after its links are resolved. */
public final class LocationNotAllowedException extends StoreException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the location and the roots, but not the target of a link. */
    LocationNotAllowedException(Location location, List<Location> roots) {
        this(location, roots, roots.stream().anyMatch(root -> root.contains(location)));
    }

    private LocationNotAllowedException(Location location, List<Location> roots, boolean byLink) {
        super(
                Kind.REFUSED,
                "The location " + location
                        + (byLink
                                ? " has a symbolic link that leads out of the allowed locations, or nowhere."
                                : " is not allowed on this node."),
                (byLink ? "Correct the link, or use" : "Use") + " a location at or under one of these: "
                        + roots.stream().map(Location::toString).collect(Collectors.joining(", "))
                        + ". To allow another one, list it together with these in the setting backup-roots, and restart the node.");
    }
}
