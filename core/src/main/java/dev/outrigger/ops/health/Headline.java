package dev.outrigger.ops.health;

import dev.outrigger.ops.internal.LibraryRegistrar;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the status says first, and instead of "All is well". It changes no probe.
 *
 * @param line the name of the status line that explains it
 */
record Headline(String text, String line) {

    /** Returns the headline of the first line that has one. */
    static Optional<Headline> of(Map<String, Supplier<String>> lines) {
        return lines.entrySet().stream()
                .map(line -> of(line.getKey(), line.getValue()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Headline> of(String name, Supplier<String> line) {
        return line instanceof LibraryRegistrar.Line own
                ? own.headline().get().map(text -> new Headline(text, name))
                : Optional.empty();
    }
}
