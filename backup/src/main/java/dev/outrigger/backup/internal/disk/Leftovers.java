package dev.outrigger.backup.internal.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import dev.outrigger.internal.file.FileTree;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Removes what no job needs any more, and remembers what stays. Such a <em>leftover</em> fails no work: it is logged once, and the check
 * {@code backup-upkeep} and the results of jobs name it until it is gone.
 *
 * <p>Nothing is stored, so each owner looks for its leftovers again at the start. Safe for use by many threads.
 */
public final class Leftovers {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final String PREFIX = "leftover-";
    private static final Pattern RENAMED = Pattern.compile(PREFIX + "[0-9a-f-]{36}");

    /** A result and a check have little room. */
    private static final int MAX_NAMED = 3;

    /** By the name in messages. */
    private final Map<String, Leftover> staying = new ConcurrentHashMap<>();

    private final List<Supplier<List<Leftovers>>> included = new CopyOnWriteArrayList<>();

    /** By table, so that a host that hangs in one removal can still put other tables in place. */
    private final Map<String, ReadWriteLock> hostCalls = new ConcurrentHashMap<>();

    /** Removes something, on the thread of a job or in the background. */
    @FunctionalInterface
    public interface Removal {

        void run() throws Exception;
    }

    /**
     * Something that could not be removed. Its monitor is held while the removal is repeated.
     *
     * @param path empty if only the host knows where it is
     * @param retry empty if the removal must not be repeated
     */
    private record Leftover(String name, IoCause cause, Optional<Path> path, Optional<Removal> retry) {

        boolean isGone() {
            return path.filter(file -> Files.notExists(file, NOFOLLOW_LINKS)).isPresent();
        }

        String describe() {
            return "Cannot remove " + name + ": " + cause.clause() + ".";
        }

        String remedy() {
            return path.isPresent()
                    ? "Delete what cannot be removed, as root if necessary."
                    : "Repair the cause that the node's log names, and the node finishes the removal.";
        }
    }

    /** What stays, and what an operator can do about it. Clients may read both texts. */
    public record Summary(String cause, String remedy) {

        public String text() {
            return Sentences.join(cause, remedy);
        }
    }

    /** Deletes a file or a directory. What stays is {@linkplain #moveAside moved aside}. */
    public void delete(Path path) {
        try {
            FileTree.delete(path);
            staying.remove(path.toString());
        } catch (IOException e) {
            moveAside(path, e);
        }
    }

    /**
     * Renames something that cannot be deleted to {@code leftover-ID}, so that its name is free and nobody takes it for data. That works even
     * for a directory of another user.
     */
    private void moveAside(Path path, IOException failure) {
        try {
            Path aside = isRenamed(path)
                    ? path
                    : Files.move(path, path.resolveSibling(PREFIX + UUID.randomUUID()), ATOMIC_MOVE);
            add(aside.toString(), Optional.of(aside), Optional.of(() -> FileTree.delete(aside)), failure);
        } catch (IOException e) {
            failure.addSuppressed(e);
            report(path, failure); // No retry, since the name may belong to new data by then.
        }
    }

    private static boolean isRenamed(Path path) {
        return RENAMED.matcher(String.valueOf(path.getFileName())).matches();
    }

    /** Deletes what was moved aside in a directory, perhaps by an earlier process, and returns the other entries. */
    public List<Path> sweep(Path directory) throws IOException {
        List<Path> others = new ArrayList<>();
        try {
            for (Path entry : FileTree.list(directory)) {
                if (isRenamed(entry)) {
                    delete(entry);
                } else {
                    others.add(entry);
                }
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        return others;
    }

    /** Names a path until it is gone, for an owner that removes it in a way of its own. */
    public void report(Path path, Exception failure) {
        add(path.toString(), Optional.of(path), Optional.empty(), failure);
    }

    /**
     * Lets the host remove something that no commit touches.
     *
     * @param name follows "Cannot remove", and identifies what is removed
     * @param retry what {@link #retry} calls if the removal fails. Other jobs may have run by then
     */
    public void remove(String name, Removal removal, Removal retry) {
        Leftover earlier = staying.get(name);
        synchronized (earlier == null ? new Object() : earlier) { // A host gets one call at a time for the same files.
            try {
                removal.run();
                staying.remove(name);
            } catch (Exception e) {
                keepInterrupt(e);
                add(name, Optional.empty(), Optional.of(retry), e);
            }
        }
    }

    /** Lets the host remove files of a table. The retry is left out during {@link #withoutRetries} for that table. */
    public void remove(String name, String table, Removal removal, Removal retry) {
        remove(name, removal, () -> runAlone(hostCalls(table).writeLock(), retry));
    }

    private ReadWriteLock hostCalls(String table) {
        return hostCalls.computeIfAbsent(table, any -> new ReentrantReadWriteLock());
    }

    private static void runAlone(Lock lock, Removal retry) throws Exception {
        if (!lock.tryLock()) {
            throw new IOException("The application is putting the table in place, so the removal waits");
        }
        try {
            retry.run();
        } finally {
            lock.unlock();
        }
    }

    /** Calls the host while no {@linkplain #remove removal} of a table is repeated. A late drop could otherwise remove what a commit is replacing. */
    public void withoutRetries(String table, Callable<?> call) throws Exception {
        Lock lock = hostCalls(table).readLock();
        lock.lockInterruptibly();
        try {
            call.call();
        } finally {
            lock.unlock();
        }
    }

    /** Gives up a {@linkplain #remove removal}, because a job uses these files again. Waits if it is running. */
    public void forget(String name) {
        Leftover earlier = staying.get(name);
        if (earlier != null) {
            synchronized (earlier) {
                staying.remove(name);
            }
        }
    }

    private void add(String name, Optional<Path> path, Optional<Removal> retry, Exception failure) {
        Leftover leftover = new Leftover(name, IoCause.of(failure), path, retry);
        if (staying.putIfAbsent(name, leftover) == null) {
            LOG.warn("{} Backups and restores go on.", leftover.describe(), failure);
        }
    }

    /** Lets {@link #retry} and {@link #summary} cover the leftovers of other owners too. */
    public void include(Supplier<List<Leftovers>> others) {
        included.add(others);
    }

    private List<Leftovers> owners() {
        return Stream.concat(Stream.of(this), included.stream().flatMap(others -> others.get().stream()))
                .distinct()
                .toList();
    }

    /** Repeats the removals that have failed. Can take as long as they do, and calls the host. */
    public void retry() {
        for (Leftovers owner : owners()) {
            List.copyOf(owner.staying.values()).forEach(owner::retry);
        }
    }

    private void retry(Leftover leftover) {
        synchronized (leftover) {
            try {
                if (leftover.retry().isPresent() && leftover.equals(staying.get(leftover.name()))) {
                    leftover.retry().get().run();
                    staying.remove(leftover.name());
                }
            } catch (Exception e) {
                keepInterrupt(e);
                LOG.debug("{}", leftover.describe(), e);
            }
        }
    }

    private static void keepInterrupt(Exception failure) {
        if (failure instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
    }

    /** Names the first leftovers, and counts the others. Empty if there are none. Removes nothing, so it is fast. */
    public Optional<Summary> summary() {
        List<Leftover> all = new ArrayList<>();
        for (Leftovers owner : owners()) {
            owner.staying.values().removeIf(Leftover::isGone);
            all.addAll(owner.staying.values());
        }
        if (all.isEmpty()) {
            return Optional.empty();
        }
        all.sort(Comparator.comparing(Leftover::name));
        List<Leftover> named = all.subList(0, Math.min(MAX_NAMED, all.size()));
        String rest = named.size() < all.size() ? " The log names " + (all.size() - named.size()) + " more." : "";
        return Optional.of(new Summary(
                String.join(" ", named.stream().map(Leftover::describe).toList()) + rest,
                String.join(" ", named.stream().map(Leftover::remedy).distinct().toList())));
    }
}
