import dev.outrigger.netty.Listener;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.Tls;
import java.nio.file.Path;

class NodeWithCertificates {

    static OpsSidecar start(Path files, String address, int port, int probePort) {
        Tls tls = Tls.pem(files.resolve("certificate.pem"), files.resolve("key.pem"));
        return OpsSidecar.builder("node-1")
                .listen(address, port)
                .tls(tls.trustClients(files.resolve("authority.pem")).requireClientCertificate())
                .insecureWrites() // Whoever has a certificate, or reaches the socket, may write.
                .listener(Listener.on(address, probePort).probesOnly())
                .listener(Listener.onUnixSocket(files.resolve("ops.sock")))
                .start();
    }
}
