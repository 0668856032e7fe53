package dev.outrigger.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.secrets.KeystoreContent.StoredSecret;
import dev.outrigger.secrets.SecretStoreException.Reason;
import dev.outrigger.testing.OtherProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A keystore at its limit, in a process with the heap that the manual names. */
@Tag("slow")
class FullKeystoreTest {

    private static final String VALUE = "x".repeat(Keystore.MAX_VALUE_BYTES);

    private static KeystorePassword password() {
        return KeystorePassword.of("password".toCharArray());
    }

    @Test
    void theLastSecretThatFitsIsStoredAndTheNextIsRefused(@TempDir Path directory) throws Exception {
        KeystoreKey key = KeystoreKey.create(password(), KeystoreKey.MIN_ITERATIONS);
        NavigableMap<SecretKey, StoredSecret> secrets = new TreeMap<>();
        for (int i = 0; i < KeystoreFile.MAX_BYTES / VALUE.length() - 2; i++) {
            byte[] value = key.encrypt(VALUE.getBytes(UTF_8));
            secrets.put(new SecretKey("s" + i), new StoredSecret(Instant.EPOCH, Instant.EPOCH, value));
        }
        Path file = Files.write(
                directory.resolve("keystore"), KeystoreContent.of(key, secrets).bytes());

        assertThat(OtherProcess.errorInHeap(192, Host.class, file)).isEmpty();
    }

    static final class Host {

        private Host() {}

        public static void main(String[] arguments) {
            try (Keystore keystore =
                    Keystore.builder(Path.of(arguments[0]), password()).open()) {
                keystore.put(new SecretKey("last"), SecretValue.of(VALUE));
                assertThatThrownBy(() -> keystore.put(new SecretKey("next"), SecretValue.of(VALUE)))
                        .isInstanceOfSatisfying(
                                SecretStoreException.class,
                                e -> assertThat(e.reason()).isEqualTo(Reason.FULL));
                assertThat(keystore.value(new SecretKey("last")).map(SecretValue::reveal))
                        .contains(VALUE);
            }
        }
    }
}
