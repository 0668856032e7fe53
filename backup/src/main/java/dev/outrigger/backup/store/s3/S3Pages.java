package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.ListRequest;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreException.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * The pages of a listing of the objects directly under a location. Some stores cut a listing without a token for the next page. Then the
 * next page begins after the last key. Used by one thread.
 */
final class S3Pages {

    /** Whole pages, whatever the limit of the request: in a store that sorts differently, the first names may come later. */
    private static final int MAX_KEYS = 1_000;

    private final S3Bucket bucket;
    private final ListRequest request;
    private Optional<Position> next;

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
                    .reduce(after, (one, other) -> one.compareTo(other) < 0 ? other : one);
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
        next = Boolean.TRUE.equals(page.isTruncated()) ? Optional.of(position.next(page)) : Optional.empty();
        if (next.equals(Optional.of(position))) {
            throw bucket.failure(
                    Kind.DAMAGED,
                    "ListObjectsV2: a listing is cut, and its next page brings nothing new (expected: all names)");
        }
        return page;
    }

    private ListObjectsV2Response request(Position position) throws IOException {
        return bucket.call(
                S3Operation.LIST_OBJECTS,
                () -> bucket.client()
                        .listObjectsV2(list -> list.bucket(bucket.bucketName())
                                .prefix(bucket.key(request.prefix()))
                                .delimiter("/")
                                .maxKeys(MAX_KEYS)
                                .applyMutation(position::applyTo)));
    }
}
