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
import org.jspecify.annotations.Nullable;

/** The known files of one shard, and where they are in the last lists that this process wrote. Guarded by its {@link KnownLocation}. */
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
    private final List<WrittenList> lists = new ArrayList<>();

    /** A file's identity without the hash of its first and last bytes, since bit rot can change those too. */
    record Key(long device, long inode, long bytes, long modifiedNanos) {

        static Key of(FileIdentity identity) {
            return new Key(identity.device(), identity.inode(), identity.bytes(), identity.modifiedNanos());
        }
    }

    /** @param firstLines where the pieces of each file begin, from 0 */
    record WrittenList(Sha256 hash, BackupId backup, Map<KnownFile, Integer> firstLines) {}

    KnownShard(TableName table, int id) {
        this.table = table;
        this.id = id;
    }

    /** Returns a list that a manifest names, if this process has written it. */
    Optional<WrittenList> useAsBase(Sha256 hash) {
        Optional<WrittenList> base =
                lists.stream().filter(list -> list.hash().equals(hash)).findFirst();
        base.ifPresent(list -> {
            list.firstLines().keySet().forEach(file -> file.committedIn = list.backup());
            add(list);
        });
        return base;
    }

    void add(WrittenList list) {
        lists.removeIf(other -> other.hash().equals(list.hash()));
        lists.add(list);
        if (lists.size() > MAX_LISTS) {
            lists.remove(0);
        }
    }
}
