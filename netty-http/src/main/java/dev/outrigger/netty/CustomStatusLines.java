package dev.outrigger.netty;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.health.LastAnswer;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.runtime.OutriggerVersion;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The lines that the host and extensions add to {@code GET /?verbose}. Used by one thread. */
final class CustomStatusLines {

    private final Map<String, Supplier<String>> lines = new LinkedHashMap<>();

    /**
     * Adds a line. It replaces an earlier one with the same name.
     *
     * @throws IllegalArgumentException if one of the two is the library's, and the other is the host's
     */
    void put(String name, Supplier<String> line) {
        Supplier<String> earlier = lines.getOrDefault(name, line);
        if (earlier instanceof LibraryRegistrar.Line != line instanceof LibraryRegistrar.Line) {
            throw new IllegalArgumentException("The node has two status lines named '" + name
                    + "', of which one is Outrigger's. Give yours another name.");
        }
        lines.put(name, line);
    }

    /** Returns the lines by their names. The last one tells the version of the library. */
    Map<String, Supplier<String>> resolve(HostCalls calls, LongSupplier nanoTime) {
        String version = "Outrigger " + OutriggerVersion.get();
        put("sidecar", new LibraryRegistrar.Line(() -> version));
        Map<String, Supplier<String>> resolved = new LinkedHashMap<>(lines);
        resolved.replaceAll((name, line) ->
                line instanceof LibraryRegistrar.Line ? line : pausable(new LastAnswer<>(calls, nanoTime, line::get)));
        return resolved;
    }

    /** Returns a line that keeps its last text during a pause and tells its age, and is left out if it has none. */
    private static Supplier<String> pausable(LastAnswer<String> line) {
        return () -> {
            try {
                String text = requireNonNull(line.call(), "the line");
                return line.ageIfOld()
                        .filter(age -> !text.isEmpty())
                        .map(age -> text + " (" + age.toSeconds() + "s old)")
                        .orElse(text);
            } catch (HostCalls.PausedException e) {
                return "";
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) { // Kotlin and Scala throw these from a supplier too.
                throw new IllegalStateException(e);
            }
        };
    }
}
