package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.internal.runtime.Log;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Where requests go, and all that depends on it. The settings come first; without an endpoint in them, the AWS SDK finds it.
 *
 * @param url empty if the SDK derives it from the region
 * @param crossRegion whether the store tells the right region if a bucket is in another one, as Amazon does
 */
record S3Endpoint(Optional<URI> url, boolean pathStyle, Region region, boolean crossRegion) {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Determines the endpoint and the region. Sends no request to a store. */
    static S3Endpoint resolve(S3Settings given, S3Environment environment, AwsProfile profile, SdkHttpClient http)
            throws MalformedAwsSettingsException {
        Optional<Region> named = given.region().or(environment::region).map(Region::of);
        if (given.endpoint().isPresent()) { // The profile may be meant for another store.
            return of(given, named, false);
        }
        S3Settings found = withEndpointOfSdk(given, environment, profile, http);
        if (found.endpoint().isEmpty()) {
            profile.requireReadable("the endpoint of the store", "set s3-endpoint");
        }
        profile.mistake()
                .ifPresent(mistake -> LOG.warn(
                        "Requests go to {}, although {}. Check AWS_PROFILE and the file config.",
                        found.endpoint().map(URI::getHost).orElse("Amazon S3"),
                        mistake));
        boolean amazon = found.endpoint().map(S3Endpoint::isAmazon).orElse(true);
        Optional<Region> region = named.or(() -> profile.property("region").map(Region::of))
                .or(() -> amazon ? regionOfMachine(profile) : Optional.empty());
        return of(found, region, amazon);
    }

    static boolean isAmazon(URI url) {
        return String.valueOf(url.getHost()).matches("(?i).*\\.(amazonaws\\.com(\\.cn)?|api\\.aws)");
    }

    private static S3Endpoint of(S3Settings settings, Optional<Region> region, boolean crossRegion) {
        return new S3Endpoint(
                settings.endpoint().map(url -> URI.create(url.toString().replaceFirst("/+$", ""))),
                settings.pathStyle(),
                region.orElse(Region.US_EAST_1),
                crossRegion);
    }

    private static S3Settings withEndpointOfSdk(
            S3Settings given, S3Environment environment, AwsProfile profile, SdkHttpClient http)
            throws MalformedAwsSettingsException {
        S3Settings.Builder found = given.toBuilder();
        // The AWS CLI reads this, and the SDK does not. Some stores refuse a bucket in the path.
        if (!given.pathStyle() && profile.property("s3.addressing_style").equals(Optional.of("virtual"))) {
            found.pathStyle(false);
        }
        try {
            askSdk(environment, profile, http).ifPresent(found::endpoint);
        } catch (IllegalArgumentException e) {
            // Omits the cause, which may quote a password.
            throw new MalformedAwsSettingsException(
                    new Diagnosis(
                            "The endpoint in AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL or " + profile
                                    + " is empty or malformed.",
                            "Write it as https://host:port or http://host:port."),
                    null);
        }
        return found.build();
    }

    /** Asks a throwaway client for the SDK's endpoint. Only a built client tells it, and by then its path style cannot be changed. */
    private static Optional<URI> askSdk(S3Environment environment, AwsProfile profile, SdkHttpClient http) {
        try (S3Client client = S3Client.builder()
                .httpClient(http)
                .region(Region.US_EAST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .overrideConfiguration(
                        override -> override.defaultProfileFile(profile.files()).defaultProfileName(profile.name()))
                .build()) {
            // Older SDK versions return an empty URL where newer ones fail.
            return client.serviceClientConfiguration()
                    .endpointOverride()
                    .map(url -> url.toString().isEmpty() ? firstNotBlank(environment, profile) : url);
        } catch (RuntimeException e) {
            if (!isAboutUrl(e)) {
                throw new IllegalStateException("a setting other than the endpoint is malformed", e);
            }
            return Optional.of(firstNotBlank(environment, profile));
        }
    }

    /** Finds the endpoint without the SDK, which fails on a variable that has spaces around it or is empty. The AWS CLI skips an empty one. */
    private static URI firstNotBlank(S3Environment environment, AwsProfile profile) {
        return URI.create(
                environment.endpoint().or(() -> profile.endpoint("s3")).orElse(""));
    }

    /** Tells whether the URL is malformed. Checks the message too, because the SDK has no exception type for a missing scheme. */
    private static boolean isAboutUrl(RuntimeException e) {
        return S3Errors.cause(e, URISyntaxException.class).isPresent()
                || String.valueOf(e.getMessage()).contains("URI scheme");
    }

    private static Optional<Region> regionOfMachine(AwsProfile profile) {
        try {
            return Optional.of(DefaultAwsRegionProviderChain.builder()
                    .profileFile(profile::files)
                    .profileName(profile.name())
                    .build()
                    .getRegion());
        } catch (SdkClientException e) {
            return Optional.empty();
        }
    }
}
