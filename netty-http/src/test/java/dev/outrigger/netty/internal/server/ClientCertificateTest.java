package dev.outrigger.netty.internal.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.netty.internal.http1.ClientCertificate;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class ClientCertificateTest {

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);

    /** Like that of the JDK, it asks the clock. */
    private final X509TrustManager authorities = new X509TrustManager() {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            chain[0].checkValidity(Date.from(now.get()));
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            throw new UnsupportedOperationException();
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    };

    /** If the clock was wrong when a client connected, all requests on its connection once got a 401. */
    @Test
    void aCertificateIsTrustedOnceTheClockIsRight() throws GeneralSecurityException {
        X509Certificate[] chain = Pem.certificates(
                        Path.of("reader.crt"),
                        TestCertificates.get().chain("reader").getBytes(US_ASCII))
                .toArray(X509Certificate[]::new);
        ClientCertificate certificate = new ClientCertificate(chain, () -> authorities, now::get);
        assertThat(certificate.ifTrusted()).isEmpty();
        now.set(Instant.now());
        assertThat(certificate.ifTrusted()).hasValue(chain[0]);
    }
}
