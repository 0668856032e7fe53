package dev.outrigger.secrets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes to the file by an attacker who does not have the password. */
class KeystoreTamperingTest {

    @TempDir
    Path directory;

    private TestKeystore testKeystore;
    private byte[] good;

    @BeforeEach
    void storeTwoSecrets() throws IOException {
        testKeystore = new TestKeystore(directory);
        try (Keystore keystore = testKeystore.open()) {
            keystore.put(new SecretKey("first"), SecretValue.of("canary-1"));
            keystore.put(new SecretKey("other"), SecretValue.of("canary-2"));
        }
        good = Files.readAllBytes(testKeystore.file());
    }

    @Test
    void theFileContainsNoNameAndNoValue() {
        assertThat(new String(good, ISO_8859_1))
                .startsWith("outrigger-keystore 1\n")
                .doesNotContain("canary")
                .doesNotContain("first");
    }

    @Test
    @Tag("integration")
    void everyChangedByteIsDetected() throws IOException {
        for (int i = 0; i < good.length; i++) {
            byte[] changed = good.clone();
            changed[i] ^= 1;
            assertRefused(changed, "byte " + i);
        }
    }

    @Test
    @Tag("integration")
    void everyTruncationIsDetected() throws IOException {
        for (int length = 0; length < good.length; length++) {
            assertRefused(Arrays.copyOf(good, length), "first " + length + " bytes");
        }
        assertRefused(Arrays.copyOf(good, good.length + 1), "one byte more");
    }

    @Test
    void exchangedBlocksAreDetected() throws IOException {
        byte[] changed = good.clone();
        int middle = changed.length / 2;
        System.arraycopy(good, middle, changed, middle + 16, 16);
        System.arraycopy(good, middle + 16, changed, middle, 16);

        assertRefused(changed, "exchanged blocks");
    }

    @Test
    void encryptedContentIsBoundToItsHeader() {
        KeystoreKey key = key();
        byte[] encrypted = key.encrypt("content".getBytes(UTF_8));

        assertThat(key.decrypt(encrypted)).contains("content".getBytes(UTF_8));
        assertThat(key().decrypt(encrypted)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[]",
                "{\"secrets\":7}",
                "{\"secrets\":[{\"key\":\"a\"}]}",
                "{\"secrets\":[{\"key\":\"a\",\"created_at\":\"now\",\"updated_at\":\"now\",\"value\":\"x\"}]}"
            })
    void aMalformedDocumentIsRejectedEvenIfTheKeyIsRight(String document) throws IOException {
        assertRefused(key().encrypt(document.getBytes(UTF_8)), document);
    }

    private static KeystoreKey key() {
        return KeystoreKey.create(KeystorePassword.of(TestKeystore.PASSWORD.toCharArray()), KeystoreKey.MIN_ITERATIONS);
    }

    private void assertRefused(byte[] bytes, String what) throws IOException {
        Files.write(testKeystore.file(), bytes);
        assertThatThrownBy(testKeystore::open).as(what).isInstanceOf(SecretStoreException.class);
    }
}
