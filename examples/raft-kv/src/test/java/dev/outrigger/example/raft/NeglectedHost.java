package dev.outrigger.example.raft;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.netty.Listener;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.Tls;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.Jdk;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * A host whose certificate has expired, whose metrics fail, and whose first shard is broken. Its last backup, made and proven ten days ago, can
 * be damaged.
 */
final class NeglectedHost implements AutoCloseable {

    private static final String PASSWORD = "for-tests";
    private static final Duration NEGLECTED_FOR = Duration.ofDays(10);

    private final Path backups;
    private final OpsSidecar sidecar;

    private NeglectedHost(Path backups, OpsSidecar sidecar) {
        this.backups = backups;
        this.sidecar = sidecar;
    }

    static NeglectedHost start(Path directory) throws IOException, GeneralSecurityException {
        Path tables = directory.resolve("tables");
        Path location = Files.createDirectories(directory.resolve("neglected-backups"));
        Files.writeString(Files.createDirectories(tables.resolve("orders")).resolve("file"), "data");
        DirectoryTables source = DirectoryTables.builder(tables, table -> {}, table -> {})
                .fingerprint(table -> Files.readString(table.resolve("file"))) // else a restore is not rehearsed
                .open();
        Backups backups = Backups.builder("neglected", "archive", "1.0", source, source, directory.resolve("ops"))
                .root("file://" + location)
                .clock(InstantSource.offset(InstantSource.system(), NEGLECTED_FOR.negated()))
                .open();
        List<ShardState> shards = List.of(
                ShardState.unreplicated(0, ShardStatus.UNAVAILABLE), ShardState.unreplicated(1, ShardStatus.HEALTHY));
        OpsSidecar sidecar = OpsSidecar.builder("neglected")
                .listen("127.0.0.1", 0)
                .tls(Tls.keyStore(expiredCertificate(directory), PASSWORD.toCharArray()))
                .listener(Listener.on("127.0.0.1", 0)) // plain HTTP for Prometheus
                .shards(ShardProvider.of(2, () -> shards))
                .metrics(() -> {
                    throw new IOException("the statistics are unreadable");
                })
                .install(backups)
                .start();
        return new NeglectedHost(location, sidecar);
    }

    /** Creates a certificate that expired two days ago. */
    private static KeyStore expiredCertificate(Path directory) throws IOException, GeneralSecurityException {
        Path file = directory.resolve("expired.p12");
        Jdk.generateKeyPair(file, PASSWORD, "-keyalg EC -dname CN=localhost -startdate -3d -validity 1");
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream content = Files.newInputStream(file)) {
            store.load(content, PASSWORD.toCharArray());
        }
        return store;
    }

    int port() {
        return ((InetSocketAddress) sidecar.addresses().get(1)).getPort();
    }

    String location() {
        return "file://" + backups;
    }

    /** Removes the files of all backups, but not their manifests. */
    void damageBackups() throws IOException {
        try (var files = Files.walk(backups)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".zst")).toList()) {
                Files.delete(file);
            }
        }
    }

    @Override
    public void close() {
        sidecar.close(Duration.ZERO);
    }
}
