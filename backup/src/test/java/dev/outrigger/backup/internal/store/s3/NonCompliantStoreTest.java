package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.ChangedObjectException;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStoreContract;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.internal.store.s3.FaultyProxy.Fault;
import dev.outrigger.backup.internal.store.s3.FaultyProxy.RequestType;
import dev.outrigger.testing.S3Proxy;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Servers that report success for what they do not do. Some servers in use behave like this. */
@Tag("integration")
class NonCompliantStoreTest {

    private static final ObjectName NAME = new ObjectName("shard-0-users-b1.tar.zst");
    private static final byte[] HELLO = "hello".getBytes(UTF_8);
    private static final byte[] LARGE = ObjectStoreContract.content(9 * 1024 * 1024);

    private S3Proxy server;
    private FaultyProxy proxy;
    private S3Connection connection;
    private ObjectStore store;

    @BeforeEach
    void start() throws Exception {
        server = S3Proxy.startWithoutAuthentication();
        proxy = FaultyProxy.inFrontOf(server.port());
        connection =
                S3ProxyClients.connect(S3ProxyClients.settings(proxy.endpoint()).build());
        store = new S3Store(connection, new S3Location(S3Proxy.BUCKET, "p"));
    }

    @AfterEach
    void stop() throws Exception {
        connection.close();
        proxy.close();
        server.close();
    }

    @Test
    void theProbeDetectsIgnoredConditions() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.PUT ? Fault.UNCONDITIONAL : Fault.NONE);
        assertThat(store.probe("node-1")).isEqualTo(new StoreCapabilities(false, true));
        assertThat(store.list("", "", 10)).isEmpty();
    }

    @Test
    void theProbeDetectsIgnoredChecksums() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.PUT ? Fault.UNCHECKED : Fault.NONE);
        assertThat(store.probe("node-1")).isEqualTo(new StoreCapabilities(true, false));
        assertThat(store.list("", "", 10)).isEmpty();
    }

    @Test
    void nothingIsReplacedIfTheServerIgnoresTheConditionOfACompletion() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.COMPLETE ? Fault.UNCONDITIONAL : Fault.NONE);
        store.putIfAbsent(NAME, HELLO);
        assertThatThrownBy(() -> {
                    try (ObjectSink sink = store.create(NAME, ObjectStoreContract.MAX_BYTES)) {
                        sink.write(LARGE);
                        sink.commit();
                    }
                })
                .isInstanceOf(ObjectExistsException.class);
        try (InputStream in = store.read(NAME).orElseThrow()) {
            assertThat(in.readAllBytes()).isEqualTo(HELLO);
        }
        assertThat(store.removeUnfinished("", true)).isZero();
    }

    @Test
    void aReplyWithoutAnETagIsCompletedFromTheMetadataOfTheObject() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.HEAD ? Fault.NONE : Fault.NO_ETAG);
        StoredObject small = store.putIfAbsent(new ObjectName("small"), HELLO);
        assertThat(store.stat(small.name())).contains(small);
        StoredObject replaced = store.replace(small.name(), LARGE);
        assertThat(store.stat(small.name())).contains(replaced);
        proxy.plan((step, nth) -> step == RequestType.COMPLETE ? Fault.NO_ETAG : Fault.NONE);
        try (ObjectSink sink = store.create(NAME, ObjectStoreContract.MAX_BYTES)) {
            sink.write(LARGE);
            assertThat(store.stat(NAME)).isEmpty();
            assertThat(Optional.of(sink.commit())).isEqualTo(store.stat(NAME));
        }
    }

    @Test
    void onlyTheTemporaryFileOfAnUploadMayBeListedWithoutAnETag() throws Exception {
        store.putIfAbsent(new ObjectName("a.index-4bd97f54-0a91-424e-b4ef-282c356502dd"), HELLO);
        store.putIfAbsent(new ObjectName("b.index"), HELLO);
        assertThat(store.list("a", "", 10)).hasSize(1);

        proxy.plan((step, nth) -> Fault.NO_ETAG);

        assertThat(store.list("a", "", 10)).isEmpty();
        assertThatThrownBy(() -> store.list("b", "", 10)).hasMessageContaining("has sent no ETag for b.index");
    }

    @Test
    void aReadContinuesWhereItWasCut() throws Exception {
        store.putIfAbsent(NAME, LARGE);
        proxy.plan((step, nth) -> step == RequestType.GET ? Fault.REPLY_BROKEN : Fault.NONE);
        assertThat(contentOfLarge()).isEqualTo(LARGE);
        assertThat(proxy.requestCount(RequestType.GET)).isBetween(9, 11);
    }

    @Test
    void aReadContinuesAtAServerThatSendsTheWholeObjectAgain() throws Exception {
        store.putIfAbsent(NAME, LARGE);
        proxy.plan((step, nth) -> switch (step == RequestType.GET ? nth : 0) {
            case 1 -> Fault.REPLY_BROKEN;
            case 2 -> Fault.RANGE_IGNORED;
            default -> Fault.NONE;
        });
        assertThat(contentOfLarge()).isEqualTo(LARGE);
        assertThat(proxy.requestCount(RequestType.GET)).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"NONE", "RANGE_IGNORED"})
    void aReadDoesNotContinueWithAnotherObject(Fault next) throws Exception {
        store.putIfAbsent(NAME, LARGE);
        proxy.plan((step, nth) -> step != RequestType.GET ? Fault.NONE : nth == 1 ? Fault.REPLY_BROKEN : next);
        try (InputStream in = store.read(NAME).orElseThrow()) {
            assertThat(in.readNBytes(1000)).isEqualTo(Arrays.copyOf(LARGE, 1000));
            store.replace(NAME, ObjectStoreContract.content(LARGE.length + 1));
            assertThatThrownBy(in::readAllBytes)
                    .isInstanceOf(ChangedObjectException.class)
                    .hasMessageStartingWith("The file " + NAME + " was replaced or deleted while it was read.");
        }
    }

    private byte[] contentOfLarge() throws IOException {
        try (InputStream in = store.read(NAME).orElseThrow()) {
            return in.readAllBytes();
        }
    }

    @Test
    void theRegionOfABucketElsewhereIsNamed() {
        proxy.plan((step, nth) -> Fault.OTHER_REGION);
        String reason = "the region is wrong. Set s3-region to eu-west-3.";
        assertThatThrownBy(() -> store.putIfAbsent(NAME, HELLO))
                .hasMessageEndingWith("PutObject for s3://backups/p with 301 PermanentRedirect: " + reason);
        assertThatThrownBy(() -> store.stat(NAME)).hasMessageEndingWith(reason);
    }

    @Test
    void theProbeDetectsIgnoredWrites() {
        proxy.plan((step, nth) -> step == RequestType.PUT ? Fault.IGNORED : Fault.NONE);
        assertThatThrownBy(() -> store.probe("node-1")).hasMessageContaining("as it was just written");
    }

    private List<String> listFive(Fault fault) throws Exception {
        for (String name : List.of("a", "b", "c", "d", "e")) {
            store.putIfAbsent(new ObjectName(name), HELLO);
        }
        proxy.plan((step, nth) -> step == RequestType.LIST ? fault : Fault.NONE);
        return store.list("", "", 10).stream()
                .map(object -> object.name().value())
                .toList();
    }

    @Test
    void aListingThatIsCutWithoutATokenContinuesAfterItsLastName() throws Exception {
        assertThat(listFive(Fault.LIST_WITHOUT_TOKEN)).containsExactly("a", "b", "c", "d", "e");
        assertThat(proxy.requestCount(RequestType.LIST)).isEqualTo(3);
    }

    @Test
    void aListingThatIsCutAndCannotBeContinuedFails() {
        assertThatThrownBy(() -> listFive(Fault.LIST_REPEATED))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("has cut a listing (ListObjectsV2), and its next page brings nothing new.");
    }

    @Test
    void aListOfUploadsThatCannotBeContinuedFails() {
        proxy.plan((step, nth) -> step == RequestType.LIST_UPLOADS ? Fault.UPLOADS_CUT : Fault.NONE);
        assertThatThrownBy(() -> store.removeUnfinished("", true))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(
                        "has cut the list of open uploads (ListMultipartUploads), and does not name its next page.");
    }
}
