package dev.outrigger.internal.jmx;

import static java.util.stream.Collectors.joining;

import dev.outrigger.internal.jmx.RuleBeanReader.Layout;
import dev.outrigger.internal.jmx.RuleBeanReader.Reading;
import dev.outrigger.internal.jmx.RuleFamily.Member;
import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.FixedLabels;
import dev.outrigger.internal.text.Excerpt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** Builds the text that shows how the rules treat some MBeans. Any thread may call {@link #read}; afterwards one thread calls {@link #text}. */
final class RuleExplanationText {

    /** Limits the part of the text about MBeans, and separately the summary after it. */
    private static final int MAX_CHARACTERS = 1_000_000;

    private static final int MAX_LINE = 1_000;

    private final ObjectName pattern;
    private final int found;
    private final RuleSet rules;
    private final JmxSelection selection;

    /** One example rule for each form of the input text. The options {@code attrNameSnakeCase} and {@code cache} decide the form. */
    private final List<Rule> viewpoints;

    private final Set<Rule> matched = ConcurrentHashMap.newKeySet();

    /** The room left for entries. When it is used up, MBeans are still read to find the matching rules, but their entries are discarded. */
    private final AtomicLong charactersLeft = new AtomicLong(MAX_CHARACTERS);

    private final StringBuilder out = new StringBuilder();
    private int limit = MAX_CHARACTERS;

    /** @param position the index in the layout if the result is a series; otherwise -1 */
    private record Entry(String text, String result, int position) {}

    private record Place(Layout layout, int position) {}

    RuleExplanationText(ObjectName pattern, int found, RuleSet rules, JmxSelection selection) {
        this.pattern = pattern;
        this.found = found;
        this.rules = rules;
        this.selection = selection;
        Map<List<Boolean>, Rule> byForm = new LinkedHashMap<>();
        rules.rules()
                .forEach(rule -> byForm.putIfAbsent(
                        List.of(rule.fields().snakeCase(), rule.fields().cache()), rule));
        this.viewpoints = List.copyOf(byForm.values());
    }

    RuleSet rules() {
        return rules;
    }

    /** Runs code of the host. */
    Section read(ObjectName name, MBeanServer server) {
        Section section = new Section(name);
        if (selection.reads(name) && rules.selection().reads(name)) {
            Reading reading = new RuleBeanReader(name, rules, selection, matched::add, section).read(server);
            reading.faults.forEach(fault -> section.add(fault.name(), "cannot be read: " + fault.cause(), -1));
            section.reading = section.entries.isEmpty() ? null : reading;
        } else {
            section.add("All attributes", "are not read, since the MBean is excluded or not included", -1);
        }
        return section;
    }

    /** @param scrapes provides the series of other MBeans, which can change the type and the labels of a family */
    String text(List<Section> sections, List<FailedFamily> failures, Optional<RuleScrapeCache> scrapes) {
        line("MBeans that match " + pattern + ": " + found);
        Map<Place, String> series =
                series(sections, scrapes.map(RuleScrapeCache::layouts).orElse(List.of()));
        for (Section section : sections) {
            section.write(series);
        }
        boolean cut = out.length() >= limit || charactersLeft.get() <= 0;
        limit = out.length() + MAX_CHARACTERS;
        if (cut) {
            paragraph("The text is too long, so the rest of the MBeans is not shown. Use a narrower pattern.");
        }
        if (sections.size() < found) {
            paragraph("MBeans that were not read in time: " + (found - sections.size())
                    + ". A rule below may match them. Use a narrower pattern.");
            failures.forEach(failure -> line("  " + failure.name()));
        }
        List<Rule> unused =
                rules.rules().stream().filter(rule -> !matched.contains(rule)).toList();
        paragraph("Rules that match nothing here: " + unused.size() + " of "
                + rules.rules().size());
        for (Rule rule : unused) {
            boolean elsewhere = scrapes.filter(all -> all.hasMatched(rule)).isPresent();
            line("  " + rule.origin() + (elsewhere ? " (has matched in a scrape): " : ": ")
                    + Objects.toString(rule.fields().pattern(), "no pattern"));
        }
        return out.toString();
    }

    private Map<Place, String> series(List<Section> sections, List<Layout> ofScrapes) {
        Map<ObjectName, Layout> layouts = new LinkedHashMap<>();
        ofScrapes.forEach(layout -> layouts.put(layout.bean, layout));
        Map<Layout, Reading> readings = new HashMap<>();
        for (Section section : sections) {
            if (section.reading != null) {
                layouts.put(section.name, section.reading.layout);
                readings.put(section.reading.layout, section.reading);
            }
        }
        Map<Place, String> series = new HashMap<>();
        for (RuleFamily family : new RuleFamilies(rules.naming().namesOf020()).group(List.copyOf(layouts.values()))) {
            for (int i = 0; i < family.members().size(); i++) {
                Member member = family.members().get(i);
                Reading reading = readings.get(member.layout());
                if (reading != null) {
                    String text = describe(family, i, reading.numbers[member.position()]);
                    series.put(new Place(member.layout(), member.position()), text);
                }
            }
        }
        return series;
    }

    private static String describe(RuleFamily family, int member, double number) {
        FixedLabels labels = family.members().get(member).labels();
        String name = family.sampleName() + (labels.size() == 0 ? "" : labels);
        String cause = family.causeOfLoss(member, number);
        String type = family.metadata().type().name().toLowerCase(Locale.ROOT).replace("unknown", "untyped");
        return shortened(cause == null ? "gives " + type + " " + name + " " + number : "loses " + name + ": " + cause);
    }

    private void paragraph(String text) {
        line("");
        line(text);
    }

    /** Appends a line. Escapes control characters, so that a value cannot start a new line or control a terminal. */
    private void line(String text) {
        if (out.length() < limit) {
            for (char c : shortened(text).toCharArray()) {
                if (Character.isISOControl(c)) {
                    out.append(c == '\n' ? "\\n" : String.format(Locale.ROOT, "\\u%04x", (int) c));
                } else {
                    out.append(c);
                }
            }
            out.append('\n');
        }
    }

    private static String shortened(String text) {
        return Excerpt.of(text, MAX_LINE);
    }

    /** What is shown of one MBean. */
    final class Section implements RuleBeanReader.Observer {

        private final ObjectName name;
        private final List<Entry> entries = new ArrayList<>();
        private @Nullable Reading reading;
        private int seriesCount;

        private Section(ObjectName name) {
            this.name = name;
        }

        @Override
        public void value(Leaf leaf, Object value, RuleOutcome outcome) {
            int position = outcome instanceof Series ? seriesCount++ : -1;
            Rule rule = outcome.rule();
            if (rule == null) {
                String text = leaf.text(false) + ": " + value;
                String others = viewpoints.stream()
                        .map(each -> each.text(leaf, value))
                        .filter(seen -> !seen.equals(text))
                        .distinct()
                        .map(seen -> "; some see " + seen)
                        .collect(joining());
                add(text, "no rule matches" + others, position);
            } else if (outcome instanceof RuleOutcome.Dropped dropped) {
                add(rule.text(leaf, value), rule.origin() + " drops it: " + dropped.reason(), position);
            } else if (outcome instanceof RuleOutcome.Lost lost) {
                add(rule.text(leaf, value), rule.origin() + " loses it: " + lost.cause(), position);
            } else {
                add(rule.text(leaf, value), rule.origin() + " ", position);
            }
        }

        @Override
        public void other(Leaf leaf, @Nullable Object value) {
            String what =
                    value == null ? "null" : "the class " + value.getClass().getTypeName();
            add(leaf.text(false), "rules do not see " + what, -1);
        }

        @Override
        public void unread(String attribute, boolean throwing) {
            add(attribute, throwing ? "has no value, since its getter fails" : "is excluded or not included", -1);
        }

        private void add(String text, String result, int position) {
            Entry entry = new Entry(shortened(text), shortened(result), position);
            if (charactersLeft.addAndGet(-entry.text.length() - entry.result.length()) > 0) {
                entries.add(entry);
            }
        }

        private void write(Map<Place, String> series) {
            if (!entries.isEmpty()) {
                paragraph(name.toString());
            }
            for (Entry entry : entries) {
                line("  " + entry.text);
                String result = reading == null ? null : series.get(new Place(reading.layout, entry.position));
                line("    " + entry.result + Objects.toString(result, ""));
            }
        }
    }
}
