package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.S3Settings;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;

/** Attaches to a failure the host that the request was really for, which may include the bucket or another region. */
final class FailedHostInterceptor implements ExecutionInterceptor {

    private static final ExecutionAttribute<SdkHttpRequest> SENT = new ExecutionAttribute<>("OutriggerRequest");

    private static final String OWN_STS =
            "That STS is Amazon's. If the role is one of your store, set AWS_ENDPOINT_URL_STS to the STS of the store.";

    private final Proxies proxies;
    private final String hint;
    private final boolean isStoreElsewhere;

    /**
     * Where a request went. Has no credentials.
     *
     * @param hint sentences about a setting that may have led it there; may be empty
     */
    record Route(String endpoint, Optional<String> proxy, String hint) {

        /** For a request that has failed before it was sent. */
        static final Route UNKNOWN = new Route("the S3 endpoint", Optional.empty(), "");

        @Override
        public String toString() {
            return endpoint + proxy.map(" through the proxy "::concat).orElse("");
        }
    }

    /** Travels as a suppressed exception, since callers decide by the type and the causes of a failure. */
    private static final class HostNoteException extends Exception {

        private static final long serialVersionUID = 1L;

        private final transient Route route;

        HostNoteException(Route route) {
            super(route.toString(), null, false, false);
            this.route = route;
        }
    }

    FailedHostInterceptor(S3Settings settings, Optional<URI> store, Proxies proxies, AwsProfile profile) {
        this.isStoreElsewhere = store.filter(url -> !S3Endpoint.isAmazon(url)).isPresent();
        this.proxies = proxies;
        this.hint = profile.mistake()
                .filter(text -> AwsProfile.isUsedWith(settings))
                .map(text -> "Also check AWS_PROFILE and the file config: " + text + ".")
                .orElse("");
    }

    /** Returns where a failed request went; empty if it was not sent. */
    static Optional<Route> routeOf(Throwable failure) {
        return S3Errors.causes(failure)
                .flatMap(cause -> Stream.of(cause.getSuppressed()))
                .filter(HostNoteException.class::isInstance)
                .map(note -> ((HostNoteException) note).route)
                .findFirst();
    }

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        attributes.putAttribute(SENT, context.httpRequest());
    }

    @Override
    public void onExecutionFailure(Context.FailedExecution context, ExecutionAttributes attributes) {
        SdkHttpRequest sent = attributes.getAttribute(SENT);
        if (sent != null) {
            // Only STS can be at Amazon while the store is not. That may be right, so it is no error by itself.
            boolean isStsOfAmazon = isStoreElsewhere && S3Endpoint.isAmazon(sent.getUri());
            Route route = new Route(
                    nameOf(sent.getUri()), proxy(sent), isStsOfAmazon ? (OWN_STS + " " + hint).strip() : hint);
            context.exception().addSuppressed(new HostNoteException(route));
        }
    }

    /** Returns a URL without its credentials and path. */
    static String nameOf(URI url) {
        return url.getScheme() + "://" + String.valueOf(url.getAuthority()).replaceFirst(".*@", "");
    }

    private Optional<String> proxy(SdkHttpRequest sent) {
        try {
            return proxies.choose(sent.protocol(), sent.host(), sent.port()).map(proxy -> nameOf(proxy.endpoint()));
        } catch (StoreException e) { // The request has failed with this reason.
            return Optional.empty();
        }
    }
}
