package dev.outrigger.backup.internal.operation.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.internal.file.Digests;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.UUID;

/**
 * The pieces of one series that a job has read and found intact. A piece is known by its name together with the length and hash that it was compared
 * with, so it is read again for a piece list that expects other content.
 *
 * <p>The memory does not depend on the number of pieces. If the state directory cannot hold them, all are forgotten,
 * which costs only further reads. Safe for use by many threads.
 */
final class VerifiedPieces implements AutoCloseable {

    private final JobControl control;

    /** Piece lists are untrusted input. Without a salt, a crafted list could put all its pieces on one page of the hash table. */
    private final String salt = UUID.randomUUID().toString();

    // All guarded by this. The table has, for each piece, the number of the last reading that has claimed it.
    private final DigestTable claims;
    private final BitSet passed = new BitSet();
    private final MessageDigest sha256 = Digests.sha256();
    private int readings = DigestTable.ABSENT;
    private boolean closed;

    VerifiedPieces(Path spoolDirectory, JobControl control) {
        this.claims = new DigestTable(spoolDirectory);
        this.control = control;
    }

    /** The reading of one list. Its pieces count for other readings only after it has {@linkplain #pass passed}. */
    final class Reading {

        private final int number;

        private Reading(int number) {
            this.number = number;
        }

        /** Tells whether this reading must read a piece: false if it has claimed it before, or the piece has passed. */
        boolean claim(Piece piece) {
            return VerifiedPieces.this.claim(piece, number);
        }

        /** Records that all claimed pieces were read, and are intact. */
        void pass() {
            synchronized (VerifiedPieces.this) {
                passed.set(number);
            }
        }
    }

    synchronized Reading begin() {
        return new Reading(++readings);
    }

    private synchronized boolean claim(Piece piece, int reading) {
        if (closed) {
            return true;
        }
        byte[] digest =
                sha256.digest((salt + piece.name() + " " + piece.bytes() + " " + piece.sha256()).getBytes(UTF_8));
        try {
            int earlier = claims.getAndUpdate(digest, last -> passed.get(last) ? last : reading);
            return earlier != reading && !passed.get(earlier);
        } catch (IOException e) {
            close();
            if (!(e instanceof ClosedByInterruptException)) {
                control.log(
                        "The verification reads shared files again for each backup, since it cannot write its list to the"
                                + " state directory: " + IoCause.of(e).clause()
                                + ". Check that directory and its free space.");
            }
            return true;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            claims.close();
        } catch (IOException e) {
            // Nobody needs the content of the file any more.
        }
    }
}
