package dev.outrigger.backup.tool.simulator;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** What a node must know, and what it may know, of the last backups that it has completed at one location. */
final class LastBackups {

    private Optional<Backup> last = Optional.empty();
    private final Set<Backup> mayBeLast = new HashSet<>();
    private final Set<Backup> missed = new HashSet<>();
    private final Set<Backup> mayBeMissed = new HashSet<>();
    private final Set<Backup> accepted = new HashSet<>();

    /** The node has come to rest, and may have looked at the location. */
    void noteRest() {
        missed.removeIf(backup -> !isAway(backup));
        accepted.removeIf(backup -> !isAway(backup));
        mayBeLast.stream()
                .filter(backup -> isAway(backup) && !accepted.contains(backup))
                .forEach(mayBeMissed::add);
    }

    /** The node has certainly looked at the location. */
    void noteLook() {
        last.filter(backup -> backup.exists && isAway(backup)).ifPresent(missed::add);
        mayBeMissed.removeIf(backup -> !isAway(backup));
    }

    void noteMade(Backup backup) {
        noteLook();
        last = Optional.of(backup).filter(made -> !made.isPartial);
        if (!backup.isPartial) {
            mayBeLast.clear();
        }
        mayBeLast.add(backup);
    }

    void acknowledged() {
        accepted.addAll(missed);
        mayBeMissed.clear();
        missed.clear();
        last = last.filter(backup -> !isAway(backup));
    }

    /** The node may have lost its memory. */
    void doubt() {
        last = Optional.empty();
        missed.clear();
    }

    boolean mustBeFound() {
        return !missed.isEmpty();
    }

    boolean mayBeFound() {
        return !mayBeMissed.isEmpty();
    }

    /** Its tombstone would be away too. */
    private static boolean isAway(Backup backup) {
        return backup.onVolume != backup.site.isMounted;
    }

    LastBackups copy() {
        LastBackups copy = new LastBackups();
        copy.last = last;
        copy.mayBeLast.addAll(mayBeLast);
        copy.missed.addAll(missed);
        copy.mayBeMissed.addAll(mayBeMissed);
        copy.accepted.addAll(accepted);
        return copy;
    }

    @Override
    public String toString() {
        return missed.toString();
    }
}
