package dev.outrigger.backup.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.internal.repository.ObjectStores;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.store.file.DirectoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObjectStoresTest {

    @TempDir
    private Path root;

    @Test
    void onlyLocationsUnderARootAreOpened() throws IOException {
        FileLocation allowed = new FileLocation(root.toRealPath().toString());
        try (ObjectStores stores = stores(allowed)) {
            assertThat(stores.open(Location.parse(allowed + "/a"))).isInstanceOf(DirectoryStore.class);
            assertThatThrownBy(() -> stores.open(Location.parse("file:///etc")))
                    .isInstanceOf(LocationNotAllowedException.class);
            assertThatThrownBy(() -> stores.open(Location.parse("s3://backups/a")))
                    .isInstanceOf(LocationNotAllowedException.class);
        }
    }

    @Test
    void nothingIsOpenedAfterTheClose() {
        S3Location allowed = new S3Location("backups", "a");
        ObjectStores stores = stores(allowed);
        stores.close();
        stores.close();
        assertThatThrownBy(() -> stores.open(allowed)).hasMessage("stores: closed (expected: open)");
    }

    /** The request got 500, and so did the list of all locations. */
    @Test
    void withoutARegionTheReasonSaysWhatIsMissing() {
        assumeTrue(System.getenv("AWS_REGION") == null, "this machine has a region");
        S3Location allowed = new S3Location("backups", "a");
        System.setProperty("aws.configFile", root.resolve("none").toString());
        try (ObjectStores stores = stores(allowed)) {
            assertThatThrownBy(() -> stores.open(allowed))
                    .isInstanceOf(StoreException.class)
                    .extracting(e -> ((StoreException) e).reason())
                    .isEqualTo("no region (expected: one in the settings, or where the AWS SDK looks for it)");
        } finally {
            System.clearProperty("aws.configFile");
        }
    }

    private ObjectStores stores(Location allowed) {
        return new ObjectStores(
                AllowedLocations.of(List.of(allowed)), S3Settings.builder().build(), root.resolve("parts"));
    }
}
