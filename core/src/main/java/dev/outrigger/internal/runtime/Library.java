package dev.outrigger.internal.runtime;

import dev.outrigger.ops.UnsupportedLibraryException;
import java.util.List;
import java.util.StringJoiner;

/**
 * A library that the host brings.
 *
 * @param name what messages call it, with its purpose if not every host needs it
 * @param className one of its classes
 * @param needed the lowest version that works
 */
public record Library(String name, String className, String needed) {

    /**
     * Checks that libraries are on the class path. Their first use may come long after the start.
     *
     * @throws UnsupportedLibraryException if some are missing; names them all
     */
    public static void requireAll(List<Library> libraries) {
        StringJoiner missing = new StringJoiner(" ");
        for (Library library : libraries) {
            try {
                Class.forName(library.className, false, Library.class.getClassLoader());
            } catch (ClassNotFoundException e) {
                missing.add("The class path lacks " + library.name + ". Add version " + library.needed
                        + " or newer to the application.");
            }
        }
        if (missing.length() > 0) {
            throw new UnsupportedLibraryException(missing.toString(), null);
        }
    }

    /** Returns what to throw for a class or method that is missing: the error alone does not say which versions would have it. */
    public static UnsupportedLibraryException unlinked(LinkageError error, List<Library> libraries) {
        StringJoiner all = new StringJoiner(", ");
        libraries.forEach(library -> all.add(library.name + " " + library.needed));
        return new UnsupportedLibraryException(
                "A library is missing, or its version does not fit: Java cannot link " + error.getMessage()
                        + ". Check that all parts of a library have one version, and that the application has at"
                        + " least " + all + ".",
                error);
    }
}
