package dev.outrigger.ops.health;

import dev.outrigger.health.internal.CheckReport;
import dev.outrigger.health.internal.Explanation;
import dev.outrigger.health.internal.HealthReport;
import dev.outrigger.ops.internal.LibraryRegistrar;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** Returns what follows the headline: a message of {@link OverallHealth}, without the checks that say the same as the headline. */
    String rest(String message, HealthReport report) {
        Set<String> same = report.checks().stream()
                .filter(check -> Explanation.of(check).message().startsWith(text))
                .map(CheckReport::name)
                .collect(Collectors.toSet());
        return Stream.of(message.split("; "))
                .map(part -> OverallHealth.withoutChecks(part, same))
                .filter(part -> !part.isEmpty())
                .map(part -> "; " + part)
                .collect(Collectors.joining());
    }

    private static Optional<Headline> of(String name, Supplier<String> line) {
        return line instanceof LibraryRegistrar.Line own
                ? own.headline().get().map(text -> new Headline(text, name))
                : Optional.empty();
    }
}
