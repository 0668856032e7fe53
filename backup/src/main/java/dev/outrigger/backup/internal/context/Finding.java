package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import java.util.Optional;

/**
 * Something that may be an accident, and that the node guards against until an operator {@linkplain Acknowledgement accepts} it.
 *
 * @param location empty if the finding concerns no single location
 * @param table empty if the finding concerns no single table
 * @param message says what the node has found, and what it keeps because of that. Clients may read it
 */
public record Finding(
        AcknowledgementReason reason, Optional<Location> location, Optional<TableName> table, String message) {}
