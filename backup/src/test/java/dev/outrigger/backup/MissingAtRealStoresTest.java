package dev.outrigger.backup;

import static dev.outrigger.backup.MissingBackupTest.ACKNOWLEDGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.repository.ObjectStoreFactory;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.testing.S3Proxy;
import dev.outrigger.testing.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups vanish from a real directory and from a real bucket. */
class MissingAtRealStoresTest {

    @TempDir
    Path directory;

    @Test
    void aDiskThatIsNotMountedIsMissedUntilItIsBack() throws Exception {
        Path mountPoint = Files.createDirectory(directory.resolve("mnt"));
        Path disk = directory.resolve("disk");
        String root = Location.parse(mountPoint.toString()).toString();
        try (NodeAtRealStore at = new NodeAtRealStore(
                directory, root, builder -> builder.policy(BackupPolicy.at(root).keepLast(3)))) {
            Operator operator = new Operator(at.node, root);
            operator.backUp("monday");

            at.node.close();
            Files.move(mountPoint, disk);
            Files.createDirectory(mountPoint);
            at.node.start();
            assertThat(operator.upkeep()).startsWith("Backup monday is missing at " + root);

            operator.backUp("tuesday");
            assertThat(operator.upkeep()).startsWith("Backup monday is missing");

            // The disk now hides what was written into the mount point.
            TestFiles.remove(mountPoint);
            Files.move(disk, mountPoint);
            operator.run("/gc");
            assertThat(operator.upkeep())
                    .startsWith("Backup tuesday is missing")
                    .doesNotContain("monday");

            at.post("/acknowledgements", ACKNOWLEDGE);
            assertThat(operator.upkeep()).isEmpty();
        }
    }

    @Tag("integration")
    @Test
    void anEmptiedBucketIsMissedUntilTheBackupReturnsOrTheLossIsAcknowledged() throws Exception {
        Location root = Location.parse("s3://" + S3Proxy.BUCKET + "/kv");
        try (S3Proxy server = S3Proxy.start();
                ObjectStoreFactory stores = new ObjectStoreFactory(
                        AllowedLocations.of(List.of(root)),
                        settings(server),
                        directory.resolve("parts"),
                        System::nanoTime);
                ObjectStore bucket = stores.open(root);
                NodeAtRealStore at = new NodeAtRealStore(
                        directory,
                        root.toString(),
                        builder -> builder.s3(settings(server))
                                .policy(BackupPolicy.at(root.toString()).keepLast(1)))) {
            Operator operator = new Operator(at.node, root.toString());
            operator.backUp("sunday", "monday");
            assertThat(operator.upkeep()).isEmpty();

            Map<ObjectName, byte[]> files = MissingBackupTest.empty(bucket);
            at.node.restart();
            assertThat(operator.upkeep()).startsWith("Backup monday is missing at " + root);

            MissingBackupTest.putBack(bucket, files);
            operator.run("/gc");
            assertThat(operator.upkeep()).isEmpty();

            MissingBackupTest.empty(bucket);
            operator.backUp("tuesday");
            assertThat(operator.upkeep()).startsWith("Backup monday is missing");

            at.post("/acknowledgements", ACKNOWLEDGE);
            assertThat(operator.upkeep()).isEmpty();
        }
    }

    private static S3Settings settings(S3Proxy server) {
        return S3Settings.builder()
                .endpoint(server.endpoint())
                .region("us-east-1")
                .credentials(() -> S3Credentials.of(S3Proxy.ACCESS_KEY, S3Proxy.SECRET_KEY))
                .build();
    }
}
