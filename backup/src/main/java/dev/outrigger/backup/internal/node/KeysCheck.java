package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.encryption.HostIdentities;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Fails while the private keys of a node are there and unusable. Its details name skipped and missing keys. Safe for use by many threads. */
public final class KeysCheck implements HealthCheck {

    public static final String NAME = "backup-keys";

    /** The timeout is longer than that of reading a file, whose message names the file. */
    public static final CheckOptions OPTIONS =
            CheckOptions.readiness().nonCritical().timeout(Duration.ofSeconds(15));

    private static final String ACTION = "Correct or remove the file with the private keys; that needs no restart."
            + " The node makes backups, but cannot restore or test an encrypted one.";

    private final List<String> notesOnRecipients;
    private final Optional<HostIdentities> identities;

    public KeysCheck(List<String> notesOnRecipients, Optional<HostIdentities> identities) {
        this.notesOnRecipients = List.copyOf(notesOnRecipients);
        this.identities = identities;
    }

    @Override
    public HealthResult check() {
        HostIdentities.Status status = identities.map(HostIdentities::status).orElse(HostIdentities.Status.FINE);
        HealthResult result = status.fault()
                .map(fault -> HealthResult.unhealthy(fault).withAction(ACTION))
                .orElseGet(HealthResult::healthy);
        List<String> notes = Stream.concat(notesOnRecipients.stream(), status.notes().stream())
                .toList();
        return notes.isEmpty() ? result : result.withDetail("notes", String.join("; ", notes));
    }
}
