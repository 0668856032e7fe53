package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.text.Sentences;

/** Tells the operator which file of a backup a restore cannot use, and what to do. The details of the damage are in the log. */
final class DamageText {

    static final String REMEDY =
            "Restore another backup, or put an intact copy of the file at the location and try again.";

    private DamageText() {}

    /** @param reason as a verification result stores it; may name a piece that the file lists */
    static String of(BackupId backup, BackupFile file, String reason) {
        String subject = "The file "
                + Piece.namedBy(reason).map(Object::toString).orElse(file.name().value()) + " of backup "
                + backup.clientId();
        if (reason.endsWith(CorruptArchiveException.LATER_VERSION)) {
            return subject + " has a newer format. Restore it with the version that has written it, or a later one.";
        }
        boolean isMissing = Piece.isMissing(reason) || reason.equals(BackupFile.missing(file.name()));
        return subject + (isMissing ? " is missing. " : " is damaged. ") + REMEDY;
    }

    /** A document that is refused for its format or its signature may be intact, and the message has the remedy for that. */
    static String of(BackupId backup, BackupFile file, BadManifestException refusal) {
        String reason = String.valueOf(refusal.getMessage());
        return refusal.kind() == BadManifestException.Kind.MALFORMED ? of(backup, file, reason) : reason;
    }

    /** Describes a file that the store does not return, which may be intact. */
    static String of(BackupId backup, FailedReadException failure) {
        return Sentences.join(
                "The store does not return one file of backup " + backup.clientId() + ", although it returns others",
                BackupFile.sentence(failure.reason()),
                "If that file cannot be repaired, restore another backup");
    }
}
