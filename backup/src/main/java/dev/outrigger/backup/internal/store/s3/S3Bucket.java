package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.ResponseTransformer;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/**
 * A location in a bucket, and the client for it.
 *
 * @param connection shared with other locations
 * @param answered called when a request has succeeded
 * @param mustStop see {@link ObjectStore#forCaller}
 */
record S3Bucket(S3Connection connection, S3Location location, Runnable answered, BooleanSupplier mustStop) {

    /** The remedy for an answer that S3 would not give. */
    static final String CHECK_PROTOCOL =
            "Check that no proxy changes its answers. If none does, update the store or use another one.";

    String bucketName() {
        return location.bucket();
    }

    /** Returns the key of a name, or of a prefix of names. */
    String key(String name) {
        return location.keyPrefix() + name;
    }

    String key(ObjectName name) {
        return key(name.value());
    }

    /** Returns the part of a key after the prefix of the location. */
    String nameOf(String key) {
        return key.substring(location.keyPrefix().length());
    }

    /** Sends a request. Converts a failure to the exception that {@link ObjectStore} specifies. */
    <T> T call(S3Operation operation, Function<S3Client, T> request) throws IOException {
        try {
            return send(request);
        } catch (SdkException e) {
            throw failure(operation, e);
        }
    }

    /**
     * Sends a request as {@link PatientRetryStrategy} describes. Only the witness of the other {@code send} passes the rate limiter without a turn.
     *
     * @throws SdkException if the request fails
     */
    <T> T send(Function<S3Client, T> request) {
        return sendUnlessDown(request, () -> Duration.ZERO);
    }

    /**
     * Sends a request whose errors have no body, and so no code.
     *
     * @param witness a request whose errors have one, to tell throttling from an outage. It is sent at once, whenever the status 503 has
     *     used up the attempts
     */
    <T> T send(Function<S3Client, T> request, Consumer<S3Client> witness) {
        return sendUnlessDown(request, () -> {
            try {
                witness.accept(connection.client());
                return PatientRetryStrategy.MAX_UNEXPLAINED;
            } catch (SdkException e) {
                if (S3Errors.isThrottling(e)) {
                    return PatientRetryStrategy.MAX_THROTTLING;
                }
                // Only a store that is up can tell that an object is missing, empty or archived.
                return S3Errors.isClientError(e) ? PatientRetryStrategy.MAX_UNEXPLAINED : Duration.ZERO;
            }
        });
    }

    private <T> T sendUnlessDown(Function<S3Client, T> request, Supplier<Duration> witness) {
        T answer = new PatientRetryStrategy.Caller(connection.limiter(bucketName()), mustStop, witness)
                .send(() -> request.apply(connection.client()));
        answered.run();
        return answer;
    }

    IOException failure(S3Operation operation, SdkException e) {
        return S3Errors.translate(e, operation, location);
    }

    /**
     * Returns a failure that the store has not reported itself.
     *
     * @param fault what the store has done, such as "has sent no listing"
     */
    StoreException failure(Kind kind, String fault, String remedy) {
        return new StoreException(kind, "For " + location + ", " + connection.name() + " " + fault, remedy);
    }

    BucketCaveats caveats() {
        return connection.caveats(location.bucket());
    }

    /** Begins to read an object. */
    ResponseInputStream<GetObjectResponse> get(ObjectName name, Consumer<GetObjectRequest.Builder> options) {
        return send(client -> get(client, name, options));
    }

    /** Disables the SDK's timeout for the first read, which would start a process-wide thread. */
    ResponseInputStream<GetObjectResponse> get(
            S3Client client, ObjectName name, Consumer<GetObjectRequest.Builder> options) {
        return client.getObject(
                get -> get.bucket(bucketName()).key(key(name)).applyMutation(options),
                ResponseTransformer.toInputStream(Duration.ZERO));
    }

    /** Reads the metadata of an object, if it exists. */
    Optional<HeadObjectResponse> head(ObjectName name) throws IOException {
        return new S3ObjectLookup(this, name).head();
    }

    /** Returns an ETag without its quotes, which only some stores add. Empty if a response has none, or an empty one. */
    static Optional<String> version(@Nullable String eTag) {
        return Optional.ofNullable(eTag).map(text -> text.replace("\"", "")).filter(text -> !text.isBlank());
    }

    /**
     * Creates an object from the ETag of a response.
     *
     * @throws IOException if the response has no ETag, or an empty one
     */
    StoredObject toStoredObject(ObjectName name, long bytes, @Nullable String eTag) throws IOException {
        return new StoredObject(
                name,
                bytes,
                version(eTag).orElseThrow(() -> failure(Kind.DAMAGED, "has sent no ETag for " + name, CHECK_PROTOCOL)));
    }

    /** Waits before the next attempt, each time twice as long. */
    static void backOff(int attempt) throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(100L << attempt);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for another attempt");
        }
    }
}
