package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.RequestRepeater;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.Optional;

/**
 * Writes an object into a bucket. An object that fits into one part is one request, sent by {@link #commit}. A larger one is a multipart upload:
 * the writing thread sends each part as soon as more data follows. Buffers one part. The objects written this way (archives and lists of pieces)
 * get the storage class of the settings.
 */
final class S3Sink extends ObjectSink {

    private static final Log LOG = Log.of("outrigger.backup");

    private final S3Store store;
    private final S3Bucket bucket;
    private final S3ConditionalWrites writes;
    private final ObjectName name;
    private final String token = S3ConditionalWrites.newToken();
    private final PartBuffer buffer;
    private final RequestRepeater repeater;

    private Optional<S3Upload> upload = Optional.empty();
    private long bytes;

    /** @param buffer closed with this sink */
    S3Sink(S3Store store, S3Bucket bucket, ObjectName name, PartBuffer buffer, RequestRepeater repeater) {
        super(name);
        this.store = store;
        this.bucket = bucket;
        this.writes =
                new S3ConditionalWrites(bucket, bucket.connection().settings().storageClass());
        this.name = name;
        this.buffer = buffer;
        this.repeater = repeater;
    }

    @Override
    protected void append(byte[] source, int offset, int length) throws IOException {
        int appended = buffer.append(source, offset, length);
        while (appended < length) {
            sendPart();
            appended += buffer.append(source, offset + appended, length - appended);
        }
        bytes += length;
    }

    private void sendPart() throws IOException {
        if (upload.isEmpty()) {
            upload = Optional.of(repeater.send("begin upload", again -> S3Upload.begin(bucket, name, token, again)));
        }
        S3Upload parts = upload.get();
        repeater.send("write part", again -> {
            parts.add(buffer);
            return true;
        });
        buffer.clear();
    }

    @Override
    protected StoredObject complete() throws IOException {
        if (upload.isPresent() && buffer.length() > 0) {
            sendPart();
        }
        S3ConditionalWrites.Write write = new S3ConditionalWrites.Write(name, token, bytes);
        StoredObject object = repeater.send(upload.isPresent() ? "complete upload" : "write archive", again -> {
            Optional<StoredObject> own = again ? writes.find(write) : Optional.empty();
            return own.isPresent() ? own.get() : commit(write);
        });
        upload.ifPresent(this::abortDuplicates);
        return object;
    }

    private StoredObject commit(S3ConditionalWrites.Write write) throws IOException {
        if (upload.isEmpty()) {
            return store.putIfAbsent(write, buffer, writes);
        }
        // Some stores ignore the condition when an upload is completed, and replace an existing object.
        if (store.stat(name).isPresent()) {
            throw new ObjectExistsException(name);
        }
        return writes.commit(write, S3Operation.COMPLETE_UPLOAD, upload.get()::complete);
    }

    private void abortDuplicates(S3Upload parts) {
        try {
            parts.abortDuplicates();
        } catch (IOException e) { // The object is complete. A cleanup finds the rest by its name.
            LOG.warn("An open upload of {} may be left at {}; a later cleanup removes it", name, bucket.location(), e);
        }
    }

    @Override
    protected void release(boolean committed) throws IOException {
        try (buffer) {
            abortUnless(committed);
        }
    }

    /** Aborts an upload that was not committed, even if the thread is interrupted: open uploads cost money. */
    private void abortUnless(boolean committed) throws IOException {
        if (!committed && upload.isPresent()) {
            boolean interrupted = Thread.interrupted();
            try {
                upload.get().abort();
                upload = Optional.empty();
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
