package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.store.ListRequest;
import dev.outrigger.backup.store.ObjectExistsException;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectSink;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.S3Location;
import dev.outrigger.backup.store.SmallContent;
import dev.outrigger.backup.store.StoreCapabilities;
import dev.outrigger.backup.store.StoreProbe;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Stores objects in a bucket, with keys of a prefix, a slash and a name. Every write has an MD5 checksum, and is conditional if it must not
 * replace an object. If a response is lost, the store reads the object's metadata to find out whether the write took effect.
 */
public final class S3Store implements ObjectStore {

    private final S3Bucket bucket;
    private final S3ConditionalWrites writes;

    public S3Store(S3Connection connection, S3Location location) {
        this.bucket = new S3Bucket(connection, location);
        this.writes = new S3ConditionalWrites(bucket);
    }

    /** Sends no request. The commit checks whether the name is free. */
    @Override
    public ObjectSink create(ObjectName name, long maxBytes) throws IOException {
        return new S3Sink(this, bucket, name, bucket.connection().buffers().allocate(maxBytes));
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) throws IOException {
        SmallContent.check(name, content);
        return putIfAbsent(name, PartBuffer.of(content));
    }

    /** Checks for an existing object before the write, if the host accepts stores without conditional writes. */
    StoredObject putIfAbsent(ObjectName name, PartBuffer content) throws IOException {
        if (!bucket.connection().unconditionalAllowed()) {
            return writes.putIfAbsent(name, content);
        }
        if (stat(name).isPresent()) {
            throw new ObjectExistsException(name);
        }
        try {
            return writes.putIfAbsent(name, content);
        } catch (ConditionalPutUnsupportedException e) {
            return writes.replace(name, content);
        }
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) throws IOException {
        SmallContent.check(name, content);
        return writes.replace(name, PartBuffer.of(content));
    }

    @Override
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        Optional<HeadObjectResponse> head = bucket.head(name);
        return head.isEmpty()
                ? Optional.empty()
                : Optional.of(bucket.toStoredObject(
                        name, head.get().contentLength(), head.get().eTag()));
    }

    @Override
    public Optional<Instant> modifiedAt(ObjectName name) throws IOException {
        return bucket.head(name).map(HeadObjectResponse::lastModified);
    }

    @Override
    public Optional<InputStream> read(ObjectName name) throws IOException {
        Optional<StoredObject> known = stat(name);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(S3Content.open(bucket, known.get()));
        } catch (SdkException e) {
            if (S3Errors.isNotFound(e)) {
                return Optional.empty();
            }
            throw S3Errors.translate(e, bucket.location());
        }
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        ListRequest request = new ListRequest(prefix, after, limit);
        S3Pages pages = new S3Pages(bucket, request);
        List<StoredObject> found = new ArrayList<>();
        while (pages.hasNext()) {
            for (S3Object object : pages.next()) {
                Optional<ObjectName> name = request.match(bucket.nameOf(object.key()));
                if (name.isPresent()) {
                    found.add(bucket.toStoredObject(name.get(), object.size(), object.eTag()));
                }
                if (found.size() == limit) {
                    return found;
                }
            }
        }
        return found;
    }

    @Override
    public void delete(ObjectName name) throws IOException {
        bucket.call(() -> bucket.client()
                .deleteObject(delete -> delete.bucket(bucket.bucketName()).key(bucket.key(name))));
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return new S3OpenUploads(bucket)
                .list("").stream().map(S3OpenUploads.OpenUpload::name).collect(Collectors.toSet());
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        S3OpenUploads uploads = new S3OpenUploads(bucket);
        List<S3OpenUploads.OpenUpload> open = uploads.list(prefix);
        if (!dryRun) {
            for (S3OpenUploads.OpenUpload upload : open) {
                uploads.abort(upload);
            }
        }
        return open.size();
    }

    /** Asks for each object, because MinIO lists only the uploads of the object whose whole name is given. */
    @Override
    public void removeUnfinished(Collection<ObjectName> names) throws IOException {
        for (ObjectName name : names) {
            removeUnfinished(name.value(), false);
        }
    }

    @Override
    public StoreCapabilities probe(String owner) throws IOException {
        StoreProbe probe = new StoreProbe(this, owner);
        probe.removeLeftovers();
        boolean conditional =
                probe.supportsConditionalPut((name, content) -> writes.putIfAbsent(name, PartBuffer.of(content)));
        return new StoreCapabilities(conditional, verifiesMd5(probe.newName()));
    }

    private boolean verifiesMd5(ObjectName name) throws IOException {
        PartBuffer sent = PartBuffer.of(new byte[] {1});
        String wrong = PartBuffer.of(new byte[] {2}).md5();
        try {
            bucket.client()
                    .putObject(
                            put -> put.bucket(bucket.bucketName())
                                    .key(bucket.key(name))
                                    .contentMD5(wrong),
                            sent.body());
            return false;
        } catch (SdkException e) {
            if (S3Errors.isClientError(e)) {
                return true;
            }
            throw S3Errors.translate(e, bucket.location());
        } finally {
            delete(name);
        }
    }

    /** Does nothing: all locations share the connection. */
    @Override
    public void close() {}
}
