package dev.outrigger.library;

import dev.outrigger.ops.UnsupportedLibraryException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * A library on the class path, which may be older than the one this project was compiled with.
 *
 * @param found its version; empty where its jar does not say, or is that of a node
 * @param needed the lowest version that works
 */
public record Library(String name, Optional<String> found, String needed) {

    private static final String MISSING = "missing";

    /**
     * Returns the library that a class comes from; its version is {@code missing} if there is no such class.
     *
     * @param artifact group and artifact, with a colon in between
     */
    public static Library of(String artifact, String className, String needed) {
        return new Library(idOf(artifact), version(artifact, className), needed);
    }

    /** Like {@link #of}, for a library that not every host needs. The message says for what purpose. */
    public static Library ofArtifact(String artifact, String purpose, String className, String needed) {
        return new Library(artifact + ", " + purpose, version(artifact, className), needed);
    }

    private static String idOf(String artifact) {
        return artifact.substring(artifact.indexOf(':') + 1);
    }

    /**
     * Only a jar with the library's name is asked for a version. In the jar of a node, the manifest and the module descriptor are the
     * node's, and the file of Maven may be that of a relocated copy.
     */
    private static Optional<String> version(String artifact, String className) {
        try {
            Class<?> type = Class.forName(className, false, Library.class.getClassLoader());
            String address = String.valueOf(type.getResource("/" + className.replace('.', '/') + ".class"));
            String jar = address.substring(0, Math.max(0, address.lastIndexOf("!/")));
            String jarName = jar.substring(jar.lastIndexOf('/') + 1);
            String title = String.valueOf(type.getPackage().getImplementationTitle());
            // Old versions of netty-all have the classes of all parts of Netty.
            if (artifact.startsWith("io.netty:") && jarName.contains("netty-all") && title.startsWith("Netty/")) {
                return Optional.ofNullable(type.getPackage().getImplementationVersion());
            }
            if (!jarName.contains(idOf(artifact))) {
                return Optional.empty();
            }
            if (idOf(artifact).equals(title)) {
                return Optional.ofNullable(type.getPackage().getImplementationVersion());
            }
            // A module has no manifest, and zstd-jni no file of Maven. Its module is com.github.luben.zstd_jni.
            ModuleDescriptor module = type.getModule().getDescriptor();
            if (module != null && module.name().endsWith(idOf(artifact).replace('-', '_'))) {
                return module.rawVersion();
            }
            return mavenVersion(jar, artifact);
        } catch (ClassNotFoundException e) {
            return Optional.of(MISSING);
        } catch (IOException | SecurityException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> mavenVersion(String jar, String artifact) throws IOException {
        String file = "META-INF/maven/" + artifact.replace(':', '/') + "/pom.properties";
        Properties properties = new Properties();
        for (URL found : Collections.list(Library.class.getClassLoader().getResources(file))) {
            if (found.toString().startsWith(jar + "!/")) {
                try (InputStream in = found.openStream()) {
                    properties.load(in);
                }
            }
        }
        return Optional.ofNullable(properties.getProperty("version"));
    }

    /**
     * Checks the versions of several libraries.
     *
     * @throws UnsupportedLibraryException if some are too old; names them all
     */
    public static void requireAll(List<Library> libraries) {
        StringJoiner old = new StringJoiner(" ");
        for (Library library : libraries) {
            if (library.isTooOld()) {
                old.add(library.describeLack());
            }
        }
        if (old.length() > 0) {
            throw new UnsupportedLibraryException(old.toString(), null);
        }
    }

    /** Returns what to throw for a class or method that is missing: the error alone does not say which library lacks it. */
    public static UnsupportedLibraryException missing(LinkageError error, List<Library> libraries) {
        String all = libraries.stream().map(Library::toString).collect(Collectors.joining("; "));
        return new UnsupportedLibraryException(
                "A library is missing, or its version does not fit: Java cannot link " + error.getMessage()
                        + ". Check the dependencies of the application, and that all parts of a library have"
                        + " one version. Found: " + all + ".",
                error);
    }

    boolean isTooOld() {
        return found.isPresent() && isLower(numbers(found.get()), numbers(needed));
    }

    private static boolean isLower(List<Integer> version, List<Integer> other) {
        for (int i = 0; i < other.size(); i++) {
            int part = i < version.size() ? version.get(i) : 0;
            if (part != other.get(i)) {
                return part < other.get(i);
            }
        }
        return false;
    }

    /** The numbers that a version begins with: {@code 4.1.86.Final} gives 4, 1, 86, and {@code 1.5.5-11} gives 1, 5, 5, 11. */
    private static List<Integer> numbers(String version) {
        List<Integer> numbers = new ArrayList<>();
        for (String part : version.split("[.-]", -1)) {
            if (!part.matches("\\d{1,9}")) {
                break;
            }
            numbers.add(Integer.parseInt(part));
        }
        return numbers;
    }

    private String describeLack() {
        return found.equals(Optional.of(MISSING))
                ? "The class path lacks " + name + ". Add version " + needed + " or newer to the application."
                : "The class path has version " + found.orElseThrow() + " of " + name + ". Update it to " + needed
                        + " or newer.";
    }

    @Override
    public String toString() {
        return name + ": " + found.orElse("unknown version") + " (needs " + needed + " or newer)";
    }
}
