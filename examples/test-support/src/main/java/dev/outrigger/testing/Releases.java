package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds what the releases have stored and served. The README in {@link #DIRECTORY} describes it. */
public final class Releases {

    /** Has one directory for each release, named after its commit. */
    public static final Path DIRECTORY = ProjectFiles.file("examples/kv-node/src/test/resources/releases");

    private Releases() {}

    /** Returns the file with a name of each release that has one. */
    public static List<Path> files(String name) throws IOException {
        try (Stream<Path> releases = Files.list(DIRECTORY)) {
            return releases.map(release -> release.resolve(name))
                    .filter(Files::exists)
                    .sorted()
                    .toList();
        }
    }

    /** Returns where a test puts a file or directory of today's code, which {@code add-release.sh} copies. */
    public static Path next(String name) throws IOException {
        return Files.createDirectories(ProjectFiles.file("target/next-release")).resolve(name);
    }
}
