package dev.outrigger.backup.store.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.ObjectStoreContract;
import dev.outrigger.backup.store.S3Location;
import dev.outrigger.backup.store.StoreCapabilities;
import dev.outrigger.backup.store.StoreCaveat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract of stores against a real SeaweedFS, with and without versions and Object Lock. */
@Tag("slow")
@Tag("soak")
final class SeaweedFsStoreTest {

    private static final AtomicReference<SeaweedFs> SERVER = new AtomicReference<>();

    private SeaweedFsStoreTest() {}

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        SERVER.set(new SeaweedFs(directory));
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(SERVER.get()).ifPresent(SeaweedFs::close);
    }

    abstract static class InBucket extends ObjectStoreContract {

        private final S3Location location;
        private final List<StoreCaveat> caveats;

        InBucket(String bucket, List<StoreCaveat> caveats) {
            this.location = new S3Location(bucket, UUID.randomUUID().toString());
            this.caveats = caveats;
        }

        @Override
        protected ObjectStore open() {
            return new S3Store(SERVER.get().connection, location);
        }

        @Test
        void theProbeFindsWhatTheBucketDoes() throws IOException {
            assertThat(store().probe("node-1")).isEqualTo(new StoreCapabilities(true, true));
            assertThat(store().caveats()).isEqualTo(caveats);
        }
    }

    @Nested
    class WithoutVersions extends InBucket {

        WithoutVersions() {
            super("plain", List.of());
        }
    }

    @Nested
    class WithVersions extends InBucket {

        WithVersions() {
            super("versions", List.of(StoreCaveat.KEEPS_VERSIONS));
        }
    }

    @Nested
    class WithObjectLock extends InBucket {

        WithObjectLock() {
            super("locked", List.of(StoreCaveat.KEEPS_VERSIONS));
        }
    }
}
