package dev.outrigger.backup.internal.repository.retention;

import java.time.Instant;
import java.util.Optional;

/**
 * When a backup was made, by two clocks. Either can be wrong.
 *
 * @param requested the time in the manifest, by the clock of a node
 * @param stored when the store received the manifest, by its own clock; empty if that is unknown, or no rule needs it
 */
public record BackupTimes(Instant requested, Optional<Instant> stored) {}
