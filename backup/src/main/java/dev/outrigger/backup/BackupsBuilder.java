package dev.outrigger.backup;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.archive.tar.ZstdNativeLibrary;
import dev.outrigger.backup.internal.format.encryption.KeyFile;
import dev.outrigger.backup.internal.format.encryption.ParsedRecipients;
import dev.outrigger.backup.internal.format.encryption.ReloadingIdentities;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.node.JobStateStores;
import dev.outrigger.backup.internal.node.SingleNodeTopology;
import dev.outrigger.backup.internal.node.Topology;
import dev.outrigger.backup.internal.node.cluster.ClusterContext;
import dev.outrigger.backup.internal.node.cluster.ClusterTopology;
import dev.outrigger.backup.internal.node.cluster.PeerClient;
import dev.outrigger.backup.internal.node.cluster.PeerHttpClient;
import dev.outrigger.backup.internal.node.cluster.ShardTask;
import dev.outrigger.backup.internal.operation.replacement.RestoreWait;
import dev.outrigger.backup.internal.operation.replacement.ToolRestoreMarkers;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.internal.text.TypedValues;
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
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Configures and opens {@link Backups}. {@link Backups#builder} creates one.
 *
 * <p>A {@link #root} is required, from the code or from the {@linkplain #settings operator's settings}. Every other
 * setting has a default. With the defaults, the node makes a backup only on request, neither signs nor encrypts it, and
 * keeps it until an operator deletes it.
 *
 * <p>Each method checks its own arguments at once. {@link #open()} checks whether the settings fit together, and
 * nothing is opened before that. No argument may be {@code null}. A builder is not thread-safe.
 */
public final class BackupsBuilder {

    /** The same rule as for the node id of a sidecar. */
    private static final Pattern NODE_ID = Pattern.compile("[!-~]{1,128}");

    /** More threads than cores compete for the CPU and its caches. */
    static final int MAX_DEFAULT_PARALLEL_SHARDS = 4;

    private static final int MAX_PARALLEL_SHARDS = 64;
    private static final int MAX_COMPRESSION_LEVEL = 19;

    final String nodeId;
    final HostProduct product;
    final BackupSource source;
    final RestoreTarget target;
    final Path stateDirectory;
    private Optional<WriterName> hostWriter = Optional.empty();
    private Optional<WriterName> operatorWriter = Optional.empty();
    final List<Location> roots = new ArrayList<>();
    final Map<String, HostTaskType> hostTasks = new LinkedHashMap<>();
    ConfiguredPolicies policies = new ConfiguredPolicies(List.of());
    final OperatorPolicy operatorPolicy = new OperatorPolicy();
    final List<Location> onlyRead = new ArrayList<>();
    private S3Settings s3 = S3Settings.builder().build();
    private final List<OperatorS3Settings> operatorS3 = new ArrayList<>();
    Optional<PlanStore> plans = Optional.empty();
    Optional<ShardPlacement> placement = Optional.empty();
    private PeerAccess peers = PeerAccess.of(PeerCredentials.none());
    private Optional<PeerClient> peerClient = Optional.empty();
    private Duration pollInterval = Duration.ofMillis(500);
    TaskOptions taskOptions = TaskOptions.defaults();
    Optional<RepositoryFactory.StoreOpener> opener = Optional.empty();
    final KeySources keySources = new KeySources();
    BackupKeys keys = BackupKeys.NONE; // until open() has read them
    private boolean unconditionalAllowed;
    Throttle throttle = Throttle.NONE;
    OptionalLong bytesPerSecond = OptionalLong.empty();
    /** Only {@code parallelShards(1)} lowers this limit. Even a single core can send requests in parallel. */
    int maxParallelRequests = Integer.MAX_VALUE;

    int parallelShards =
            Math.min(MAX_DEFAULT_PARALLEL_SHARDS, Runtime.getRuntime().availableProcessors());
    Compression compression = Compression.DEFAULT.withWorkers(2);
    boolean startedByHost;
    RestoreWait.Mode waitForRestore = RestoreWait.Mode.DEFAULT;
    boolean startedEmpty;
    InstantSource clock = InstantSource.system();
    LongSupplier nanoTime = System::nanoTime;
    int embeddedBytes = ManifestCodec.MAX_EMBEDDED_BYTES;
    Duration retryFor = OutageTracker.MAX_DURATION;

    BackupsBuilder(String nodeId, HostProduct product, BackupSource source, RestoreTarget target, Path state) {
        if (!NODE_ID.matcher(nodeId).matches()) {
            throw new InvalidValueException("node id: '" + nodeId + "'", "1 to 128 visible ASCII characters");
        }
        this.nodeId = nodeId;
        this.product = requireNonNull(product, "product");
        this.source = requireNonNull(source, "source");
        this.target = requireNonNull(target, "target");
        this.stateDirectory = requireNonNull(state, "state");
    }

    /**
     * Allows backups at a location and below it. Requests for any other location are refused, so that a client cannot
     * make the node read or write elsewhere. Each call adds a root. There is no default: {@link #open()} throws an
     * {@link IllegalArgumentException} if there is no root.
     *
     * <p>In a directory, a symbolic link must lead to a place inside a root. Backup files get the mode 0600, and
     * directories 0700. In a setgid directory that its group can read, files get 0640, and subdirectories inherit the
     * permissions of the group. The umask or a default ACL can restrict these modes.
     *
     * @param location an existing directory, as an absolute path or as a {@code file:} URL such as
     *     {@code path.toUri().toString()}; or {@code s3://bucket/prefix}
     * @throws IllegalArgumentException if the location is malformed
     */
    public BackupsBuilder root(String location) {
        roots.add(Location.parse(location));
        return this;
    }

    /**
     * Declares that this node writes no backups at a location and below it, for example because it only restores the
     * backups of another system. The check {@code backup-locations} then only reads there, and does not fail for lack
     * of the permission to write. Each call adds a location.
     *
     * <p>Default: the check also tries to write.
     *
     * <p>This method neither allows the location, which {@link #root} does, nor forbids a request that writes there.
     * {@link #open()} throws an {@link IllegalArgumentException} if a {@link #policy} schedules backups there.
     *
     * @param location written as for {@link #root}
     * @throws IllegalArgumentException if the location is malformed
     */
    public BackupsBuilder onlyRead(String location) {
        onlyRead.add(Location.parse(location));
        return this;
    }

    List<Location> writableRoots() {
        return roots.stream().filter(root -> !isOnlyRead(root)).toList();
    }

    boolean isOnlyRead(Location location) {
        return onlyRead.stream().anyMatch(declared -> declared.contains(location));
    }

    /**
     * Applies settings from a map, a file or the environment, so that an operator can change roots, object store,
     * writer, policy, limits and keys without a new build of the host.
     *
     * <p>Default: no such settings are read.
     *
     * <p>The settings of the writer, the policy and keys apply at {@link #open()}, whatever the order of the calls.
     * They change the {@link #policy} of the host, or create a policy if there is none. If the host has several
     * policies, {@link #open()} throws an {@link IllegalArgumentException} for any setting of the policy other than
     * {@code backup-paused}.
     *
     * <p>Each other setting replaces what the host has set before this call, so call this method last to let the
     * operator win. A later {@link #s3(S3Settings)} keeps those of the operator's values that it does not set itself.
     * Settings of the sidecar are ignored here.
     *
     * <p>If the sidecar was given a setting of backups whose value is not in effect, the check {@code backup-settings}
     * fails. The node then makes no unencrypted backup if the setting names recipients, and runs no scheduled job if it
     * asks for a pause. While the writer, the pause, a {@code keep} value or the time zone differs, retention deletes
     * nothing.
     *
     * @throws IllegalArgumentException if a value is blank or not valid, or if the result has both a KMS key and the
     *     encryption {@code AES256}
     */
    public BackupsBuilder settings(Settings settings) {
        settings.ifListed(Setting.BACKUP_ROOTS, locations -> replace(roots, locations));
        settings.ifListed(Setting.BACKUP_ONLY_READ, locations -> replace(onlyRead, locations));
        settings.ifSet(Setting.ALLOW_UNCONDITIONAL_STORE, word -> unconditionalAllowed = TypedValues.flag(word));
        settings.ifSet(Setting.BACKUP_ALLOW_CLEAR, word -> keySources.clearAllowed = TypedValues.flag(word));
        settings.ifSet(
                Setting.BACKUP_WAIT_FOR_RESTORE, word -> waitForRestore = RestoreWait.Mode.of(TypedValues.flag(word)));
        settings.ifSet(Setting.BACKUP_BYTES_PER_SECOND, text -> bytesPerSecond = OperatorRateLimit.parse(text));
        settings.ifSet(Setting.BACKUP_PARALLEL_SHARDS, text -> parallelShards(Integer.parseInt(text.strip())));
        settings.ifSet(Setting.BACKUP_WRITER, text -> operatorWriter = Optional.of(OperatorWriter.parse(text)));
        keySources.add(settings);
        OperatorS3Settings operator = new OperatorS3Settings(settings);
        s3 = operator.replace(s3);
        operatorS3.add(0, operator);
        operatorPolicy.read(settings);
        return this;
    }

    private static void replace(List<Location> locations, List<String> texts) {
        locations.clear();
        texts.forEach(text -> locations.add(Location.parse(text)));
    }

    /**
     * Sets how to connect to the object store of all {@code s3://} locations. It is needed for a store other than
     * Amazon S3, and for credentials that the host manages itself.
     *
     * <p>Default: Amazon S3, with the region and the credentials that the AWS SDK finds in the environment.
     *
     * @throws IllegalArgumentException if these settings and earlier {@linkplain #settings settings of the operator}
     *     together have both a KMS key and the encryption {@code AES256}
     */
    public BackupsBuilder s3(S3Settings settings) {
        s3 = requireNonNull(settings, "settings");
        unconditionalAllowed |= settings.unconditionalAllowed();
        operatorS3.forEach(operator -> s3 = operator.complete(s3));
        return this;
    }

    /**
     * Signs every new backup with a key, and restores only backups that are signed with it. Somebody who can write to
     * the location, but does not have the key, then cannot make the node restore forged data. Keep a copy of the key
     * outside the node, since a replacement node needs it.
     *
     * <p>Default: backups are not signed.
     *
     * @param secret at least 16 bytes. They are copied, so the caller may clear the array
     * @throws IllegalArgumentException if the secret is shorter
     */
    public BackupsBuilder signingKey(byte[] secret) {
        keySources.signingKey = Optional.of(KeySources.given(SigningKey.of(secret)));
        return this;
    }

    /**
     * Takes the {@link #signingKey} from a file or pipe. Every byte is part of the key, even a final line break.
     * Operators set it with {@code backup-signing-key-file}.
     *
     * <p>Default: backups are not signed.
     *
     * <p>{@link #open()} reads the file once. It throws an {@link IOException} if it cannot or the file has more than
     * 1 MiB, and an {@link IllegalArgumentException} if the file has fewer than 16 bytes.
     */
    public BackupsBuilder signingKeyFile(Path file) {
        keySources.signingKey = Optional.of(KeySources.signingKeyIn(new KeyFile("signing key file", file)));
        return this;
    }

    /**
     * Also accepts backups that are signed with another key, so that the {@link #signingKey} can change while older
     * backups are still needed. Each call adds a key.
     *
     * <p>Default: only the signing key is accepted.
     *
     * <p>{@link #open()} throws an {@link IllegalArgumentException} if there is no signing key.
     *
     * @param secret at least 16 bytes. They are copied, so the caller may clear the array
     * @throws IllegalArgumentException if the secret is shorter
     */
    public BackupsBuilder acceptSigningKey(byte[] secret) {
        keySources.alsoAccepted.add(KeySources.given(SigningKey.of(secret)));
        return this;
    }

    /**
     * {@linkplain #acceptSigningKey Also accepts} the key in a file, which is read like the {@link #signingKeyFile}.
     * Each call adds a key. Operators replace all of them with {@code backup-accept-signing-key-file}.
     *
     * <p>Default: only the signing key is accepted.
     */
    public BackupsBuilder acceptSigningKeyFile(Path file) {
        keySources.alsoAccepted.add(KeySources.signingKeyIn(new KeyFile("accepted signing key file", file)));
        return this;
    }

    /**
     * Also restores backups that have no signature. Use this after a {@link #signingKey} was introduced, and only until
     * the older backups are gone: as long as it is set, a forged backup needs no signature either. Without a signing
     * key it has no effect.
     *
     * <p>Default: a node with a signing key refuses unsigned backups.
     */
    public BackupsBuilder acceptUnsigned() {
        keySources.unsignedAccepted = true;
        return this;
    }

    /**
     * Encrypts new backups on this node, before they reach the location. The private key of any one recipient decrypts
     * them. The node needs no private key to make backups, only to {@linkplain #decryptWith read} them. Replaces the
     * recipients of an earlier call.
     *
     * <p>Default: backups are not encrypted.
     *
     * <p>Encryption needs a {@link #signingKey}, because anybody who knows a public key can encrypt to it.
     * {@link #open()} throws an {@link IllegalArgumentException} if there is no signing key, or if a recipient has a
     * wrong checksum. It throws an {@link dev.outrigger.ops.UnsupportedLibraryException} if the library jagged is
     * missing.
     *
     * @param recipients 1 to 16 public keys of age, which begin with {@code age1}. An argument may also be the text of
     *     a file with one such key in each line. Keys of other types in it are skipped with a warning
     * @throws IllegalArgumentException if an argument has no such key, there are more than 16, or one is malformed
     */
    public BackupsBuilder encryptTo(String... recipients) {
        keySources.recipients = Optional.of(KeySources.given(ParsedRecipients.parse(recipients)));
        return this;
    }

    /**
     * {@linkplain #encryptTo Encrypts} to the public keys in a file or pipe, in place of earlier recipients. Keys of
     * other types than X25519 are skipped with a warning. Operators set it with {@code backup-recipients-file}.
     *
     * <p>Default: backups are not encrypted.
     *
     * <p>{@link #open()} reads the file once. It throws an {@link IOException} if it cannot, and an
     * {@link IllegalArgumentException} if a line is malformed, no key is left, or there is no signing key.
     */
    public BackupsBuilder recipientsFile(Path file) {
        keySources.recipients = Optional.of(KeySources.recipientsIn(new KeyFile("recipients file", file)));
        return this;
    }

    /**
     * Lets a node without {@linkplain #encryptTo recipients} make unencrypted backups where encryption was in use. Use
     * this to end encryption on purpose, and only until each location has an unencrypted backup. It has no effect on a
     * node with recipients. Operators set it with {@code backup-allow-clear}.
     *
     * <p>Default: a node without recipients refuses a backup if another member has recipients, if the backup was begun
     * with recipients, or if the newest backup of its {@link #writer(String) writer} at the location is encrypted.
     * Members that do not answer are ignored.
     *
     * <p>If the writer has no backup at the location, the node refuses by default in two more cases: its replacement
     * notice names an encrypted backup, or it has just restored an encrypted backup. The second case ends with the next
     * backup, or when the restore drops out of the job history.
     */
    public BackupsBuilder allowClear() {
        keySources.clearAllowed = true;
        return this;
    }

    /**
     * Sets the source of the private keys that decrypt backups. The node asks it each time, so keys can come and go
     * without a restart. For keys in a file, use {@link #identityFile}.
     *
     * <p>While the keys are unusable, fit none of the node's recipients, or differ from those in the sidecar's
     * {@code backup-identity-file}, the supplier is also called every 5 seconds. A supplier that calls another service
     * needs its own cache and timeout.
     *
     * <p>Default: the node has no private key, and cannot restore encrypted backups, not even in a test restore.
     *
     * <p>{@link #open()} throws an {@link IllegalArgumentException} if a key is malformed, and an
     * {@link dev.outrigger.ops.UnsupportedLibraryException} if the library jagged is missing.
     *
     * @param keyFile returns the text of one or more identity files, as {@code age-keygen} writes them. It is called by
     *     {@link #open()}, and later by any thread for jobs and for lists of encrypted backups, which wait for it. If
     *     it throws, the node has no key for now
     */
    public BackupsBuilder decryptWith(Supplier<SecretValue> keyFile) {
        keySources.identities = Optional.of(ReloadingIdentities.suppliedBy(requireNonNull(keyFile, "keyFile")));
        return this;
    }

    /**
     * Decrypts backups with the private keys in an identity file, as {@code age-keygen} writes it. Replaces an earlier
     * source of private keys. The node reads the file for each use, so it can come and go without a restart, and cannot
     * be a pipe. Keys of other types than X25519 are skipped with a warning. Operators set it with
     * {@code backup-identity-file}.
     *
     * <p>Default: the node has no private key, and cannot restore encrypted backups, not even in a test restore.
     *
     * <p>The node starts even if the file is missing or unusable. The check {@code backup-keys} fails while the file
     * exists but is unusable, and while the node has recipients and none of the keys in the file belongs to one of
     * them. {@link #open()} throws an {@link dev.outrigger.ops.UnsupportedLibraryException} if the library jagged is
     * missing.
     */
    public BackupsBuilder identityFile(Path file) {
        keySources.identities = Optional.of(ReloadingIdentities.inFile(new KeyFile("identity file", file)));
        return this;
    }

    /**
     * Accepts a store that has no conditional writes. Some object stores lack them, and so does a directory whose file
     * system has no hard links.
     *
     * <p>Default: such a store is refused.
     *
     * <p>Each write then first asks whether its name is free. So two backups that use the same id at the same time can
     * overwrite each other, and neither notices.
     */
    public BackupsBuilder allowUnconditionalStore() {
        unconditionalAllowed = true;
        return this;
    }

    /** Returns the S3 settings. They allow a store without conditional writes if either builder has allowed it. */
    S3Settings s3InUse() {
        return s3.toBuilder().allowUnconditionalStore(unconditionalAllowed).build();
    }

    /**
     * Limits the speed at which backups, restores and verifications transfer data, so that they leave disk and network
     * to the host's own work. The setting {@code backup-bytes-per-second} applies in addition, but not to restores.
     *
     * <p>Default: {@link Throttle#NONE}, which sets no limit.
     *
     * @param newThrottle for example {@link Throttle#bytesPerSecond}. All jobs of this node share it
     */
    public BackupsBuilder throttle(Throttle newThrottle) {
        throttle = requireNonNull(newThrottle, "throttle");
        return this;
    }

    /**
     * Sets how many shards a job compresses or reads at the same time. Each needs a thread and about 10 MiB of memory,
     * and one more shard may wait for the disk or the store. In a backup, up to 32 small shards can wait instead, each
     * on its own thread. An incremental backup also has threads that send pieces: four for each parallel shard, or up
     * to 32 if that is more. A table with one shard uses all threads that compress and send.
     *
     * <p>Default: the number of cores, but at most 4. If you set 1, tables do not overlap, and jobs look up and remove
     * one file at a time.
     *
     * <p>Fewer shards leave more of the machine to the host. More shards than cores help if an object store responds
     * slowly. A job at an object store fails if there are fewer
     * {@linkplain S3Settings.Builder#maxConnections connections} than this.
     *
     * @param count 1 to 64
     * @throws IllegalArgumentException if the count is out of range
     */
    public BackupsBuilder parallelShards(int count) {
        if (count < 1 || count > MAX_PARALLEL_SHARDS) {
            throw new InvalidValueException("parallel shards: " + count, "1 to " + MAX_PARALLEL_SHARDS);
        }
        parallelShards = count;
        maxParallelRequests = count == 1 ? 1 : Integer.MAX_VALUE;
        return this;
    }

    /**
     * Sets how strongly zstd compresses new backups. A higher level makes them smaller, and costs more CPU time.
     * Backups of any level can be restored.
     *
     * <p>Default: 3.
     *
     * @param level 1 to 19
     * @throws IllegalArgumentException if the level is out of range
     */
    public BackupsBuilder compressionLevel(int level) {
        if (level < 1 || level > MAX_COMPRESSION_LEVEL) {
            throw new InvalidValueException("compression level: " + level, "1 to " + MAX_COMPRESSION_LEVEL);
        }
        compression = new Compression(level, compression.workers());
        return this;
    }

    /**
     * Names the writer of this node's backups. A retention rule deletes only backups of its own writer. So two nodes or
     * clusters that share a location need different names. With the same name, both show the replacement notice, and a
     * copy that was restored from the original's backups can delete them.
     *
     * <p>Default: the node id.
     *
     * <p>The name must stay the same after a restart, so set it if the node id does not, as with pods that come and go.
     * Backups under an earlier name stay until an operator deletes them.
     *
     * <p>The {@linkplain #settings setting} {@code backup-writer} overrides this name, whatever the order of the calls,
     * so that a copy of a node can have a name of its own. A host that declares {@code backup-writer} as one of its own
     * settings gets the value instead, and passes it to this method.
     *
     * <p>A {@linkplain #cluster(ShardPlacement, PeerAccess) cluster} needs a name, the same on all members.
     * {@link #open()} throws an {@link IllegalArgumentException} if a member has none. If the names differ, a backup
     * gets that of the member that coordinates it, and each name has its own retention.
     *
     * @param name at most 96 bytes in UTF-8. A byte that is not an ASCII letter, a digit or one of {@code . _ -} counts
     *     three times
     * @throws IllegalArgumentException if the name is empty or too long
     */
    public BackupsBuilder writer(String name) {
        hostWriter = Optional.of(new WriterName(name));
        return this;
    }

    WriterName writer() {
        return namedWriter().orElseGet(() -> new WriterName(nodeId));
    }

    Optional<WriterName> namedWriter() {
        return operatorWriter.or(() -> hostWriter);
    }

    /**
     * Schedules the backups, verifications, test restores and deletions at one location. Each call adds the policy of
     * another location.
     *
     * <p>Default: nothing is scheduled, and backups stay until an operator deletes them.
     *
     * <p>{@link #open()} throws an {@link IllegalArgumentException} if the location is not at or below a {@link #root},
     * or if the policy schedules backups at a location that is {@linkplain #onlyRead only read}. It also throws if the
     * policy schedules test restores of encrypted backups and the node has no source of private keys.
     *
     * @throws IllegalArgumentException if the location already has a policy, if the name of the retention rule is
     *     malformed, or if the policy has {@code keepFor} with neither a schedule nor {@code keepLast}
     */
    public BackupsBuilder policy(BackupPolicy policy) {
        List<BackupPolicy> more = new ArrayList<>(policies.policies());
        more.add(requireNonNull(policy, "policy"));
        policies = new ConfiguredPolicies(more);
        return this;
    }

    /**
     * Sets the store for the plans of restores. A plan records how far a restore has come, so that it can continue
     * after a crash. The members of a {@linkplain #cluster(ShardPlacement, PeerAccess) cluster} need a store that they
     * all share.
     *
     * <p>Default: plans are files below the state directory.
     */
    public BackupsBuilder plans(PlanStore store) {
        plans = Optional.of(requireNonNull(store, "plans"));
        return this;
    }

    /**
     * Makes this node a member of a cluster. All members then take part in a backup or a restore, whichever of them
     * receives the request.
     *
     * <p>Default: the node is on its own.
     *
     * <p>A member needs a store of {@link #plans(PlanStore) plans} that all members share, and a
     * {@link #writer(String) writer}. {@link #open()} throws an {@link IllegalArgumentException} if one of them is
     * missing.
     *
     * <p>All members must be able to reach the locations, and must have the same writer, product, roots, signing key,
     * recipients and policies.
     *
     * @param newPlacement tells which members have which shards
     * @param newPeers how to connect to the other members, and how long to wait for them
     */
    public BackupsBuilder cluster(ShardPlacement newPlacement, PeerAccess newPeers) {
        placement = Optional.of(requireNonNull(newPlacement, "placement"));
        peers = requireNonNull(newPeers, "peers");
        return this;
    }

    /** Returns the types of jobs that only a member runs. Every node knows them, since it may have been a member. */
    static List<JobType<?>> memberJobTypes() {
        return List.of(ShardTask.JOB, ShardTask.TEST_RESTORE_JOB);
    }

    /** Chooses between a node on its own and a member of a cluster. */
    Topology.Factory topology() {
        if (placement.isEmpty()) {
            return (services, latest) ->
                    new SingleNodeTopology(services, ToolRestoreMarkers.read(source, target, roots));
        }
        PeerClient client = peerClient.orElseGet(() -> new PeerHttpClient(peers));
        return new ClusterTopology.Factory(new ClusterContext(
                placement.get(),
                peers,
                client,
                pollInterval,
                steadyClock(),
                keys.recipients().encrypt()));
    }

    /** Returns a monotonic clock, so that a change of the system time affects no lease, deadline or backoff. */
    private InstantSource steadyClock() {
        LongSupplier nanos = nanoTime;
        Instant start = clock.instant();
        long startNanos = nanos.getAsLong();
        return () -> start.plusNanos(nanos.getAsLong() - startNanos);
    }

    /**
     * Adds a task type of the host to the queue that also runs backups. Use it for background work that must survive a
     * crash and that operators should see as a job. {@link Backups#enqueue} starts tasks of this type.
     *
     * <p>Default: the host has no task types.
     *
     * @param type 1 to 63 letters, digits or {@code . _ -}, beginning with a letter or a digit
     * @throws IllegalArgumentException if the type is malformed, was added before, or is one of the library's own
     */
    public BackupsBuilder task(String type, TaskOptions options, TaskHandler handler) {
        HostTaskType task = new HostTaskType(requireNonNull(options, "options"), requireNonNull(handler, "handler"));
        String name = TaskRequest.of(type, "").type(); // validates the type
        boolean isReserved =
                Backups.jobTypes().stream().anyMatch(own -> own.name().equals(name));
        if (isReserved || hostTasks.putIfAbsent(name, task) != null) {
            throw new InvalidValueException("task type: '" + type + "'", "one that is not in use");
        }
        return this;
    }

    /**
     * Sets how long a job waits in total for a location or a member that does not answer, or for a private key.
     * Meanwhile the job holds no thread, and tries again at least every five minutes. After this time it fails.
     * Before it waits in this way, a job repeats a failed request in place for ten minutes, or for this time if that is
     * shorter.
     *
     * <p>Default: 1 day.
     *
     * <p>The default lets a backup outlast an outage of the store. Shorten it if you would rather have a failed job
     * than a late one. The tasks of the host have {@linkplain TaskOptions#maxWait(Duration) a setting of their own}.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    public BackupsBuilder maxWait(Duration newMaxWait) {
        taskOptions = taskOptions.maxWait(newMaxWait);
        return this;
    }

    /**
     * Lets jobs wait until the host calls {@link Backups#start()}. Use this if the host opens its tables after it has
     * started the sidecar, so that no job meets a table that is not open yet. Until then, requests for backups and
     * restores get a 503.
     *
     * <p>Do not wait for readiness before that call. A single node that has lost its data is unready until it is
     * {@linkplain #waitForRestore() restored}, which needs the jobs.
     *
     * <p>Default: jobs start with the sidecar.
     */
    public BackupsBuilder startedByHost() {
        startedByHost = true;
        return this;
    }

    /**
     * Keeps a node with new data unready, even if its tables have files or a location does not answer. The data is new
     * if the state directory is, or if {@code DirectoryTables} finds the data directory emptied.
     * The node waits until it has searched its roots and the locations of its policies. If it finds older backups of
     * its own writer, it goes on waiting until an operator restores all tables or dismisses the replacement notice.
     * Meanwhile its schedules and retention rules are paused. The wait continues after a restart, and fails neither
     * {@code /livez} nor {@code /startup}.
     *
     * <p>A member of a cluster cannot wait: {@link #open()} then throws an {@link IllegalArgumentException}.
     *
     * <p>Default: a single node waits only if its tables were {@linkplain #startedEmpty empty at the start}, and it has
     * not been ready since. A location that does not answer then delays it by at most 30 seconds.
     */
    public BackupsBuilder waitForRestore() {
        waitForRestore = RestoreWait.Mode.ALWAYS;
        return this;
    }

    /**
     * Reports whether this process has found none of the host's data, as on a new disk. A single node then
     * {@linkplain #waitForRestore() waits for a restore} if it finds backups of its own writer that it does not
     * remember. The report is stored until a restore or a dismissal, so call {@link #open()} before the engine creates
     * its files.
     *
     * <p>Default: {@code false}. If the source is a {@code DirectoryTables}, the library finds this out itself.
     */
    public BackupsBuilder startedEmpty(boolean empty) {
        startedEmpty = empty;
        return this;
    }

    /**
     * Replaces how stores are opened, for tests. The failure of such a store ends an attempt at once, like an outage
     * that has lasted too long, unless {@link #retryFor} is called afterwards.
     */
    BackupsBuilder opener(RepositoryFactory.StoreOpener newOpener) {
        opener = Optional.of(newOpener);
        retryFor = Duration.ZERO;
        return this;
    }

    /** Replaces how other members are called and how often they are polled, for tests. */
    BackupsBuilder peerClient(PeerClient newPeerClient, Duration newPollInterval) {
        peerClient = Optional.of(newPeerClient);
        pollInterval = newPollInterval;
        return this;
    }

    /** Replaces how long a job repeats a failed request in place, for tests. */
    BackupsBuilder retryFor(Duration newRetryFor) {
        retryFor = newRetryFor;
        return this;
    }

    /** Leaves a manifest no room for embedded files, for tests of what happens beyond that budget. */
    BackupsBuilder withoutEmbedding() {
        embeddedBytes = 0;
        return this;
    }

    /** Replaces the monotonic clock, by which jobs wait, for tests. */
    BackupsBuilder nanoTime(LongSupplier newNanoTime) {
        nanoTime = newNanoTime;
        return this;
    }

    /**
     * Sets the wall clock, which provides the times of jobs and backups, so that a test can control them.
     *
     * <p>Default: the system clock.
     */
    public BackupsBuilder clock(InstantSource newClock) {
        clock = requireNonNull(newClock, "clock");
        return this;
    }

    RestoreWait.Mode waitMode() {
        return placement.isPresent() ? RestoreWait.Mode.NEVER : waitForRestore;
    }

    /**
     * Checks the settings, and opens the records of earlier jobs in the state directory. It leaves no thread running.
     * Jobs begin to run at the start of the sidecar in which the result is installed, or
     * {@linkplain #startedByHost() when the host says so}.
     *
     * @return the backups of this node, for {@code OpsSidecarBuilder.install}
     * @throws IllegalArgumentException if there is no root; a root is in a directory bucket of S3 Express One Zone; a
     *     {@link #policy} does not fit the roots or the keys; a member of a cluster has no shared plans or no writer;
     *     the node id is the writer and is too long for that; a key is malformed, or other keys need a signing key and
     *     there is none; or the host has declared a table that contains the state directory or a root
     * @throws IOException if the state directory cannot be read or written, or another process uses it; or if a file
     *     with a signing key or with recipients cannot be read
     * @throws dev.outrigger.ops.UnsupportedLibraryException if a library is missing, or the native library
     *     of zstd cannot be loaded
     */
    public Backups open() throws IOException {
        if (roots.isEmpty()) {
            operatorPolicy.location().ifPresent(roots::add);
        }
        policies = operatorPolicy.applyTo(policies.policies(), roots);
        keys = keySources.read();
        RequiredLibraries.check(roots, keys.needJagged());
        BackupsValidation.check(this);
        DirectoryOverlapCheck.reserve(this);
        JobStateStores jobStores =
                JobStateStores.open(stateDirectory, plans, policies, placement.isPresent(), clock.instant());
        try {
            ZstdNativeLibrary.load(stateDirectory);
            return new Backups(this, jobStores);
        } catch (RuntimeException | Error e) {
            jobStores.close();
            throw e;
        }
    }
}
