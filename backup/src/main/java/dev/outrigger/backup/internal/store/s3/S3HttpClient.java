package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.S3Settings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.TlsTrustManagersProvider;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;

/**
 * Sends each request through its proxy, with its limit of silence. A client of the SDK has only one of each, so this class creates those that
 * are needed. Safe for use by many threads.
 */
final class S3HttpClient implements SdkHttpClient {

    /** How long a connection is reused. If a proxy closes it earlier, the request is sent again. */
    private static final Duration CONNECTION_TIME_TO_LIVE = Duration.ofMinutes(2);

    /** A store may be silent for this many request timeouts while it completes an upload. Amazon sends spaces; others send nothing. */
    private static final int SILENCE_OF_COMPLETION = 5;

    private final S3Settings settings;
    private final Proxies proxies;
    private final Optional<TlsTrustManagersProvider> trust;

    // Guarded by this.
    private final Map<Way, SdkHttpClient> clients = new HashMap<>();
    private boolean closed;

    private record Way(Optional<Proxies.Proxy> proxy, Duration silence) {}

    /** @param trust empty for that of the JVM */
    S3HttpClient(S3Settings settings, Proxies proxies, Optional<TlsTrustManagersProvider> trust) {
        this.settings = settings;
        this.proxies = proxies;
        this.trust = trust;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        SdkHttpRequest http = request.httpRequest();
        boolean completes = http.method() == SdkHttpMethod.POST
                && http.firstMatchingRawQueryParameter("uploadId").isPresent();
        return client(new Way(
                        proxyOf(http), settings.requestTimeout().multipliedBy(completes ? SILENCE_OF_COMPLETION : 1)))
                .prepareRequest(request);
    }

    private Optional<Proxies.Proxy> proxyOf(SdkHttpRequest request) {
        try {
            return proxies.choose(request.protocol(), request.host(), request.port());
        } catch (StoreException e) {
            throw SdkClientException.create(e.reason(), e);
        }
    }

    private synchronized SdkHttpClient client(Way way) {
        if (closed) {
            throw SdkClientException.create("the client is closed");
        }
        return clients.computeIfAbsent(way, this::create);
    }

    private SdkHttpClient create(Way way) {
        ProxyConfiguration.Builder proxy =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false);
        way.proxy().ifPresent(chosen -> proxy.endpoint(chosen.endpoint()));
        way.proxy()
                .filter(chosen -> !chosen.user().isEmpty())
                .ifPresent(chosen -> proxy.username(chosen.user()).password(chosen.password()));
        Apache5HttpClient.Builder client = Apache5HttpClient.builder();
        trust.ifPresent(client::tlsTrustManagersProvider);
        return client.proxyConfiguration(proxy.build())
                .connectionTimeout(settings.connectTimeout())
                .connectionAcquisitionTimeout(settings.requestTimeout())
                .socketTimeout(way.silence())
                .connectionTimeToLive(CONNECTION_TIME_TO_LIVE)
                .maxConnections(settings.maxConnections())
                // The reaper is one thread for all clients of the process. This library must not start it.
                .useIdleConnectionReaper(false)
                .build();
    }

    @Override
    public String clientName() {
        return "Apache5";
    }

    @Override
    public synchronized void close() {
        closed = true;
        clients.values().forEach(SdkHttpClient::close);
    }
}
