package dev.outrigger.netty.internal.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TlsTrustTest {

    @TempDir
    private Path directory;

    /** In a process of its own, because the JDK reads the property only once. The certificate names no server to ask. */
    @Test
    void aJvmThatChecksRevocationRefusesACertificateWhoseStatusIsUnknown() throws Exception {
        Path authorities = Files.writeString(
                directory.resolve("ca.crt"), TestCertificates.get().chain("ca"));
        Path client = Files.writeString(
                directory.resolve("client.crt"), TestCertificates.get().chain("reader"));
        Process validation = ChildJvm.of(TlsTrustTest.class, authorities, client)
                .options("-Dcom.sun.net.ssl.checkRevocation=true")
                .processBuilder()
                .redirectErrorStream(true)
                .start();
        String output = new String(validation.getInputStream().readAllBytes(), UTF_8);
        assertThat(validation.waitFor()).as(output).isNotZero();
        assertThat(output).contains("revocation status");
    }

    /** Validates the certificate of a client. */
    public static void main(String[] files) throws Exception {
        List<X509Certificate> chain = Pem.certificates(Path.of(files[1]), Files.readAllBytes(Path.of(files[1])));
        TlsTrust.pem(Path.of(files[0]))
                .open(System::nanoTime)
                .current()
                .get()
                .checkClientTrusted(chain.toArray(X509Certificate[]::new), "EC");
    }
}
