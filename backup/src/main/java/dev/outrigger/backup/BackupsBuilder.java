package dev.outrigger.backup;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.archive.tar.Compression;
import dev.outrigger.backup.internal.archive.tar.ZstdNativeLibrary;
import dev.outrigger.backup.internal.cluster.ClusterMember;
import dev.outrigger.backup.internal.cluster.Membership;
import dev.outrigger.backup.internal.cluster.PeerClient;
import dev.outrigger.backup.internal.cluster.PeerHttpClient;
import dev.outrigger.backup.internal.encryption.Recipients;
import dev.outrigger.backup.internal.manifest.Product;
import dev.outrigger.backup.internal.manifest.SigningKey;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.node.JobStores;
import dev.outrigger.backup.internal.node.SingleNode;
import dev.outrigger.backup.internal.node.Topology;
import dev.outrigger.backup.internal.repository.Repositories;
import dev.outrigger.backup.internal.retention.BackupPolicies;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.backup.store.Location;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.task.TaskHandler;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Configures {@link Backups}. Each method validates its arguments at once. Nothing is opened before {@link #open()}.
 *
 * <p>Used by one thread.
 */
public final class BackupsBuilder {

    /** The same rule as for the node id of a sidecar. */
    private static final Pattern NODE_ID = Pattern.compile("[!-~]{1,128}");

    /** More threads than cores compete for the CPU and its caches. */
    private static final int MAX_DEFAULT_PARALLEL_SHARDS = 4;

    private static final int MAX_PARALLEL_SHARDS = 64;
    private static final int MAX_COMPRESSION_LEVEL = 19;

    final String nodeId;
    final Product product;
    final BackupSource source;
    final RestoreTarget target;
    final Path stateDirectory;
    Optional<WriterName> writer = Optional.empty();
    final List<Location> roots = new ArrayList<>();
    final Map<String, HostTask> hostTasks = new LinkedHashMap<>();
    BackupPolicies policies = new BackupPolicies(List.of());
    private final List<Location> onlyRead = new ArrayList<>();
    private S3Settings s3 = S3Settings.builder().build();
    private final List<OperatorS3Settings> operatorS3 = new ArrayList<>();
    Optional<PlanStore> plans = Optional.empty();
    Optional<ShardPlacement> placement = Optional.empty();
    private PeerAccess peers = PeerAccess.of(PeerCredentials.none());
    private Optional<PeerClient> peerClient = Optional.empty();
    private Duration pollInterval = Duration.ofMillis(500);
    TaskOptions taskOptions = TaskOptions.defaults();
    Optional<Repositories.StoreOpener> opener = Optional.empty();
    final BackupKeys keys = new BackupKeys();
    private boolean unconditionalAllowed;
    Throttle throttle = Throttle.NONE;
    int parallelShards =
            Math.min(MAX_DEFAULT_PARALLEL_SHARDS, Runtime.getRuntime().availableProcessors());
    Compression compression = Compression.DEFAULT.withWorkers(2);
    boolean startedByHost;
    InstantSource clock = InstantSource.system();
    LongSupplier nanoTime = System::nanoTime;

    BackupsBuilder(String nodeId, Product product, BackupSource source, RestoreTarget target, Path state) {
        if (!NODE_ID.matcher(nodeId).matches()) {
            throw new IllegalArgumentException(
                    "node id: '" + nodeId + "' (expected: 1 to 128 visible ASCII characters)");
        }
        this.nodeId = nodeId;
        this.product = requireNonNull(product, "product");
        this.source = requireNonNull(source, "source");
        this.target = requireNonNull(target, "target");
        this.stateDirectory = requireNonNull(state, "state");
    }

    /**
     * Allows backups at a location and below it. At least one root is required.
     *
     * @param location an existing directory as an absolute path or a {@code file:} URL, such as {@code path.toUri().toString()}, or
     *     {@code s3://bucket/prefix}
     * @throws IllegalArgumentException if it is malformed
     */
    public BackupsBuilder root(String location) {
        roots.add(Location.parse(location));
        return this;
    }

    /**
     * Declares that this node writes no backups at a location and below it, for example since it restores those of another system. The check
     * {@code backup-locations} then only reads there. This neither allows the location nor forbids a request.
     */
    public BackupsBuilder onlyRead(String location) {
        onlyRead.add(Location.parse(location));
        return this;
    }

    boolean isOnlyRead(Location location) {
        return onlyRead.stream().anyMatch(declared -> declared.contains(location));
    }

    /** Applies settings from outside the code. Each replaces what was set before; a later {@link #s3} keeps those that it does not set itself. */
    public BackupsBuilder settings(Settings settings) {
        settings.ifListed(Setting.BACKUP_ROOTS, locations -> replace(roots, locations));
        settings.ifListed(Setting.BACKUP_ONLY_READ, locations -> replace(onlyRead, locations));
        settings.ifSet(Setting.ALLOW_UNCONDITIONAL_STORE, word -> unconditionalAllowed = OperatorS3Settings.flag(word));
        OperatorS3Settings operator = new OperatorS3Settings(settings);
        s3 = operator.replace(s3);
        operatorS3.add(0, operator);
        return this;
    }

    private static void replace(List<Location> locations, List<String> texts) {
        locations.clear();
        texts.forEach(text -> locations.add(Location.parse(text)));
    }

    /**
     * Sets how to connect to an object store. Default: Amazon S3, with the region and credentials that the AWS SDK finds in the
     * environment.
     */
    public BackupsBuilder s3(S3Settings settings) {
        s3 = requireNonNull(settings, "settings");
        unconditionalAllowed |= settings.unconditionalAllowed();
        operatorS3.forEach(operator -> s3 = operator.complete(s3));
        return this;
    }

    /**
     * Signs every backup with a key, and restores only backups that are signed with it. Default: no signatures.
     *
     * @param secret at least 16 bytes; copied
     * @throws IllegalArgumentException if it is shorter
     */
    public BackupsBuilder signingKey(byte[] secret) {
        keys.signingKey = Optional.of(SigningKey.of(secret));
        return this;
    }

    /** Also accepts backups that are signed with another key, so that the {@link #signingKey} can change. May be called for several keys. */
    public BackupsBuilder acceptSigningKey(byte[] secret) {
        keys.alsoAccepted.add(SigningKey.of(secret));
        return this;
    }

    /** Also restores unsigned backups. Useful for some time after a {@link #signingKey} was introduced. Has no effect without one. */
    public BackupsBuilder acceptUnsigned() {
        keys.unsignedAccepted = true;
        return this;
    }

    /**
     * Encrypts new backups on this node, so that each of these keys opens them. Needs a {@link #signingKey}, and the library jagged. Replaces
     * the recipients of an earlier call. Default: no encryption.
     *
     * @param recipients 1 to 16 public keys {@code age1…}; each may also be the text of a file with such keys
     * @throws IllegalArgumentException if there are none, or one is malformed
     */
    public BackupsBuilder encryptTo(String... recipients) {
        keys.recipients = Recipients.parse(recipients);
        return this;
    }

    /**
     * Sets the private keys that open encrypted backups. Default: none; the node cannot restore or rehearse those.
     *
     * @param keyFile returns the text of a file of {@code age-keygen}, or of several. Called by {@link #open()}, and by any thread for jobs
     *     and for lists of encrypted backups, which wait for it. If it throws, the node has no key for now
     */
    public BackupsBuilder decryptWith(Supplier<SecretValue> keyFile) {
        keys.keyFile = Optional.of(requireNonNull(keyFile, "keyFile"));
        return this;
    }

    /**
     * Accepts stores without conditional writes. Each write first asks whether its name is free, so two backups that use the same id at
     * the same time may overwrite each other unnoticed. Default: such stores are rejected.
     */
    public BackupsBuilder allowUnconditionalStore() {
        unconditionalAllowed = true;
        return this;
    }

    /** Returns the settings of S3 with the switch for stores without conditional writes, whichever builder has got it. */
    S3Settings s3InUse() {
        return s3.toBuilder().allowUnconditionalStore(unconditionalAllowed).build();
    }

    /** Limits the speed of backups and restores. Default: no limit. */
    public BackupsBuilder throttle(Throttle newThrottle) {
        throttle = requireNonNull(newThrottle, "throttle");
        return this;
    }

    /**
     * Sets how many shards are compressed or read at the same time. Each uses a thread and about 10 MiB of memory. One more may wait for the
     * disk or the store. More shards than cores are useful if an object store responds slowly. Default: the number of cores, at most 4.
     *
     * @throws IllegalArgumentException if the count is not between 1 and 64
     */
    public BackupsBuilder parallelShards(int count) {
        if (count < 1 || count > MAX_PARALLEL_SHARDS) {
            throw new IllegalArgumentException(
                    "parallel shards: " + count + " (expected: 1 to " + MAX_PARALLEL_SHARDS + ")");
        }
        parallelShards = count;
        return this;
    }

    /**
     * Sets the compression level of archives. Default: 3.
     *
     * @param level of zstd, 1 to 19
     * @throws IllegalArgumentException if the level is not between 1 and 19
     */
    public BackupsBuilder compressionLevel(int level) {
        if (level < 1 || level > MAX_COMPRESSION_LEVEL) {
            throw new IllegalArgumentException(
                    "compression level: " + level + " (expected: 1 to " + MAX_COMPRESSION_LEVEL + ")");
        }
        compression = new Compression(level, compression.workers());
        return this;
    }

    /**
     * Names the writer of backups. Retention rules delete only backups of their own writer, so two nodes or clusters that share a location
     * need different names. The name must stay the same after a restart; backups under an earlier name stay until an operator deletes
     * them. Default: the node id. A {@linkplain #cluster cluster} needs a name of its own, the same on all members.
     *
     * @param name at most 96 bytes, of which other characters than letters, digits, {@code . _ -} count three times
     * @throws IllegalArgumentException if the name is empty or too long
     */
    public BackupsBuilder writer(String name) {
        writer = Optional.of(new WriterName(name));
        return this;
    }

    WriterName writer() {
        return writer.orElseGet(() -> new WriterName(nodeId));
    }

    /**
     * Schedules backups, verifications and deletions at one location. Default: nothing is scheduled.
     *
     * @throws IllegalArgumentException if the location has a policy, or its retention rule is malformed or depends on a clock alone
     */
    public BackupsBuilder policy(BackupPolicy policy) {
        List<BackupPolicy> more = new ArrayList<>(policies.policies());
        more.add(requireNonNull(policy, "policy"));
        policies = new BackupPolicies(more);
        return this;
    }

    /** Sets the store for the plans of restores, for instance one that a cluster shares. Default: files below the state directory. */
    public BackupsBuilder plans(PlanStore store) {
        plans = Optional.of(requireNonNull(store, "plans"));
        return this;
    }

    /**
     * Makes this node a member of a cluster. All members take part in a backup or restore, whichever member receives the request. Requires
     * {@link #plans(PlanStore) plans} that all members share, and locations that all members can access, and a {@linkplain #writer(String)
     * writer}. All members must have the same writer, product, roots, signing key, recipients and policies. Default: the node is on its own.
     *
     * @param newPlacement tells which members have which shards
     * @param newPeers how to connect to other members
     */
    public BackupsBuilder cluster(ShardPlacement newPlacement, PeerAccess newPeers) {
        placement = Optional.of(requireNonNull(newPlacement, "placement"));
        peers = requireNonNull(newPeers, "peers");
        return this;
    }

    /** Chooses between a node on its own and a member of a cluster. */
    Topology.Factory topology() {
        if (placement.isEmpty()) {
            return (services, latest) -> new SingleNode(services);
        }
        PeerClient client = peerClient.orElseGet(() -> new PeerHttpClient(peers));
        return new ClusterMember.Factory(new Membership(placement.get(), peers, client, pollInterval, steadyClock()));
    }

    /** Returns a clock that nobody can set: leases, deadlines and backoffs depend on it. */
    private InstantSource steadyClock() {
        LongSupplier nanos = nanoTime;
        Instant start = clock.instant();
        long startNanos = nanos.getAsLong();
        return () -> start.plusNanos(nanos.getAsLong() - startNanos);
    }

    /**
     * Adds a task type of the host to the queue that also runs backups. {@link Backups#enqueue} starts tasks of this type.
     *
     * @throws IllegalArgumentException if the type is malformed or in use
     */
    public BackupsBuilder task(String type, TaskOptions options, TaskHandler handler) {
        HostTask task = new HostTask(requireNonNull(options, "options"), requireNonNull(handler, "handler"));
        String name = TaskRequest.of(type, "").type(); // validates the type
        if (HostTask.RESERVED_TYPES.contains(name) || hostTasks.putIfAbsent(name, task) != null) {
            throw new IllegalArgumentException("task type: '" + type + "' (expected: one that is not in use)");
        }
        return this;
    }

    /**
     * Sets how long a job waits in all for a location that does not answer, 0 or more. Meanwhile it holds no thread, and tries
     * again at least every five minutes. Default: one day.
     */
    public BackupsBuilder maxWait(Duration newMaxWait) {
        taskOptions = taskOptions.maxWait(newMaxWait);
        return this;
    }

    /**
     * Lets the host start the work with {@link Backups#start()}. Useful for a host that opens its tables after the sidecar. Until then,
     * requests for backups and restores get a 503 response. Default: work starts with the sidecar.
     */
    public BackupsBuilder startedByHost() {
        startedByHost = true;
        return this;
    }

    /** Replaces how stores are opened, for tests. */
    BackupsBuilder opener(Repositories.StoreOpener newOpener) {
        opener = Optional.of(newOpener);
        return this;
    }

    /** Replaces how other members are called and how often they are polled, for tests. */
    BackupsBuilder peerClient(PeerClient newPeerClient, Duration newPollInterval) {
        peerClient = Optional.of(newPeerClient);
        pollInterval = newPollInterval;
        return this;
    }

    /** Replaces the monotonic clock, by which jobs wait, for tests. */
    BackupsBuilder nanoTime(LongSupplier newNanoTime) {
        nanoTime = newNanoTime;
        return this;
    }

    /** Sets the clock. Default: the system clock. */
    public BackupsBuilder clock(InstantSource newClock) {
        clock = requireNonNull(newClock, "clock");
        return this;
    }

    /**
     * Sets how to reach S3.
     *
     * @deprecated use {@link #s3(S3Settings)}
     */
    @Deprecated
    public BackupsBuilder s3(dev.outrigger.backup.location.S3Settings settings) {
        return s3(settings.toSpi());
    }

    /**
     * Adds a policy.
     *
     * @deprecated use {@link #policy}
     */
    @Deprecated
    public BackupsBuilder keep(KeepRule rule) {
        return policy(rule.policy);
    }

    /**
     * Makes this node a member of a cluster. Its {@link #writer(String) writer} is the name of the product, unless one is set.
     *
     * @deprecated use {@link #cluster(ShardPlacement, PeerAccess)}
     */
    @Deprecated
    public BackupsBuilder cluster(ShardPlacement newPlacement, dev.outrigger.backup.peer.PeerAccess newPeers) {
        writer = writer.or(() -> Optional.of(new WriterName(product.name())));
        return cluster(newPlacement, newPeers.toSpi());
    }

    /**
     * Opens the records of earlier jobs. Starts no thread; the sidecar does that.
     *
     * @throws IllegalArgumentException if there is no root, a root is a directory bucket, a policy does not fit the roots, the node is
     *     in a cluster without shared plans or without a writer, or a key is malformed or missing
     * @throws IOException if the state directory is not accessible, or another process uses it
     * @throws dev.outrigger.ops.UnsupportedLibraryException if a library is missing or too old, or that of zstd cannot be loaded
     */
    public Backups open() throws IOException {
        RequiredLibraries.check(roots, keys.needJagged());
        BackupsValidation.check(this);
        OwnDirectories.reserve(this);
        JobStores jobStores = JobStores.open(stateDirectory, plans, clock.instant());
        try {
            ZstdNativeLibrary.load(stateDirectory);
            return new Backups(this, jobStores);
        } catch (RuntimeException | Error e) {
            jobStores.close();
            throw e;
        }
    }
}
