package dev.outrigger.backup.internal.context.knownfiles;

import dev.outrigger.backup.internal.context.knownfiles.KnownShard.WrittenList;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The cache file of a shard, in the encodings of {@link java.io.DataOutput}. It is binary, because a shard can have 100,000 files and the host a small
 * heap. A file of another version counts as damaged, so a changed layout needs a new version and no migration.
 *
 * <pre>
 *   "outrigger known files", version, table, shard
 *   the backup ids, to which the rest refers by position
 *   the number and the id of the shard's last backup
 *   the files
 *   the lists, then the archives: hash, backup, and for a list the first line of each file
 *   the CRC32C of all that
 * </pre>
 */
final class KnownShardCodec {

    private static final String MAGIC = "outrigger known files";
    private static final int VERSION = 1;

    /** Stands for no backup, or for a file that a list lacks. */
    private static final int NONE = -1;

    private KnownShardCodec() {}

    static void encode(KnownShard shard, OutputStream file) throws IOException {
        CRC32C checksum = new CRC32C();
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new CheckedOutputStream(file, checksum)));
        out.writeUTF(MAGIC);
        out.writeInt(VERSION);
        out.writeUTF(shard.table.value());
        out.writeInt(shard.id);
        new Encoder(out, shard).write();
        out.flush();
        out.writeInt((int) checksum.getValue());
        out.flush();
    }

    /** @throws IOException also if the file is damaged, or has another version */
    static KnownShard decode(InputStream file) throws IOException {
        CRC32C checksum = new CRC32C();
        DataInputStream in = new DataInputStream(new CheckedInputStream(file, checksum));
        if (!in.readUTF().equals(MAGIC) || in.readInt() != VERSION) {
            throw new IOException("The file is damaged, or another release has written it.");
        }
        try {
            KnownShard shard = new KnownShard(new TableName(in.readUTF()), in.readInt());
            new Decoder(in, shard).read();
            int expected = (int) checksum.getValue();
            if (in.readInt() != expected || in.read() != -1) {
                throw new IOException("The file does not match its checksum.");
            }
            return shard;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("The file is damaged.", e);
        }
    }

    private static final class Encoder {

        private final DataOutputStream out;
        private final KnownShard shard;
        private final Map<BackupId, Integer> positions = new HashMap<>();

        Encoder(DataOutputStream out, KnownShard shard) {
            this.out = out;
            this.shard = shard;
        }

        void write() throws IOException {
            writeBackupIds();
            out.writeInt(shard.backups.count());
            writeBackup(shard.backups.last().orElse(null));
            out.writeInt(shard.files.size());
            for (KnownFile file : shard.files.values()) {
                writeFile(file);
            }
            out.writeInt(shard.lists.size());
            for (WrittenList list : shard.lists) {
                writeHead(list);
                for (KnownFile file : shard.files.values()) {
                    out.writeInt(list.firstLines().getOrDefault(file, NONE));
                }
            }
            out.writeInt(shard.archives.size());
            for (WrittenList archive : shard.archives) {
                writeHead(archive);
            }
        }

        private void writeBackupIds() throws IOException {
            Set<BackupId> ids = new LinkedHashSet<>();
            shard.backups.last().ifPresent(ids::add);
            shard.written().forEach(list -> ids.add(list.backup()));
            for (KnownFile file : shard.files.values()) {
                ids.add(file.storedIn);
                Optional.ofNullable(file.committedIn).ifPresent(ids::add);
            }
            out.writeInt(ids.size());
            for (BackupId id : ids) {
                positions.put(id, positions.size());
                out.writeUTF(id.value());
            }
        }

        private void writeFile(KnownFile file) throws IOException {
            out.writeLong(file.device);
            out.writeLong(file.key.inode());
            out.writeLong(file.key.bytes());
            out.writeLong(file.key.modifiedNanos());
            out.writeLong(file.endsHash);
            out.writeInt(file.checksum);
            writeBackup(file.storedIn);
            writeBackup(file.committedIn);
            out.writeInt(file.pathHash);
            out.writeInt(file.readIn);
            out.writeBoolean(file.isInDoubt);
            out.writeBoolean(file.hasChanged);
        }

        private void writeHead(WrittenList list) throws IOException {
            out.writeUTF(list.hash().hex());
            writeBackup(list.backup());
        }

        private void writeBackup(@Nullable BackupId id) throws IOException {
            out.writeInt(id == null ? NONE : positions.getOrDefault(id, NONE));
        }
    }

    /** Allocates nothing by a count, which may be damaged. */
    private static final class Decoder {

        private final DataInputStream in;
        private final KnownShard shard;
        private final List<BackupId> ids = new ArrayList<>();
        private final List<KnownFile> files = new ArrayList<>();

        Decoder(DataInputStream in, KnownShard shard) {
            this.in = in;
            this.shard = shard;
        }

        void read() throws IOException {
            for (int left = in.readInt(); left > 0; left--) {
                ids.add(new BackupId(in.readUTF()));
            }
            int count = in.readInt();
            readOptionalBackup().ifPresent(last -> shard.backups.continueAfter(last, count));
            for (int left = in.readInt(); left > 0; left--) {
                readFile();
            }
            for (int left = in.readInt(); left > 0; left--) {
                shard.addList(new WrittenList(new Sha256(in.readUTF()), readBackup(), readLines()));
            }
            for (int left = in.readInt(); left > 0; left--) {
                shard.addArchive(new Sha256(in.readUTF()), readBackup());
            }
        }

        private void readFile() throws IOException {
            FileIdentity identity =
                    new FileIdentity(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong());
            KnownFile file = new KnownFile(identity, in.readInt(), readBackup());
            file.committedIn = readOptionalBackup().orElse(null);
            file.pathHash = in.readInt();
            file.readIn = in.readInt();
            file.isInDoubt = in.readBoolean();
            file.hasChanged = in.readBoolean();
            file.mayBeRepaired = file.hasChanged;
            files.add(file);
            shard.files.put(file.key, file);
        }

        private Map<KnownFile, Integer> readLines() throws IOException {
            Map<KnownFile, Integer> firstLines = new HashMap<>();
            for (KnownFile file : files) {
                int line = in.readInt();
                if (line != NONE) {
                    firstLines.put(file, line);
                }
            }
            return Map.copyOf(firstLines);
        }

        private BackupId readBackup() throws IOException {
            return ids.get(in.readInt());
        }

        private Optional<BackupId> readOptionalBackup() throws IOException {
            int position = in.readInt();
            return position == NONE ? Optional.empty() : Optional.of(ids.get(position));
        }
    }
}
