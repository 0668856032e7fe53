package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what the releases have stored and served. The README in {@link #DIRECTORY} describes it. */
public final class Releases {

    /** Has one directory for each release, named after its commit. */
    public static final Path DIRECTORY = ProjectFiles.file("examples/testing/guards/src/test/resources/releases");

    /** The releases that lack the samples that 0.4.0 has added. */
    public static final Set<String> BEFORE_0_4 = Set.of("136167b", "07925c29", "114be704");

    /** The releases that lack the samples that 0.5.0 has added. */
    public static final Set<String> BEFORE_0_5 = Set.of("136167b", "07925c29", "114be704", "4c2ef30a", "959f1246");

    /** The releases that lack the samples that 0.6.0 has added. */
    public static final Set<String> BEFORE_0_6 =
            Set.of("136167b", "07925c29", "114be704", "4c2ef30a", "959f1246", "517cd32f");

    /** The releases that lack the samples that 0.7.0 has added. */
    public static final Set<String> BEFORE_0_7 =
            Set.of("136167b", "07925c29", "114be704", "4c2ef30a", "959f1246", "517cd32f", "f16bb7dd");

    /** The releases that lack the samples that 0.8.0 has added. */
    public static final Set<String> BEFORE_0_8 = Set.of(
            "136167b", "07925c29", "114be704", "4c2ef30a", "959f1246", "517cd32f", "f16bb7dd", "e68461dd", "c6745792");

    /** Further builds of a release, whose only samples were made outside this project's tests. */
    private static final Set<String> PARTIAL = Set.of("2eafda76", "1b0aaa00", "c6745792");

    private Releases() {}

    /** Returns the names of all releases but the earlier ones. Each has all samples of its version. */
    public static List<String> after(Set<String> earlier) throws IOException {
        try (Stream<Path> releases = Files.list(DIRECTORY)) {
            return releases.filter(Files::isDirectory)
                    .map(release -> release.getFileName().toString())
                    .filter(release -> !earlier.contains(release) && !PARTIAL.contains(release))
                    .sorted()
                    .toList();
        }
    }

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

    /** Returns an empty directory, which {@code add-release.sh} copies or packs without the hidden entries at its top. */
    public static Path nextSample(String name) throws IOException {
        Path directory = Files.createDirectories(next(name));
        try (Stream<Path> old = Files.walk(directory)) {
            for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        return Files.createDirectory(directory);
    }
}
