package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.netty.internal.server.Pem;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.time.InstantSource;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how certificates, keys and key stores are read. */
final class TlsFilesTest {

    private static final TestCertificates CERTIFICATES = TestCertificates.get();

    @TempDir
    private Path directory;

    private Path file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }

    private static TlsHandlerFactory read(Tls settings) {
        return settings.open(InstantSource.system());
    }

    /** Extracts the key from its PKCS #8 encoding: the content of the last element. */
    private static byte[] unwrap(PrivateKey key, PublicKey publicKey) {
        byte[] encoded = key.getEncoded();
        byte[] encodedPublicKey = publicKey.getEncoded();
        int algorithmStart = (encodedPublicKey[1] & 0x80) == 0 ? 2 : 2 + (encodedPublicKey[1] & 0x7f);
        int octets =
                ((encoded[1] & 0x80) == 0 ? 2 : 2 + (encoded[1] & 0x7f)) + 3 + 2 + encodedPublicKey[algorithmStart + 1];
        int header = (encoded[octets + 1] & 0x80) == 0 ? 2 : 2 + (encoded[octets + 1] & 0x7f);
        return Arrays.copyOfRange(encoded, octets + header, encoded.length);
    }

    @ParameterizedTest
    @CsvSource({"RSA, 1024, RSA PRIVATE KEY", "EC, 256, EC PRIVATE KEY", "EC, 384, EC PRIVATE KEY"})
    void aKeyInItsOlderFormIsRead(String algorithm, int bits, String label) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        String pem = TestCertificates.pem(label, unwrap(pair.getPrivate(), pair.getPublic()));
        assertThat(Pem.privateKey(directory, pem.getBytes()).apply(pair.getPublic()))
                .isPresent();
        String newer = TestCertificates.pem("PRIVATE KEY", pair.getPrivate().getEncoded());
        assertThat(Pem.privateKey(directory, newer.getBytes()).apply(pair.getPublic()))
                .contains(pair.getPrivate());
    }

    @Test
    void certificateAndKeyMayShareAFileWithOtherText() throws IOException {
        Path both = file(
                "both.pem",
                "Bag Attributes\n" + CERTIFICATES.key("server") + "subject=/CN=x\r\n"
                        + CERTIFICATES.chain("server").replace("\n", "\r\n"));
        assertThat(read(Tls.pem(both, both)).watchedFiles()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  \n", "nonsense", "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"})
    void aFileWithoutACertificateIsRefused(String content) throws IOException {
        Path chain = file("tls.crt", content);
        Path key = file("tls.key", CERTIFICATES.key("server"));
        assertThatThrownBy(() -> read(Tls.pem(chain, key))).isInstanceOf(UnusableFileException.class);
    }

    @Test
    void aKeyOfAnotherCertificateIsRefused() throws Exception {
        Path chain = file("tls.crt", CERTIFICATES.chain("server"));
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(1024); // Only the algorithm matters, and a key of the default size takes seconds.
        String otherKind = TestCertificates.pem(
                "PRIVATE KEY", rsa.generateKeyPair().getPrivate().getEncoded());
        String[] keys = {
            CERTIFICATES.key("reader"),
            otherKind,
            "",
            CERTIFICATES.chain("server"),
            CERTIFICATES.key("server").replace("PRIVATE", "ENCRYPTED PRIVATE"),
            CERTIFICATES.key("server").substring(0, 100)
        };
        for (String content : keys) {
            Path key = file("tls.key", content);
            assertThatThrownBy(() -> read(Tls.pem(chain, key)))
                    .isInstanceOf(UnusableFileException.class)
                    .hasMessageContaining("tls.key");
        }
    }

    @Test
    void aMissingFileIsRefused() throws IOException {
        Path chain = file("tls.crt", CERTIFICATES.chain("server"));
        assertThatThrownBy(() -> read(Tls.pem(chain, directory.resolve("none"))))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("it does not exist");
    }

    @Test
    void aWrongPasswordIsRefused() throws Exception {
        Path store = directory.resolve("server.p12");
        try (var out = Files.newOutputStream(store)) {
            CERTIFICATES.keyStore("server").store(out, TestCertificates.PASSWORD);
        }
        assertThatThrownBy(() -> read(Tls.keyStore(store, "wrong".toCharArray())))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining(store + ". The password does not open the key store.");
        assertThatThrownBy(() -> read(Tls.keyStore(CERTIFICATES.keyStore("server"), "wrong".toCharArray())))
                .hasMessageContaining("The password does not open a private key");
        Files.writeString(store, "no key store");
        assertThatThrownBy(() -> read(Tls.keyStore(store, TestCertificates.PASSWORD)))
                .hasMessageContaining("is neither PKCS #12 nor JKS");
        assertThatThrownBy(() -> read(Tls.keyStore(CERTIFICATES.trustStore("ca"), TestCertificates.PASSWORD)))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("no private key");
    }

    @Test
    void anAliasSelectsOneEntryOfAKeyStore() throws Exception {
        char[] password = TestCertificates.PASSWORD;
        KeyStore both = CERTIFICATES.keyStore("server");
        KeyStore expired = CERTIFICATES.keyStore("expired");
        both.setKeyEntry(
                "expired", expired.getKey("expired", password), password, expired.getCertificateChain("expired"));
        Path store = directory.resolve("both.p12");
        try (var out = Files.newOutputStream(store)) {
            both.store(out, password);
        }
        assertThat(read(Tls.keyStore(store, password, "server")).certificateExpiry())
                .isInTheFuture();
        assertThat(read(Tls.keyStore(store, password, "expired")).certificateExpiry())
                .isInThePast();
        assertThatThrownBy(() -> read(Tls.keyStore(store, password, "other")))
                .isInstanceOf(UnusableFileException.class)
                .hasMessageContaining("alias 'other'");
    }

    @Test
    void theChainOfAnAliasMayHaveACertificateTwice() throws Exception {
        char[] password = TestCertificates.PASSWORD;
        KeyStore server = CERTIFICATES.keyStore("server");
        Certificate[] chain = server.getCertificateChain("server");
        Certificate[] twice = Arrays.copyOf(chain, chain.length + 1);
        twice[chain.length] = chain[chain.length - 1];
        KeyStore repeating = KeyStore.getInstance("JKS");
        repeating.load(null, null);
        repeating.setKeyEntry("server", server.getKey("server", password), password, twice);
        Path store = directory.resolve("repeating.jks");
        try (var out = Files.newOutputStream(store)) {
            repeating.store(out, password);
        }
        assertThat(read(Tls.keyStore(store, password, "server")).certificateExpiry())
                .isInTheFuture();
    }

    @Test
    void protocolsAndCipherSuitesThatNoHandshakeCanUseAreRefused() {
        Tls tls = Tls.pem(directory, directory);
        assertThatIllegalArgumentException().isThrownBy(tls::protocols);
        assertThatIllegalArgumentException().isThrownBy(() -> tls.protocols("TLSv1.1", "TLSv1.2"));
        assertThatIllegalArgumentException().isThrownBy(tls::cipherSuites);
        assertThatIllegalArgumentException().isThrownBy(() -> tls.cipherSuites("TLS_AES_128_GCM_SHA256", "RC4"));
    }

    @Test
    void requiredCertificatesNeedAnAuthority() throws IOException {
        Path chain = file("tls.crt", CERTIFICATES.chain("server"));
        Path key = file("tls.key", CERTIFICATES.key("server"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(Tls.pem(chain, key).requireClientCertificate()))
                .withMessageContaining("Call trustClients(...)");
    }

    @Test
    void unusedClientCertificatesAreRejected() throws IOException {
        Path chain = file("tls.crt", CERTIFICATES.chain("server"));
        Path key = file("tls.key", CERTIFICATES.key("server"));
        Path authorities = file("ca.crt", CERTIFICATES.chain("ca"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OpsSidecar.builder("node")
                        .listen("127.0.0.1", 0)
                        .tls(Tls.pem(chain, key).trustClients(authorities))
                        .start())
                .withMessageContaining("Nothing uses the client certificates");
    }
}
