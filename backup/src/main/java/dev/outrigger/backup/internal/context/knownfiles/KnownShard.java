package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The known files of one shard, and where they are in the last lists that this node wrote. Guarded by its {@link KnownLocation}. */
final class KnownShard {

    /** The base, and two lists whose backups may yet be committed. A backup that fails leaves the base as it was. */
    private static final int MAX_LISTS = 3;

    final TableName table;
    final int id;
    final Map<Key, KnownFile> files = new HashMap<>();

    /** Counts the backups that have read or skipped all files of the shard. */
    final BackupNumbering backups = new BackupNumbering();

    /** The number of the table's last backup that had this shard. */
    int lastOfTable;

    /** The backup for which the {@link RereadRotation} has chosen files. */
    @Nullable
    BackupId plannedFor;

    /** The remembered piece lists. The one that was written or used last is at the end. */
    final List<WrittenList> lists = new ArrayList<>();

    /** The last archives of full backups. They have no lines, and only show that the cache has seen these backups. */
    final List<WrittenList> archives = new ArrayList<>();

    /** The parts of a file's identity that never change. See {@link KnownFile#isSameFile} for the others. */
    record Key(long inode, long bytes, long modifiedNanos) {

        static Key of(FileIdentity identity) {
            return new Key(identity.inode(), identity.bytes(), identity.modifiedNanos());
        }
    }

    /** @param firstLines where the pieces of each file begin, from 0 */
    record WrittenList(Sha256 hash, BackupId backup, Map<KnownFile, Integer> firstLines) {}

    KnownShard(TableName table, int id) {
        this.table = table;
        this.id = id;
    }

    NewestBackups.Shard name() {
        return new NewestBackups.Shard(table, id);
    }

    /** Returns a list that a manifest names, if this node has written it. */
    Optional<WrittenList> useAsBase(Sha256 hash) {
        Optional<WrittenList> base =
                lists.stream().filter(list -> list.hash().equals(hash)).findFirst();
        base.ifPresent(list -> {
            list.firstLines().keySet().forEach(file -> file.committedIn = list.backup());
            addList(list);
        });
        return base;
    }

    void addList(WrittenList list) {
        add(list, lists);
    }

    void addArchive(Sha256 hash, BackupId backup) {
        add(new WrittenList(hash, backup, Map.of()), archives);
    }

    private static void add(WrittenList list, List<WrittenList> last) {
        last.removeIf(other -> other.hash().equals(list.hash()));
        last.add(list);
        if (last.size() > MAX_LISTS) {
            last.remove(0);
        }
    }

    /** Returns the remembered lists and archives. */
    Stream<WrittenList> written() {
        return Stream.concat(lists.stream(), archives.stream());
    }

    /** Makes the next backup read all files. */
    void doubt() {
        files.values().forEach(file -> file.isInDoubt = true);
    }
}
