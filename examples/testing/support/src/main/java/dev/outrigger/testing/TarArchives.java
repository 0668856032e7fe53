package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Unpacks our own {@code .tar.gz} files. Needs Commons Compress, which each module with backups has. */
public final class TarArchives {

    private TarArchives() {}

    /** Unpacks all files and directories of an archive. */
    public static void unpack(Path archive, Path target) throws IOException {
        unpack(archive, target, name -> true);
    }

    /** Unpacks the files and directories whose paths in the archive are wanted. */
    public static void unpack(Path archive, Path target, Predicate<String> isWanted) throws IOException {
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(archive)), "UTF-8")) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (isWanted.test(entry.getName())) {
                    Path file = target.resolve(entry.getName());
                    Files.createDirectories(entry.isDirectory() ? file : file.getParent());
                    if (entry.isLink()) {
                        Files.createLink(file, target.resolve(entry.getLinkName()));
                    } else if (!entry.isDirectory()) {
                        Files.copy(tar, file);
                    }
                }
            }
        }
    }
}
