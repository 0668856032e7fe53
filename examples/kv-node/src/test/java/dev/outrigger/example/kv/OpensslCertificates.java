package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.Jdk;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** Creates certificates with openssl, as PEM files in a directory: {@code ca}, and those that it has signed. */
final class OpensslCertificates {

    private final String openssl = Programs.path("openssl");
    private final Path directory;

    OpensslCertificates(Path directory) {
        this.directory = directory;
        request("ca", "/CN=ca", List.of());
        renewServer();
        certificate("prometheus", "/CN=prometheus", "extendedKeyUsage=clientAuth");
    }

    String program() {
        return openssl;
    }

    Path certificate(String name) {
        return directory.resolve(name + ".crt");
    }

    Path key(String name) {
        return directory.resolve(name + ".key");
    }

    /** Replaces the certificate of the server and its key. */
    void renewServer() {
        certificate("server", "/CN=localhost", "subjectAltName=DNS:localhost,IP:127.0.0.1");
    }

    /** Replaces the certificate of the server by one that expired two days ago. Only keytool can create one. */
    void expireServer() throws IOException {
        Path store = directory.resolve("server.p12");
        Jdk.generateKeyPair(store, "for-tests", "-keyalg RSA -dname CN=localhost -startdate -3d -validity 1");
        Path both = directory.resolve("server.pem");
        run(openssl, "pkcs12 -nodes -passin pass:for-tests -out " + both + " -in", store.toString());
        Files.copy(both, key("server"), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(both, certificate("server"), StandardCopyOption.REPLACE_EXISTING);
    }

    private static void run(String program, String options, String file) {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(options.split(" ")));
        command.add(file);
        Running.Outcome outcome = Running.toEnd(command, "");
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }

    private void certificate(String name, String subject, String extension) {
        request(
                name,
                subject,
                List.of("-CA", certificate("ca").toString(), "-CAkey", key("ca").toString(), "-addext", extension));
    }

    private void request(String name, String subject, List<String> more) {
        List<String> command = new ArrayList<>(List.of(
                openssl,
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-days",
                "2",
                "-subj",
                subject,
                "-keyout",
                key(name).toString(),
                "-out",
                certificate(name).toString()));
        command.addAll(more);
        Running.Outcome outcome = Running.toEnd(command, "");
        assertThat(outcome.code()).as(outcome.output()).isZero();
    }
}
