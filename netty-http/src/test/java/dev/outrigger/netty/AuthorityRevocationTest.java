package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.file.WatchedResource;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.CertificateAuth;
import dev.outrigger.internal.file.AccessFile;
import dev.outrigger.netty.internal.server.AccessControl;
import dev.outrigger.netty.internal.server.AddressFilter;
import dev.outrigger.netty.internal.server.EventLoopTransport;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.RecordingEventFeed;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.netty.internal.server.TestServer;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a change of the file of authorities does to their clients. */
final class AuthorityRevocationTest {

    private static final TestCertificates CERTIFICATES = TestCertificates.get();
    private static final String REQUEST = "GET /data HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

    @TempDir
    private Path directory;

    private final AtomicLong nanos = new AtomicLong();
    private final RecordingEventFeed feed = new RecordingEventFeed();
    private final SSLContext reader = CERTIFICATES.clientWithCertificate("reader");
    private Path key;
    private Path authorities;
    private Tls identity;
    private TlsHandlerFactory source;
    private TestServer server;
    private String protocol = "TLSv1.3";

    @BeforeEach
    void writeFiles() throws IOException {
        key = Files.writeString(directory.resolve("tls.key"), CERTIFICATES.key("server"));
        authorities = Files.writeString(directory.resolve("ca.crt"), CERTIFICATES.chain("ca"));
        identity = Tls.pem(Files.writeString(directory.resolve("tls.crt"), CERTIFICATES.chain("server")), key);
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void start(boolean required) {
        Tls tls = identity.trustClients(authorities);
        start(required ? tls.requireClientCertificate() : tls);
    }

    private void start(Tls tls) {
        source = tls.open(InstantSource.system(), nanos::get);
        Optional<Authenticator> auth = tls.isCertificateRequired()
                ? Optional.empty()
                : Optional.of(CertificateAuth.anyTrusted(Permission.READ));
        server = TestServer.withTls(
                new AccessControl(AddressFilter.NONE, auth, false, Set.of(), "test"),
                source,
                EventLoopTransport.best(),
                Route.get("/data").handledBy(r -> Response.text(200, "secret")),
                Route.get("/events").handledBy(r -> Response.events(feed)));
    }

    private void read() {
        nanos.addAndGet(Duration.ofSeconds(5).toNanos());
        source.watchedFiles().forEach(WatchedResource::refresh);
    }

    private void save(String content) throws IOException {
        Files.writeString(authorities, content);
        read();
        read();
    }

    private Optional<String> problem() {
        return ((AccessFile<?>) source.watchedFiles().get(1)).problem();
    }

    private SSLSocket connect(SSLContext client) throws IOException {
        SSLSocket socket = (SSLSocket) client.getSocketFactory()
                .createSocket(server.address().getAddress(), server.address().getPort());
        socket.setEnabledProtocols(new String[] {protocol});
        return socket;
    }

    private static boolean isServed(RawClient connection) {
        try (connection) {
            return connection.send(REQUEST).readToEnd().endsWith("secret");
        } catch (UncheckedIOException handshakeFailed) {
            return false;
        }
    }

    private boolean isServed(SSLContext client) throws IOException {
        return isServed(new RawClient(connect(client)));
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2, true", "TLSv1.2, false", "TLSv1.3, true", "TLSv1.3, false"})
    void anEmptyFileEndsOpenConnectionsAndSessionsToo(String version, boolean required) throws IOException {
        protocol = version;
        start(required);
        SSLSocket first = connect(reader);
        RawClient open = new RawClient(first);
        open.send("GET /data HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("secret");
        Files.writeString(authorities, "");
        read();
        SSLSocket resumed = connect(reader);
        assertThat(resumed.getSession().getCreationTime())
                .isEqualTo(first.getSession().getCreationTime());
        assertThat(isServed(new RawClient(resumed))).isTrue();

        read();
        assertThat(isServed(open)).isFalse();
        assertThat(isServed(reader)).isFalse();
        assertThat(isServed(CERTIFICATES.clientWithCertificate("reader"))).isFalse();
        assertThat(isServed(CERTIFICATES.clientWithoutCertificate())).isFalse();
        assertThat(problem().orElseThrow()).contains("Found no certificate", "admits nobody");

        save(CERTIFICATES.chain("ca"));
        assertThat(isServed(reader)).isTrue();
        assertThat(problem()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEventStreamEndsWhenTheFileIsGone(boolean required) throws IOException {
        start(required);
        try (RawClient client = new RawClient(connect(reader))) {
            client.send("GET /events HTTP/1.1\r\nHost: a\r\n\r\n" + REQUEST).readUntil("\r\n\r\n");
            server.advance(Duration.ofSeconds(16));
            assertThat(client.readUntil(":\n\n\r\n")).isEqualTo("3\r\n:\n\n\r\n");

            Files.delete(authorities);
            read();
            read();
            server.advance(Duration.ofSeconds(2));
            assertThat(client.readUntil("0\r\n\r\n")).isEqualTo("0\r\n\r\n");
            assertThat(client.readToEnd()).as("the request behind the stream").doesNotContain("secret");
            await().until(() -> feed.closedBy().size() == 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"MIIB\n-----END CERTIFICATE-----", "M=IIB\n-----END CERTIFICATE-----", "MIIB"})
    void aDamagedAuthorityCostsOnlyItself(String rest) throws IOException {
        start(true);
        save("-----BEGIN CERTIFICATE-----\n" + rest + "\n" + CERTIFICATES.chain("other-ca"));

        assertThat(isServed(reader)).isFalse();
        assertThat(isServed(CERTIFICATES.clientWithCertificate("stranger"))).isTrue();
        assertThat(problem().orElseThrow()).contains(authorities + ", line 1: ");
    }

    @Test
    void anAuthorityWhoseFirstLineIsCommentedOutHasLeft() throws IOException {
        start(true);
        save("# " + CERTIFICATES.chain("ca") + CERTIFICATES.chain("other-ca"));

        assertThat(isServed(reader)).isFalse();
        assertThat(problem()).isEmpty();
    }

    @Test
    void theServerKeepsItsCertificateWhileTheAuthoritiesChange() throws IOException {
        start(true);
        Files.delete(key);
        save(CERTIFICATES.chain("other-ca"));

        assertThat(source.isStale()).isTrue();
        assertThat(isServed(reader)).isFalse();
        assertThat(isServed(CERTIFICATES.clientWithCertificate("stranger"))).isTrue();
    }

    @Test
    void aTrustStoreThatLosesItsLastEntryTrustsNobody() throws Exception {
        var store = CERTIFICATES.trustStore("ca");
        try (OutputStream out = Files.newOutputStream(authorities)) {
            store.store(out, TestCertificates.PASSWORD);
        }
        start(identity.trustClients(authorities, TestCertificates.PASSWORD).requireClientCertificate());
        assertThat(isServed(reader)).isTrue();

        store.deleteEntry(store.aliases().nextElement());
        try (OutputStream out = Files.newOutputStream(authorities)) {
            store.store(out, TestCertificates.PASSWORD);
        }
        read();
        read();
        assertThat(isServed(reader)).isFalse();
    }
}
