package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.ChunkedBytes;
import dev.outrigger.backup.internal.store.ConditionalPutUnsupportedException;
import dev.outrigger.backup.internal.store.ListRequest;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.ObjectStore.Protection;
import dev.outrigger.backup.internal.store.RequestRepeater;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.SmallContent;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.StoreProbe;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.S3Settings;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Stores objects in a bucket, with keys of a prefix, a slash and a name. Every write has an MD5 checksum, and is conditional if it must not
 * replace an object. If a response is lost, the store reads the object's metadata to find out whether the write took effect.
 */
public final class S3Store implements ObjectStore {

    /** Requests run in parallel because each takes about 20 ms, and there can be 10,000 shards. */
    static final int MAX_PARALLEL_REQUESTS = 32;

    /** The cheaper storage classes bill a smaller object as if it had this length. */
    static final int MIN_BILLED_BYTES = 128 << 10;

    private final S3Bucket bucket;
    private final S3ConditionalWrites writes;
    private final KnownLengths lengths;

    public S3Store(S3Connection connection, S3Location location) {
        this(new S3Bucket(connection, location, () -> {}, () -> false));
    }

    private S3Store(S3Bucket bucket) {
        this.bucket = bucket;
        this.lengths = bucket.connection().lengths();
        this.writes = new S3ConditionalWrites(bucket, Optional.empty());
    }

    @Override
    public ObjectStore forCaller(Runnable answered, BooleanSupplier mustStop) {
        return new S3Store(new S3Bucket(bucket.connection(), bucket.location(), answered, mustStop));
    }

    /** Sends no request. The commit checks whether the name is free. */
    @Override
    public ObjectSink create(ObjectName name, long maxBytes) throws IOException {
        return create(name, maxBytes, RequestRepeater.NONE);
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes, RequestRepeater repeater) throws IOException {
        return new S3Sink(this, bucket, name, bucket.connection().buffers().allocate(maxBytes), repeater);
    }

    @Override
    public StoredObject putPiece(ObjectName name, ChunkedBytes content) throws IOException {
        Optional<String> storageClass =
                bucket.connection().settings().storageClass().filter(any -> content.length() >= MIN_BILLED_BYTES);
        return putIfAbsent(name, new MemoryPart(content), new S3ConditionalWrites(bucket, storageClass));
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) throws IOException {
        SmallContent.check(name, content);
        return lengths.note(bucket.location(), putIfAbsent(name, PartBuffer.of(content), writes));
    }

    private StoredObject putIfAbsent(ObjectName name, PartBuffer content, S3ConditionalWrites chosen)
            throws IOException {
        return putIfAbsent(S3ConditionalWrites.Write.of(name, content.length()), content, chosen);
    }

    /** Checks for an existing object before the write, if the host accepts stores without conditional writes. */
    StoredObject putIfAbsent(S3ConditionalWrites.Write write, PartBuffer content, S3ConditionalWrites chosen)
            throws IOException {
        ObjectName name = write.name();
        if (!bucket.connection().settings().unconditionalAllowed()) {
            return chosen.putIfAbsent(write, content);
        }
        if (stat(name).isPresent()) {
            throw new ObjectExistsException(name);
        }
        try {
            return chosen.putIfAbsent(write, content);
        } catch (ConditionalPutUnsupportedException e) {
            return chosen.replace(write, content);
        }
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) throws IOException {
        SmallContent.check(name, content);
        return lengths.note(bucket.location(), writes.replace(name, PartBuffer.of(content)));
    }

    @Override
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        Optional<HeadObjectResponse> head = bucket.head(name);
        return head.isEmpty() ? Optional.empty() : Optional.of(toStoredObject(name, head.get()));
    }

    @Override
    public Optional<ObjectStatus> status(ObjectName name) throws IOException {
        S3ObjectLookup lookup = new S3ObjectLookup(bucket, name);
        Optional<HeadObjectResponse> head = lookup.head();
        return head.isEmpty()
                ? Optional.empty()
                : Optional.of(new ObjectStatus(toStoredObject(name, head.get()), lookup.isArchived(head.get())));
    }

    /** Governance mode does not count: a key with {@code s3:BypassGovernanceRetention} can end it, and the node may have such a key. */
    @Override
    public Optional<Protection> protection(ObjectName name) throws IOException {
        Optional<HeadObjectResponse> head = bucket.head(name);
        Optional<Instant> lockedUntil = head.filter(object -> object.objectLockMode() == ObjectLockMode.COMPLIANCE)
                .map(HeadObjectResponse::objectLockRetainUntilDate);
        return head.isEmpty()
                ? Optional.empty()
                : Optional.of(new Protection(
                        toStoredObject(name, head.get()),
                        lockedUntil,
                        ExpirationHeader.parse(
                                head.get().expiration(),
                                bucket.connection().settings().ignoredLifecycleRule())));
    }

    private StoredObject toStoredObject(ObjectName name, HeadObjectResponse head) throws IOException {
        return lengths.note(bucket.location(), bucket.toStoredObject(name, head.contentLength(), head.eTag()));
    }

    @Override
    public Optional<Instant> modifiedAt(ObjectName name) throws IOException {
        return bucket.head(name).map(HeadObjectResponse::lastModified);
    }

    @Override
    public Optional<InputStream> read(ObjectName name) throws IOException {
        Optional<Long> length = lengths.of(bucket.location(), name);
        return length.isPresent() ? readExpecting(name, length.get()) : askAndRead(name);
    }

    @Override
    public void expectLength(ObjectName name, long bytes) {
        lengths.note(bucket.location(), name, bytes);
    }

    private Optional<InputStream> askAndRead(ObjectName name) throws IOException {
        lengths.forget(bucket.location(), name);
        Optional<StoredObject> known = stat(name);
        if (known.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(S3ObjectReader.open(bucket, known.get()));
        } catch (SdkException e) {
            if (S3Errors.isNotFound(e)) {
                return Optional.empty();
            }
            throw S3Errors.isArchived(e)
                    ? new ArchivedObjectsException(List.of(name))
                    : bucket.failure(S3Operation.GET_OBJECT, e);
        }
    }

    /** If the length differs or the read is refused, sends more requests to tell a damaged or missing object from a fault of the store. */
    @Override
    public Optional<InputStream> readExpecting(ObjectName name, long bytes) throws IOException {
        try {
            Optional<InputStream> content = S3ObjectReader.openIfLengthIs(bucket, name, bytes);
            if (content.isPresent()) {
                return content;
            }
        } catch (SdkException e) {
            if (!S3Errors.isClientError(e)) {
                throw bucket.failure(S3Operation.GET_OBJECT, e);
            }
        }
        return askAndRead(name);
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        S3Listing listing = new S3Listing(bucket, new ListRequest(prefix, after, limit));
        SortedMap<ObjectName, S3Object> first = new TreeMap<>();
        while (listing.hasNext() && first.size() < limit) {
            first.putAll(listing.next());
        }
        List<StoredObject> found = new ArrayList<>();
        for (Map.Entry<ObjectName, S3Object> object :
                first.entrySet().stream().limit(limit).toList()) {
            found.add(toStoredObject(object));
        }
        return found;
    }

    /** Follows the continuation tokens of one listing. Starting a new listing after the last name would hide pages that are out of order. */
    @Override
    public void forEach(String prefix, Visitor visitor) throws IOException {
        forEachOfClass(prefix, any -> true, visitor);
    }

    @Override
    public void forEachArchivable(String prefix, Visitor visitor) throws IOException {
        forEachOfClass(prefix, S3ObjectLookup::isArchivable, visitor);
    }

    @Override
    public void forEachReadable(String prefix, Visitor visitor) throws IOException {
        forEachOfClass(prefix, Predicate.not(S3ObjectLookup::isArchivable), visitor);
    }

    /** Needs no {@link S3Listing}, which would read a second page: a wrong order only leaves objects out. */
    @Override
    public void forEachReadableOnPage(String prefix, String after, Visitor visitor) throws IOException {
        ListRequest request = new ListRequest(prefix, after, 1_000);
        for (S3Object object : new S3Pages(bucket, request).next()) {
            Optional<ObjectName> name = request.match(bucket.nameOf(object.key()));
            if (name.isPresent()
                    && S3Bucket.version(object.eTag()).isPresent()
                    && !S3ObjectLookup.isArchivable(String.valueOf(object.storageClassAsString()))) {
                visitor.visit(toStoredObject(Map.entry(name.get(), object)));
            }
        }
    }

    private void forEachOfClass(String prefix, Predicate<String> storageClass, Visitor visitor) throws IOException {
        S3Listing listing = new S3Listing(bucket, new ListRequest(prefix, "", 1_000));
        while (listing.hasNext()) {
            for (Map.Entry<ObjectName, S3Object> object : listing.next().entrySet()) {
                if (storageClass.test(String.valueOf(object.getValue().storageClassAsString()))) {
                    visitor.visit(toStoredObject(object));
                }
            }
        }
    }

    private StoredObject toStoredObject(Map.Entry<ObjectName, S3Object> listed) throws IOException {
        return bucket.toStoredObject(
                listed.getKey(), listed.getValue().size(), listed.getValue().eTag());
    }

    @Override
    public List<Location> children(int limit) throws IOException {
        S3Pages pages = new S3Pages(bucket, new ListRequest("", "", 1));
        Set<Location> children = new HashSet<>();
        while (pages.hasNext() && children.size() < limit) {
            pages.nextPrefixes()
                    .forEach(prefix -> Location.tryParse("s3://" + bucket.bucketName() + "/" + prefix)
                            .ifPresent(children::add));
        }
        return children.stream().limit(limit).toList();
    }

    @Override
    public ObjectStore pieces() throws IOException {
        return new S3Store(new S3Bucket(
                bucket.connection(),
                (S3Location) bucket.location().child(PIECES),
                bucket.answered(),
                bucket.mustStop()));
    }

    /** Leaves most connections to transfers and to other jobs. */
    @Override
    public int parallelRequests() {
        return Math.min(
                MAX_PARALLEL_REQUESTS,
                Math.max(1, bucket.connection().settings().maxConnections() / 4));
    }

    @Override
    public ReadAhead readAhead() {
        return bucket.connection().readAhead();
    }

    @Override
    public SendLimits sendLimits() {
        S3Settings settings = bucket.connection().settings();
        return new SendLimits(
                settings.maxConnections(),
                settings.requestTimeout(),
                readAhead().memory());
    }

    @Override
    public void delete(ObjectName name) throws IOException {
        DeleteObjectResponse response = bucket.call(
                S3Operation.DELETE_OBJECT,
                client -> client.deleteObject(
                        delete -> delete.bucket(bucket.bucketName()).key(bucket.key(name))));
        lengths.forget(bucket.location(), name);
        bucket.caveats().deleted(response.deleteMarker());
    }

    @Override
    public List<ObjectName> tryDelete(List<ObjectName> names) throws IOException {
        return names.size() < 2 ? names : S3BatchDelete.send(bucket, names);
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return new S3OpenUploads(bucket)
                .list("").stream().map(S3OpenUploads.OpenUpload::name).collect(Collectors.toSet());
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        if (bucket.caveats().hidesUploads()) {
            return 0; // Each denied request is an entry in somebody's audit log. A cleanup asks again.
        }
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
        if (bucket.connection().settings().storageClass().isPresent()) {
            tryStorageClass(probe.newName());
        }
        new S3OpenUploads(bucket).list(probe.prefix()); // Records whether uploads may be listed.
        return new StoreCapabilities(conditional, verifiesMd5(probe.newName()));
    }

    private void tryStorageClass(ObjectName name) throws IOException {
        new S3ConditionalWrites(bucket, bucket.connection().settings().storageClass())
                .replace(name, PartBuffer.of(new byte[1]));
        delete(name);
    }

    private boolean verifiesMd5(ObjectName name) throws IOException {
        PartBuffer sent = PartBuffer.of(new byte[] {1});
        String wrong = PartBuffer.of(new byte[] {2}).md5();
        try {
            bucket.send(client -> client.putObject(
                    put -> put.bucket(bucket.bucketName()).key(bucket.key(name)).contentMD5(wrong), sent.body()));
            return false;
        } catch (SdkException e) {
            if (S3Errors.isClientError(e)) {
                return true;
            }
            throw bucket.failure(S3Operation.PUT_OBJECT, e);
        } finally {
            delete(name);
        }
    }

    @Override
    public List<StoreCaveat> caveats() {
        return bucket.caveats().all();
    }

    /** Does nothing: all locations share the connection. */
    @Override
    public void close() {}
}
