package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.RuleExplanationText.Section;
import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.FamilyResult;
import dev.outrigger.internal.metrics.HostCall;
import dev.outrigger.internal.metrics.SourceCalls;
import dev.outrigger.metrics.MetricFamily;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Reads the MBeans for a {@link RuleExplanationText}. It shares no calls and no rule caches with scrapes. It remembers only the calls
 * that hang, so that repeated requests do not add threads. Safe for any thread; one request runs at a time.
 */
final class RuleExplanationCalls extends SourceCalls<RuleExplanationCalls.Part> {

    private final Supplier<MBeanServer> server;
    private final JmxSelection selection;
    private final Supplier<RuleSet> rules;
    private final Function<RuleSet, Optional<RuleScrapeCache>> scrapes;
    private final Lock turn = new ReentrantLock();

    /** The pattern and the results of the current request. Guarded by {@link #turn}, since a collection uses them on its caller's thread. */
    private ObjectName pattern = ObjectName.WILDCARD;

    private final List<Part> parts = new ArrayList<>();

    /** The value of a call. */
    sealed interface Part {}

    private record Begun(RuleExplanationText explanation) implements Part {}

    private record Read(Section section) implements Part {}

    private record Late() implements Part {}

    RuleExplanationCalls(
            Supplier<MBeanServer> server,
            JmxSelection selection,
            Supplier<RuleSet> rules,
            Function<RuleSet, Optional<RuleScrapeCache>> scrapes) {
        this.server = server;
        this.selection = selection;
        this.rules = rules;
        this.scrapes = scrapes;
    }

    String explain(ObjectName mbeans, Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        if (!turn.tryLock(timeout.toNanos() / 2, TimeUnit.NANOSECONDS)) {
            return "Another explanation is still running. Ask again.\n";
        }
        try {
            pattern = mbeans;
            List<MetricFamily> failures = collectWithin(timeout.minusNanos(System.nanoTime() - start));
            return text(failures.stream().map(FailedFamily.class::cast).toList());
        } finally {
            parts.clear();
            turn.unlock();
        }
    }

    @Override
    protected List<HostCall<Part>> first() {
        ObjectName mbeans = pattern;
        return List.of(HostCall.of("", "", () -> {
            MBeanServer target = server.get();
            List<ObjectName> names =
                    target.queryNames(mbeans, null).stream().sorted().toList();
            RuleExplanationText explanation = new RuleExplanationText(mbeans, names.size(), rules.get(), selection);
            List<SectionCall> calls = names.stream()
                    .map(name -> new SectionCall(name, explanation, target))
                    .toList();
            return new HostCall.Result<>(List.of(new Begun(explanation)), calls);
        }));
    }

    @Override
    protected List<FamilyResult> families(List<Part> values) {
        parts.addAll(values);
        return List.of();
    }

    private String text(List<FailedFamily> failures) {
        if (parts.isEmpty() || !(parts.get(0) instanceof Begun begun)) {
            return "Cannot get the rules or list the MBeans: " + failures.get(0).cause() + "\n";
        }
        List<Section> sections = new ArrayList<>();
        for (Part part : parts) {
            if (part instanceof Read read) {
                sections.add(read.section);
            }
        }
        return begun.explanation.text(sections, failures, scrapes.apply(begun.explanation.rules()));
    }

    private record SectionCall(ObjectName bean, RuleExplanationText explanation, MBeanServer server)
            implements HostCall<Part> {

        @Override
        public String name() {
            return bean.toString();
        }

        @Override
        public Object key() {
            return bean;
        }

        @Override
        public Object kind() {
            return new JmxBeanReader.Kind(bean.getDomain(), bean.getKeyProperty("type"), null);
        }

        @Override
        public Optional<Part> ifLate(@Nullable Duration running) {
            return running == null ? Optional.of(new Late()) : Optional.empty();
        }

        @Override
        public Result<Part> run() {
            return Result.of(List.of(new Read(explanation.read(bean, server))));
        }
    }
}
