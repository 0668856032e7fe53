package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.context.knownfiles.KnownShard.WrittenList;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Uses and updates the known files of a shard while one attempt writes it. What a read shows is true whatever becomes of the backup, so it
 * counts at once. The lines of the new list count only when a later backup finds its hash in a manifest. Used by one thread, once.
 */
public final class KnownShardUpdate {

    private final KnownLocation location;
    private final KnownShard shard;
    private final BackupId backup;
    private final Optional<WrittenList> base;
    private final int number;
    private final Map<KnownFile, Integer> firstLines = new HashMap<>();
    private final Set<KnownFile> seen = new HashSet<>();
    private final Set<Integer> unidentifiedPaths = new HashSet<>();

    /** A known file whose content is in the base. */
    public static final class InBase {

        private final KnownFile file;
        private final long device;
        private final int firstLine;
        private final boolean isDue;

        private InBase(KnownFile file, long device, int firstLine) {
            this.file = file;
            this.device = device;
            this.firstLine = firstLine;
            this.isDue = file.isDue || file.isInDoubt || file.mayBeRepaired;
        }

        /** Returns the CRC32C of the content. */
        public int checksum() {
            return file.checksum;
        }

        /** Returns the line of its first piece in the list of the base, from 0. */
        public int firstLine() {
            return firstLine;
        }

        /** Tells whether it is the turn of the file to be read again. */
        public boolean isDue() {
            return isDue;
        }
    }

    KnownShardUpdate(KnownLocation location, KnownShard shard, BackupId backup, Optional<WrittenList> base) {
        this.location = location;
        this.shard = shard;
        this.backup = backup;
        this.base = base;
        this.number = shard.backups.numberOf(backup);
    }

    /** Tells whether this node has written the list of the base, and still remembers it. */
    public boolean knowsBase() {
        return base.isPresent();
    }

    /** Returns the file with an identity, if it was at rest when it was read, and the base has that content. */
    public Optional<InBase> find(FileIdentity identity, String path) {
        synchronized (location) {
            return known(identity, path)
                    .filter(file -> file.endsHash == identity.endsHash())
                    .flatMap(file -> base.map(list -> list.firstLines().get(file))
                            .map(line -> new InBase(file, identity.device(), line)));
        }
    }

    /** Tells whether a file is known with another checksum. */
    public boolean contradicts(FileIdentity identity, String path, int checksum) {
        synchronized (location) {
            return known(identity, path)
                    .filter(file -> file.checksum != checksum)
                    .isPresent();
        }
    }

    private Optional<KnownFile> known(FileIdentity identity, String path) {
        return Optional.ofNullable(shard.files.get(KnownShard.Key.of(identity)))
                .filter(file -> file.isSameFile(identity, path));
    }

    /**
     * Notes that the new list has the lines of a file from the base.
     *
     * @param firstLine of the file in the new list
     */
    public void skipped(InBase skipped, String path, int firstLine) {
        synchronized (location) {
            stored(skipped.file, skipped.device, path);
        }
        firstLines.put(skipped.file, firstLine);
    }

    /**
     * Compares a file that was read with what is known, and remembers it. A difference is added to the {@link UnrecordedFileChanges}.
     *
     * @param identity from before the file was read
     * @param wasAtRest whether every change during and after the read changes the identity
     * @param firstLine of the file in the new list, if the backup has one
     * @return whether a difference was added
     */
    public boolean read(FileIdentity identity, String path, int checksum, boolean wasAtRest, int firstLine) {
        synchronized (location) {
            Optional<KnownFile> known = known(identity, path);
            shard.files.remove(KnownShard.Key.of(identity));
            Optional<KnownFile> changed = known.filter(file -> file.checksum != checksum);
            Optional<KnownFile> reported = changed.filter(file -> !file.mayBeRepaired);
            reported.ifPresent(file -> location.differences.add(finding(file), path));
            Optional<KnownFile> same = changed.isEmpty() ? known : Optional.empty();
            if (wasAtRest || same.isPresent()) {
                // A new object is in no list, so the next backup reads a file that is not at rest now.
                KnownFile file = same.filter(old -> wasAtRest && old.endsHash == identity.endsHash())
                        .orElseGet(() -> new KnownFile(identity, checksum, backup));
                same.ifPresent(old -> file.committedIn = old.committedIn);
                file.readIn = number;
                file.isDue = false;
                file.isInDoubt = false;
                file.hasChanged = changed.isPresent()
                        || same.filter(old -> old.hasChanged).isPresent();
                file.mayBeRepaired = false;
                stored(file, identity.device(), path);
                shard.files.put(file.key, file);
                if (wasAtRest) {
                    firstLines.put(file, firstLine);
                }
            }
            return reported.isPresent();
        }
    }

    private UnrecordedFileChanges.Finding finding(KnownFile file) {
        return new UnrecordedFileChanges.Finding(
                shard.table, shard.id, file.storedIn, Optional.ofNullable(file.committedIn), backup);
    }

    private void stored(KnownFile file, long device, String path) {
        if (seen.add(file)) {
            file.device = device;
            file.pathHash = path.hashCode();
        }
        file.storedIn = backup;
    }

    /** Keeps the checksum of a file that could not be identified this time, perhaps because the snapshot has copied it. */
    public void readUnidentified(String path) {
        unidentifiedPaths.add(path.hashCode());
    }

    /**
     * Forgets the files that the shard no longer has, and writes the cache. Called when all files were read or skipped, and before the backup can be
     * committed. So the cache has seen the newest committed backup, whenever the process ends.
     *
     * @param hash of the new list, or of the archive of a full backup
     */
    public void finish(Sha256 hash, boolean isList) {
        synchronized (location) {
            shard.files.values().removeIf(file -> !seen.contains(file) && !unidentifiedPaths.contains(file.pathHash));
            for (KnownFile file : shard.files.values()) {
                if (!seen.contains(file)) {
                    file.isInDoubt = true;
                    file.readIn = number; // If it stayed overdue, it would use up each backup's share of rereads.
                }
            }
            shard.backups.count(backup);
            if (isList) {
                shard.addList(new WrittenList(hash, backup, Map.copyOf(firstLines)));
            } else {
                shard.addArchive(hash, backup);
            }
        }
        location.save(shard);
    }
}
