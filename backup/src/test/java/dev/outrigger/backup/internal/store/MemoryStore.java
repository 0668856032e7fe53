package dev.outrigger.backup.internal.store;

import dev.outrigger.backup.internal.store.file.LinkedObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps objects in memory. A hook is called before and after each operation, and may throw: to simulate a failed operation, a lost
 * response, or the death of the process.
 */
public final class MemoryStore implements ObjectStore {

    /** The operations of a store. */
    public enum Operation {
        CREATE,
        WRITE,
        COMMIT,
        ABORT,
        PUT_IF_ABSENT,
        REPLACE,
        STAT,
        READ,
        LIST,
        DELETE,
        REMOVE_UNFINISHED,
        PROBE
    }

    /** The work of an operation. */
    @FunctionalInterface
    public interface Step<T> {

        T run() throws IOException;
    }

    /** Called for each operation. */
    public interface Hook {

        /** Runs the operation. A hook may also run it later, or not at all. */
        default <T> T run(Operation operation, String name, Step<T> step) throws IOException {
            before(operation, name);
            T result = step.run();
            after(operation, name);
            return result;
        }

        /** Called before the operation. The operation throws what this method throws. */
        default void before(Operation operation, String name) throws IOException {}

        /** Called after the operation. The operation throws what this method throws. */
        default void after(Operation operation, String name) throws IOException {}
    }

    private static final int PAGE = 10;

    private final Contents contents;

    /** Present in the store of pieces, which uses its hook. */
    private final Optional<MemoryStore> parent;

    private volatile Hook hook = new Hook() {};

    public MemoryStore() {
        this(new Contents(), Optional.empty());
    }

    private MemoryStore(Contents contents, Optional<MemoryStore> parent) {
        this.contents = contents;
        this.parent = parent;
    }

    /** Returns another store with the same objects and its own hook, as another process has it. */
    public MemoryStore newClient() {
        return new MemoryStore(contents, Optional.empty());
    }

    /** Its operations reach the hook of this store, with names that begin with {@code pieces/}. */
    @Override
    public MemoryStore pieces() {
        return new MemoryStore(contents.pieces(), Optional.of(this));
    }

    /** Sets the hook for all further operations. */
    public void setHook(Hook hook) {
        this.hook = hook;
    }

    /** Returns what a hook throws if the store refuses an operation. */
    public static StoreException refusal(String reason) {
        return new StoreException(StoreException.Kind.REFUSED, reason);
    }

    @Override
    public Set<ObjectName> unfinished() throws IOException {
        return runWithHook(Operation.LIST, "unfinished", contents::unfinished);
    }

    @Override
    public ObjectSink create(ObjectName name, long maxBytes) throws IOException {
        return runWithHook(Operation.CREATE, name.value(), () -> {
            contents.requireAbsent(name);
            MemorySink sink = new MemorySink(name);
            contents.open(sink);
            return sink;
        });
    }

    @Override
    public StoredObject putIfAbsent(ObjectName name, byte[] content) throws IOException {
        SmallContent.check(name, content);
        return contents.linked.test(name)
                ? link(name, content)
                : runWithHook(Operation.PUT_IF_ABSENT, name.value(), () -> contents.putIfAbsent(name, content));
    }

    /** Writes some objects in two operations, as a directory does: it links the file, and then removes the temporary name. */
    public void linkObjects(Predicate<ObjectName> names) {
        contents.linked = names;
    }

    private StoredObject link(ObjectName name, byte[] content) throws IOException {
        MemorySink temporary = new MemorySink(name);
        StoredObject object = runWithHook(Operation.PUT_IF_ABSENT, name.value(), () -> {
            StoredObject linked = contents.putIfAbsent(name, content);
            contents.open(temporary);
            return linked;
        });
        boolean collected;
        try {
            collected = !runWithHook(Operation.ABORT, name.value(), () -> contents.end(temporary));
        } catch (IOException e) {
            disturbLink(name, false, true);
            throw e;
        }
        if (collected) {
            disturbLink(name, true, false);
        }
        return object;
    }

    /** Lets the code for real directories decide what becomes of an object. */
    private void disturbLink(ObjectName name, boolean collected, boolean failing) throws IOException {
        contents.disturbedLinks.add(name + (collected ? " has lost its temporary name" : " is not on the disk"));
        LinkedObject outcome = LinkedObject.write(collected, failing);
        if (!outcome.exists()) {
            contents.remove(name);
        }
        if (!outcome.isAcknowledged()) {
            throw new StoreException(StoreException.Kind.WAIT, "the write of " + name + " has failed after the link");
        }
    }

    /** Changes the content of an object and keeps its version, as a bad disk does. */
    public void changeUnnoticed(ObjectName name, byte[] content) {
        synchronized (contents) {
            Stored before = contents.find(name).orElseThrow();
            contents.objects.put(name, new Stored(before.metadata(), content, contents.clock.instant()));
        }
    }

    /** Adds an object of an earlier store, with the version that it had there. */
    public void putBack(ObjectName name, String version, byte[] content) {
        synchronized (contents) {
            StoredObject metadata = new StoredObject(name, content.length, version);
            contents.objects.put(name, new Stored(metadata, content, contents.clock.instant()));
            contents.changes = Math.max(contents.changes, Long.parseLong(version.substring(1)));
        }
    }

    /** Returns what has happened to writers after a link since the last call, for people. */
    public List<String> takeDisturbedLinks() {
        List<String> links = List.copyOf(contents.disturbedLinks);
        contents.disturbedLinks.clear();
        return links;
    }

    @Override
    public StoredObject replace(ObjectName name, byte[] content) throws IOException {
        SmallContent.check(name, content);
        return runWithHook(Operation.REPLACE, name.value(), () -> contents.put(name, content));
    }

    @Override
    public Optional<StoredObject> stat(ObjectName name) throws IOException {
        return runWithHook(
                Operation.STAT, name.value(), () -> contents.find(name).map(Stored::metadata));
    }

    @Override
    public Optional<Instant> modifiedAt(ObjectName name) throws IOException {
        return runWithHook(
                Operation.STAT, name.value(), () -> contents.find(name).map(Stored::modified));
    }

    /** Leaves pieces out of listings until so many further objects of {@code pieces/} were written or removed. */
    public void delayListingOfPieces(int changes) {
        contents.pieces().listingDelay = changes;
    }

    /** Returns how often a listing has left out a piece. */
    public long unlistedPieces() {
        return contents.pieces().unlisted;
    }

    /** Sets the clock of the store. */
    public void setClock(InstantSource clock) {
        contents.clock = clock;
    }

    @Override
    public Optional<InputStream> read(ObjectName name) throws IOException {
        return runWithHook(
                Operation.READ,
                name.value(),
                () -> contents.find(name)
                        .map(stored -> new ExactInputStream(
                                new ByteArrayInputStream(stored.content()), stored.metadata(), 0, () -> {})));
    }

    /** Returns the array that was written, which nobody may change. */
    @Override
    public Optional<byte[]> read(ObjectName name, int maxBytes) throws IOException {
        return runWithHook(
                Operation.READ,
                name.value(),
                () -> contents.find(name)
                        .map(Stored::content)
                        .map(content -> content.length <= maxBytes ? content : Arrays.copyOf(content, maxBytes)));
    }

    /** Returns the number of changes so far. */
    public long changes() {
        return contents.changes + contents.pieces().changes;
    }

    @Override
    public List<StoredObject> list(String prefix, String after, int limit) throws IOException {
        ListRequest request = new ListRequest(prefix, after, limit);
        String name = after.isEmpty() ? prefix : prefix + " after " + after;
        return runWithHook(Operation.LIST, name, () -> contents.list(request));
    }

    /** Lists all objects in small pages. So a request can fail, and objects can change, between two pages. */
    @Override
    public void forEach(Visitor visitor) throws IOException {
        String after = "";
        List<StoredObject> page;
        do {
            page = list("", after, PAGE);
            for (StoredObject object : page) {
                visitor.visit(object);
                after = object.name().value();
            }
        } while (page.size() == PAGE);
    }

    @Override
    public void forEachReadable(String prefix, Visitor visitor) throws IOException {
        forEach(prefix, visitor);
    }

    /** Lets all clients send requests at once, as they do to a real store. Otherwise their order is the same in each run. */
    public void allowParallelRequests(int requests) {
        contents.parallelRequests = requests;
    }

    @Override
    public int parallelRequests() {
        return parent.map(MemoryStore::parallelRequests).orElse(contents.parallelRequests);
    }

    @Override
    public void delete(ObjectName name) throws IOException {
        runWithHook(Operation.DELETE, name.value(), () -> contents.remove(name));
    }

    /** Lets all clients delete in batches, as they do in a bucket. */
    public void allowBatches() {
        contents.deletesBatches = true;
        contents.pieces().deletesBatches = true;
    }

    /** Deletes the last name first. The hook sees each name, so that it can fail single ones, or end the process among them. */
    @Override
    public List<ObjectName> tryDelete(List<ObjectName> names) throws IOException {
        if (!contents.deletesBatches) {
            return names;
        }
        List<ObjectName> remaining = new ArrayList<>();
        for (ObjectName name : names.reversed()) {
            try {
                delete(name);
            } catch (StoreException e) {
                remaining.addFirst(name);
            }
        }
        return remaining;
    }

    @Override
    public int removeUnfinished(String prefix, boolean dryRun) throws IOException {
        return runWithHook(Operation.REMOVE_UNFINISHED, prefix, () -> contents.removeUnfinished(prefix, dryRun));
    }

    @Override
    public StoreCapabilities probe(String owner) throws IOException {
        return runWithHook(Operation.PROBE, "", () -> new StoreCapabilities(true, true));
    }

    @Override
    public void close() {}

    private <T> T runWithHook(Operation operation, String name, Step<T> step) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted at " + operation + " of " + name);
        }
        return parent.isPresent()
                ? parent.get().runWithHook(operation, PIECES + "/" + name, step)
                : hook.run(operation, name, step);
    }

    private record Stored(StoredObject metadata, byte[] content, Instant modified) {}

    private final class MemorySink extends ObjectSink {

        private final ObjectName name;
        private final ByteArrayOutputStream written = new ByteArrayOutputStream();
        private boolean ended;

        MemorySink(ObjectName name) {
            super(name);
            this.name = name;
        }

        @Override
        protected void append(byte[] bytes, int offset, int length) throws IOException {
            runWithHook(Operation.WRITE, name.value(), () -> {
                written.write(bytes, offset, length);
                return length;
            });
        }

        @Override
        protected StoredObject complete() throws IOException {
            return runWithHook(Operation.COMMIT, name.value(), () -> {
                StoredObject object = contents.putIfAbsent(name, written.toByteArray());
                contents.end(this);
                ended = true;
                return object;
            });
        }

        @Override
        protected void release(boolean committed) throws IOException {
            if (!ended) {
                runWithHook(Operation.ABORT, name.value(), () -> {
                    contents.end(this);
                    ended = true;
                    return ended;
                });
            }
        }
    }

    /** The objects of the store. Guarded by itself. */
    private static final class Contents {

        private final NavigableMap<ObjectName, Stored> objects = new TreeMap<>();
        private final List<MemorySink> unfinished = new ArrayList<>();
        private final List<String> disturbedLinks = new CopyOnWriteArrayList<>();
        private volatile Predicate<ObjectName> linked = name -> false;
        private volatile long changes;
        private volatile int parallelRequests = 1;
        private volatile boolean deletesBatches;
        private volatile int listingDelay;
        private volatile long unlisted;
        private volatile InstantSource clock = InstantSource.system();

        private Contents pieces;

        synchronized Contents pieces() {
            if (pieces == null) {
                pieces = new Contents();
                pieces.clock = () -> clock.instant();
            }
            return pieces;
        }

        synchronized Optional<Stored> find(ObjectName name) {
            return Optional.ofNullable(objects.get(name));
        }

        synchronized void requireAbsent(ObjectName name) throws ObjectExistsException {
            if (objects.containsKey(name)) {
                throw new ObjectExistsException(name);
            }
        }

        synchronized StoredObject putIfAbsent(ObjectName name, byte[] content) throws ObjectExistsException {
            requireAbsent(name);
            return put(name, content);
        }

        synchronized StoredObject put(ObjectName name, byte[] content) {
            StoredObject metadata = new StoredObject(name, content.length, "v" + ++changes);
            objects.put(name, new Stored(metadata, content, clock.instant()));
            return metadata;
        }

        synchronized List<StoredObject> list(ListRequest request) {
            String from = request.after().compareTo(request.prefix()) > 0 ? request.after() : request.prefix();
            List<StoredObject> found = new ArrayList<>();
            NavigableMap<ObjectName, Stored> following =
                    from.isEmpty() ? objects : objects.tailMap(new ObjectName(from), true);
            for (Stored stored : following.values()) {
                String name = stored.metadata().name().value();
                if (!name.startsWith(request.prefix()) || found.size() == request.limit()) {
                    break;
                }
                if (isTooNew(stored.metadata())) {
                    unlisted++;
                } else if (name.compareTo(request.after()) > 0) {
                    found.add(stored.metadata());
                }
            }
            return found;
        }

        private boolean isTooNew(StoredObject object) {
            return listingDelay > 0
                    && object.name().value().contains(".zst")
                    && Long.parseLong(object.version().substring(1)) > changes - listingDelay;
        }

        synchronized boolean remove(ObjectName name) {
            boolean removed = objects.remove(name) != null;
            changes += removed ? 1 : 0;
            return removed;
        }

        synchronized void open(MemorySink sink) {
            unfinished.add(sink);
        }

        synchronized boolean end(MemorySink sink) {
            return unfinished.remove(sink);
        }

        synchronized Set<ObjectName> unfinished() {
            return unfinished.stream().map(sink -> sink.name).collect(Collectors.toCollection(TreeSet::new));
        }

        synchronized int removeUnfinished(String prefix, boolean dryRun) {
            List<MemorySink> found = unfinished.stream()
                    .filter(sink -> sink.name.value().startsWith(prefix))
                    .toList();
            if (!dryRun) {
                unfinished.removeAll(found);
            }
            return found.size();
        }
    }
}
