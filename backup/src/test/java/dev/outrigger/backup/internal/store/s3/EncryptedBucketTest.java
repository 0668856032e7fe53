package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestKey;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ShardDownload;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.s3.FaultyProxy.Fault;
import dev.outrigger.backup.internal.store.s3.FaultyProxy.RequestType;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.testing.S3Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EncryptedBucketTest {

    @TempDir
    Path directory;

    @Test
    void aDownloadThatBreaksOffContinuesBelowTheDecryption() throws Exception {
        byte[] noise = new byte[5 << 20];
        new Random(1).nextBytes(noise);
        String content = Base64.getEncoder().encodeToString(noise);
        TestLocation written = new TestLocation(directory.resolve("data"))
                .withKeys(EncryptionKeys.of(TestKey.ONLINE.recipients(), Identities.NONE));
        written.tables.put("large", Map.of("0/noise", content));
        ManifestTable table = written.backup("b1", "large").tables().get(0);
        ManifestShard shard = table.shards().get(0);
        S3Location location = new S3Location(S3Proxy.BUCKET, "encrypted");
        Path restored = Files.createDirectory(directory.resolve("restored"));

        try (S3Proxy server = S3Proxy.start();
                FaultyProxy proxy = FaultyProxy.inFrontOf(server.port());
                S3Connection connection = S3ProxyClients.connect(
                        S3ProxyClients.settings(proxy.endpoint()).build())) {
            S3Store store = new S3Store(connection, location);
            store.putIfAbsent(
                    shard.file().name(), written.content(shard.file().name().value()));
            proxy.plan((type, nth) -> type == RequestType.GET ? Fault.REPLY_BROKEN : Fault.NONE);
            BackupRepository repository = new BackupRepository(
                    location,
                    store,
                    ManifestSigner.NONE,
                    EncryptionKeys.of(Recipients.NONE, TestKey.ONLINE.identities()));

            new ShardDownload(repository, Throttle.NONE, JobControl.NONE)
                    .fetch(table.name(), shard, ArchiveDestination.directory(restored));

            assertThat(proxy.requestCount(RequestType.GET)).isGreaterThan(4);
        }
        assertThat(Files.readString(restored.resolve("noise")).equals(content)).isTrue();
    }
}
