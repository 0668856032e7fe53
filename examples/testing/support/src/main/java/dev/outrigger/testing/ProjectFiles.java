package dev.outrigger.testing;

import static java.util.Objects.requireNonNull;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the files of the project from the directory of any module. */
public final class ProjectFiles {

    private ProjectFiles() {}

    /** Resolves a path against the root of the project. */
    public static Path file(String path) {
        for (Path directory = Path.of("").toAbsolutePath(); directory != null; directory = directory.getParent()) {
            if (Files.isDirectory(directory.resolve(".mvn"))) {
                return directory.resolve(path);
            }
        }
        throw new IllegalStateException("working directory: outside of the project (expected: that of a module)");
    }

    /** Returns the version that Maven builds. */
    public static String version() {
        // Tests get the properties of Maven's command line, which include those of .mvn/maven.config.
        return requireNonNull(System.getProperty("revision"), "revision: not set (expected: a test that Maven runs)");
    }
}
