package dev.outrigger.secrets;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.secrets.SecretStoreException.Reason;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts with AES-256-GCM. PBKDF2-HMAC-SHA256 derives the key from a password and a salt. The result has this format, with
 * the header as associated data:
 *
 * <pre>
 *   "outrigger-keystore 1\n"  iterations:4  salt:16      header
 *   nonce:12  ciphertext  tag:16
 * </pre>
 *
 * <p>Each encryption uses a new random nonce, which is safe for 2^32 encryptions with one key (NIST SP 800-38D). Safe for use
 * by any thread.
 */
final class KeystoreKey {

    /** Fewer iterations do not protect the password. */
    static final int MIN_ITERATIONS = 1_000;

    /** More iterations block the sidecar for minutes. */
    private static final int MAX_ITERATIONS = 10_000_000;

    private static final byte[] MAGIC = "outrigger-keystore 1\n".getBytes(US_ASCII);
    private static final int SALT_AT = MAGIC.length + Integer.BYTES;
    private static final int NONCE_AT = SALT_AT + 16;
    private static final int NONCE_BYTES = 12;
    private static final int CIPHERTEXT_AT = NONCE_AT + NONCE_BYTES;
    private static final int TAG_BITS = 128;
    private static final int MIN_BYTES = CIPHERTEXT_AT + TAG_BITS / Byte.SIZE;
    private static final int KEY_BITS = 256;

    static final int HEADER_BYTES = NONCE_AT;

    /** The length of nonce and tag. */
    static final int OVERHEAD_BYTES = MIN_BYTES - HEADER_BYTES;

    private final byte[] header;
    private final SecretKeySpec key;
    private final SecureRandom random = new SecureRandom();

    private KeystoreKey(byte[] header, SecretKeySpec key) {
        this.header = header;
        this.key = key;
    }

    /** Creates a key with a new salt. */
    static KeystoreKey create(KeystorePassword password, int iterations) {
        byte[] salt = new byte[NONCE_AT - SALT_AT];
        new SecureRandom().nextBytes(salt);
        ByteBuffer header = ByteBuffer.allocate(NONCE_AT);
        return derive(
                password.read(), header.put(MAGIC).putInt(iterations).put(salt).array());
    }

    /**
     * Derives the key of a file.
     *
     * @param file for messages
     * @param bytes the content of the file
     * @throws SecretStoreException if the header of the file is not valid, or there is no password
     */
    static KeystoreKey ofFile(Path file, byte[] bytes, KeystorePassword password) {
        if (bytes.length < MIN_BYTES || !Arrays.equals(MAGIC, Arrays.copyOf(bytes, MAGIC.length))) {
            throw new SecretStoreException(
                    Reason.DAMAGED,
                    file,
                    "is damaged, is no keystore of Outrigger, or comes from a newer version. Check the"
                            + " path and the version, or restore the file from a copy.");
        }
        int iterations = iterations(bytes);
        if (iterations < MIN_ITERATIONS || iterations > MAX_ITERATIONS) {
            throw SecretStoreException.damaged(file, "is damaged: its header asks for " + iterations + " iterations");
        }
        // A keystore may have been created with the byte order mark of the file in its password, or as all of it.
        byte[] header = Arrays.copyOf(bytes, NONCE_AT);
        return password.readWithMark()
                .map(marked -> derive(marked, header))
                .filter(key -> key.opens(bytes))
                .orElseGet(() -> derive(password.read(), header));
    }

    private boolean opens(byte[] file) {
        Optional<byte[]> content = decrypt(file);
        content.ifPresent(plain -> Arrays.fill(plain, (byte) 0));
        return content.isPresent() || LegacyKeystore.matches(this, file);
    }

    private static int iterations(byte[] header) {
        return ByteBuffer.wrap(header).getInt(MAGIC.length);
    }

    /** Takes some tenths of a second with the default number of iterations. Erases the characters. */
    private static KeystoreKey derive(char[] characters, byte[] header) {
        byte[] salt = Arrays.copyOfRange(header, SALT_AT, NONCE_AT);
        PBEKeySpec spec = new PBEKeySpec(characters, salt, iterations(header), KEY_BITS);
        try {
            byte[] bytes = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
            SecretKeySpec key = new SecretKeySpec(bytes, "AES");
            Arrays.fill(bytes, (byte) 0);
            return new KeystoreKey(header, key);
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        } finally {
            spec.clearPassword();
            Arrays.fill(characters, '\0');
        }
    }

    /** Returns whether a file has the header of this key, so that no other key has to be derived for it. */
    boolean hasHeaderOf(byte[] bytes) {
        return bytes.length >= MIN_BYTES && Arrays.equals(header, Arrays.copyOf(bytes, NONCE_AT));
    }

    /** Encrypts the content, and then overwrites it with zeros. */
    byte[] encrypt(byte[] content) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            byte[] ciphertext = cipher(Cipher.ENCRYPT_MODE, nonce, header).doFinal(content);
            ByteBuffer encrypted = ByteBuffer.allocate(CIPHERTEXT_AT + ciphertext.length);
            return encrypted.put(header).put(nonce).put(ciphertext).array();
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        } finally {
            Arrays.fill(content, (byte) 0);
        }
    }

    /** Returns the content. Empty if it was encrypted with another key, or has been changed. */
    Optional<byte[]> decrypt(byte[] encrypted) {
        return decrypt(Arrays.copyOfRange(encrypted, NONCE_AT, encrypted.length), header);
    }

    /** Decrypts nonce, ciphertext and tag without a header. Empty if the key or the associated data is wrong. */
    Optional<byte[]> decrypt(byte[] message, byte[] associatedData) {
        if (message.length < OVERHEAD_BYTES) {
            return Optional.empty();
        }
        try {
            Cipher cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(message, NONCE_BYTES), associatedData);
            return Optional.of(cipher.doFinal(message, NONCE_BYTES, message.length - NONCE_BYTES));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    private Cipher cipher(int mode, byte[] nonce, byte[] associatedData) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(associatedData);
        return cipher;
    }

    private static IllegalStateException unsupported(GeneralSecurityException e) {
        return new IllegalStateException("AES-GCM and PBKDF2 are part of every Java platform", e);
    }
}
