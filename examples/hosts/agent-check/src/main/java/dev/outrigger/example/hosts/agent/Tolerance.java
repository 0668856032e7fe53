package dev.outrigger.example.hosts.agent;

import dev.outrigger.example.hosts.agent.Fact.Kind;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Each difference from the exporter that the comparisons accept, with its reason. */
enum Tolerance {

    /** The agent also serves its own metrics, such as the results of its checks. */
    OWN_METRICS(difference ->
            difference.exporter() == null && difference.fact().name().startsWith("outrigger_")),

    /** These values describe the program that answers: how long it took, and what it has cached. */
    VALUES_ABOUT_THE_SCRAPE(difference -> difference.fact().kind() == Kind.SERIES
            && difference.fact().name().matches("jmx_scrape_(duration_seconds|cached_beans)")
            && difference.exporter() != null
            && difference.agent() != null),

    /** The labels say which program answers, and in which version. */
    BUILD_INFO(difference ->
            difference.fact().kind() == Kind.SERIES && difference.fact().name().equals("jmx_exporter_build_info"));

    private final Predicate<Difference> covers;

    Tolerance(Predicate<Difference> covers) {
        this.covers = covers;
    }

    static boolean covers(Difference difference) {
        return Stream.of(values()).anyMatch(tolerance -> tolerance.covers.test(difference));
    }
}
