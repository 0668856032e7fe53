import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.Tls;
import java.nio.file.Path;

public class SecureNode {

    public static void main(String[] args) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(start(Path.of("."), 8443)::close));
        Thread.currentThread().join();
    }

    static OpsSidecar start(Path files, int port) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port) // 0.0.0.0 for clients on other machines
                .auth(BearerAuth.fromFile(files.resolve("tokens")))
                .tls(Tls.pem(files.resolve("certificate.pem"), files.resolve("key.pem")))
                .start();
    }
}
