package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.internal.text.Sentences;

/** Tells the operator which file of a backup a restore cannot use, and what to do. The details of the damage are in the log. */
final class DamageText {

    static final String REMEDY =
            "Restore another backup, or put an intact copy of the file at the location and try again.";

    private DamageText() {}

    static String of(BackupId backup, BackupFile file, Damage damage) {
        String subject = "The file " + damage.path(file.name()) + " of backup " + backup.clientId();
        return switch (damage.kind()) {
            case MISSING -> subject + " is missing. " + REMEDY;
            case CORRUPT -> subject + " is damaged. " + REMEDY;
            case NEWER_FORMAT ->
                subject + " has a newer format. Restore it with the version that has written it, or a later one.";
            case UNREAD ->
                Sentences.join(
                        "The store does not return one file of backup " + backup.clientId()
                                + ", although it returns others",
                        damage.sentence(),
                        "If that file cannot be repaired, restore another backup");
        };
    }

    /** Describes a refused document. If its format or signature is the reason, it may be intact, so the refusal's own remedy is used. */
    static String of(BackupId backup, BackupFile file, BadManifestException refusal) {
        Damage damage = refusal.damage();
        return refusal.kind() == BadManifestException.Kind.MALFORMED ? of(backup, file, damage) : damage.reason();
    }
}
