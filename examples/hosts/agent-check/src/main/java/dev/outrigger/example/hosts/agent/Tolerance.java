package dev.outrigger.example.hosts.agent;

import dev.outrigger.example.hosts.agent.Fact.Kind;
import java.util.stream.Stream;

/** Each difference from the exporter that all comparisons accept, with its reason. None changes a series of rules. */
enum Tolerance {

    /** The agent also serves its own metrics, such as the results of its checks. */
    OWN_METRICS(
            (version, scrape, it) -> it.exporter() == null && it.fact().name().startsWith("outrigger_")),

    /** These values describe the program that answers: how long it took, and what it has cached. */
    VALUES_ABOUT_THE_SCRAPE((version, scrape, it) -> differsInValue(it, "jmx_scrape_(duration_seconds|cached_beans)")),

    /** Each program counts the threads while its own threads are busy with the scrape. */
    NUMBERS_OF_THREADS((version, scrape, it) -> differsInValue(it, "jvm_threads_(current|daemon|state)")),

    /** Each program adds up the collections since it began to listen to them. */
    ALLOCATED_BYTES((version, scrape, it) -> differsInValue(it, "jvm_memory_pool_allocated_bytes_total")),

    /** The labels say which program answers. As in 1.x, the type is "info" in OpenMetrics, where 0.20 has a gauge. */
    BUILD_INFO((version, scrape, it) -> it.fact().name().matches("jmx_exporter_build(_info)?")
            && (it.fact().kind() == Kind.SERIES || version == Exporter.V0_20_0)),

    /** Help is for people, and the agent describes what it adds in its own words. */
    HELP_OF_ADDED_METRICS((version, scrape, it) ->
            it.fact().isAdded() && it.fact().kind() == Kind.HELP && it.exporter() != null && it.agent() != null),

    /** A line {@code # UNIT} only repeats the end of the name, and changes no series. */
    UNITS_OF_ADDED_METRICS(
            (version, scrape, it) -> it.fact().isAdded() && it.fact().kind() == Kind.UNIT),

    /** 0.20 says when it has created its own three counters. As 1.x, the agent does not. */
    TIMES_OF_CREATION((version, scrape, it) -> version == Exporter.V0_20_0
            && it.agent() == null
            && it.fact()
                    .name()
                    .matches("(jmx_config_reload_(success|failure)|jvm_memory_pool_allocated_bytes)_created")),

    /**
     * For a counter {@code x}, 0.20 declares the family of {@code x_total} and then serves {@code x}. That series belongs to
     * no declared family, and the agent declares it as untyped.
     */
    COUNTER_WITHOUT_ITS_ENDING((version, scrape, it) -> version == Exporter.V0_20_0
            && it.fact().kind() != Kind.SERIES
            && isCounterWithoutEnding(scrape, it.fact().name().replaceFirst("_total$", ""))),

    /** The counter {@code _total} would be of a family without a name, so the agent declares it as untyped. */
    COUNTER_OF_ONLY_ITS_ENDING((version, scrape, it) ->
            version == Exporter.V0_20_0 && it.fact().equals(new Fact(Kind.TYPE, "_total", ""))),

    /** A counter {@code x_total} reserves the name {@code x_created}. If a rule gives that too, the counter is untyped. */
    COUNTER_BESIDE_A_NAME_THAT_IT_RESERVES((version, scrape, it) -> version == Exporter.V0_20_0
            && it.fact().kind() != Kind.SERIES
            && scrape.has(it.fact().name().replaceFirst("_total$", "") + "_total")
            && scrape.has(it.fact().name().replaceFirst("_total$", "") + "_created"));

    private final Condition covers;

    private interface Condition {
        boolean test(Exporter version, Scrape ofExporter, Difference difference);
    }

    Tolerance(Condition covers) {
        this.covers = covers;
    }

    static boolean covers(Exporter version, Scrape ofExporter, Difference difference) {
        return Stream.of(values()).anyMatch(tolerance -> tolerance.covers.test(version, ofExporter, difference));
    }

    /**
     * Accepts, in a real product, the default help of another MBean of the same family. Both programs take the MBeans in
     * the order of a hash table, but within one bucket their orders differ. The generated cases test the order exactly.
     */
    static boolean isHelpOfAnotherMBean(Difference difference) {
        return difference.fact().kind() == Kind.HELP
                && difference.exporter() != null
                && difference.agent() != null
                && withoutKeys(difference.exporter()).equals(withoutKeys(difference.agent()));
    }

    private static String withoutKeys(String help) {
        return help.replaceFirst(":name=.*,type=.*,attribute=", ":");
    }

    private static boolean isCounterWithoutEnding(Scrape scrape, String name) {
        return Stream.of(name, name + "_total")
                        .anyMatch(family -> "counter".equals(scrape.facts().get(new Fact(Kind.TYPE, family, ""))))
                && scrape.has(name);
    }

    private static boolean differsInValue(Difference difference, String names) {
        return difference.fact().kind() == Kind.SERIES
                && difference.fact().name().matches(names)
                && difference.exporter() != null
                && difference.agent() != null;
    }
}
