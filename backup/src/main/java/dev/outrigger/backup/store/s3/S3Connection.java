package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.store.StoreException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import javax.xml.stream.XMLStreamException;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** The S3 client that all locations share. Has its own HTTP client and timer, so that it shares no thread with the rest of the process. */
public final class S3Connection implements AutoCloseable {

    /** How long a connection is reused. If a proxy closes it earlier, the request is sent again. */
    private static final Duration CONNECTION_TIME_TO_LIVE = Duration.ofMinutes(2);

    /** The time limit of a request grows by this fraction for each MiB of its body: by one second with the default limit. */
    private static final int SLACK_PER_MEBIBYTE = 60;

    private final SdkHttpClient http;
    private final ScheduledExecutorService timer;
    private final S3Client client;
    private final S3Settings settings;
    private final PartBuffers buffers;

    private S3Connection(
            SdkHttpClient http,
            ScheduledExecutorService timer,
            S3Client client,
            S3Settings settings,
            PartBuffers buffers) {
        this.http = http;
        this.timer = timer;
        this.client = client;
        this.settings = settings;
        this.buffers = buffers;
    }

    /**
     * Creates a client. It connects with its first request.
     *
     * @param buffers for the uploads of this client
     * @throws StoreException if the AWS SDK finds no region
     */
    public static S3Connection open(S3Settings settings, PartBuffers buffers) throws StoreException {
        SdkHttpClient http = Apache5HttpClient.builder()
                .connectionTimeout(settings.connectTimeout())
                .connectionAcquisitionTimeout(settings.requestTimeout())
                .socketTimeout(settings.requestTimeout())
                .connectionTimeToLive(CONNECTION_TIME_TO_LIVE)
                .maxConnections(settings.maxConnections())
                // The reaper is one thread for all clients of the process. This library must not start it.
                .useIdleConnectionReaper(false)
                .build();
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "outrigger-s3-timer");
            thread.setDaemon(true);
            return thread;
        });
        try {
            return new S3Connection(http, timer, client(settings, http, timer), settings, buffers);
        } catch (SdkException e) {
            http.close();
            timer.shutdownNow();
            throw new StoreException(
                    "S3 client: " + e.getMessage(),
                    "no region (expected: one in the settings, or where the AWS SDK looks for it)",
                    false,
                    e);
        }
    }

    private static S3Client client(S3Settings settings, SdkHttpClient http, ScheduledExecutorService timer) {
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(http)
                .forcePathStyle(settings.pathStyle())
                .credentialsProvider(credentials(settings))
                // Some stores refuse the SDK's own checksums or ignore them. All stores verify MD5.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .disableMultiRegionAccessPoints(true)
                .disableS3ExpressSessionAuth(true)
                // Amazon names the region of a bucket when it is another one. Other stores have one endpoint for all.
                .crossRegionAccessEnabled(settings.endpoint().isEmpty())
                .overrideConfiguration(override -> override.scheduledExecutorService(timer)
                        .apiCallAttemptTimeout(settings.requestTimeout())
                        .addExecutionInterceptor(new AttemptCount())
                        .retryStrategy(DefaultRetryStrategy.standardStrategyBuilder()
                                .maxAttempts(settings.attempts())
                                // It would repeat no request after an outage until hundreds have succeeded. Jobs wait
                                // longer and longer instead.
                                .circuitBreakerEnabled(false)
                                // A response without Content-Length that ends early.
                                .retryOnExceptionOrCauseInstanceOf(XMLStreamException.class)
                                .build()));
        settings.endpoint().map(S3Connection::withoutPath).ifPresent(builder::endpointOverride);
        settings.region()
                .or(() -> settings.endpoint().map(any -> "us-east-1"))
                .map(Region::of)
                .ifPresent(builder::region);
        return builder.build();
    }

    private static URI withoutPath(URI endpoint) {
        return endpoint.resolve("/");
    }

    private static AwsCredentialsProvider credentials(S3Settings settings) {
        return settings.credentials()
                .<AwsCredentialsProvider>map(supplier -> () -> request(supplier))
                .orElseGet(() -> DefaultCredentialsProvider.builder().build());
    }

    /** The host may fail to read its secrets. The SDK does not convert the exception. */
    private static AwsCredentials request(Supplier<S3Credentials> supplier) {
        try {
            return toAwsCredentials(supplier.get());
        } catch (RuntimeException e) {
            throw SdkClientException.create(S3Errors.NO_CREDENTIALS + " from the host", e);
        }
    }

    private static AwsCredentials toAwsCredentials(S3Credentials keys) {
        return keys.sessionToken()
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(keys.accessKey(), keys.secretKey(), token))
                .orElseGet(() -> AwsBasicCredentials.create(keys.accessKey(), keys.secretKey()));
    }

    S3Client client() {
        return client;
    }

    /** Returns how often a request is attempted. */
    int attempts() {
        return settings.attempts();
    }

    PartBuffers buffers() {
        return buffers;
    }

    /** Returns the time limit for one attempt at a request with a body. */
    Duration timeout(long bytes) {
        Duration limit = settings.requestTimeout();
        return limit.plus(limit.dividedBy(SLACK_PER_MEBIBYTE).multipliedBy(bytes >> 20));
    }

    boolean unconditionalAllowed() {
        return settings.unconditionalAllowed();
    }

    @Override
    public void close() {
        client.close();
        http.close();
        timer.shutdownNow();
    }
}
