package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.store.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.ProtoUtils;

/** Reads the directory in which Raft stores its groups, while they are not open. */
final class StoredGroups {

    private final Path directory;
    private final String clusterName;

    StoredGroups(Path directory, String clusterName) {
        this.directory = requireNonNull(directory, "directory");
        this.clusterName = requireNonNull(clusterName, "clusterName");
    }

    Path directory() {
        return directory;
    }

    /** Refuses the data of a cluster with another name. */
    void requireOnly(List<GroupName> groups) throws IOException {
        List<Path> known = groups.stream().map(this::directoryOf).toList();
        for (Path group : Directories.list(directory)) {
            if (String.valueOf(group.getFileName()).matches("[0-9a-f-]{36}") && !known.contains(group)) {
                throw new IOException("The data in " + directory + " belongs to a cluster with another name than '"
                        + clusterName + "'. Use the same --cluster-name as before, or another directory with --data.");
            }
        }
    }

    boolean contains(GroupName group) {
        return Files.isDirectory(directoryOf(group));
    }

    /** Returns the members of a group; none before its first leader has reached this node. */
    List<RaftPeer> members(GroupName group) throws IOException {
        Path file = directoryOf(group).resolve("current").resolve("raft-meta.conf");
        if (Files.notExists(file)) {
            return List.of();
        }
        LogEntryProto entry = LogEntryProto.parseFrom(Files.readAllBytes(file));
        return ProtoUtils.toRaftPeers(entry.getConfigurationEntry().getPeersList());
    }

    private Path directoryOf(GroupName group) {
        return directory.resolve(RaftIds.groupId(clusterName, group).getUuid().toString());
    }
}
