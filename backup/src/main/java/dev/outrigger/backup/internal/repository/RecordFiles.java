package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.BackupRecordName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.RecordName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The {@linkplain RecordName records} at a location. Nobody else removes one. Safe for use by many threads. */
public final class RecordFiles {

    private final ObjectStore store;

    RecordFiles(ObjectStore store) {
        this.store = store;
    }

    /** Lists the records of one kind whose names begin with a prefix, ascending by name. */
    public <T extends RecordName> List<T> list(Class<T> kind, String prefix) throws IOException {
        return list(kind, prefix, Integer.MAX_VALUE);
    }

    /** Lists at most {@code limit} records of one kind whose names begin with a prefix. */
    <T extends RecordName> List<T> list(Class<T> kind, String prefix, int limit) throws IOException {
        List<T> found = new ArrayList<>();
        store.forEach(
                prefix,
                object ->
                        parse(object, kind).filter(any -> found.size() < limit).ifPresent(found::add));
        return found;
    }

    /** Lists the records of one kind that belong to some backups. */
    public <T extends BackupRecordName> List<T> list(Class<T> kind, Set<BackupId> ids) throws IOException {
        return filesOf(ids).stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .filter(name -> ids.contains(name.id()))
                .toList();
    }

    /** Lists the manifests, locks and records of some backups. Files of backups whose ids begin alike may be among them. */
    public List<RepositoryFileName> filesOf(Set<BackupId> ids) throws IOException {
        return new MultiPrefixListing(store)
                .list(ids.stream().map(BackupNames::recordPrefix).toList()).stream()
                        .flatMap(object -> RepositoryFileName.parse(object.name()).stream())
                        .toList();
    }

    private static <T> Optional<T> parse(StoredObject object, Class<T> kind) {
        return RepositoryFileName.parse(object.name()).filter(kind::isInstance).map(kind::cast);
    }

    /** Reads the first bytes of a record, if it exists. */
    public Optional<byte[]> read(RecordName name, int maxBytes) throws IOException {
        return store.read(name.file(), maxBytes);
    }

    /** Tells whether a read has failed because of that record, while the store returns other files. */
    public boolean isCauseOf(StoreException failure, RecordName name, int maxBytes) throws IOException {
        return new UnreadableFileCheck(store, name.file(), maxBytes).isCauseOf(failure);
    }

    /** Writes a record whose name must be free, as {@link ObjectStore#putIfAbsent} does. */
    public void create(RecordName name, byte[] content) throws IOException {
        store.putIfAbsent(name.file(), content);
    }

    /** Writes a record, or replaces it. */
    public void write(RecordName name, byte[] content) throws IOException {
        store.replace(name.file(), content);
    }

    /** Removes records, if they exist, in the given order. */
    public void remove(List<? extends RecordName> names) throws IOException {
        for (RecordName name : names) {
            store.delete(name.file());
        }
    }
}
