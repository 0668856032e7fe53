package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.restore.TableExistenceUnknownException;
import dev.outrigger.backup.internal.repository.MissingKeyException;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;

/** Words the failures of jobs for clients. The message of an unexpected exception may contain paths or secrets, so it is never shown. */
public final class JobErrors {

    private static final int MAX_TABLE_ERROR_CHARS = 850;

    private JobErrors() {}

    /** Returns the error of a job whose host, store or disk failed. Clients may read it. */
    public static String describe(IOException failure) {
        return hasMessageForClients(failure)
                ? String.valueOf(failure.getMessage())
                : RepositoryFactory.describe(failure);
    }

    /**
     * Returns the cause of any failure and its remedy, for clients. The caller logs the failure.
     *
     * @param what has failed, for a failure that does not say so itself
     */
    public static String describe(Throwable failure, String what) {
        if (failure instanceof IOException io && (io instanceof StoreException || hasMessageForClients(io))) {
            return describe(io);
        }
        if (failure instanceof OutOfMemoryError) {
            return what + ": the node has no memory left. Give its Java process more memory.";
        }
        IoCause cause = IoCause.of(failure);
        return cause == IoCause.UNKNOWN
                ? what + " because of an unexpected error. Look it up in the log of that node."
                : cause.explain(what);
    }

    /** Puts a sentence before a table's error. Shortens the error first, or the queue could cut the third sentence as a mere detail. */
    public static String withTableError(String sentence, String error) {
        return Sentences.join(sentence, Excerpt.of(error, MAX_TABLE_ERROR_CHARS));
    }

    private static boolean hasMessageForClients(IOException failure) {
        return failure instanceof TableException
                || failure instanceof TableExistenceUnknownException
                || failure instanceof MissingKeyException;
    }
}
