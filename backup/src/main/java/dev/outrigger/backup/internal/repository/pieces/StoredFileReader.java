package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.disk.BlockInputStream;
import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * Reads one file of a backup. If the file may be the cause of a failure, that is a {@link FailedReadException}, which names it. Safe for use by
 * many threads.
 */
public final class StoredFileReader {

    private static final int CHUNK_BYTES = 1 << 16;

    private final ObjectStore store;
    private final ObjectName name;
    private final Optional<PieceName> piece;

    /** The stored bytes of a file that is embedded in its manifest. */
    private final Optional<byte[]> embedded;

    private StoredFileReader(ObjectStore store, ObjectName name, Optional<PieceName> piece, Optional<byte[]> embedded) {
        this.embedded = embedded;
        this.store = store;
        this.name = name;
        this.piece = piece;
    }

    public static StoredFileReader of(ObjectStore location, ObjectName name) {
        return new StoredFileReader(location, name, Optional.empty(), Optional.empty());
    }

    /** Returns a reader that sends no request if the file is embedded. */
    public static StoredFileReader of(ObjectStore location, BackupFile file) {
        return new StoredFileReader(location, file.name(), Optional.empty(), file.embedded());
    }

    static StoredFileReader of(ObjectStore pieces, Piece piece) {
        return new StoredFileReader(pieces, piece.name().file(), Optional.of(piece.name()), Optional.empty());
    }

    /** See {@link ObjectStore#status}. */
    public Optional<ObjectStatus> status() throws IOException {
        try {
            return store.status(name);
        } catch (StoreException e) {
            throw named(e, this::status);
        }
    }

    /** Reads the first bytes of the file, if it exists. */
    public Optional<byte[]> read(int maxBytes) throws IOException {
        try {
            return embedded.isPresent() ? embedded : store.read(name, maxBytes);
        } catch (StoreException e) {
            throw named(e, () -> read(maxBytes));
        }
    }

    /** Opens the file, if it exists. */
    public Optional<InputStream> open() throws IOException {
        return open(() -> store.read(name));
    }

    /** See {@link ObjectStore#readExpecting}. */
    public Optional<InputStream> open(long expectedBytes) throws IOException {
        return open(() -> store.readExpecting(name, expectedBytes));
    }

    private Optional<InputStream> open(IoCall<Optional<InputStream>> request) throws IOException {
        if (embedded.isPresent()) {
            return embedded.map(ByteArrayInputStream::new);
        }
        try {
            return request.run().map(Content::new);
        } catch (StoreException | EOFException e) {
            throw named(e, () -> readUntil(1));
        }
    }

    /** Reads as far as a failed read wanted to, and not the rest: an archive can have terabytes. */
    private long readUntil(long end) throws IOException {
        try (InputStream in = open().orElseGet(InputStream::nullInputStream)) {
            byte[] chunk = new byte[CHUNK_BYTES];
            long position = 0;
            int read;
            while (position < end && (read = in.read(chunk)) >= 0) {
                position += read;
            }
            return position;
        }
    }

    private IOException named(IOException e, IoCall<?> again) {
        IOException converted = StoreException.of(e);
        return converted instanceof StoreException failure && failure.mayConcernOneObject()
                ? new FailedReadException(name, Damage.unread(name, piece, failure.reason()), failure, again)
                : converted;
    }

    private final class Content extends BlockInputStream {

        private final InputStream in;
        private long position;

        Content(InputStream in) {
            this.in = in;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                int read = in.read(bytes, offset, length);
                position += Math.max(0, read);
                return read;
            } catch (StoreException | EOFException e) {
                long end = position + length;
                throw named(e, () -> readUntil(end));
            }
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
