package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;

/**
 * Thrown if the store has not returned a file, and the file may be the cause. The reason names the file, and then the
 * reason of the store.
 *
 * <p>A file that stays unreadable makes its backup damaged. Timeouts, outages of the store, archived files and missing
 * private keys never count as damage.
 */
public final class FailedReadException extends StoreException {

    private static final long serialVersionUID = 1L;

    /** How often a read must fail in a row before the file counts as unreadable. */
    static final int READS = 3;

    private final String description;
    private final transient ObjectName file;
    private final transient Damage damage;
    private final transient IoCall<?> again;

    FailedReadException(ObjectName file, Damage damage, StoreException failure, IoCall<?> again) {
        super(failure.kind(), new Diagnosis(damage.reason(), ""), failure);
        this.description = Sentences.join("File " + damage.path(file) + " cannot be read", failure.describe());
        this.file = file;
        this.damage = damage;
        this.again = again;
    }

    /** Returns what is recorded if the failure persists. */
    public Damage damage() {
        return damage;
    }

    public ObjectName file() {
        return file;
    }

    @Override
    public boolean mayConcernOneObject() {
        return true;
    }

    /** Returns whole sentences, unlike the reason, which has the form in which it is stored. */
    @Override
    public String describe() {
        return description;
    }

    /**
     * Repeats the read, and tells whether it fails each time while another request succeeds. Then the file is unreadable, not the whole store.
     *
     * @throws IOException if the store fails in another way
     */
    public boolean persistsWhile(IoCall<Boolean> otherSucceeds) throws IOException {
        for (int reads = 1; reads < READS; reads++) {
            try {
                again.run();
                return false;
            } catch (FailedReadException e) {
                if (!otherSucceeds.run()) {
                    return false;
                }
            }
        }
        return true;
    }

    /**
     * Repeats the read, and tells whether it fails each time. A writer needs no comparison with another request: it
     * sends the data again, which fails too if the whole store does.
     */
    public boolean persists() throws IOException {
        return persistsWhile(() -> true);
    }
}
