package dev.outrigger.backup.internal.store;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The objects at one location. Names have no directories.
 *
 * <p>Every store guarantees the following, and one contract test checks it: An object exists completely or not at all. After a write has
 * returned, the object survives a crash of this process and of the store, and every later read and listing contains it. After a write has
 * failed, it is unknown whether the object exists; {@link #stat} tells. Only {@link ObjectExistsException} means that nothing was written.
 *
 * <p>Safe for use by many threads. Every method may block for as long as the store's time limits allow. It throws {@link StoreException} if
 * the store fails, {@link StoreFullException} if there is no space, and {@link java.io.InterruptedIOException} if the
 * thread was interrupted. The same holds for sinks and streams.
 */
public interface ObjectStore extends AutoCloseable {

    /** The name of the directory or prefix with the pieces of incremental backups. */
    String PIECES = "pieces";

    /** How many objects one request can delete. */
    int MAX_BATCH = 1_000;

    /**
     * Returns a store that takes the place of this one and of its pieces, for a caller that watches its long calls.
     *
     * @param answered called after each step of such a call, as in a listing of a million files of which none is wanted
     * @param mustStop asked only while the store throttles: after each refusal, and throughout a wait that the store has demanded. While it
     *     holds, a refused request gets no more attempts than any other that fails
     */
    default ObjectStore forCaller(Runnable answered, BooleanSupplier mustStop) {
        return this;
    }

    /**
     * Begins to write an object whose name must be free. The object exists once {@link ObjectSink#commit} has returned, and not before.
     *
     * @param maxBytes the greatest length that the object can have; a store may need it to divide the object into parts
     */
    ObjectSink create(ObjectName name, long maxBytes) throws IOException;

    /** Begins to write an object as {@link #create(ObjectName, long)} does. The sink retries failed requests where it can. */
    default ObjectSink create(ObjectName name, long maxBytes, RequestRepeater repeater) throws IOException {
        return create(name, maxBytes);
    }

    /** The content of an object, which can be written any number of times. */
    @FunctionalInterface
    interface Content {

        /** Writes the whole content, and leaves the stream open. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Returns a sink that has all its content, and only needs its commit. Such a write can be repeated as a whole. */
    default ObjectSink createWith(ObjectName name, long maxBytes, Content content) throws IOException {
        ObjectSink sink = create(name, maxBytes);
        try {
            content.writeTo(sink);
            return sink;
        } catch (IOException | RuntimeException | Error e) {
            try (sink) {
                throw e;
            }
        }
    }

    /** Makes sure that the objects that exist survive a crash, even if their writes have failed. */
    default void force() throws IOException {}

    /**
     * Writes a piece of an incremental backup, whose name must be free. A remote store sends the content without copying it.
     *
     * @throws ObjectExistsException if an object of that name exists; it was not changed
     */
    default StoredObject putPiece(ObjectName name, ChunkedBytes content) throws IOException {
        try (ObjectSink sink = create(name, content.length())) {
            content.writeTo(sink);
            return sink.commit();
        }
    }

    /**
     * Writes a small object in one step if its name is free. This commits a backup: if several callers write the same name at once, exactly
     * one succeeds.
     *
     * @param content at most 64 MiB
     * @throws ObjectExistsException if an object of that name exists; it was not changed
     * @throws ConditionalPutUnsupportedException if the store does not support this
     */
    StoredObject putIfAbsent(ObjectName name, byte[] content) throws IOException;

    /** Writes a small object in one step, and replaces an existing one. A reader gets either the old content or the new content. */
    StoredObject replace(ObjectName name, byte[] content) throws IOException;

    /** Returns the length and version of an object, if it exists. */
    Optional<StoredObject> stat(ObjectName name) throws IOException;

    /** Returns the length and version of an object if it exists, and finds out whether the object can be read. */
    default Optional<ObjectStatus> status(ObjectName name) throws IOException {
        return stat(name).map(object -> new ObjectStatus(object, false));
    }

    /**
     * An object, and how long the store protects it.
     *
     * @param lockedUntil until when nobody can destroy this version of the object: the end of its retention by Object Lock in compliance mode.
     *     Empty if it has none, or the caller may not read it
     * @param expiry the deletion that the store announces, unless the operator has chosen to ignore its lifecycle rule
     */
    record Protection(StoredObject object, Optional<Instant> lockedUntil, Optional<Expiry> expiry) {}

    /** Returns length, version and protection of an object, if it exists. Takes no more requests than {@link #stat}. */
    default Optional<Protection> protection(ObjectName name) throws IOException {
        return stat(name).map(object -> new Protection(object, Optional.empty(), Optional.empty()));
    }

    /** Returns when an object was written, by the clock of the store, if the object exists. */
    Optional<Instant> modifiedAt(ObjectName name) throws IOException;

    /**
     * Opens an object for reading, if it exists. The stream throws {@link EOFException} if the store gives fewer bytes than the object has.
     * A stream that can fail is a {@link ResumingInputStream}.
     */
    Optional<InputStream> read(ObjectName name) throws IOException;

    /** Opens an object as {@link #read(ObjectName)} does, but with a single request if it has the expected length. */
    default Optional<InputStream> readExpecting(ObjectName name, long bytes) throws IOException {
        return read(name);
    }

    /** Notes the length that a listing has shown for an object that is about to be read, which saves a request for it. Sends none. */
    default void expectLength(ObjectName name, long bytes) {}

    /**
     * Reads the first bytes of an object, if it exists.
     *
     * @throws StoreException also if the store gives fewer bytes than the object has
     */
    default Optional<byte[]> read(ObjectName name, int maxBytes) throws IOException {
        try {
            Optional<InputStream> content = read(name);
            if (content.isEmpty()) {
                return Optional.empty();
            }
            try (InputStream in = content.get()) {
                return Optional.of(in.readNBytes(maxBytes));
            }
        } catch (EOFException e) {
            throw StoreException.of(e);
        }
    }

    /**
     * Lists the objects whose names begin with a prefix, ascending by name.
     *
     * @param after only names greater than this one; empty for all
     * @param limit the maximum number of objects, 1 to 1,000; if fewer are returned, there are no more
     * @throws StoreException also if the store sends the pages of a listing in another order. Only {@link #forEach} reads them all, so use
     *     that where no object may be overlooked
     */
    List<StoredObject> list(String prefix, String after, int limit) throws IOException;

    /** Receives the objects of a listing, one after another. */
    @FunctionalInterface
    interface Visitor {

        /**
         * Receives the next object.
         *
         * @throws IOException ends the listing
         */
        void visit(StoredObject object) throws IOException;
    }

    /**
     * Passes all objects to a visitor, ascending by name. Objects that are written meanwhile may be missing. The visitor may delete objects.
     */
    default void forEach(Visitor visitor) throws IOException {
        forEach("", visitor);
    }

    /**
     * Visits, ascending by name, the objects whose names begin with a prefix. In a bucket, a name may come late if a whole page of other
     * names begin with it.
     *
     * @throws StoreException also if the store sends the pages of a listing in another order
     */
    default void forEach(String prefix, Visitor visitor) throws IOException {
        int limit = 1_000;
        String after = "";
        List<StoredObject> page;
        do {
            page = list(prefix, after, limit);
            for (StoredObject object : page) {
                visitor.visit(object);
                after = object.name().value();
            }
        } while (page.size() == limit);
    }

    /**
     * Visits, ascending by name, the objects whose names begin with one of several prefixes. Their names must fit into
     * memory.
     */
    default void forEach(Collection<String> prefixes, Visitor visitor) throws IOException {
        NamePrefixes wanted = NamePrefixes.of(prefixes);
        if (wanted.shortest().size() > 100) { // Then it is mostly faster to list all objects.
            forEach(object -> {
                if (wanted.match(object.name().value())) {
                    visitor.visit(object);
                }
            });
            return;
        }
        for (String prefix : wanted.shortest()) {
            forEach(prefix, visitor);
        }
    }

    /** Tells whether a listing reads all names of the location, whatever its prefix. Then one listing should serve many prefixes. */
    default boolean listsAllNames() {
        return false;
    }

    /** Lists the objects with a prefix that may be archived by their storage class, ascending by name. {@link #status} tells whether they are. */
    default void forEachArchivable(String prefix, Visitor visitor) throws IOException {}

    /**
     * Lists objects with a prefix that are certainly not archived, ascending by name, to save a call of {@link #status} for each. Any object may
     * be left out. By default all are: in a directory, a listing costs more than those calls.
     */
    default void forEachReadable(String prefix, Visitor visitor) throws IOException {}

    /**
     * Does what {@link #forEachReadable} does, but lists only one page.
     *
     * @param after only names greater than this one
     */
    default void forEachReadableOnPage(String prefix, String after, Visitor visitor) throws IOException {}

    /**
     * Returns a function that finds readable objects at less cost than {@link #status}, in a store that has no cheap listing. Its answers
     * are no older than this call. It may miss any object, and reports no failure. By default it misses all.
     */
    default Function<ObjectName, Optional<StoredObject>> quickLookup() {
        return name -> Optional.empty();
    }

    /** Returns the directories or prefixes directly below this location, in no order. Leaves out those whose names no location can have. */
    default List<Location> children(int limit) throws IOException {
        return List.of();
    }

    /**
     * Returns the store of the directory or prefix {@value #PIECES} below this location. Sends no request, and need not be closed.
     *
     * @throws StoreException if the location is too long to have one
     */
    ObjectStore pieces() throws IOException;

    /**
     * The limits for objects that are read before they are needed. All users of a connection share them.
     *
     * @param objects has a permit for each object that may be opened
     * @param memory for their content
     */
    record ReadAhead(Semaphore objects, ChunkPool memory) {}

    /** Returns how much may be read before it is needed. Default: nothing. */
    default ReadAhead readAhead() {
        return new ReadAhead(new Semaphore(0), new ChunkPool(ChunkPool.CHUNK_BYTES, 0));
    }

    /**
     * The limits for a job that sends several pieces at once.
     *
     * @param requests how many requests the job may have open
     * @param timeout the time after which a request may fail
     * @param readAhead the memory for reading ahead, over which the job has priority
     */
    record SendLimits(int requests, Duration timeout, ChunkPool readAhead) {}

    /** Returns the limits for sending pieces. The default ones are never reached. */
    default SendLimits sendLimits() {
        return new SendLimits(Integer.MAX_VALUE, Duration.ofDays(1), readAhead().memory());
    }

    /** Returns how many small requests one step of a job should have open at once. With 1, they need no threads. */
    default int parallelRequests() {
        return 1;
    }

    /** Deletes an object, if it exists. */
    void delete(ObjectName name) throws IOException;

    /**
     * Tries to delete several objects with one request, in any order. Reports no failure of the store: the caller passes each remaining name to
     * {@link #delete}, which tells what is wrong. By default all remain.
     *
     * @param names at most {@value #MAX_BATCH}
     * @return the names of the objects that may still exist, in the given order
     */
    default List<ObjectName> tryDelete(List<ObjectName> names) throws IOException {
        return names;
    }

    /**
     * Returns the names of objects that somebody has begun to write and not finished. The objects may exist. Finds none if the store
     * {@linkplain StoreCaveat#HIDES_UPLOADS hides them}.
     */
    Set<ObjectName> unfinished() throws IOException;

    /**
     * Removes what unfinished writes have left: temporary files and open multipart uploads of objects whose names begin with a prefix.
     * Nobody may be writing these objects.
     *
     * @param dryRun whether to count only
     * @return the number of unfinished writes
     */
    int removeUnfinished(String prefix, boolean dryRun) throws IOException;

    /**
     * Removes what unfinished writes of some objects have left. Searches the location once, since a directory may have
     * a million files.
     */
    default void removeUnfinished(Collection<ObjectName> names) throws IOException {
        Set<ObjectName> unfinished = names.isEmpty() ? Set.of() : unfinished();
        for (ObjectName name : names) {
            if (unfinished.contains(name)) {
                removeUnfinished(name.value(), false);
            }
        }
    }

    /**
     * Tests the capabilities of the store: conditional writes, the verification of checksums, and whether a listing contains an object that
     * was just written. Leaves no object behind. If the process dies meanwhile, the next probe of the same owner cleans up.
     *
     * @param owner names the caller, also after a restart; must not run two probes at once
     * @throws IOException if the store cannot be written to; the message says why
     */
    StoreCapabilities probe(String owner) throws IOException;

    /** Returns the caveats that the answers of the store have shown so far. Sends no request. */
    default List<StoreCaveat> caveats() {
        return List.of();
    }

    /** Closes the store. Open sinks and streams fail afterwards. */
    @Override
    void close();
}
