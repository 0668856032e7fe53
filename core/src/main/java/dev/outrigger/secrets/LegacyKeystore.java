package dev.outrigger.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.secrets.KeystoreContent.StoredSecret;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Reads the first layout of a keystore. It has the same header as the current one, so only decryption tells them apart.
 *
 * <pre>
 *   header  check:28  count:4  { name length:1  name  created:8  updated:8  value length:4  value }  end:28
 * </pre>
 *
 * <p>{@code check}, {@code value} and {@code end} are each nonce, ciphertext and tag. Their associated data starts with the byte 1, 2 or 3,
 * followed by the header, by both times and the name, or by all bytes before. {@code check} and {@code end} encrypt nothing.
 */
final class LegacyKeystore {

    private static final byte CHECK = 1;
    private static final byte VALUE = 2;
    private static final byte END = 3;
    private static final int COUNT_AT = KeystoreKey.HEADER_BYTES + KeystoreKey.OVERHEAD_BYTES;

    private LegacyKeystore() {}

    /** Tells whether a file has this layout, and the key is its key. */
    static boolean matches(KeystoreKey key, byte[] bytes) {
        return isAuthentic(key, CHECK, bytes, KeystoreKey.HEADER_BYTES);
    }

    /**
     * Reads the secrets of a file that {@link #matches}.
     *
     * @param file for messages
     * @throws SecretStoreException if the file is damaged
     */
    static NavigableMap<SecretKey, StoredSecret> secrets(Path file, KeystoreKey key, byte[] bytes) {
        int end = bytes.length - KeystoreKey.OVERHEAD_BYTES;
        if (!isAuthentic(key, END, bytes, end)) {
            throw damaged(file);
        }
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes, 0, end).position(COUNT_AT);
            NavigableMap<SecretKey, StoredSecret> secrets = new TreeMap<>();
            for (int left = in.getInt(); left > 0; left--) {
                byte[] name = read(in, Byte.toUnsignedInt(in.get()));
                long created = in.getLong();
                long updated = in.getLong();
                ByteBuffer associated = ByteBuffer.allocate(1 + 2 * Long.BYTES + name.length);
                associated.put(VALUE).putLong(created).putLong(updated).put(name);
                byte[] value =
                        key.decrypt(read(in, in.getInt()), associated.array()).orElseThrow(() -> damaged(file));
                secrets.put(
                        new SecretKey(new String(name, UTF_8)),
                        new StoredSecret(
                                Instant.ofEpochMilli(created), Instant.ofEpochMilli(updated), key.encrypt(value)));
            }
            return secrets;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw damaged(file);
        }
    }

    /** Checks the nonce and tag at a position, which cover all bytes before it. */
    private static boolean isAuthentic(KeystoreKey key, byte purpose, byte[] bytes, int position) {
        ByteBuffer associated = ByteBuffer.allocate(1 + position).put(purpose).put(bytes, 0, position);
        byte[] message = Arrays.copyOfRange(bytes, position, position + KeystoreKey.OVERHEAD_BYTES);
        return key.decrypt(message, associated.array()).isPresent();
    }

    private static byte[] read(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] part = new byte[length];
        in.get(part);
        return part;
    }

    private static SecretStoreException damaged(Path file) {
        return SecretStoreException.damaged(file, "is damaged: it was cut, or changed without the password");
    }
}
