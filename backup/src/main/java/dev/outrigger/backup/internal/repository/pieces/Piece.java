package dev.outrigger.backup.internal.repository.pieces;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.StoredObject;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A line of a list: {@code name bytes sha256 raw_bytes id version}.
 *
 * @param bytes the stored length
 * @param sha256 of the stored bytes
 * @param rawBytes the length of its part of the tar
 * @param id the keyed hash of that part, in hexadecimal digits
 * @param version of the object when it was written
 */
public record Piece(PieceName name, long bytes, Sha256 sha256, long rawBytes, Sha256 id, String version) {

    static final int MAX_LINE_BYTES = 512;

    private static final int FIELDS = 6;
    private static final Pattern PLAIN_VERSION = Pattern.compile("[!-~]{1,100}");

    /** @throws IllegalArgumentException if a length is not positive */
    public Piece {
        if (bytes < 1 || rawBytes < 1) {
            throw new IllegalArgumentException("bytes: " + bytes + " and " + rawBytes + " (expected: > 0)");
        }
    }

    /** @throws IllegalArgumentException if the line is malformed */
    static Piece parse(String line) {
        String[] fields = line.split(" ", -1);
        if (fields.length != FIELDS) {
            throw new IllegalArgumentException("fields: " + fields.length + " (expected: " + FIELDS + ")");
        }
        return new Piece(
                PieceName.parsePath(fields[0]).orElseThrow(() -> new IllegalArgumentException("name: malformed")),
                Long.parseLong(fields[1]),
                new Sha256(fields[2]),
                Long.parseLong(fields[3]),
                new Sha256(fields[4]),
                fields[5]);
    }

    /** Returns the version of an object as a list has it. A store may choose any text, so an unusual one is hashed. */
    static String versionOf(StoredObject object) {
        String version = object.version();
        return PLAIN_VERSION.matcher(version).matches()
                ? version
                : Sha256.of(version.getBytes(UTF_8)).hex();
    }

    byte[] line() {
        return (name + " " + bytes + " " + sha256 + " " + rawBytes + " " + id + " " + version + "\n")
                .getBytes(US_ASCII);
    }

    /** Tells whether an object is still what was written, and can be read now. */
    boolean isUnchanged(ObjectStatus found) {
        return !found.archived() && isSame(found.object());
    }

    boolean isSame(StoredObject found) {
        return found.bytes() == bytes && versionOf(found).equals(version);
    }

    /** Tells why what is at the location cannot be this piece, without reading it; empty if it has the right length. */
    public Optional<Damage> findDamage(Optional<StoredObject> found) {
        return found.isEmpty()
                ? Optional.of(Damage.missing(name))
                : found.filter(stored -> stored.bytes() != bytes).map(any -> Damage.differs(name));
    }
}
