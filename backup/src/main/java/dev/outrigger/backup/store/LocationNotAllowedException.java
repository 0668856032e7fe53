package dev.outrigger.backup.store;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if a location is not under a configured root after its links are resolved. */
public final class LocationNotAllowedException extends StoreException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception that names the location and the roots, but not the target of a link. */
    LocationNotAllowedException(Location location, List<Location> roots) {
        super(
                Kind.REFUSED,
                "The location " + location
                        + (roots.stream().anyMatch(root -> root.contains(location))
                                ? " has a symbolic link that leads out of the allowed locations, or nowhere. Correct the link, or use"
                                : " is not allowed on this node. Use")
                        + " a location at or under one of these: "
                        + roots.stream().map(Location::toString).collect(Collectors.joining(", "))
                        + ". To allow another one, list it together with these in the setting backup-roots, and restart the node.");
    }
}
