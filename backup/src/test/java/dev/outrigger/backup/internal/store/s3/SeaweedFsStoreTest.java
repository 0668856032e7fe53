package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStoreContract;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreCaveat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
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

        @Test
        void theServerConfirmsAWholeBatch() throws IOException {
            List<ObjectName> names = List.of(new ObjectName("a&b~1"), new ObjectName("c"));
            for (ObjectName name : names) {
                store().replace(name, new byte[1]);
            }

            assertThat(store().tryDelete(names)).isEmpty();
            assertThat(store().list("", "", 1_000)).isEmpty();
        }

        /** With versions, the name {@code n-0998} comes on the second page, after those that begin with it. */
        @Test
        void aListingOfSeveralPagesHasEachNameOnceAndInOrder() throws IOException {
            List<String> names = new ArrayList<>(List.of("n-0998-a", "n-0998-b", "n-0998-c", "n-0998.age"));
            IntStream.range(0, 1_010).forEach(number -> names.add(String.format(Locale.ROOT, "n-%04d", number)));
            names.sort(null);
            for (String name : names) {
                store().replace(new ObjectName(name), new byte[0]);
            }
            store().pieces().replace(new ObjectName("piece"), new byte[0]);

            for (String prefix : List.of("", "n-")) {
                List<String> listed = new ArrayList<>();
                store().forEach(prefix, object -> listed.add(object.name().value()));
                assertThat(listed).as("with the prefix '%s'", prefix).isEqualTo(names);
            }
            assertThat(store().caveats()).doesNotContain(StoreCaveat.LISTS_UNSORTED);

            store().forEach("n-", object -> store().delete(object.name()));
            assertThat(store().list("", "", 1_000)).isEmpty();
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
