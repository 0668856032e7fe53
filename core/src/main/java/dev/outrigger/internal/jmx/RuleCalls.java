package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.RuleScrapeCache.Part;
import dev.outrigger.internal.jmx.RuleScrapeCache.Start;
import dev.outrigger.internal.metrics.FamilyResult;
import dev.outrigger.internal.metrics.HostCall;
import dev.outrigger.internal.metrics.SourceCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** The calls that collect metrics from MBeans with rules. The first call gets the rules and finds the MBeans, and then one call reads each. */
public final class RuleCalls extends SourceCalls<Part> {

    private final Supplier<MBeanServer> server;
    private final JmxSelection selection;
    private final Supplier<RuleSet> rules;
    private final RuleExplanationCalls explanations;
    private final SeriesWarning warning = SeriesWarning.withRules();

    /** Written by the first call, of which only one runs at a time. */
    private volatile @Nullable RuleScrapeCache current;

    /** When the latest scrape started. Used for the duration of a scrape whose first call has returned no result. */
    private volatile long latestStartNanos;

    public RuleCalls(Supplier<MBeanServer> server, JmxSelection selection, Supplier<RuleSet> rules) {
        this.server = server;
        this.selection = selection;
        this.rules = rules;
        this.explanations = new RuleExplanationCalls(server, selection, rules, this::scrapesWith);
    }

    /** Returns this object as its supertype, so that the JVM need not load this class for a source without rules. */
    public SourceCalls<?> asSourceCalls() {
        return this;
    }

    /** Returns the text that shows what the rules make of some MBeans. */
    public String explain(ObjectName pattern, Duration timeout) throws InterruptedException {
        return explanations.explain(pattern, timeout);
    }

    /** A rule can give any name, and must not displace a metric such as those of the JVM. */
    @Override
    public boolean yieldsNames() {
        return true;
    }

    @Override
    protected List<HostCall<Part>> first() {
        long startNanos = System.nanoTime();
        latestStartNanos = startNanos;
        return List.of(HostCall.of("", "", () -> {
            RuleSet now = rules.get();
            return scrapesWith(now).orElseGet(() -> replaceScrapes(now)).begin(server.get(), startNanos);
        }));
    }

    @Override
    protected List<FamilyResult> families(List<Part> values) {
        if (!values.isEmpty() && values.get(0) instanceof Start start) {
            warning.check(start.scrapes().patterns(), start.scrapes().layouts());
            return start.scrapes().end(start, values);
        }
        return List.copyOf(ExporterScrapeMetrics.of(0, System.nanoTime() - latestStartNanos, true));
    }

    private Optional<RuleScrapeCache> scrapesWith(RuleSet set) {
        return Optional.ofNullable(current).filter(scrapes -> scrapes.isFor(set));
    }

    private RuleScrapeCache replaceScrapes(RuleSet set) {
        Optional.ofNullable(current).ifPresent(RuleScrapeCache::replace);
        RuleScrapeCache scrapes = new RuleScrapeCache(set, selection);
        current = scrapes;
        return scrapes;
    }
}
