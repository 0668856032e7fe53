package dev.outrigger.backup.internal.node.cluster.engine;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files and directories of one part. */
record PartFiles(ShardDescription description, List<ShardFile> files, List<String> emptyDirectories)
        implements ShardSnapshot {

    /** @throws TableException if the directory has a link or a special file, without which the part would be incomplete */
    static PartFiles list(ShardDescription description, Path root) throws IOException {
        PartFiles part = new PartFiles(description, new ArrayList<>(), new ArrayList<>());
        part.add(root, "");
        return part;
    }

    private void add(Path directory, String prefix) throws IOException {
        // Unlike FileTree.list, this throws if the directory has gone.
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                String path = prefix + entry.getFileName();
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    emptyDirectories.add(path); // The writer leaves out those with content.
                    add(entry, path + "/");
                } else if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(ShardFile.of(path, entry));
                } else {
                    throw new TableException(
                            "The engine's snapshot has " + TableException.quoted(path)
                                    + ", which is neither a file nor a directory. Let the engine write its snapshots without symbolic links.");
                }
            }
        }
    }
}
