package dev.outrigger.backup.internal.job.missing;

import dev.outrigger.backup.internal.context.AcknowledgementReason;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Finding;
import dev.outrigger.backup.internal.store.Location;
import java.util.Optional;

/** Tells people what has gone, and what to do about it. Clients may read both texts. */
public record MissingItem(Finding finding, String remedy) {

    static MissingItem of(Expectation expected, BackupContext context) {
        if (expected instanceof Expectation.Backup backup) {
            return of(
                    AcknowledgementReason.MISSING_BACKUP,
                    Optional.of(backup.location()),
                    "Backup " + backup.id().clientId() + " is missing at " + backup.location()
                            + ", although no request or retention rule has deleted it. Older backups may have gone with it.",
                    "Check that the disk is mounted, and that nothing else deletes files there."
                            + " If the backups are lost, back up all tables, and",
                    context);
        }
        if (expected instanceof Expectation.Schedule schedule) {
            return of(
                    AcknowledgementReason.MISSING_SCHEDULE,
                    Optional.of(schedule.location()),
                    subject(schedule.member()) + " had a schedule of backups at " + schedule.location()
                            + ", and was started without it.",
                    "Start it with backup-at or backup-every again. If you want no schedule there,",
                    context);
        }
        return of(
                AcknowledgementReason.MISSING_SIGNING_KEY,
                Optional.empty(),
                subject(((Expectation.SigningKey) expected).member())
                        + " had a signing key, and was started without it. It neither signs backups nor checks signatures.",
                "Start it with backup-signing-key-file again. If you want no key, set backup-signing-key-file=none, or",
                context);
    }

    /** @param advice ends where the request of the acknowledgement follows */
    private static MissingItem of(
            AcknowledgementReason reason,
            Optional<Location> location,
            String message,
            String advice,
            BackupContext context) {
        Finding finding = new Finding(reason, location, Optional.empty(), message);
        return new MissingItem(finding, advice + " send " + context.acknowledgeRequest(finding));
    }

    private static String subject(String member) {
        return member.isEmpty() ? "This node" : "Member " + member;
    }
}
