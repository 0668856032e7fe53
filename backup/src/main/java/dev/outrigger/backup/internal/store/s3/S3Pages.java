package dev.outrigger.backup.internal.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.store.ListRequest;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * The pages of a listing of the objects directly under a location. Some stores cut a listing without a token for the next page. Then the
 * next page begins after the last key. {@link S3Listing} checks the order. Used by one thread.
 */
final class S3Pages {

    /** Whole pages, whatever the limit of the request: in a store that sorts differently, the first names may come later. */
    private static final int MAX_KEYS = 1_000;

    /** The order of S3. That of Java differs for characters beyond U+FFFF. */
    private static final Comparator<String> KEY_ORDER =
            Comparator.comparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned);

    private final S3Bucket bucket;
    private final ListRequest request;
    private Optional<Position> next;

    /** The key after which the end was last confirmed, so that this is not repeated for ever. */
    private String confirmedAfter = "";

    S3Pages(S3Bucket bucket, ListRequest request) {
        this.bucket = bucket;
        this.request = request;
        this.next = Optional.of(
                new Position(request.after().isEmpty() ? "" : bucket.key(request.after()), Optional.empty()));
    }

    /**
     * Where a page begins.
     *
     * @param after the greatest key of the pages before; empty if there is none
     * @param token of the store for this page, if it has sent one
     */
    private record Position(String after, Optional<String> token) {

        Position next(ListObjectsV2Response page) {
            String last = Stream.concat(
                            page.contents().stream().map(S3Object::key),
                            page.commonPrefixes().stream().map(CommonPrefix::prefix))
                    .reduce(after, BinaryOperator.maxBy(KEY_ORDER));
            return new Position(
                    last, Optional.ofNullable(page.nextContinuationToken()).filter(text -> !text.isEmpty()));
        }

        void applyTo(ListObjectsV2Request.Builder list) {
            if (token.isPresent()) {
                list.continuationToken(token.get());
            } else if (!after.isEmpty()) {
                list.startAfter(after);
            }
        }
    }

    boolean hasNext() {
        return next.isPresent();
    }

    /** Tells whether the next page is requested by the greatest key so far, because the store has sent no token. */
    boolean continuesByName() {
        return next.filter(position -> position.token().isEmpty()).isPresent();
    }

    /**
     * Requests the next page.
     *
     * @throws StoreException if the store says that there is more, but does not send it
     */
    List<S3Object> next() throws IOException {
        return nextPage().contents();
    }

    /** Requests the next page, and returns the prefixes of that page instead of its objects. */
    List<String> nextPrefixes() throws IOException {
        return nextPage().commonPrefixes().stream().map(CommonPrefix::prefix).toList();
    }

    private ListObjectsV2Response nextPage() throws IOException {
        Position position = next.orElseThrow();
        ListObjectsV2Response page = request(position);
        requireListing(page);
        next = Boolean.TRUE.equals(page.isTruncated()) ? Optional.of(position.next(page)) : Optional.empty();
        if (next.isEmpty() && position.token().isPresent() && isEmpty(page)) {
            // The store has announced more. It may have misread its own token, so the last key must confirm the end.
            next = Optional.of(new Position(position.after(), Optional.empty()))
                    .filter(byName -> !byName.after().equals(confirmedAfter));
            confirmedAfter = position.after();
        }
        if (next.equals(Optional.of(position))) {
            throw bucket.failure(
                    Kind.DAMAGED,
                    "has cut a listing (ListObjectsV2), and its next page brings nothing new",
                    S3Bucket.CHECK_PROTOCOL);
        }
        return page;
    }

    /** The SDK reads an empty answer or a web page as a listing without names. A location would then seem to have no backups. */
    private void requireListing(ListObjectsV2Response page) throws StoreException {
        if (isEmpty(page) && page.name() == null && page.isTruncated() == null && page.keyCount() == null) {
            throw bucket.failure(
                    Kind.WAIT,
                    "has answered ListObjectsV2 with something that is no listing",
                    "Check that s3-endpoint is the S3 address of the store, not that of its web console, and that no proxy answers instead.");
        }
    }

    private static boolean isEmpty(ListObjectsV2Response page) {
        return page.contents().isEmpty() && page.commonPrefixes().isEmpty();
    }

    private ListObjectsV2Response request(Position position) throws IOException {
        return bucket.call(
                S3Operation.LIST_OBJECTS,
                client -> client.listObjectsV2(list -> list.bucket(bucket.bucketName())
                        .prefix(bucket.key(request.prefix()))
                        .delimiter("/")
                        .maxKeys(MAX_KEYS)
                        .applyMutation(position::applyTo)));
    }
}
