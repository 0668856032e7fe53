import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.secrets.KeystorePassword;
import dev.outrigger.secrets.SecretKey;
import dev.outrigger.secrets.SecretValue;
import java.nio.file.Path;
import java.util.Optional;

class NodeWithSecrets {

    static Keystore open(Path files) {
        return Keystore.builder(files.resolve("secrets.keystore"), KeystorePassword.fromFile(files.resolve("keystore.password")))
                .environment("db.password") // may also come from DB_PASSWORD
                .open();
    }

    static OpsSidecar start(Path files, int port, Keystore secrets) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .auth(BearerAuth.fromFile(files.resolve("operator.token")))
                .secrets(secrets)
                .start();
    }

    static Optional<String> databasePassword(Keystore secrets) {
        return secrets.value(new SecretKey("db.password")).map(SecretValue::reveal);
    }
}
