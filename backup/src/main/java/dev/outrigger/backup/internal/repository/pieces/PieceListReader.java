package dev.outrigger.backup.internal.repository.pieces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.internal.disk.IoCall;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.manifest.ShardPieces;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.file.Digests;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the list of a shard, line by line. A list is untrusted input: it must have the hash in the manifest, and name only pieces that the
 * manifest protects from a sweep. Used by one thread.
 */
public final class PieceListReader implements Closeable {

    /** A longer list is read twice: no piece may be blamed for damage of the list, whose hash is known only at its end. */
    static final int MAX_BYTES_IN_MEMORY = 256 << 10;

    /** How many lists fit into a sixteenth of the heap. */
    public static final long MAX_OPEN = Runtime.getRuntime().maxMemory() / 16 / MAX_BYTES_IN_MEMORY;

    private static final int BUFFER_BYTES = 64 << 10;

    private final BackupFile file;
    private final ShardPieces expected;
    private final Set<PieceGroupId> groups;
    private final IoCall<InputStream> source;
    private final long size;
    private final MessageDigest hash = Digests.sha256();
    private final byte[] line = new byte[Piece.MAX_LINE_BYTES];
    private @Nullable InputStream in;
    private long listBytes;
    private long pieceBytes;
    private boolean ended;

    private PieceListReader(ManifestShard shard, long size, IoCall<InputStream> source) {
        this.file = shard.file();
        this.expected = shard.pieces().orElseThrow();
        this.groups = Set.copyOf(expected.groups());
        this.size = size;
        this.source = source;
    }

    /** @throws CorruptArchiveException if the list is missing, or differs from the manifest's hash */
    static PieceListReader open(ObjectStore store, ManifestShard shard) throws IOException {
        BackupFile file = shard.file();
        StoredFileReader stored = StoredFileReader.of(store, file);
        if (file.bytes() <= MAX_BYTES_IN_MEMORY) {
            try (InputStream in = stored.open(file.bytes()).orElseThrow(() -> missing(file))) {
                byte[] text = in.readNBytes((int) file.bytes() + 1);
                require(file.matches(text.length, Sha256.of(text)), file);
                return new PieceListReader(shard, countLines(text, text.length), () -> new ByteArrayInputStream(text));
            }
        }
        IoCall<InputStream> source = sourceOf(stored, file);
        return new PieceListReader(shard, checkAndCountLines(file, source), source);
    }

    /** Returns the pieces of a list that is in memory, with the checks of {@link #next}. */
    public static List<Piece> piecesOf(ManifestShard shard, byte[] text) throws IOException {
        List<Piece> pieces = new ArrayList<>();
        try (PieceListReader list = new PieceListReader(shard, 0, () -> new ByteArrayInputStream(text))) {
            for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
                pieces.add(piece.get());
            }
        }
        return pieces;
    }

    /** Leaves all checks to {@link #next}, whose last call compares the hash. Such a list does not know its {@link #size}. */
    static PieceListReader openUnchecked(ObjectStore store, ManifestShard shard) {
        return new PieceListReader(shard, 0, sourceOf(StoredFileReader.of(store, shard.file()), shard.file()));
    }

    private static IoCall<InputStream> sourceOf(StoredFileReader stored, BackupFile file) {
        return () -> new BufferedInputStream(stored.open(file.bytes()).orElseThrow(() -> missing(file)));
    }

    private static long checkAndCountLines(BackupFile file, IoCall<InputStream> source) throws IOException {
        MessageDigest hash = Digests.sha256();
        byte[] buffer = new byte[BUFFER_BYTES];
        long bytes = 0;
        long lines = 0;
        try (InputStream text = source.run()) {
            for (int count = text.read(buffer); count >= 0 && bytes <= file.bytes(); count = text.read(buffer)) {
                hash.update(buffer, 0, count);
                bytes += count;
                lines += countLines(buffer, count);
            }
        } catch (EOFException e) { // The store gave fewer bytes than the object has.
            throw StoreException.of(e);
        }
        require(file.matches(bytes, new Sha256(Digests.hex(hash))), file);
        return lines;
    }

    private static int countLines(byte[] text, int length) {
        int lines = 0;
        for (int i = 0; i < length; i++) {
            lines += text[i] == '\n' ? 1 : 0;
        }
        return lines;
    }

    /** Returns the number of lines. */
    long size() {
        return size;
    }

    /** Returns how many bytes a reader fetches from the store for a list of some length. */
    public static long bytesToRead(long listBytes) {
        return listBytes <= MAX_BYTES_IN_MEMORY ? listBytes : 2 * listBytes;
    }

    private static CorruptArchiveException missing(BackupFile file) {
        return new CorruptArchiveException(Damage.missing(file.name()));
    }

    private static void require(boolean matches, BackupFile file) throws CorruptArchiveException {
        if (!matches) {
            throw new CorruptArchiveException(file.differs());
        }
    }

    /**
     * Returns the next piece; empty at the end.
     *
     * @throws CorruptArchiveException if the list is malformed, or contradicts the manifest
     */
    public Optional<Piece> next() throws IOException {
        int length = ended ? 0 : readLine();
        if (length == 0) {
            require(
                    ended || (file.matches(listBytes, new Sha256(Digests.hex(hash))) && pieceBytes == expected.bytes()),
                    file);
            ended = true;
            return Optional.empty();
        }
        hash.update(line, 0, length);
        listBytes += length;
        require(listBytes <= file.bytes() && line[length - 1] == '\n', file);
        Piece piece = parse(new String(line, 0, length - 1, US_ASCII));
        require(piece.bytes() <= expected.bytes() - pieceBytes, file);
        pieceBytes += piece.bytes();
        return Optional.of(piece);
    }

    private int readLine() throws IOException {
        if (in == null) {
            in = source.run();
        }
        int length = 0;
        while (length < line.length && (length == 0 || line[length - 1] != '\n')) {
            int next = in.read();
            if (next < 0) {
                break;
            }
            line[length++] = (byte) next;
        }

        return length;
    }

    private Piece parse(String text) throws CorruptArchiveException {
        Piece piece;
        try {
            piece = Piece.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CorruptArchiveException(
                    Damage.corrupt(file.name(), "has a malformed line").reason(), e);
        }
        PieceName name = piece.name();
        if (!name.series().equals(expected.series())
                || !groups.contains(name.group())
                || name.encrypted() != file.recipients().encrypt()) {
            throw new CorruptArchiveException(Damage.corrupt(
                    file.name(), "names " + name + ", which does not belong to this backup according to the manifest"));
        }
        return piece;
    }

    @Override
    public void close() throws IOException {
        if (in != null) {
            in.close();
        }
    }
}
