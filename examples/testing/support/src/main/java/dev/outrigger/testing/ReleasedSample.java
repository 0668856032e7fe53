package dev.outrigger.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A sample of stored data that a test opens from each <em>origin</em>: from today's code, and from the releases that
 * have its format. So the test and the writer also run before the first of these releases.
 *
 * @param name that of the archive in the directory of a release, without {@code .tar.gz}
 * @param writer writes the sample with today's code
 */
public record ReleasedSample(String name, Writer writer) {

    private static final String TODAY = "today";

    /** Writes a sample. */
    @FunctionalInterface
    public interface Writer {

        /** Fills an empty directory, and leaves nothing running. */
        void write(Path directory) throws Exception;
    }

    /** Returns the origins of a sample that the earlier releases lack. Each later release must have it. */
    public static Stream<String> origins(Set<String> earlier) throws IOException {
        return Stream.concat(Stream.of(TODAY), Releases.after(earlier).stream());
    }

    /** Puts the sample of an origin into an empty directory. */
    public void copy(String origin, Path directory) throws Exception {
        if (origin.equals(TODAY)) {
            writer.write(directory);
        } else {
            TarArchives.unpack(Releases.DIRECTORY.resolve(origin).resolve(name + ".tar.gz"), directory);
        }
    }

    /** Writes the sample of the next release. */
    public void writeNext() throws Exception {
        writer.write(Releases.nextSample(name));
    }
}
