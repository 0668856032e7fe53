package dev.outrigger.backup.internal.maintenance;

import dev.outrigger.backup.internal.repository.VerificationResult;

/**
 * A verified backup.
 *
 * @param result of the verification
 * @param newDamage whether the backup is damaged and no earlier verification has found that
 * @param stored whether the result is stored beside the backup; false if the location cannot be written
 */
public record VerifiedBackup(VerificationResult result, boolean newDamage, boolean stored) {}
