package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.secrets.SecretValue;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A pair of age keys, made for one run of the tests. */
public record TestKey(String recipient, String identity) {

    public static final TestKey ONLINE = generate();
    public static final TestKey OFFLINE = generate();
    public static final TestKey OTHER = generate();

    private static TestKey generate() {
        try {
            KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
            return new TestKey(
                    new String(pair.getPublic().getEncoded(), US_ASCII),
                    new String(pair.getPrivate().getEncoded(), US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the settings of a node that signs, encrypts to some keys, and has no private one. */
    public static UnaryOperator<BackupsBuilder> encryptingTo(TestKey... keys) {
        return builder -> builder.signingKey("the signing key of tests".getBytes(US_ASCII))
                .encryptTo(Stream.of(keys).map(TestKey::recipient).toArray(String[]::new));
    }

    /** Returns the same for a node that has this key, and encrypts to it and to the offline one. */
    public UnaryOperator<BackupsBuilder> withPrivateKey() {
        return builder -> encryptingTo(this, OFFLINE).apply(builder).decryptWith(this::file);
    }

    public Recipients recipients() {
        return ParsedRecipients.parse(recipient).usable();
    }

    public Identities identities() {
        return Identities.parse(identity);
    }

    /** Returns the text of a key file, as age-keygen writes it. */
    public SecretValue file() {
        return SecretValue.of("# created: 2026-01-01T00:00:00Z\n# public key: " + recipient + "\n" + identity + "\n");
    }
}
