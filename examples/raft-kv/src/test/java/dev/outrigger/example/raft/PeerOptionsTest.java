package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.example.kv.CommandLine;
import dev.outrigger.example.kv.SidecarAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerOptionsTest {

    @Test
    void filesMayHaveAByteOrderMark(@TempDir Path directory) throws Exception {
        String pem = "-----BEGIN CERTIFICATE-----\r\n" + Base64.getMimeEncoder().encodeToString(anAuthorityOfTheJvm())
                + "\r\n-----END CERTIFICATE-----\r\n";
        Path token = Files.writeString(directory.resolve("token"), "\ufeffexample-token\r\n");
        Path authorities = Files.writeString(directory.resolve("ca.crt"), "\ufeff" + pem);

        PeerCredentials credentials = new PeerOptions(Optional.of(token), Optional.of(authorities))
                .toCredentials(SidecarAccess.parse(CommandLine.parse()));

        assertThat(credentials.token().orElseThrow().get().reveal()).isEqualTo("example-token");
        assertThat(credentials.tls()).isPresent();
    }

    private static byte[] anAuthorityOfTheJvm() throws Exception {
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init((KeyStore) null);
        return ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()[0].getEncoded();
    }
}
