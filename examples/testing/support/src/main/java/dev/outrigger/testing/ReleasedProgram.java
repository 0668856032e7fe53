package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The source files that a page of a release's manual has shown.
 *
 * @param name its directory below {@link Releases#DIRECTORY}
 * @param sources the content of the files
 */
public record ReleasedProgram(String name, List<String> sources) {

    /** The name of the directory with the programs of a release. */
    public static final String DIRECTORY = "programs";

    private static final Pattern LARGE_LIBRARY =
            Pattern.compile("^import (io\\.micrometer|org\\.sqlite|org\\.apache\\.lucene)\\.", Pattern.MULTILINE);

    /** Returns the programs of all releases. */
    public static List<ReleasedProgram> all() throws IOException {
        Map<String, List<String>> sources = new TreeMap<>();
        for (Path programs : Releases.files(DIRECTORY)) {
            try (Stream<Path> files = Files.walk(programs)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    String name = Systems.withSlashes(Releases.DIRECTORY.relativize(file.getParent()));
                    sources.computeIfAbsent(name, key -> new ArrayList<>()).add(Files.readString(file));
                }
            }
        }
        return sources.entrySet().stream()
                .map(program -> new ReleasedProgram(program.getKey(), List.copyOf(program.getValue())))
                .toList();
    }

    /** Tells whether it needs a library that the quick start must not download, and that {@code examples/hosts/engines} has. */
    public boolean needsLargeLibrary() {
        return sources.stream().anyMatch(code -> LARGE_LIBRARY.matcher(code).find());
    }

    /** Fails unless it compiles against the class path of the test. */
    public void assertCompiles(Path classes) throws IOException {
        try {
            PageExample.compile(sources, classes).close();
        } catch (AssertionError e) {
            throw new AssertionError(
                    name + ": " + e.getMessage() + "Users have copied this program. If they gain by the change, write"
                            + " an upgrade step, and apply it to the program.",
                    e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
