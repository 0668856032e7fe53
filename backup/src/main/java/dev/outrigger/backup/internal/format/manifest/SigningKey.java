package dev.outrigger.backup.internal.format.manifest;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.internal.format.encryption.KeyFile;
import dev.outrigger.file.UnusableFileException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The key that signs the manifests of a host, with HMAC-SHA256. Immutable. {@link #toString} does not show the key. */
public final class SigningKey {

    static final int MIN_BYTES = 16;
    private static final String ALGORITHM = "HmacSHA256";

    private final SecretKeySpec key;

    private SigningKey(SecretKeySpec key) {
        this.key = key;
    }

    /**
     * Returns the key for a secret.
     *
     * @param secret at least 16 bytes; copied
     * @throws IllegalArgumentException if the secret is shorter
     */
    public static SigningKey of(byte[] secret) {
        if (secret.length < MIN_BYTES) {
            throw new IllegalArgumentException(
                    "signing key: " + secret.length + " bytes (expected: >= " + MIN_BYTES + ")");
        }
        return new SigningKey(new SecretKeySpec(secret, ALGORITHM));
    }

    /**
     * Returns the key that consists of all bytes of a file.
     *
     * @throws UnusableFileException if they are too few
     */
    public static SigningKey in(KeyFile.Content file) {
        try {
            return of(file.bytes());
        } catch (IllegalArgumentException e) {
            throw new UnusableFileException(
                    "Cannot use " + file.subject() + ": it has " + file.bytes().length
                            + " bytes, but a signing key has at least " + MIN_BYTES
                            + ". Give the file with the whole key. For a first key, use 'openssl rand -hex 32'.",
                    e);
        }
    }

    /** Signs the first bytes of a document. Returns 64 hexadecimal digits. */
    String sign(byte[] document, int length) {
        Mac mac = mac(key.getEncoded());
        mac.update(document, 0, length);
        return HexFormat.of().formatHex(mac.doFinal());
    }

    /** Derives a separate key for the given purpose. */
    byte[] derive(String purpose) {
        return mac(key.getEncoded()).doFinal(purpose.getBytes(US_ASCII));
    }

    static Mac mac(byte[] secret) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
        }
    }

    /** Verifies the signature of the first bytes of a document, in constant time. */
    boolean verify(byte[] document, int length, byte[] signature) {
        byte[] expected = sign(document, length).getBytes(US_ASCII);
        return MessageDigest.isEqual(expected, signature);
    }

    /** Tells whether another key has the same bytes. */
    public boolean isSameAs(SigningKey other) {
        return MessageDigest.isEqual(key.getEncoded(), other.key.getEncoded());
    }

    @Override
    public String toString() {
        return "SigningKey[hidden]";
    }
}
