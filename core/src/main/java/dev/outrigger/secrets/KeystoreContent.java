package dev.outrigger.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.secrets.SecretStoreException.Reason;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The secrets of a keystore, and the bytes of its file. Immutable: each change creates another content.
 *
 * <p>The file is this JSON document, encrypted as {@link KeystoreKey} describes:
 * {@code {"secrets":[{"key":"s3.access_key","created_at":"…","updated_at":"…","value":"…"}]}}. A {@link LegacyKeystore} is read too, and gets
 * this layout at its first change.
 *
 * @param secrets sorted by name; never changed
 * @param bytes the content of the file; never changed
 */
record KeystoreContent(KeystoreKey key, NavigableMap<SecretKey, StoredSecret> secrets, byte[] bytes) {

    /**
     * A secret in memory. Its value is encrypted here too, so that a heap dump does not show it.
     *
     * @param createdAt when it was first put, in whole milliseconds
     * @param updatedAt when it was last put, in whole milliseconds
     */
    record StoredSecret(Instant createdAt, Instant updatedAt, byte[] encryptedValue) {}

    static KeystoreContent of(KeystoreKey key, NavigableMap<SecretKey, StoredSecret> secrets) {
        byte[] document = JsonWriter.object(json -> json.objects(
                "secrets",
                secrets.entrySet(),
                (fields, secret) -> fields.field("key", secret.getKey().value())
                        .field("created_at", secret.getValue().createdAt())
                        .field("updated_at", secret.getValue().updatedAt())
                        .field("value", decrypt(key, secret.getValue()).reveal())));
        return new KeystoreContent(key, secrets, key.encrypt(document));
    }

    /**
     * Decodes the bytes of a file.
     *
     * @param file for messages
     * @param known a key that is used if it belongs to the file, since deriving another one is slow
     * @throws SecretStoreException if the file is damaged or the password is wrong
     */
    static KeystoreContent decode(Path file, byte[] bytes, KeystorePassword password, Optional<KeystoreKey> known) {
        KeystoreKey key = known.filter(candidate -> candidate.hasHeaderOf(bytes))
                .orElseGet(() -> KeystoreKey.ofFile(file, bytes, password));
        if (LegacyKeystore.matches(key, bytes)) {
            return new KeystoreContent(key, LegacyKeystore.secrets(file, key, bytes), bytes);
        }
        byte[] document = key.decrypt(bytes)
                .orElseThrow(() -> new SecretStoreException(
                        Reason.WRONG_PASSWORD,
                        file,
                        "does not open with this password" + password.whereFrom()
                                + ". Give the password with which the keystore was created. If"
                                + " that is the one, the keystore is damaged: restore it from a copy."));
        try {
            NavigableMap<SecretKey, StoredSecret> secrets = new TreeMap<>();
            for (JsonObject secret :
                    JsonReader.object(document, document.length).objects("secrets")) {
                StoredSecret stored = new StoredSecret(
                        Instant.parse(secret.string("created_at")),
                        Instant.parse(secret.string("updated_at")),
                        encrypt(key, SecretValue.of(secret.string("value"))));
                secrets.put(new SecretKey(secret.string("key")), stored);
            }
            return new KeystoreContent(key, secrets, bytes);
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
            throw SecretStoreException.damaged(file, "is damaged: its decrypted content is not valid");
        } finally {
            Arrays.fill(document, (byte) 0);
        }
    }

    private static byte[] encrypt(KeystoreKey key, SecretValue value) {
        return key.encrypt(value.reveal().getBytes(UTF_8));
    }

    private static SecretValue decrypt(KeystoreKey key, StoredSecret secret) {
        byte[] content = key.decrypt(secret.encryptedValue()).orElseThrow();
        String text = new String(content, UTF_8);
        Arrays.fill(content, (byte) 0);
        return SecretValue.of(text);
    }

    Optional<StoredSecret> secret(SecretKey name) {
        return Optional.ofNullable(secrets.get(name));
    }

    Optional<SecretValue> value(SecretKey name) {
        return secret(name).map(secret -> decrypt(key, secret));
    }

    /** Returns a content in which the secret has this value. */
    KeystoreContent with(SecretKey name, SecretValue value, Instant now) {
        NavigableMap<SecretKey, StoredSecret> changed = new TreeMap<>(secrets);
        Instant createdAt = secret(name).map(StoredSecret::createdAt).orElse(now);
        changed.put(name, new StoredSecret(createdAt, now, encrypt(key, value)));
        return of(key, changed);
    }

    /** Returns a content without the secret. */
    KeystoreContent without(SecretKey name) {
        NavigableMap<SecretKey, StoredSecret> changed = new TreeMap<>(secrets);
        changed.remove(name);
        return of(key, changed);
    }
}
