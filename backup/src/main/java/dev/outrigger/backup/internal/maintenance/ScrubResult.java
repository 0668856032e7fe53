package dev.outrigger.backup.internal.maintenance;

import dev.outrigger.backup.internal.repository.VerificationResult;
import java.util.List;

/**
 * The result of a scrub.
 *
 * @param backups the number of verified backups
 * @param fine the number of undamaged files
 * @param missing the number of missing files
 * @param corrupt the number of corrupt files; a corrupt manifest counts as one
 * @param damaged the results of the damaged backups, sorted by id
 * @param stored whether all results are stored beside the backups
 */
public record ScrubResult(
        int backups, long fine, long missing, long corrupt, List<VerificationResult> damaged, boolean stored) {

    static ScrubResult of(List<VerifiedBackup> verified) {
        List<VerificationResult> results =
                verified.stream().map(VerifiedBackup::result).toList();
        return new ScrubResult(
                results.size(),
                results.stream().mapToLong(VerificationResult::fine).sum(),
                results.stream().mapToLong(VerificationResult::missing).sum(),
                results.stream().mapToLong(VerificationResult::corrupt).sum(),
                results.stream().filter(result -> !result.isFine()).toList(),
                verified.stream().allMatch(VerifiedBackup::stored));
    }
}
