package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.testing.Jdk;
import dev.outrigger.testing.OtherProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.profiles.ProfileFile;

/** A store with its own certificate, which also serves STS. */
class CaBundleTest {

    private static final String PASSWORD = "password";

    private static SSLContext tls;
    private static String pem;

    @TempDir
    Path home;

    private FakeS3 s3;
    private AwsSettings aws;
    private Path bundle;

    @BeforeAll
    static void createCertificate(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("keystore.p12");
        Jdk.generateKeyPair(file, PASSWORD, "-alias store -keyalg EC -dname CN=store -ext san=ip:127.0.0.1");
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        pem = pemOf(store.getCertificate("store").getEncoded());
    }

    private static String pemOf(byte[] certificate) {
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate)
                + "\n-----END CERTIFICATE-----\n";
    }

    @BeforeEach
    void start() throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        s3 = new FakeS3(server);
        aws = new AwsSettings(home, s3, "https");
        aws.profile("aws_access_key_id = known; aws_secret_access_key = s");
        bundle = Files.writeString(home.resolve("ca.pem"), "# Our authority\n" + pem + "0 more\n");
    }

    @AfterEach
    void stop() {
        aws.close();
        s3.close();
    }

    @Test
    void theAdviceForAnUnknownAuthorityHelpsOnlyTheClientOfTheStore() throws IOException {
        assertThatThrownBy(aws::list).hasMessageContainingAll("is not accepted", "in AWS_CA_BUNDLE");

        aws.set("AWS_CA_BUNDLE", bundle);
        aws.list();

        try (SSLSocket ofHost =
                (SSLSocket) SSLSocketFactory.getDefault().createSocket(InetAddress.getLoopbackAddress(), s3.port())) {
            assertThatThrownBy(ofHost::startHandshake).isInstanceOf(SSLHandshakeException.class);
        }
    }

    @Test
    void stsIsTrustedAsTheStoreIs() throws IOException {
        aws.webIdentity();
        assertThatThrownBy(aws::list)
                .hasMessageContainingAll("The web identity has failed: the certificate", "in AWS_CA_BUNDLE");

        aws.set("AWS_CA_BUNDLE", bundle);
        aws.list();
    }

    @Test
    void aProfileNamesABundleForItsRoleAndItsStore() throws IOException {
        Path token = Files.writeString(home.resolve("token"), FakeS3.WEB_TOKEN);
        aws.profile("role_arn = r; web_identity_token_file = " + token + "; ca_bundle = " + bundle);

        assertThat(aws.open().list("", "", 1)).isEmpty();
    }

    @Test
    void theCertificateMustStillNameTheHost() {
        aws.set("AWS_CA_BUNDLE", bundle);
        aws.set("AWS_ENDPOINT_URL", "https://localhost:" + s3.port());

        assertThatThrownBy(aws::list).hasMessageContaining("It must name that host");
    }

    @Test
    void theAuthoritiesOfTheJvmStay() throws Exception {
        TrustManagerFactory jvm = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        jvm.init((KeyStore) null);
        X509Certificate[] before = ((X509TrustManager) jvm.getTrustManagers()[0]).getAcceptedIssuers();

        assertThat(trusted(bundle)).contains(before).hasSize(before.length + 1);
    }

    private static X509Certificate[] trusted(Path bundle) throws IOException {
        X509TrustManager trust = (X509TrustManager) CaBundle.load(
                        S3Settings.builder().build(),
                        new S3Environment(name -> null, Map.of("AWS_CA_BUNDLE", bundle.toString())::get),
                        new AwsProfile(ProfileFile.aggregator().build(), "default", List.of()))
                .orElseThrow()
                .trustManagers()[0];
        return trust.getAcceptedIssuers();
    }

    @Test
    @Tag("slow")
    void aSmallHeapIsEnoughForTheLargestBundle() throws Exception {
        byte[] certificate = Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", ""));
        StringBuilder all = new StringBuilder();
        for (int i = 0; all.length() + pem.length() <= CaBundle.MAX_BYTES; i++) {
            ByteBuffer.wrap(certificate).putInt(certificate.length - Integer.BYTES, i); // The end of the signature.
            all.append(pemOf(certificate));
        }

        assertThat(OtherProcess.errorInHeap(64, Loader.class, Files.writeString(bundle, all)))
                .isEmpty();
    }

    static final class Loader {

        private Loader() {}

        public static void main(String[] arguments) throws IOException {
            assertThat(trusted(Path.of(arguments[0]))).hasSizeGreaterThan(3_000);
        }
    }

    @Test
    void aFileThatIsMissingEmptyOrMalformedIsNamedWithoutItsPath() throws IOException {
        aws.set("AWS_CA_BUNDLE", bundle);

        Files.writeString(bundle, pem + pem.substring(0, 100));
        assertRefused("Certificate 2 of the file in AWS_CA_BUNDLE is malformed.");
        Files.writeString(bundle, "");
        assertRefused("The file in AWS_CA_BUNDLE has no certificate.");
        Files.writeString(bundle, pem + "\n".repeat(CaBundle.MAX_BYTES));
        assertRefused("Cannot read the file in AWS_CA_BUNDLE: it is larger than 2 MiB.");
        Files.delete(bundle);
        assertRefused("Cannot read the file in AWS_CA_BUNDLE: it does not exist.");
    }

    private void assertRefused(String cause) {
        assertThatThrownBy(aws::open)
                .isInstanceOf(MalformedAwsSettingsException.class)
                .hasMessageStartingWith(cause)
                .hasMessageNotContaining(home.toString());
    }
}
