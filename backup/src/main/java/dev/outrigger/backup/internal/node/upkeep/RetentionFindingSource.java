package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.Acknowledgement;
import dev.outrigger.backup.internal.context.AcknowledgementReason;
import dev.outrigger.backup.internal.context.Finding;
import dev.outrigger.backup.internal.context.FindingSource;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.StoredBackupService;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.RetentionFindings;
import dev.outrigger.backup.internal.repository.retention.UnreadableKeepRecordException;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** The stricter rules and shrunk tables at all locations with a policy. They are accepted at the location, and so for all members. */
record RetentionFindingSource(
        JobServices services, StoredBackupService storedBackups, List<MonitoredLocation> locations)
        implements FindingSource {

    private static final Set<AcknowledgementReason> REASONS =
            Set.of(AcknowledgementReason.STRICTER_RULE, AcknowledgementReason.SHRUNK_TABLE);

    @Override
    public List<Finding> findings() {
        return locations.stream().flatMap(each -> each.findings().stream()).toList();
    }

    @Override
    public List<Finding> accept(Acknowledgement request, boolean dryRun) throws IOException, RejectedRequestException {
        if (Collections.disjoint(request.reasons(), REASONS)) {
            return List.of();
        }
        List<Finding> accepted = new ArrayList<>();
        for (BackupPolicy policy : services.policies().policies()) {
            Location location = Location.parse(policy.location());
            if (request.concerns(location)) {
                accepted.addAll(services.repositories()
                        .ask(location, repository -> accept(repository, policy, request, dryRun)));
                if (!dryRun) {
                    // Also if nothing was left to accept: the response to an earlier request may have been lost.
                    JobServices.followUp(location, storedBackups::submitCleanupOnce);
                }
            }
        }
        return accepted;
    }

    private List<Finding> accept(
            BackupRepository repository, BackupPolicy policy, Acknowledgement request, boolean dryRun)
            throws IOException, RejectedRequestException {
        try {
            return RetentionFindings.read(services.backup(), repository, policy).accept(request, dryRun);
        } catch (BadManifestException e) {
            throw RejectedRequestException.unusable(e);
        } catch (UnreadableKeepRecordException e) {
            throw new RejectedRequestException(
                    RejectedRequestException.Reason.UNUSABLE,
                    Sentences.join(String.valueOf(e.getMessage()), UnreadableKeepRecordException.REMEDY));
        }
    }
}
