package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.repository.ObjectStoreFactory;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStoreContract;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreProbe;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.testing.S3Proxy;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class S3StoreTest extends ObjectStoreContract {

    private static final ObjectName NAME = new ObjectName("b1-cluster-metadata.json");
    private static final byte[] HELLO = "hello".getBytes(UTF_8);
    private static final AtomicInteger LOCATION_COUNT = new AtomicInteger();
    private static final AtomicReference<S3Proxy> SERVER = new AtomicReference<>();
    private static final AtomicReference<S3Connection> CONNECTION = new AtomicReference<>();

    private final String prefix = "node/" + LOCATION_COUNT.incrementAndGet();

    @BeforeAll
    static void start() throws Exception {
        SERVER.set(S3Proxy.start());
        CONNECTION.set(S3ProxyClients.connect(
                S3ProxyClients.settings(SERVER.get().endpoint()).build()));
    }

    @AfterAll
    static void stop() throws Exception {
        CONNECTION.get().close();
        SERVER.get().close();
    }

    @Override
    protected ObjectStore open() {
        return at(prefix);
    }

    /** This server may return the length and ETag of one version with the content of another. The store detects this. */
    @Override
    protected byte[] contentWhileReplaced(ObjectName name) throws IOException {
        while (true) {
            try {
                return contentOf(name);
            } catch (EOFException e) {
                assertThat(e).hasMessageStartingWith("object: " + name);
            }
        }
    }

    private static ObjectStore at(String prefix) {
        return new S3Store(CONNECTION.get(), new S3Location(S3Proxy.BUCKET, prefix));
    }

    @Test
    void theChildrenOfALocationAreThePrefixesDirectlyBelowIt() throws IOException {
        for (String below : List.of("", "/a", "/b/c", "x")) {
            at(prefix + below).putIfAbsent(NAME, HELLO);
        }
        String location = "s3://" + S3Proxy.BUCKET + "/" + prefix;
        assertThat(open().children(10))
                .map(Object::toString)
                .containsExactlyInAnyOrder(location + "/a", location + "/b");
        assertThat(open().children(1)).hasSize(1);
    }

    @Test
    void theProbeDetectsThatTheServerVerifiesChecksums() throws Exception {
        assertThat(store().probe("node-1")).isEqualTo(new StoreCapabilities(true, true));
    }

    @Test
    void aProbeRemovesTheLeftoversOfAnEarlierProbeOfItsOwner() throws Exception {
        ObjectName left = new StoreProbe(store(), "node-1").newName();
        ObjectName anothers = new StoreProbe(store(), "node-2").newName();
        write(left, HELLO);
        write(anothers, HELLO);
        store().probe("node-1");
        assertThat(store().stat(left)).isEmpty();
        assertThat(store().stat(anothers)).isPresent();
        store().probe("node-2");
    }

    @Test
    void theServerConfirmsAWholeBatch() throws IOException {
        write(NAME, HELLO);

        assertThat(store().tryDelete(List.of(NAME, new ObjectName("missing")))).isEmpty();
        assertThat(store().stat(NAME)).isEmpty();
    }

    @Test
    void aPrefixEndsAtItsSlash() throws Exception {
        at(prefix + "b").putIfAbsent(NAME, HELLO);
        at(prefix + "/deeper").putIfAbsent(NAME, HELLO);
        try (ObjectSink open = at(prefix + "/deeper").create(NAME, MAX_BYTES)) {
            open.write(content(9 * 1024 * 1024));
            assertThat(store().stat(NAME)).isEmpty();
            assertNothingIsLeft();
        }
    }

    @Test
    void aWholeBucketIsALocationToo() throws Exception {
        ObjectStore bucket = at("");
        bucket.putIfAbsent(NAME, HELLO);
        assertThat(bucket.list("", "", 10)).extracting(StoredObject::name).containsExactly(NAME);
        bucket.delete(NAME);
    }

    @Test
    void credentialsAreRequestedForEachCall() throws Exception {
        AtomicReference<S3Credentials> current = new AtomicReference<>(S3Credentials.of("outrigger", "wrong"));
        try (S3Connection connection = S3ProxyClients.connect(S3Settings.builder()
                .endpoint(SERVER.get().endpoint())
                .credentials(current::get)
                .build())) {
            ObjectStore store = new S3Store(connection, new S3Location(S3Proxy.BUCKET, prefix));
            assertThatThrownBy(() -> store.putIfAbsent(NAME, HELLO))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("PutObject for s3://backups/" + prefix
                            + " with 403 SignatureDoesNotMatch: the secret key is wrong");
            assertThatThrownBy(() -> store.stat(NAME))
                    .hasMessageContaining("GetObject for s3://backups/" + prefix + " with 403 SignatureDoesNotMatch");
            current.set(S3ProxyClients.CREDENTIALS);
            store.putIfAbsent(NAME, HELLO);
        }
    }

    /** The exception of the host counted as one of the table. */
    @Test
    void credentialsThatTheHostCannotReadAreAFailureOfTheStore() throws Exception {
        try (S3Connection connection = S3ProxyClients.connect(S3Settings.builder()
                .endpoint(SERVER.get().endpoint())
                .credentials(() -> {
                    throw new IllegalStateException("/secret/place");
                })
                .build())) {
            ObjectStore store = new S3Store(connection, new S3Location(S3Proxy.BUCKET, prefix));
            assertThatThrownBy(() -> store.stat(NAME))
                    .isInstanceOf(StoreException.class)
                    .hasMessageStartingWith("There are no credentials for ")
                    .hasMessageContaining("The application has failed to supply its own S3 keys");
        }
    }

    @Test
    void aMissingBucketIsReportedAsMissing() {
        ObjectStore store = new S3Store(CONNECTION.get(), new S3Location("nobodys", "p"));
        String message =
                " 404 NoSuchBucket: the bucket does not exist. Create it, or correct the location or s3-endpoint.";
        assertThatThrownBy(() -> store.putIfAbsent(NAME, HELLO)).hasMessageEndingWith(message);
        assertThatThrownBy(() -> store.list("", "", 1)).hasMessageEndingWith(message);
        assertThatThrownBy(() -> store.probe("node-1")).isInstanceOf(IOException.class);
    }

    @Test
    void anUnreachableStoreIsReportedAsNotAnswering() {
        S3Settings nowhere = S3ProxyClients.settings(URI.create("http://127.0.0.1:1"))
                .attempts(1)
                .connectTimeout(Duration.ofSeconds(2))
                .build();
        try (S3Connection connection = S3ProxyClients.connect(nowhere)) {
            ObjectStore store = new S3Store(connection, new S3Location(S3Proxy.BUCKET, prefix));
            assertThatThrownBy(() -> store.stat(NAME))
                    .isInstanceOf(IOException.class)
                    .hasMessage("Cannot connect to http://127.0.0.1:1 for s3://backups/" + prefix
                            + ": the connection is refused. Check s3-endpoint, and that the store is running.");
        }
    }

    /** There were 16 connections. A resumed backup that read more shards at once never ended. */
    @Test
    void asManyShardsAsAHostCanConfigureAreReadAtOnce() throws Exception {
        store().putIfAbsent(NAME, HELLO);
        try (S3Connection connection =
                S3ProxyClients.connect(S3ProxyClients.settings(SERVER.get().endpoint())
                        .requestTimeout(Duration.ofSeconds(10))
                        .attempts(1)
                        .build())) {
            ObjectStore store = new S3Store(connection, new S3Location(S3Proxy.BUCKET, prefix));
            List<InputStream> shards = new ArrayList<>();
            for (int shard = 0; shard < 64; shard++) {
                shards.add(store.read(NAME).orElseThrow());
            }
            for (InputStream shard : shards) {
                assertThat(shard.readAllBytes()).isEqualTo(HELLO);
                shard.close();
            }
        }
    }

    @Test
    void storesShareAClientWithOneThreadThatEndsWithTheClient() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (ObjectStoreFactory stores = new ObjectStoreFactory(
                AllowedLocations.of(List.of(new S3Location(S3Proxy.BUCKET, ""))),
                S3ProxyClients.settings(SERVER.get().endpoint()).build(),
                Path.of("parts"),
                System::nanoTime)) {
            for (String place : List.of("x", "y")) {
                try (ObjectStore one = stores.open(new S3Location(S3Proxy.BUCKET, prefix + place))) {
                    one.putIfAbsent(NAME, HELLO);
                }
            }
            assertThat(clientThreads(before)).extracting(Thread::getName).containsExactly("outrigger-s3-timer");
            assertThat(clientThreads(before)).allMatch(Thread::isDaemon);
        }
        await().pollInSameThread().until(() -> clientThreads(before).isEmpty());
    }

    /** The server's threads run in this process, too. */
    private static List<Thread> clientThreads(Set<Thread> before) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .filter(thread -> !thread.getName().startsWith("qtp"))
                .toList();
    }
}
