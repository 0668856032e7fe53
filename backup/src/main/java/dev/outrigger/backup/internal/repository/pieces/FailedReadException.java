package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.store.Diagnosis;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.text.Sentences;
import java.io.IOException;
import java.util.regex.Pattern;

/** Thrown if the store has not returned a file, and the file may be the cause. The reason names the file, and then the reason of the store. */
public final class FailedReadException extends StoreException {

    private static final long serialVersionUID = 1L;

    /** How often a read must fail in a row before the file counts as unreadable. */
    private static final int READS = 3;

    /** Stored results have these words, so they must not change. */
    private static final String WORDS = " cannot be read: ";

    private static final Pattern REASON = Pattern.compile("(file|piece): \\S+" + WORDS);

    private final String description;
    private final transient ObjectName file;
    private final transient StoredFile.Read<?> again;

    FailedReadException(ObjectName file, String label, StoreException failure, StoredFile.Read<?> again) {
        super(failure.kind(), new Diagnosis(label + WORDS + failure.reason(), ""), failure);
        this.description = Sentences.join(BackupFile.sentence(label + " cannot be read"), failure.describe());
        this.file = file;
        this.again = again;
    }

    /** Tells whether a text is the {@linkplain #reason reason} of such an exception. */
    public static boolean isReason(String text) {
        return REASON.matcher(text).lookingAt();
    }

    public ObjectName file() {
        return file;
    }

    @Override
    public boolean mayConcernOneObject() {
        return true;
    }

    /** The reason keeps the form in which it is stored. */
    @Override
    public String describe() {
        return description;
    }

    /** Another request, which tells an unreadable file from a store that fails as a whole. */
    @FunctionalInterface
    public interface Comparison {
        boolean succeeds() throws IOException;
    }

    /**
     * Repeats the read, and tells whether it fails each time while another request succeeds.
     *
     * @throws IOException if the store fails in another way
     */
    public boolean persistsWhile(Comparison other) throws IOException {
        for (int reads = 1; reads < READS; reads++) {
            try {
                again.run();
                return false;
            } catch (FailedReadException e) {
                if (!other.succeeds()) {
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
