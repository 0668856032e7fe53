package dev.outrigger.agent;

import static dev.outrigger.agent.ExporterServer.SERIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code httpServer.ssl} of jmx_exporter's file. */
@Tag("slow")
final class ExporterTlsTest {

    private static KeyStores stores;

    @BeforeAll
    static void createCertificates(@TempDir Path directory) throws Exception {
        stores = new KeyStores(directory, "first", "second", "client");
    }

    private static String ssl(String alias, String more) {
        return "httpServer:\n  ssl:\n    keyStore: {filename: " + stores.all() + ", password: '${SECRET}'}\n"
                + "    certificate: {alias: " + alias + "}\n" + more.indent(4);
    }

    private static String mutual(Path trustStore) {
        return "mutualTLS: true\ntrustStore: {filename: " + trustStore + ", password: '${SECRET}'}\n";
    }

    private static SSLSession scrape(ExporterServer server, SSLSocketFactory client, String... protocols)
            throws IOException {
        try (SSLSocket socket = (SSLSocket) client.createSocket(InetAddress.getLoopbackAddress(), server.port())) {
            if (protocols.length > 0) {
                socket.setEnabledProtocols(protocols);
            }
            ExporterServer.write(socket, "GET", "/metrics");
            SSLSession session = socket.getSession();
            assertThat(ExporterServer.read(socket).text()).contains(SERIES);
            return session;
        }
    }

    private static String name(ExporterServer server, String... clientKeys) throws Exception {
        return scrape(server, stores.client(clientKeys)).getPeerPrincipal().getName();
    }

    @Test
    void theAliasSelectsTheCertificate() throws Exception {
        for (String alias : List.of("first", "second")) {
            try (ExporterServer server = ExporterServer.start(ssl(alias, ""))) {
                assertThat(name(server)).isEqualTo("CN=" + alias);
                assertThat(server.get("/metrics").status()).isEqualTo(400);
            }
            assertThat(ExporterServer.warnings(ssl(alias, ""))).isEmpty();
        }
    }

    @Test
    void thePropertiesOfTheJvmAreTheDefaults() throws Exception {
        System.setProperty("javax.net.ssl.keyStore", stores.key("second").toString());
        System.setProperty("javax.net.ssl.keyStorePassword", KeyStores.PASSWORD);
        try (ExporterServer server = ExporterServer.start("httpServer: {ssl: }")) {
            assertThat(name(server)).isEqualTo("CN=second");
        } finally {
            System.clearProperty("javax.net.ssl.keyStore");
            System.clearProperty("javax.net.ssl.keyStorePassword");
        }
    }

    @Test
    void theTypeOfTheProductsOwnKeyStoreIsNoObstacle() {
        System.setProperty("javax.net.ssl.keyStoreType", "PKCS11");
        try {
            assertThat(ExporterServer.warnings(ssl("first", ""))).isEmpty();
        } finally {
            System.clearProperty("javax.net.ssl.keyStoreType");
        }
    }

    @Test
    void pemFilesAreServed() throws Exception {
        String yaml = "httpServer: {ssl: {pem: {certificate: {filename: " + stores.pemCertificate("second")
                + "}, privateKey: {filename: " + stores.pemKey("second") + "}}}}";
        try (ExporterServer server = ExporterServer.start(yaml)) {
            assertThat(name(server)).isEqualTo("CN=second");
        }
    }

    @Test
    void mutualTlsAdmitsOnlyTheClientsOfTheLatestTrustStore(@TempDir Path directory) throws Exception {
        Path trusted = Files.copy(stores.trusting("client", "PKCS12"), directory.resolve("trusted"));
        try (ExporterServer server = ExporterServer.start(ssl("first", mutual(trusted)))) {
            assertThat(name(server, "client")).isEqualTo("CN=first");
            assertThatIOException().isThrownBy(() -> name(server));
            assertThatIOException().isThrownBy(() -> name(server, "second"));

            Files.move(stores.trusting("second", "JKS"), trusted, StandardCopyOption.REPLACE_EXISTING);
            await().ignoreExceptions().until(() -> name(server, "second").equals("CN=first"));
            assertThatIOException().isThrownBy(() -> name(server, "client"));
        }
    }

    @Test
    void certificateFileReplacesOnlyTheCertificate() throws Exception {
        String yaml = ssl("first", mutual(stores.trusting("client", "JKS")) + "protocols: TLSv1.2");
        try (ExporterServer server = ExporterServer.start(
                yaml, "certificate-file=" + stores.pemCertificate("second"), "key-file=" + stores.pemKey("second"))) {
            assertThat(name(server, "client")).isEqualTo("CN=second");
            assertThat(scrape(server, stores.client("client")).getProtocol()).isEqualTo("TLSv1.2");
            assertThatIOException().isThrownBy(() -> name(server));
        }
    }

    @Test
    void onlyTheListedProtocolsAndCiphersAreAccepted() throws Exception {
        String yaml = ssl("first", "protocols: TLSv1.1, TLSv1.3\nciphers: [TLS_CHACHA20_POLY1305_SHA256, NONSENSE]");
        try (ExporterServer server = ExporterServer.start(yaml)) {
            assertThat(scrape(server, stores.client()).getCipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
            assertThatIOException().isThrownBy(() -> scrape(server, stores.client(), "TLSv1.2"));
        }
        assertThat(ExporterServer.warnings(yaml))
                .containsExactly(
                        "a.yml:5: The agent does not support TLSv1.1, and accepts only the other protocols.",
                        "a.yml:6: The agent does not support NONSENSE, and accepts only the other ciphers.");
    }

    @Test
    void aTrustStoreWithoutMutualTlsIsAWarning() {
        assertThat(ExporterServer.warnings(ssl("first", "trustStore: {filename: a.p12}")))
                .singleElement()
                .asString()
                .startsWith("a.yml:5: Clients need no certificate");
    }

    @Test
    void aFaultHasItsLineAndNoPassword() throws Exception {
        assertFault(ssl("third", ""), "a.yml:4: ", "certificate.alias", "first");
        assertFault(ssl("first", "").replace("${SECRET}", "hunter2"), "a.yml:3: ", "the password is wrong");
        assertFault(ssl("first", "").replace(", password: '${SECRET}'", ""), "a.yml:3: ", "keyStore.password");
        assertFault(ssl("first", "").replace(".p12", ".none"), "a.yml:3: ", "the file does not exist");
        assertFault(ssl("first", "protocols: TLSv1.1"), "a.yml:5: ", "TLSv1.2 or TLSv1.3");
        assertFault(ssl("first", "ciphers: NONSENSE"), "a.yml:5: ", "a cipher suite of this JVM");
        assertFault(ssl("first", "mutualTLS: required"), "a.yml:5: ", "true or false");
        assertFault(ssl("first", "mutualTLS: true"), "trustStore.filename", "-Djavax.net.ssl.trustStore");
        assertFault(
                ssl("first", "mutualTLS: true\ntrustStore: {filename: " + stores.trusting("client", "PKCS12") + "}"),
                "a.yml:6: ",
                "set the password");
    }

    private static void assertFault(String yaml, String... parts) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExporterServer.warnings(yaml))
                .withMessageContainingAll(parts)
                .withMessageNotContainingAny("hunter2", KeyStores.PASSWORD);
    }
}
