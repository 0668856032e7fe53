package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore.Protection;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The files that an attempt has written, with their versions at that time. Safe for use by many threads. */
public final class WrittenObjects {

    private final List<StoredObject> objects = new ArrayList<>(); // guarded by this

    public synchronized void add(StoredObject file) {
        objects.add(file);
    }

    /**
     * Checks that every file is unchanged. Called before the commit.
     *
     * @param parallelShards as for {@link BackupRepository#stat(List, int)}
     * @return until when the store protects all of them; empty if it does not protect one. The oldest file need not be the first to lose
     *     its protection, because the period of a bucket can change at any time
     * @throws BackupConflictException if a file is missing or was replaced
     */
    Optional<Instant> requireUnchanged(BackupRepository repository, int parallelShards)
            throws IOException, BackupConflictException {
        List<StoredObject> files = all();
        List<Optional<Protection>> found =
                repository.protection(files.stream().map(StoredObject::name).toList(), parallelShards);
        for (int i = 0; i < files.size(); i++) {
            StoredObject file = files.get(i);
            Optional<StoredObject> now = found.get(i).map(Protection::object);
            if (!now.equals(Optional.of(file))) {
                throw new BackupConflictException(
                        describeLoss(file.name().value(), now.isEmpty() ? "was removed from" : "was changed at"));
            }
        }
        List<Instant> dates = found.stream()
                .flatMap(file -> file.flatMap(Protection::lockedUntil).stream())
                .toList();
        return dates.size() < files.size() ? Optional.empty() : dates.stream().min(Comparator.naturalOrder());
    }

    /** @param fate such as "was removed from" */
    static String describeLoss(String file, String fate) {
        return "The file " + file + " " + fate + " the location before the backup was complete."
                + " Check that no lifecycle rule or other program deletes or writes files there, and request a new backup.";
    }

    /** Removes files from this list, because they are deleted. */
    synchronized void forget(Collection<ObjectName> names) {
        Set<ObjectName> deleted = Set.copyOf(names);
        objects.removeIf(file -> deleted.contains(file.name()));
    }

    synchronized List<StoredObject> all() {
        return List.copyOf(objects);
    }
}
