package dev.outrigger.netty.internal.server;

import static dev.outrigger.netty.internal.server.TestCertificates.pem;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.outrigger.file.UnusableFileException;
import dev.outrigger.file.WatchedResource;
import dev.outrigger.internal.file.WatchedFiles;
import dev.outrigger.testing.LogCapture;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.X509KeyManager;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PEM files as people join and save them. The serial number of a certificate is its name in these tests. */
final class CertificateBundleTest {

    private static final Map<String, String> CERTIFICATES = new HashMap<>();
    private static final Map<String, String> KEYS = new HashMap<>();

    private final LogCapture log = LogCapture.of("outrigger.files", Level.WARN);

    @TempDir
    private Path directory;

    private record Owner(String name, KeyPair keys) {

        static Owner of(String name) throws GeneralSecurityException {
            return new Owner(name, KeyPairGenerator.getInstance("EC").generateKeyPair());
        }
    }

    @BeforeAll
    static void issueCertificates() throws GeneralSecurityException {
        Owner root = Owner.of("root");
        Owner middle = Owner.of("middle");
        Owner other = Owner.of("other");
        issue("root", root, root, 45);
        issue("cross", root, other, 44);
        issue("other", other, other, 21);
        issue("middle", middle, root, 43);
        issue("twin", middle, other, 42);
        issue("expired", middle, root, 21);
        issue("rekeyed", Owner.of("middle"), root, 44);
        issue("server", Owner.of("localhost"), middle, 41);
        issue("renewed", Owner.of("localhost"), middle, 42);
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    @ParameterizedTest
    @CsvSource({
        "server, server, false",
        "server middle root, server middle root, false",
        "server middle root cross other, server middle root cross other, false",
        "server server, server, false",
        "server server middle root middle, server middle root, false",
        "server root middle, server middle root, false",
        "root middle server, server middle root, false",
        "server cross root middle, server middle cross root, false",
        "server middle twin, server middle twin, false",
        "server twin middle, server twin middle, false",
        "server twin expired other middle root, server twin other middle root, true",
        "server other middle, server middle, true",
        "server root, server, true",
        "server expired middle, server middle, true",
        "server rekeyed middle, server middle, true",
        "renewed middle server middle, server middle, true"
    })
    void theChainOfTheKeyIsSent(String bundle, String sent, boolean warns) throws Exception {
        write(bundle, "server");

        assertThat(sent()).isEqualTo(sent);
        assertThat(log.lines()).hasSize(warns ? 1 : 0);
    }

    @Test
    void aRenewalInAnotherOrderIsUsedAndASkippedCertificateDoesNotExpire() throws Exception {
        write("server middle", "server");
        TlsHandlerFactory source = TlsHandlerFactory.read(
                TlsIdentity.pem(bundle(), key()),
                Optional.empty(),
                false,
                TlsAlgorithms.DEFAULT,
                InstantSource.system(),
                System::nanoTime);

        write("renewed renewed root other middle", "renewed");
        source.watchedFiles().forEach(WatchedResource::refresh);

        assertThat(source.isStale()).isFalse();
        assertThat(source.certificateExpiry()).isEqualTo(Instant.parse("2042-01-01T00:00:00Z"));
        assertThat(log.lines())
                .containsExactly("WARN " + bundle()
                        + " has certificates that are not in the chain of the server's certificate, and are not"
                        + " sent: [CN=other]. Remove them, or add the certificate that links them to the chain.");
    }

    @ParameterizedTest
    @CsvSource({"renewed", "middle"})
    void theKeyOfAnotherServerOrOfAnAuthorityIsRefused(String key) throws Exception {
        write("server middle", key);

        assertRefused("The private key belongs to another certificate, or is damaged");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "ISO-8859-1, false"})
    void filesMeanTheSameHoweverTheyWereSaved(Charset charset, boolean marked) throws Exception {
        for (String lineEnd : List.of("\n", "\r\n", "\r")) {
            String start = marked ? "\ufeff" : "# für\n";
            Files.writeString(bundle(), (start + joined("server middle")).replace("\n", lineEnd), charset);
            Files.writeString(key(), (start + KEYS.get("server")).replace("\n", lineEnd), charset);

            assertThat(sent()).isEqualTo("server middle");
            assertThat(TlsTrust.pem(bundle())
                            .open(System::nanoTime)
                            .current()
                            .get()
                            .getAcceptedIssuers())
                    .hasSize(2);
        }
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void blocksMayBeJoinedWithoutLineBreaks() throws Exception {
        write("server", "server");
        Files.writeString(bundle(), joined("server middle").replace("\n", ""));

        assertThat(sent()).isEqualTo("server middle");
    }

    @Test
    void aBlockThatCannotBeReadIsSkippedWithAWarning() throws Exception {
        write("server", "server");
        long line = joined("server").lines().count() + 1;
        Files.writeString(bundle(), joined("middle").substring(0, 93), APPEND);
        Files.writeString(bundle(), "\ufeff" + joined("root"), UTF_16LE, APPEND);

        assertThat(sent()).isEqualTo("server");
        assertThat(log.lines())
                .satisfiesExactly(
                        first -> assertThat(first).contains(bundle() + ", line " + line + ": The PEM block is damaged"),
                        second -> assertThat(second)
                                .contains("line " + (line + 2) + ": The line has bytes of another encoding"));
    }

    @Test
    void aRefusalNamesFileLineAndCause() throws Exception {
        write("server", "server");
        Files.writeString(key(), "\n" + KEYS.get("server").replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n"));
        assertRefused(key() + ", line 2: The private key is encrypted");

        Files.writeString(key(), joined("server"));
        assertRefused("Found no private key in " + key() + ": no line is -----BEGIN PRIVATE KEY-----.");

        Files.writeString(bundle(), joined("server").replace("\n", "\\n"));
        assertRefused(bundle() + ", line 1: The PEM block is damaged");

        Files.writeString(bundle(), "\ufeff" + joined("server"), UTF_16LE);
        assertRefused(bundle() + ", line 1: The line has bytes of another encoding");

        Files.writeString(bundle(), joined("server").replaceFirst("\n.*\n", "\n"));
        assertRefused(bundle() + ", line 1: The certificate is damaged");
    }

    private void assertRefused(String message) {
        assertThatThrownBy(this::sent).isInstanceOf(UnusableFileException.class).hasMessageContaining(message);
    }

    private Path bundle() {
        return directory.resolve("tls.crt");
    }

    private Path key() {
        return directory.resolve("tls.key");
    }

    private void write(String certificates, String key) throws IOException {
        Files.writeString(bundle(), joined(certificates));
        Files.writeString(key(), KEYS.get(key));
    }

    private static String joined(String names) {
        return Stream.of(names.split(" ")).map(CERTIFICATES::get).collect(joining());
    }

    private String sent() {
        TlsIdentity identity = TlsIdentity.pem(bundle(), key());
        X509KeyManager manager =
                (X509KeyManager) WatchedFiles.read("certificates", "certificates", identity.files(), identity.parser())
                        .current()
                        .managers()
                        .getKeyManagers()[0];
        return Stream.of(manager.getCertificateChain(manager.chooseServerAlias("EC", null, null)))
                .map(certificate -> new String(certificate.getSerialNumber().toByteArray(), US_ASCII))
                .collect(joining(" "));
    }

    /** Encodes a certificate (RFC 5280, section 4.1), since keytool takes a process for each. */
    private static void issue(String serial, Owner subject, Owner issuer, int lastYear)
            throws GeneralSecurityException {
        HexFormat hex = HexFormat.of();
        byte[] ecdsaWithSha256 = hex.parseHex("300a06082a8648ce3d040302");
        byte[] isAuthority = hex.parseHex("a310300e300c0603551d13040530030101ff");
        byte[] content = der(
                0x30,
                hex.parseHex("a003020102"),
                der(0x02, serial.getBytes(US_ASCII)),
                ecdsaWithSha256,
                new X500Principal("CN=" + issuer.name).getEncoded(),
                der(0x30, newYear(20), newYear(lastYear)),
                new X500Principal("CN=" + subject.name).getEncoded(),
                subject.keys.getPublic().getEncoded(),
                subject.name.equals("localhost") ? new byte[0] : isAuthority);
        Signature signer = Signature.getInstance("SHA256withECDSA");
        signer.initSign(issuer.keys.getPrivate());
        signer.update(content);
        byte[] signature = der(0x03, new byte[1], signer.sign());
        CERTIFICATES.put(serial, pem("CERTIFICATE", der(0x30, content, ecdsaWithSha256, signature)));
        KEYS.put(serial, pem("PRIVATE KEY", subject.keys.getPrivate().getEncoded()));
    }

    private static byte[] newYear(int year) {
        return der(0x17, (year + "0101000000Z").getBytes(US_ASCII));
    }

    private static byte[] der(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >>> 8);
        } else if (length > 0x7f) {
            out.write(0x81);
        }
        out.write(length);
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
