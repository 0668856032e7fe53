package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.ReloadingIdentities;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fails while the private keys of a node are there, but are unusable or fit none of its recipients. Its details name skipped and missing
 * keys. Safe for use by many threads.
 */
public final class PrivateKeysCheck implements HealthCheck {

    public static final String NAME = "backup-keys";

    /** The timeout is longer than the one for reading a key file, so that the check reports that error, which names the file. */
    public static final CheckOptions OPTIONS =
            CheckOptions.readiness().nonCritical().timeout(Duration.ofSeconds(15));

    private static final String ACTION = "Correct or remove the file with the private keys; that needs no restart."
            + " The node makes backups, but cannot restore or test an encrypted one.";

    private static final String ACTION_IF_NONE_FITS = "If the recipients are wrong, nobody may be able to read new"
            + " backups: correct them, restart the node and make a backup. Otherwise add the private key of a"
            + " recipient, or remove all private keys from the node; that needs no restart.";

    private final ParsedRecipients recipients;
    private final Optional<ReloadingIdentities> identities;

    public PrivateKeysCheck(ParsedRecipients recipients, Optional<ReloadingIdentities> identities) {
        this.recipients = recipients;
        this.identities = identities;
    }

    @Override
    public HealthResult check() {
        ReloadingIdentities.Status status =
                identities.map(keys -> keys.status(recipients.usable())).orElse(ReloadingIdentities.Status.FINE);
        HealthResult result = status.fault()
                .map(fault -> HealthResult.unhealthy(fault).withAction(ACTION))
                .orElseGet(() -> fit(status));
        List<String> notes = Stream.concat(recipients.notes().stream(), status.notes().stream())
                .toList();
        return notes.isEmpty() ? result : result.withDetail("notes", String.join(" ", notes));
    }

    /** The public keys are details, since 16 of them are too long for a message. */
    private HealthResult fit(ReloadingIdentities.Status status) {
        if (!status.fitsNoneOf(recipients.usable())) {
            return HealthResult.healthy();
        }
        return HealthResult.unhealthy(
                        "The private keys of this node fit none of the recipients (public keys) to which it encrypts, so it cannot restore or test its new backups.")
                .withAction(ACTION_IF_NONE_FITS)
                .withDetail("recipients", recipients.usable().keys())
                .withDetail("private_keys_for", status.publicKeys());
    }
}
