package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.spi.S3Settings;
import java.net.URI;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * The system properties and environment variables of a process.
 *
 * @param properties returns a property, if it is set
 * @param variables returns a variable, if it is set
 */
public record S3Environment(
        Function<String, @Nullable String> properties, Function<String, @Nullable String> variables) {

    public static S3Environment ofProcess() {
        return new S3Environment(System::getProperty, System::getenv);
    }

    /**
     * Adds the endpoint and the region that the variables or the profile name, where the settings have none. A node does not do this: its
     * endpoint comes from its host.
     *
     * @throws IllegalArgumentException if the endpoint or a profile file is malformed
     */
    public S3Settings complete(S3Settings given) {
        S3Settings.Builder settings = given.toBuilder();
        if (given.endpoint().isEmpty()) {
            first("aws.endpointUrlS3", "AWS_ENDPOINT_URL_S3", "aws.endpointUrl", "AWS_ENDPOINT_URL")
                    .or(() -> ofProfile("endpoint_url"))
                    .map(URI::create)
                    .ifPresent(settings::endpoint);
        }
        if (given.region().isEmpty()) {
            region().or(() -> ofProfile("region")).ifPresent(settings::region);
        }
        return settings.build();
    }

    Optional<String> region() {
        return first("aws.region", "AWS_REGION", "AWS_DEFAULT_REGION");
    }

    private Optional<String> ofProfile(String property) {
        return ProfileFile.defaultProfileFile()
                .profile(first("aws.profile", "AWS_PROFILE").orElse("default"))
                .flatMap(profile -> profile.property(property))
                .filter(value -> !value.isBlank());
    }

    /** Returns the first value that is not blank. A name with a dot is that of a property. */
    Optional<String> first(String... names) {
        return Arrays.stream(names)
                .flatMap(name -> Stream.ofNullable((name.contains(".") ? properties : variables).apply(name)))
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }
}
