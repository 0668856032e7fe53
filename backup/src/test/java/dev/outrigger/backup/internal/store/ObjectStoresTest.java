package dev.outrigger.backup.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.repository.ObjectStoreFactory;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import dev.outrigger.backup.internal.store.s3.S3Store;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObjectStoresTest {

    @TempDir
    private Path root;

    @Test
    void onlyLocationsUnderARootAreOpened() throws IOException {
        FileLocation allowed = (FileLocation) Location.parse(root.toRealPath().toString());
        try (ObjectStoreFactory stores = stores(allowed)) {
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
        ObjectStoreFactory stores = stores(allowed);
        stores.close();
        stores.close();
        assertThatThrownBy(() -> stores.open(allowed))
                .hasMessage("The node is shutting down. Try again after its restart.");
    }

    @Test
    void aLocationBelowAFileIsRefused() throws Exception {
        Path file = Files.createFile(root.resolve("file"));
        try (ObjectStoreFactory stores = stores(Location.parse(root.toString()))) {
            assertThatThrownBy(() -> stores.open(Location.parse(file + "/below")))
                    .isInstanceOfSatisfying(StoreException.class, e -> {
                        assertThat(e.kind()).isEqualTo(StoreException.Kind.REFUSED);
                        assertThat(e.describe()).contains("a file is where a directory must be");
                    });
        }
    }

    /** The request got 500, and so did the list of all locations. */
    @Test
    void aBucketOpensWithoutARegion() throws Exception {
        S3Location allowed = new S3Location("backups", "a");
        try (ObjectStoreFactory stores = stores(allowed)) {
            assertThat(stores.open(allowed)).isInstanceOf(S3Store.class);
        }
    }

    private ObjectStoreFactory stores(Location allowed) {
        return new ObjectStoreFactory(
                AllowedLocations.of(List.of(allowed)),
                S3Settings.builder().build(),
                root.resolve("parts"),
                System::nanoTime);
    }
}
