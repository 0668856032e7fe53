package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStoreContract;
import dev.outrigger.backup.internal.store.RequestRepeater;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.internal.store.s3.FaultyProxy.Fault;
import dev.outrigger.backup.internal.store.s3.FaultyProxy.RequestType;
import dev.outrigger.testing.S3Proxy;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever fault occurs, a write either succeeds with a complete object, or fails and leaves nothing. */
@Tag("slow")
class S3FaultTest {

    private static final ObjectName NAME = new ObjectName("shard-0-users-b1.tar.zst");
    private static final byte[] SMALL = "one manifest".getBytes(UTF_8);
    private static final byte[] LARGE = ObjectStoreContract.content(9 * 1024 * 1024);
    private static final List<Fault> STALLS = List.of(Fault.STALLED, Fault.REPLY_STALLED);
    private static final AtomicInteger LOCATION_COUNT = new AtomicInteger();
    private static final AtomicReference<S3Proxy> SERVER = new AtomicReference<>();

    private final S3Location location = new S3Location(S3Proxy.BUCKET, "faults/" + LOCATION_COUNT.incrementAndGet());

    private FaultyProxy proxy;
    private S3Connection straight;
    private S3Connection faulty;
    private ObjectStore direct;
    private ObjectStore store;

    @BeforeAll
    static void startServer() throws Exception {
        SERVER.set(S3Proxy.start());
    }

    @AfterAll
    static void stopServer() throws Exception {
        SERVER.get().close();
    }

    private final AtomicBoolean isDown = new AtomicBoolean();

    /** Ends the faults after the first failure, and repeats that request. */
    private final RequestRepeater repeater = new RequestRepeater() {
        @Override
        public <T> T send(String kind, Request<T> request) throws IOException {
            try {
                return request.send(false);
            } catch (StoreException e) {
                assertThat(e.isWorthRepeating()).isTrue();
                isDown.set(false);
                return request.send(true);
            }
        }
    };

    @BeforeEach
    void start() throws Exception {
        proxy = FaultyProxy.inFrontOf(SERVER.get().port());
        straight = S3ProxyClients.connect(
                S3ProxyClients.settings(SERVER.get().endpoint()).build());
        direct = new S3Store(straight, location);
        attempts(5);
    }

    /** Opens the store behind the proxy, with a timeout that a slow machine does not reach. */
    private void attempts(int attempts) {
        open(attempts, Duration.ofSeconds(30));
    }

    /** Shortens the timeout only if the test has to wait for it. The number of attempts leaves room for further timeouts. */
    private void reopenFor(Fault fault, int attempts, Duration timeoutOfAStall) {
        faulty.close();
        if (STALLS.contains(fault)) {
            open(attempts, timeoutOfAStall);
        } else {
            attempts(attempts);
        }
    }

    private void open(int attempts, Duration timeout) {
        faulty = S3ProxyClients.connect(S3ProxyClients.settings(proxy.endpoint())
                .requestTimeout(timeout)
                .attempts(attempts)
                .build());
        store = new S3Store(faulty, location);
    }

    @AfterEach
    void stop() {
        faulty.close();
        straight.close();
        proxy.close();
    }

    static Stream<Arguments> faultsOfSmallWrites() {
        return Stream.of(Fault.values())
                .filter(fault -> fault.ordinal() <= Fault.DUPLICATED.ordinal() && fault != Fault.REPLY_SHORTENED)
                .map(Arguments::of);
    }

    /** All faults except those that only take long. */
    static Stream<Arguments> lastingFaultsOfLargeWrites() {
        return faultsOfLargeWrites()
                .filter(each -> each.get()[0] == RequestType.COMPLETE || !STALLS.contains(each.get()[1]));
    }

    static Stream<Arguments> faultsOfLargeWrites() {
        return Stream.of(RequestType.CREATE, RequestType.PART, RequestType.HEAD, RequestType.COMPLETE)
                .flatMap(step -> faultsOfSmallWrites().map(fault -> Arguments.of(step, fault.get()[0])))
                .filter(each -> !(each.get()[0] == RequestType.HEAD && each.get()[1] == Fault.REPLY_CUT));
    }

    @ParameterizedTest
    @EnumSource(names = {"PUT", "CREATE", "PART", "COMPLETE"})
    void aSinkRepeatsARequestWhoseReplyWasLostAtTheStartOfAnOutage(RequestType lost) throws Exception {
        faulty.close();
        attempts(1);
        byte[] content = lost == RequestType.PUT ? SMALL : LARGE;
        proxy.plan((step, nth) -> {
            if (step == lost && nth == 1) {
                isDown.set(true);
                return Fault.REPLY_RESET;
            }
            return isDown.get() ? Fault.RESET : Fault.NONE;
        });

        try (ObjectSink sink = store.create(NAME, content.length, repeater)) {
            sink.write(content);
            StoredObject written = sink.commit();
            assertThat(direct.stat(NAME)).contains(written);
        }
        assertThat(contentOf(NAME)).isEqualTo(content);
        assertThat(direct.unfinished()).isEmpty();
    }

    @Test
    void aDownloadContinuesAtItsByteAfterAnOutage() throws Exception {
        direct.replace(NAME, LARGE);
        faulty.close();
        attempts(1);
        proxy.plan((step, nth) ->
                step != RequestType.GET || nth > 3 ? Fault.NONE : nth == 1 ? Fault.REPLY_BROKEN : Fault.UNAVAILABLE);
        Location at = Location.parse("s3://bucket/any");
        BackupRepository repository = new BackupRepository(at, store, ManifestSigner.NONE, EncryptionKeys.NONE)
                .retrying(new OutageTracker(new ManualTicker(Duration.ZERO), OutageTracker.MAX_DURATION)
                        .retries(JobControl.NONE));

        try (InputStream in = repository
                .read(new BackupFile(NAME, LARGE.length, new Sha256("0".repeat(64)), Recipients.NONE))
                .orElseThrow()) {
            assertThat(in.readAllBytes()).isEqualTo(LARGE);
        }
        assertThat(proxy.requestCount(RequestType.GET)).isEqualTo(4);
    }

    @ParameterizedTest
    @MethodSource("faultsOfSmallWrites")
    void aSmallWriteOutlivesOneFault(Fault fault) throws Exception {
        reopenFor(fault, 5, Duration.ofSeconds(1));
        proxy.plan((step, nth) -> step == RequestType.PUT && nth == 1 ? fault : Fault.NONE);
        StoredObject written = store.putIfAbsent(NAME, SMALL);
        assertThat(direct.stat(NAME)).contains(written);
        assertThat(contentOf(NAME)).isEqualTo(SMALL);
    }

    @ParameterizedTest
    @MethodSource("faultsOfSmallWrites")
    void aSmallWriteIsWholeOrNotThereUnderALastingFault(Fault fault) throws Exception {
        reopenFor(fault, 2, Duration.ofSeconds(1));
        proxy.plan((step, nth) -> step == RequestType.PUT ? fault : Fault.NONE);
        wholeOrNotThere(SMALL, () -> store.putIfAbsent(NAME, SMALL));
    }

    @ParameterizedTest
    @MethodSource("faultsOfLargeWrites")
    void aLargeWriteOutlivesOneFault(RequestType at, Fault fault) throws Exception {
        reopenFor(fault, 5, Duration.ofSeconds(4)); // On a busy machine, a part takes more than a second.
        proxy.plan((step, nth) -> step == at && nth == 1 ? fault : Fault.NONE);
        StoredObject written = write(store, LARGE);
        assertThat(direct.stat(NAME)).contains(written);
        assertThat(contentOf(NAME)).isEqualTo(LARGE);
    }

    @ParameterizedTest
    @MethodSource("lastingFaultsOfLargeWrites")
    void aLargeWriteIsWholeOrNotThereUnderALastingFault(RequestType at, Fault fault) throws Exception {
        reopenFor(fault, 2, Duration.ofSeconds(1));
        proxy.plan((step, nth) -> step == at ? fault : Fault.NONE);
        wholeOrNotThere(LARGE, () -> write(store, LARGE));
    }

    @Test
    void anUploadThatWasStartedTwiceLeavesNoDuplicate() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.CREATE && nth == 1 ? Fault.REPLY_RESET : Fault.NONE);
        write(store, LARGE);
        assertThat(proxy.requestCount(RequestType.CREATE)).isGreaterThanOrEqualTo(2);
        assertThat(direct.removeUnfinished("", true)).isZero();
    }

    @Test
    void anOwnFirstAttemptIsNotMistakenForAnotherWriter() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.PUT && nth == 1 ? Fault.REPLY_UNAVAILABLE : Fault.NONE);
        store.putIfAbsent(NAME, SMALL);
        assertThat(proxy.requestCount(RequestType.PUT)).isGreaterThanOrEqualTo(2);
        assertThat(proxy.requestCount(RequestType.HEAD)).isGreaterThanOrEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"NONE", "REPLY_RESET", "REPLY_UNAVAILABLE", "DUPLICATED"})
    void equalContentOfSomebodyElseIsNotTakenForOurs(Fault fault) throws Exception {
        direct.putIfAbsent(NAME, SMALL);
        proxy.plan((step, nth) -> step == RequestType.PUT ? fault : Fault.NONE);
        assertThatThrownBy(() -> store.putIfAbsent(NAME, SMALL)).isInstanceOf(ObjectExistsException.class);
    }

    @Test
    void aConflictIsRetried() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.PUT && nth <= 2 ? Fault.CONFLICT : Fault.NONE);
        store.putIfAbsent(NAME, SMALL);
        assertThat(proxy.requestCount(RequestType.PUT)).isGreaterThanOrEqualTo(3);
    }

    @Test
    void aConflictAtTheCompletionNeedsANewUpload() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.COMPLETE && nth == 1 ? Fault.CONFLICT : Fault.NONE);
        assertThatThrownBy(() -> write(store, LARGE))
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.WAIT));
        assertThat(direct.removeUnfinished("", true)).isZero();

        write(store, LARGE);
        assertThat(proxy.requestCount(RequestType.COMPLETE)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"REPLY_RESET", "REPLY_UNAVAILABLE", "DUPLICATED"})
    void ofManyWhoTakeANameOneWinsThoughNoReplyTells(Fault fault) throws Exception {
        proxy.plan((step, nth) -> step == RequestType.PUT ? fault : Fault.NONE);
        int threads = 6;
        CyclicBarrier start = new CyclicBarrier(threads);
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Future<StoredObject>> outcomes = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                byte[] content = ("writer " + i).getBytes(UTF_8);
                outcomes.add(executor.submit(() -> {
                    start.await();
                    return store.putIfAbsent(NAME, content);
                }));
            }
            List<String> winners = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                if (succeeded(outcomes.get(i))) {
                    winners.add("writer " + i);
                }
            }
            assertThat(winners).containsExactly(new String(contentOf(NAME), UTF_8));
        } finally {
            executor.shutdownNow();
        }
    }

    @Test
    void anAbortWithoutEffectIsDetectedAndRetried() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.ABORT && nth == 1 ? Fault.IGNORED : Fault.NONE);
        try (ObjectSink sink = store.create(NAME, ObjectStoreContract.MAX_BYTES)) {
            sink.write(LARGE);
        }
        assertThat(proxy.requestCount(RequestType.ABORT)).isGreaterThanOrEqualTo(2);
        assertThat(direct.removeUnfinished("", true)).isZero();
    }

    @Test
    void anUploadThatCannotBeAbortedIsReported() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.ABORT ? Fault.IGNORED : Fault.NONE);
        ObjectSink sink = store.create(NAME, ObjectStoreContract.MAX_BYTES);
        sink.write(LARGE);
        assertThatThrownBy(sink::close)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("still has parts of the upload");
        assertThat(direct.removeUnfinished("shard-0", false)).isEqualTo(1);
    }

    @Test
    void anInterruptedThreadAbortsItsUploadAndStaysInterrupted() throws Exception {
        try (ObjectSink sink = store.create(NAME, ObjectStoreContract.MAX_BYTES)) {
            sink.write(LARGE);
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted()).isTrue();
        assertThat(direct.removeUnfinished("", true)).isZero();
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"REPLY_CUT", "REPLY_SHORTENED"})
    void aReplyThatIsTooShortFailsTheReader(Fault fault) throws Exception {
        direct.putIfAbsent(NAME, LARGE);
        proxy.plan((step, nth) -> step == RequestType.GET ? fault : Fault.NONE);
        assertThatThrownBy(() -> {
                    try (InputStream in = store.read(NAME).orElseThrow()) {
                        in.readAllBytes();
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Test
    void aStallingServerCausesATimeout() throws Exception {
        reopenFor(Fault.STALLED, 5, Duration.ofSeconds(1));
        proxy.plan((step, nth) -> Fault.STALLED);
        assertThatThrownBy(() -> store.list("", "", 1))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("ListObjectsV2 for " + location + " has failed at " + proxy.endpoint()
                        + ": there was no answer in time.");
    }

    @Test
    void aStoreWithoutConditionsIsRefusedUnlessTheHostAcceptsIt() throws Exception {
        proxy.plan((step, nth) -> Fault.NOT_IMPLEMENTED);
        assertThatThrownBy(() -> store.putIfAbsent(NAME, SMALL))
                .isInstanceOf(ConditionalPutUnsupportedException.class)
                .hasMessageContaining(
                        "with 501 NotImplemented: it has no conditional writes. Use a store that honours If-None-Match");
        assertThat(store.probe("node-1")).isEqualTo(new StoreCapabilities(false, true));
        try (S3Connection accepted = S3ProxyClients.connect(S3ProxyClients.settings(proxy.endpoint())
                .allowUnconditionalStore()
                .build())) {
            ObjectStore anyway = new S3Store(accepted, location);
            anyway.putIfAbsent(NAME, SMALL);
            assertThatThrownBy(() -> anyway.putIfAbsent(NAME, SMALL)).isInstanceOf(ObjectExistsException.class);
            assertThat(anyway.probe("node-1").conditionalPut()).isFalse();
        }
    }

    @Test
    void theNameIsCheckedFirstIfOnlyCompletionsSupportNoCondition() throws Exception {
        proxy.plan((step, nth) -> step == RequestType.COMPLETE ? Fault.NOT_IMPLEMENTED : Fault.NONE);
        write(store, LARGE);
        assertThatThrownBy(() -> write(store, LARGE)).isInstanceOf(ObjectExistsException.class);
        assertThat(direct.removeUnfinished("", true)).isZero();
    }

    private static StoredObject write(ObjectStore store, byte[] content) throws IOException {
        try (ObjectSink sink = store.create(NAME, ObjectStoreContract.MAX_BYTES)) {
            sink.write(content);
            return sink.commit();
        }
    }

    @FunctionalInterface
    private interface Writing {

        StoredObject write() throws IOException;
    }

    private void wholeOrNotThere(byte[] content, Writing writing) throws IOException {
        Optional<StoredObject> written = written(writing);
        assertThat(direct.stat(NAME)).isEqualTo(written);
        if (written.isPresent()) {
            assertThat(contentOf(NAME)).isEqualTo(content);
        }
        direct.removeUnfinished("shard-0-users-b1", false);
        assertThat(direct.removeUnfinished("", true)).isZero();
        assertThat(direct.list("", "", 10)).hasSize(written.isPresent() ? 1 : 0);
    }

    private static Optional<StoredObject> written(Writing writing) {
        try {
            return Optional.of(writing.write());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private byte[] contentOf(ObjectName name) throws IOException {
        try (InputStream in = direct.read(name).orElseThrow()) {
            return in.readAllBytes();
        }
    }

    private static boolean succeeded(Future<StoredObject> outcome) throws InterruptedException {
        try {
            outcome.get();
            return true;
        } catch (ExecutionException e) {
            assertThat(e).hasCauseInstanceOf(ObjectExistsException.class);
            return false;
        }
    }
}
