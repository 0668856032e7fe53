package dev.outrigger.backup.internal.store.s3;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The system properties and environment variables of a process. The AWS SDK reads those for the endpoint and the profile by itself.
 *
 * @param properties returns a property, if it is set
 * @param variables returns a variable, if it is set
 */
public record S3Environment(
        Function<String, @Nullable String> properties, Function<String, @Nullable String> variables) {

    public static S3Environment ofProcess() {
        return new S3Environment(System::getProperty, System::getenv);
    }

    /** Returns the region of the variables, else that of the profile. */
    public Optional<String> regionOrThatOfProfile() {
        return region().isPresent() ? region() : AwsProfile.load().property("region");
    }

    /** The SDK does not know {@code AWS_DEFAULT_REGION}, which the AWS CLI reads. */
    public Optional<String> region() {
        return first("aws.region", "AWS_REGION", "AWS_DEFAULT_REGION");
    }

    /** Returns the endpoint of the variables, else that of the profile. It may be malformed. */
    public Optional<String> endpointOrThatOfProfile() {
        return endpoint().isPresent() ? endpoint() : AwsProfile.load().endpoint("s3");
    }

    /** Returns the endpoint of the variables, which may be malformed. */
    public Optional<String> endpoint() {
        return first("aws.endpointUrlS3", "aws.endpointUrl", "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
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
