package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.SampleSuffix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Collects a registry in one call. If that throws or hangs, collects it in smaller and smaller parts, until the collector is isolated.
 *
 * <p>The registries of simpleclient and client_java do not return their collectors. But they can be filtered by names, and then call
 * only the collectors of such a name, and those of which they know no name. Filtering by each single name would call a collector once for
 * each of its families, and the collectors without a name every time. A family that has failed keeps a call of its own until it
 * succeeds, so the search is not repeated at each scrape.
 */
public final class RegistryCalls extends SourceCalls<FamilyResult> {

    /** Bisection finds one collector that throws among a thousand in twenty calls. */
    private static final int PARTS_IF_THROWN = 2;

    /** The search for a collector that hangs splits into more parts, since each step costs time and a thread. */
    private static final int PARTS_IF_HUNG = 16;

    /** Limits the search's threads, to leave some for the rest of the registry. A hanging collector blocks one for each of its families. */
    private static final int MAX_SEARCHING = RunningCalls.MAX_OF_SOURCE - 20;

    private final Registry registry;
    private final List<SampleSuffix> suffixes;

    /** The families of calls that have failed, until a call with them succeeds. */
    private final Set<Part> suspects = ConcurrentHashMap.newKeySet();

    /** @param suffixes the suffixes of sample names, if the registry passes sample names to the filter too */
    public RegistryCalls(Registry registry, List<SampleSuffix> suffixes) {
        this.registry = registry;
        this.suffixes = suffixes;
    }

    /** A registry of a library. */
    public interface Registry {

        /** Collects all families. */
        List<FamilyResult> collect();

        /** Collects the families with a name that a filter accepts. */
        List<FamilyResult> collect(Predicate<String> names);

        /** Returns a call that expands into one call for each collector. Empty if the registry cannot list its collectors. */
        default Optional<HostCall<FamilyResult>> collectors() {
            return Optional.empty();
        }

        /** Receives the families of each collection. */
        default void collected(List<FamilyResult> families) {}
    }

    @Override
    protected List<HostCall<FamilyResult>> first() {
        return registry.collectors().map(List::of).orElseGet(() -> {
            List<HostCall<FamilyResult>> calls = new ArrayList<>();
            Set<String> excluded = new HashSet<>();
            for (Part part : suspects) {
                calls.add(new PartsCall(List.of(part)));
                excluded.addAll(part.names);
            }
            calls.add(0, new RestCall(excluded));
            return calls;
        });
    }

    @Override
    protected List<FamilyResult> families(List<FamilyResult> values) {
        values.sort(Comparator.comparing(FamilyResult::name)); // Fast for one call, whose families are sorted.
        registry.collected(values);
        return values;
    }

    /** Groups names by family. The name of a family comes after the names of its samples, as in simpleclient's {@code getNames()}. */
    private List<Part> parts(List<String> names) {
        List<Part> parts = new ArrayList<>();
        Part current = new Part("", new HashSet<>());
        for (int i = names.size() - 1; i >= 0; i--) {
            String name = names.get(i);
            if (!isSampleOf(current.base, name)) {
                current = new Part(name, new HashSet<>());
                parts.add(current);
            }
            current.names.add(name);
        }
        return parts;
    }

    private boolean isSampleOf(String base, String name) {
        return !base.isEmpty() && suffixes.stream().anyMatch(suffix -> name.equals(base + suffix.text()));
    }

    private HostCall.Result<FamilyResult> divide(List<Part> parts, boolean hangs) {
        int most = hangs ? PARTS_IF_HUNG : PARTS_IF_THROWN;
        int count = parts.size() < 2 * most ? parts.size() : most; // Avoids an extra step for a few pairs.
        List<PartsCall> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            calls.add(new PartsCall(
                    List.copyOf(parts.subList(i * parts.size() / count, (i + 1) * parts.size() / count))));
        }
        return HostCall.Result.continuedBy(calls);
    }

    /** The names that one family uses. */
    private record Part(String base, Set<String> names) {}

    /** Collects all families except the suspects. Normally that is the whole registry. */
    private final class RestCall implements HostCall<FamilyResult> {

        private final Set<String> excluded;

        RestCall(Set<String> excluded) {
            this.excluded = excluded;
        }

        @Override
        public String name() {
            return "";
        }

        @Override
        public Object key() {
            return excluded;
        }

        @Override
        public Result<FamilyResult> run() {
            List<FamilyResult> families =
                    excluded.isEmpty() ? registry.collect() : registry.collect(name -> !excluded.contains(name));
            suspects.removeIf(part -> !excluded.contains(part.base));
            return Result.of(families);
        }

        @Override
        public Optional<HostCall<FamilyResult>> fallback(boolean hangs) {
            return Optional.of(HostCall.of("", "names", () -> divide(parts(names()), hangs)));
        }

        /** Lists the names with a filter that rejects them all. The registry then calls only the collectors whose names it does not know. */
        private List<String> names() {
            Set<String> names = new LinkedHashSet<>();
            registry.collect(name -> {
                names.add(name);
                return false;
            });
            names.removeAll(excluded);
            return List.copyOf(names);
        }
    }

    private final class PartsCall implements HostCall<FamilyResult> {

        private final List<Part> parts;

        PartsCall(List<Part> parts) {
            this.parts = parts;
        }

        @Override
        public String name() {
            return parts.get(0).base;
        }

        @Override
        public Object key() {
            return parts;
        }

        @Override
        public Object kind() {
            return PartsCall.class;
        }

        @Override
        public int maxOfKind() {
            return MAX_SEARCHING;
        }

        @Override
        public Result<FamilyResult> run() {
            Set<String> wanted = new HashSet<>();
            parts.forEach(part -> wanted.addAll(part.names));
            if (parts.size() == 1) {
                suspects.add(parts.get(0));
            }
            List<FamilyResult> families = registry.collect(wanted::contains);
            parts.forEach(suspects::remove);
            return Result.of(families);
        }

        @Override
        public Optional<HostCall<FamilyResult>> fallback(boolean hangs) {
            suspects.addAll(parts);
            return parts.size() == 1
                    ? Optional.empty()
                    : Optional.of(HostCall.of(name(), this, () -> divide(parts, hangs)));
        }
    }
}
