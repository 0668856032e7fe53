package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The name by which a node recognizes its backups. By default that is its {@link NodeId}. A new node derives the id from the host name and the
 * path of its data, so that it gets the same name again after the loss of its disk.
 */
final class BackupWriter {

    /** A setting of kv-node itself. Its variable is {@code OUTRIGGER_BACKUP_WRITER}. */
    static final String SETTING = "backup-writer";

    /** Leaves room for the rest of the name, since a writer has at most 96 characters. */
    private static final int MAX_HOST_LENGTH = 63;

    private static final int HASH_LENGTH = 12;

    private BackupWriter() {}

    static void applyTo(BackupsBuilder builder, Settings settings) {
        settings.read(SETTING, "a name that no other node has", builder::writer);
    }

    /** Returns the name that a new node gets on this machine. */
    static String derive(Path data) {
        return derive(hostName(), data);
    }

    /** The result must never change, or a replacement would not find the backups of an earlier release. Follows no link, which a new disk may change. */
    static String derive(String host, Path data) {
        String place = host + ":" + data.toAbsolutePath().normalize();
        String hash = UUID.nameUUIDFromBytes(place.getBytes(UTF_8)).toString().replace("-", "");
        String readable = host.replaceAll("[^A-Za-z0-9.-]", "_");
        return "kv-node-" + readable.substring(0, Math.min(readable.length(), MAX_HOST_LENGTH)) + "-"
                + hash.substring(0, HASH_LENGTH);
    }

    private static String hostName() {
        try {
            // Unlike InetAddress, this asks no name server, which may be slow or may not know the name.
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException notLinux) {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException e) {
                return "localhost";
            }
        }
    }

    /** Returns a warning if the node has another name than its replacement would get: it has a random id, or has moved, or its host was renamed. */
    static Optional<String> warning(Settings settings, Path data) throws IOException {
        return NodeId.load(data)
                .filter(id -> !settings.names().contains(SETTING) && !id.equals(derive(data)))
                .map(id -> "After a loss of its data directory, this node would get another writer name, and would not"
                        + " notice the loss. Set OUTRIGGER_BACKUP_WRITER to " + id + ".");
    }
}
