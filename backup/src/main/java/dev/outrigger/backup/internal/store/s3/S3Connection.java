package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ChunkPool;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.spi.S3Settings;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** The S3 client that all locations share. Has its own HTTP client and timer, so that it shares no thread with the rest of the process. */
public final class S3Connection implements AutoCloseable {

    /** The time limit of a request grows by this fraction for each MiB of its body: by one second with the default limit. */
    private static final int SLACK_PER_MEBIBYTE = 60;

    /** A store that keeps answering may take this many request timeouts to complete an upload. */
    private static final int TIMEOUTS_OF_COMPLETION = 60;

    private static final int READ_AHEAD_BYTES = 16 << 20;

    private final SdkHttpClient http;
    private final ScheduledExecutorService timer;
    private final CredentialSource credentials;
    private final S3Client client;
    private final String name;
    private final S3Settings settings;
    private final PartBuffers buffers;
    private final LongSupplier nanoTime;
    private final KnownLengths lengths = new KnownLengths();

    /** Reading ahead may use only half of the connections, so that a reader always gets one for the object that it needs now. */
    private final ObjectStore.ReadAhead readAhead;

    private final Map<String, BucketCaveats> caveats = new ConcurrentHashMap<>();
    private final Map<String, AdaptiveRateLimiter> limiters = new ConcurrentHashMap<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    private S3Connection(
            S3Settings settings,
            PartBuffers buffers,
            S3Environment environment,
            AwsProfile profile,
            LongSupplier nanoTime)
            throws StoreException {
        this.nanoTime = nanoTime;
        this.settings = settings;
        this.buffers = buffers;
        this.readAhead = new ObjectStore.ReadAhead(
                new Semaphore(settings.maxConnections() / 2), new ChunkPool(ChunkPool.CHUNK_BYTES, READ_AHEAD_BYTES));
        Proxies proxies = new Proxies(environment);
        // The client and the timer have no thread or socket before the first request, so a failure here leaks nothing.
        this.http = new S3HttpClient(settings, proxies, CaBundle.load(settings, environment, profile));
        this.timer = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "outrigger-s3-timer");
            thread.setDaemon(true);
            return thread;
        });
        S3Endpoint endpoint = S3Endpoint.resolve(settings, environment, profile, http);
        FailedHostInterceptor failedHost = new FailedHostInterceptor(settings, endpoint.url(), proxies, profile);
        StsRoles.Access sts = new StsRoles.Access(
                http, endpoint.region(), configuration(profile, failedHost).build());
        this.credentials = new CredentialChain(environment, profile, sts).choose(settings);
        this.name = endpoint.url()
                .map(url -> "the store at " + FailedHostInterceptor.nameOf(url))
                .orElse("Amazon S3");
        this.client = newClient(endpoint, profile, failedHost);
    }

    /**
     * Creates a client. It connects with its first request.
     *
     * @param buffers for the uploads of this client
     * @param nanoTime measures how long a bucket throttles
     * @throws StoreException if the environment has malformed settings
     */
    public static S3Connection open(
            S3Settings settings, PartBuffers buffers, S3Environment environment, LongSupplier nanoTime)
            throws StoreException {
        return open(settings, buffers, environment, nanoTime, property -> false);
    }

    /**
     * Creates a client even if an AWS file that it does not need is malformed. Only a system property can keep the SDK from that file, so
     * this is for a caller that owns its process.
     *
     * @param hide gets the name of a property. Empties it until this method has returned, and tells whether it has done so
     */
    public static S3Connection open(
            S3Settings settings,
            PartBuffers buffers,
            S3Environment environment,
            LongSupplier nanoTime,
            Predicate<String> hide)
            throws StoreException {
        try {
            AwsProfile profile = AwsProfile.load();
            profile.hideMalformedFiles(hide);
            return new S3Connection(settings, buffers, environment, profile, nanoTime);
        } catch (RuntimeException e) {
            throw new StoreException(
                    Kind.REFUSED,
                    new Diagnosis(
                                    "The AWS SDK cannot use its settings.",
                                    "Check the variables that begin with AWS_, and the files config and credentials.")
                            .andLogHas("the error"),
                    e);
        }
    }

    private ClientOverrideConfiguration.Builder configuration(AwsProfile profile, FailedHostInterceptor failedHost) {
        return ClientOverrideConfiguration.builder()
                .defaultProfileFile(profile.files())
                .defaultProfileName(profile.name())
                .scheduledExecutorService(timer)
                .addExecutionInterceptor(failedHost)
                .addExecutionInterceptor(new RetryAfterHeader())
                .apiCallAttemptTimeout(settings.requestTimeout())
                .retryStrategy(PatientRetryStrategy.of(settings.attempts()));
    }

    private S3Client newClient(S3Endpoint endpoint, AwsProfile profile, FailedHostInterceptor failedHost) {
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(http)
                .region(endpoint.region())
                .forcePathStyle(endpoint.pathStyle())
                .credentialsProvider((AwsCredentialsProvider) credentials::resolve)
                // Some stores refuse the SDK's own checksums or ignore them. All stores verify MD5.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .disableMultiRegionAccessPoints(true)
                .disableS3ExpressSessionAuth(true)
                .crossRegionAccessEnabled(endpoint.crossRegion())
                .overrideConfiguration(configuration(profile, failedHost)
                        .addExecutionInterceptor(new AttemptCount())
                        .addExecutionInterceptor(new EncryptionHeaders(settings))
                        .addExecutionInterceptor(new S3BatchDelete.Md5Header())
                        .build());
        // FIPS and dual-stack select Amazon hosts. With an endpoint, the AWS CLI ignores them, but the SDK would fail.
        endpoint.url()
                .ifPresent(
                        url -> builder.endpointOverride(url).fipsEnabled(false).dualstackEnabled(false));
        return builder.build();
    }

    S3Client client() {
        return client;
    }

    /** Returns how messages name the store. */
    String name() {
        return name;
    }

    S3Settings settings() {
        return settings;
    }

    PartBuffers buffers() {
        return buffers;
    }

    KnownLengths lengths() {
        return lengths;
    }

    ObjectStore.ReadAhead readAhead() {
        return readAhead;
    }

    BucketCaveats caveats(String bucket) {
        return caveats.computeIfAbsent(bucket, name -> new BucketCaveats());
    }

    AdaptiveRateLimiter limiter(String bucket) {
        return limiters.computeIfAbsent(
                bucket, name -> new AdaptiveRateLimiter(nanoTime, nanos -> !closed.await(nanos, TimeUnit.NANOSECONDS)));
    }

    /** Returns the time limit for one attempt at a request with a body. */
    Duration timeout(long bytes) {
        Duration limit = settings.requestTimeout();
        return limit.plus(limit.dividedBy(SLACK_PER_MEBIBYTE).multipliedBy(bytes >> 20));
    }

    /** Returns the time limit for one attempt to complete an upload, which may take minutes. */
    Duration timeoutOfCompletion() {
        return settings.requestTimeout().multipliedBy(TIMEOUTS_OF_COMPLETION);
    }

    @Override
    public void close() {
        closed.countDown();
        client.close();
        http.close();
        credentials.release().run();
        timer.shutdownNow();
    }
}
