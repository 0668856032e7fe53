package dev.outrigger.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.internal.text.SavedAs;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeystorePasswordTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {" grün ", " grün \n", " grün \r\n"})
    void oneLineBreakAtTheEndIsIgnored(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), text);

        assertThat(KeystorePassword.fromFile(file).read()).containsExactly(" grün ".toCharArray());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\ufeff\r\n"})
    void anEmptyFileHasNoPassword(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("password"), text);

        assertMissing(KeystorePassword.fromFile(file));
    }

    @Test
    @NeedsUnix("its error for a directory")
    void aFileThatIsTooLargeOrNotTextHasNoPassword() throws IOException {
        Path file = Files.writeString(directory.resolve("password"), "x".repeat(4097));
        assertThatThrownBy(KeystorePassword.fromFile(file)::read)
                .isInstanceOf(SecretStoreException.class)
                .hasMessageContaining("is larger than 4096 bytes");
        Files.write(file, new byte[] {(byte) 0xff});
        assertThatThrownBy(KeystorePassword.fromFile(file)::read)
                .isInstanceOf(SecretStoreException.class)
                .hasMessageStartingWith("The keystore password (file " + file + ") has bytes of another encoding");
        assertThatThrownBy(KeystorePassword.fromFile(directory)::read)
                .isInstanceOf(SecretStoreException.class)
                .hasMessageStartingWith("Cannot read the keystore password from " + directory + ": a directory is");
    }

    @ParameterizedTest
    @EnumSource
    void aFileHasTheSamePasswordHoweverItWasSaved(SavedAs form) throws IOException {
        KeystorePassword saved = KeystorePassword.fromFile(form.write(directory.resolve("password"), " grün #1\n"));

        open(saved);
        open(saved);
        open(KeystorePassword.of(" grün #1".toCharArray()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\ufeffsecret", "\ufeff", "s\0e\0", "s\ufffd", "two\r\nlines\n"})
    void aKeystoreThatWasCreatedWithAllCharactersOfTheFileOpens(String password) throws IOException {
        open(KeystorePassword.of(password.toCharArray()));

        open(KeystorePassword.fromFile(Files.writeString(directory.resolve("password"), password + "\r\n")));
    }

    @Test
    void aWrongPasswordWithAMarkIsWrong() throws IOException {
        open(KeystorePassword.of("secret".toCharArray()));
        Path file = Files.writeString(directory.resolve("password"), "\ufeffother");

        assertThatThrownBy(() -> open(KeystorePassword.fromFile(file)))
                .hasMessageContaining("does not open with this password (from the file " + file + ").");
    }

    private void open(KeystorePassword password) {
        Keystore.builder(directory.resolve("keystore"), password)
                .iterations(KeystoreKey.MIN_ITERATIONS)
                .open()
                .close();
    }

    @Test
    void aVariableThatIsNotSetHasNoPassword() {
        assertMissing(KeystorePassword.fromEnvironment("OUTRIGGER_NO_SUCH_VARIABLE"));
    }

    @Test
    void theGivenArrayIsCopied() {
        char[] hosts = "secret".toCharArray();
        KeystorePassword password = KeystorePassword.of(hosts);
        hosts[0] = '\0';

        assertThat(password.read()).containsExactly("secret".toCharArray());
        password.wipe();
        assertThat(password.read()).containsOnly('\0');
    }

    @Test
    void anEmptyPasswordIsRejected() {
        assertThatThrownBy(() -> KeystorePassword.of(new char[0])).isInstanceOf(IllegalArgumentException.class);
    }

    private static void assertMissing(KeystorePassword password) {
        assertThatThrownBy(password::read)
                .isInstanceOf(SecretStoreException.class)
                .hasMessageEndingWith("is missing or empty. Put the password there.");
    }
}
