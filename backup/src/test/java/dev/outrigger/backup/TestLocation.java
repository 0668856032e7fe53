package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.create.AttemptGuards;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.LocalTableWriter;
import dev.outrigger.backup.internal.operation.create.RestoreFence;
import dev.outrigger.backup.internal.operation.deletion.CleanupResult;
import dev.outrigger.backup.internal.operation.deletion.LocationCleanup;
import dev.outrigger.backup.internal.operation.deletion.LockOwnerState;
import dev.outrigger.backup.internal.operation.verify.BackupReader;
import dev.outrigger.backup.internal.repository.BackupCache;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.WriterIndex;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.testing.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

/** A location in memory, with a node that writes real backups to it. */
public final class TestLocation {

    public static final String LOCATION = "s3://bucket/backups";
    public static final String NODE = "node-1";
    public static final HostProduct PRODUCT = new HostProduct("kv-node", "1.2.3");
    public static final RuleName RULE = new RuleName("default");
    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static final int PAGE = 1_000;

    public final MemoryStore store;
    public final TestTables tables;
    private final ManifestSigner signer;
    private final EncryptionKeys encryption;
    private final BackupCache tombstones = new BackupCache(Duration.ZERO);
    private int backups;

    /** Makes later backups incremental, if it is set. */
    public PieceSettings pieces = PieceSettings.NONE;

    /** The lock records only slow tables as complete. */
    public boolean areTablesSlow = true;

    /** The time in the manifests of later backups, if it is set. */
    public Optional<Instant> requestedAt = Optional.empty();

    public TestLocation(Path directory) throws IOException {
        this(directory, ManifestSigner.NONE);
    }

    /** Creates a location for backups of two tables: {@code users} with two shards, and {@code empty} with one. */
    public TestLocation(Path directory, ManifestSigner signer) throws IOException {
        this(new MemoryStore(), new TestTables(directory), signer, EncryptionKeys.NONE);
        tables.put("users", Map.of("0/data/a", "alpha", "0/data/b", "beta", "1/data/c", "gamma"));
        tables.put("empty", Map.of("0/none", ""));
    }

    private TestLocation(MemoryStore store, TestTables tables, ManifestSigner signer, EncryptionKeys encryption) {
        this.encryption = encryption;
        this.store = store;
        this.tables = tables;
        this.signer = signer;
    }

    /** Returns the same location and tables with another key. */
    public TestLocation withKey(ManifestSigner other) {
        return new TestLocation(store, tables, other, encryption);
    }

    /** Returns the same location and tables with other keys of age. */
    public TestLocation withKeys(EncryptionKeys other) {
        return new TestLocation(store, tables, signer, other);
    }

    /** Makes a backup, one hour after the previous one. */
    public BackupOutcome backup(String id, String... names) throws Exception {
        return attempt(store, NODE, id, "token-" + backups, new RecordingControl(), AttemptGuards.NONE, names)
                .run();
    }

    /** Returns an attempt at a backup. Its job is {@code job-ID}, so all attempts at the same id belong to the same job. */
    public BackupAttempt attempt(MemoryStore through, String node, String id, String... names) {
        return attempt(through, node, id, new RecordingControl(), names);
    }

    public BackupAttempt attempt(MemoryStore through, String node, String id, JobControl control, String... names) {
        return attempt(through, node, id, "token-of-" + id, control, AttemptGuards.NONE, names);
    }

    /** Returns an attempt at all tables whose manifest gets a stamp. */
    public BackupAttempt stampedAttempt(MemoryStore through, String id, LineageStamp stamp) {
        AttemptGuards guards = new AttemptGuards(Optional.empty(), job -> false, Optional.of(stamp), RestoreFence.NONE);
        return attempt(through, NODE, id, "token-of-" + id, new RecordingControl(), guards);
    }

    /** Simulates a writer that dies after an operation, such as {@code COMMIT shard-0-users-b1.tar.zst}. */
    public void crashAfter(String operation, String node, String id, String... names) {
        MemoryStore dying = store.newClient();
        dying.setHook(new CrashAfterOperation(operation));
        assertThatThrownBy(() -> attempt(dying, node, id, names).run())
                .isInstanceOf(FaultInjector.SimulatedCrash.class);
    }

    private BackupAttempt attempt(
            MemoryStore through,
            String node,
            String id,
            String token,
            JobControl control,
            AttemptGuards guards,
            String... names) {
        BackupContext writer = context(node, Throttle.NONE, 1);
        BackupRequest request = new BackupRequest(
                new BackupId(id),
                Location.parse(LOCATION),
                Stream.of(names).map(TableName::new).toList(),
                token,
                requestedAt.orElse(START.plusSeconds(3_600L * backups++)),
                Optional.of(RULE),
                BackupRequest.Requester.OPERATOR);
        return new BackupAttempt(
                writer,
                new LocalTableWriter(),
                request,
                repository(through),
                new StoreCapabilities(true, true),
                "job-" + id,
                control,
                guards);
    }

    public BackupContext context() {
        return context(Throttle.NONE);
    }

    /** Returns the repository at this location, through one of its stores. */
    public BackupRepository repository(MemoryStore through) {
        return new BackupRepository(Location.parse(LOCATION), through, signer, encryption);
    }

    public BackupContext context(Throttle throttle) {
        return context(NODE, throttle, 2);
    }

    public BackupContext context(String node, Throttle throttle, int parallelShards) {
        return new BackupContext(
                node,
                new WriterName(node),
                "boot-1",
                PRODUCT,
                tables,
                throttle,
                parallelShards,
                Compression.DEFAULT,
                () -> START,
                areTablesSlow ? ManualTicker.slowTables() : new ManualTicker(Duration.ZERO),
                Seeds.newRandom(),
                pieces,
                AdminApi::withoutPrefix,
                new KnownFiles(),
                BackupOwnership.OF_ALL);
    }

    /** Collects garbage, while some jobs are running. */
    public CleanupResult cleanUp(String... running) throws IOException {
        return locationCleanup(store, running).run(Optional.empty(), List.of(), SweepReadPolicy.ALWAYS);
    }

    /** Also removes an unfinished backup, as an operator can request it. */
    public CleanupResult giveUp(BackupId unfinished, String... running) throws IOException {
        return locationCleanup(store, running).run(Optional.of(unfinished), List.of(), SweepReadPolicy.ALWAYS);
    }

    public LocationCleanup locationCleanup(MemoryStore through, String... running) {
        return new LocationCleanup(
                context(), repository(through).knowing(tombstones), jobs(running), new RecordingControl());
    }

    public LocationCleanup dryCollection() {
        return new LocationCleanup(
                context(), repository(store).dryRun().knowing(tombstones), jobs(), new RecordingControl());
    }

    /** Returns a store that does not return an object, though it exists, until somebody replaces it. */
    public MemoryStore refusingToRead(String object) {
        AtomicBoolean replaced = new AtomicBoolean();
        MemoryStore refusing = store.newClient();
        refusing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (name.equals(object) && operation == MemoryStore.Operation.READ && !replaced.get()) {
                    throw MemoryStore.refusal("permission denied");
                }
            }

            @Override
            public void after(MemoryStore.Operation operation, String name) {
                if (name.equals(object) && operation == MemoryStore.Operation.REPLACE) {
                    replaced.set(true);
                }
            }
        });
        return refusing;
    }

    /** Knows some running jobs. All others have ended. */
    public static Function<String, LockOwnerState> jobs(String... running) {
        return job -> Set.of(running).contains(job) ? LockOwnerState.RUNNING : LockOwnerState.ENDED;
    }

    public VerificationResult verify(String id) throws Exception {
        return new BackupReader(context(), repository(store.newClient()), new RecordingControl()).run(new BackupId(id));
    }

    public BackupCatalog catalog() {
        return new BackupCatalog(context(), Optional.empty(), repository(store));
    }

    public List<String> listedIds() throws Exception {
        return catalog().list(1_000, Optional.empty()).backups().stream()
                .map(entry -> entry.id().value())
                .toList();
    }

    /**
     * Returns all stored objects, except entries of the {@link WriterIndex}, which outlive their backups. Two results are equal only if
     * nothing was written between them.
     */
    public List<StoredObject> allObjects() throws IOException {
        return store.newClient().list("", "", PAGE).stream()
                .filter(object -> WriterIndexEntry.parse(object.name()).isEmpty())
                .toList();
    }

    public List<String> names() throws IOException {
        return allObjects().stream().map(object -> object.name().value()).toList();
    }

    public int unfinished() throws IOException {
        return store.newClient().removeUnfinished("", true);
    }

    public byte[] content(String name) throws IOException {
        Optional<InputStream> found = store.newClient().read(new ObjectName(name));
        try (InputStream in = found.orElseThrow()) {
            return in.readAllBytes();
        }
    }

    public void write(String name, byte[] content) throws IOException {
        store.newClient().replace(new ObjectName(name), content);
    }

    /** Returns the text of the manifest. */
    public String manifest(String id) throws IOException {
        return new String(content(manifestName(id)), UTF_8);
    }

    public static String manifestName(String id) {
        return new BackupNames(new BackupId(id)).manifest().value();
    }

    public static String lockName(String id) {
        return new BackupNames(new BackupId(id)).lock().value();
    }

    /** Ends the process after an operation. */
    private static final class CrashAfterOperation implements MemoryStore.Hook {

        private final String last;
        private volatile FaultInjector faults = FaultInjector.none();

        CrashAfterOperation(String last) {
            this.last = last;
        }

        @Override
        public void before(MemoryStore.Operation operation, String name) throws IOException {
            faults.before(operation, name);
        }

        @Override
        public void after(MemoryStore.Operation operation, String name) throws IOException {
            faults.after(operation, name);
            if ((operation + " " + PlainNames.of(name)).equals(last)) {
                faults = FaultInjector.crashAfter(0);
            }
        }
    }
}
