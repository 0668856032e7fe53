package dev.outrigger.backup.tool.simulator;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** What has happened at a location since the last acknowledgements. A volume and its bare mount point each have their own. */
final class LocationHistory {

    /** The rules that the keep record must have. */
    final Set<Keep> recorded = new HashSet<>();

    /** The rules that it may have. */
    final Set<Keep> mayBeRecorded = new HashSet<>();

    /** The fall of the large table that has certainly not ended. */
    Optional<ShrinkRules.Fall> fall = Optional.empty();

    /** How many backups the history had seen before the last fall ended. These need not count as earlier copies. */
    int backupsAtEndOfFall;

    /** The large copies whose loss an operator has accepted. */
    final Set<Backup> accepted = new HashSet<>();
}
