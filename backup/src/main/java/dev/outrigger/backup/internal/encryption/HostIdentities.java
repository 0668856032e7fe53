package dev.outrigger.backup.internal.encryption;

import dev.outrigger.log.Log;
import dev.outrigger.secrets.SecretValue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Asks the host for its key file each time, so that keys can come and go without a restart. Safe for use by many threads. */
public final class HostIdentities implements Supplier<Identities> {

    private static final Log LOG = Log.of("outrigger.backup");

    private final Supplier<SecretValue> keyFile;

    /** The failure that was logged last. The status page asks every few seconds. */
    private final AtomicReference<String> logged = new AtomicReference<>("");

    public HostIdentities(Supplier<SecretValue> keyFile) {
        this.keyFile = keyFile;
    }

    /** Returns the keys; none if the host has none now, or malformed ones. */
    @Override
    public Identities get() {
        try {
            return require();
        } catch (IllegalArgumentException | IllegalStateException e) {
            return none(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Does the same, but does not tolerate malformed keys.
     *
     * @throws IllegalArgumentException if they are
     */
    public Identities require() {
        String text;
        try {
            text = keyFile.get().reveal();
        } catch (Exception e) { // Its message may quote what the host has read.
            return none("the supplier of decryptWith has returned nothing, or thrown "
                    + e.getClass().getName());
        }
        Identities identities = Identities.parse(text);
        logged.set("");
        return identities;
    }

    private Identities none(String reason) {
        if (!logged.getAndSet(reason).equals(reason)) {
            LOG.info("This node has no key to decrypt backups now: {}", reason);
        }
        return Identities.NONE;
    }
}
