package dev.outrigger.metrics;

import static dev.outrigger.metrics.MetricType.COUNTER;
import static dev.outrigger.metrics.RuledMBeans.rule;
import static dev.outrigger.metrics.RuledMBeans.rules;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.internal.jmx.RuleCalls;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class RuleExplanationTest {

    private final RuledMBeans beans = new RuledMBeans();

    private void addEachKindOfLeaf() throws Exception {
        Supplier<Object> throwing = () -> {
            throw new IllegalStateException();
        };
        beans.add(
                "m:type=M",
                "BytesIn",
                5,
                "Debt",
                -1,
                "Size",
                2,
                "Name",
                "a",
                "Text",
                "a\nb\u001b",
                "List",
                List.of(),
                "Secret",
                1,
                "Broken",
                throwing);
        beans.add("m:type=Out", "V", 1);
        beans.add("other:type=O", "Elsewhere", 1);
    }

    @Test
    void itShowsTheTextTheRuleAndTheSeriesOfEachLeafAndTheRulesThatMatchNothing() throws Exception {
        addEachKindOfLeaf();
        JmxSource source = beans.serve(rules(
                        rule("type=(.)><>(bytes_in|debt)", "$2")
                                .attrNameSnakeCase(true)
                                .type(COUNTER)
                                .label("t", "$1"),
                        rule("<>Name", "name"),
                        rule("<>Elsewhere", "e"),
                        rule("<>Typo", "t"))
                .excludeObjectNames("m:type=Out")
                .excludeObjectNameAttributes("m:type=M", List.of("Secret")));
        beans.scrape();
        assertThat(source.explain("m:*"))
                .isEqualTo("""
                MBeans that match m:*: 2

                m:type=M
                  Secret
                    is excluded or not included
                  Broken
                    has no value, since its getter fails
                  m<type=M><>bytes_in: 5
                    f.yml:1 gives counter bytes_in_total{t="M"} 5.0
                  m<type=M><>debt: -1
                    f.yml:1 loses debt_total{t="M"}: A counter is negative. Give the rule the type GAUGE.
                  m<type=M><>Size: 2
                    no rule matches; some see m<type=M><>size: 2
                  m<type=M><>Name: a
                    f.yml:2 drops it: the value is text, and the rule sets no value
                  m<type=M><>Text: a\\nb\\u001b
                    no rule matches; some see m<type=M><>text: a\\nb\\u001b
                  m<type=M><>List
                    rules do not see the class %s

                m:type=Out
                  All attributes
                    are not read, since the MBean is excluded or not included

                Rules that match nothing here: 2 of 4
                  f.yml:3 (has matched in a scrape): <>Elsewhere
                  f.yml:4: <>Typo
                """.formatted(List.of().getClass().getName()));
    }

    @Test
    void aSeriesIsShownAsTheOtherMBeansOfTheScrapeMakeIt() throws Exception {
        beans.add("m:type=A", "V", 1);
        beans.add("m:type=B", "V", 2);
        JmxSource source = beans.serve(rules(rule("<>V", "v")));
        beans.scrape();
        assertThat(source.explain("m:type=A")).contains("gives untyped v{_objectname=\"m<type=A><>V\"} 1.0\n");
    }

    @Test
    void aValueWithoutAMatchIsAlsoShownAsRulesWithSnakeCaseOrCacheSeeIt() throws Exception {
        beans.add("m:type=M", "OpenFiles", 5);
        JmxSource source = beans.serve(rules(
                rule("OpenFiles", "a").attrNameSnakeCase(true),
                rule(": (\\d+)", "b").cache(true)));
        assertThat(source.explain("m:*"))
                .contains(
                        "no rule matches; some see m<type=M><>open_files: 5; some see m<type=M><>OpenFiles: <cache>\n");
    }

    @Test
    void itChangesNothingOfTheScrapes() throws Exception {
        MapMBean bean = beans.add("m:type=M", "Bad", 1, "V", 1);
        JmxSource source = beans.serve(rules(rule("<>Bad", "$1"), rule("<>V", "v")));
        bean.values.put("V", List.of());
        assertThat(source.explain("*:*")).contains("f.yml:1 loses it: ");
        bean.values.remove("Bad");
        bean.values.put("V", 2);
        assertThat(beans.scrape()).contains("\nv 2\n", "x_scrape_errors_total{source=\"jmx\"} 0\n");
    }

    @Test
    void longValuesAndLongListsAreCutButAllRulesThatMatchAreFound() throws Exception {
        for (int i = 0; i < 1_200; i++) {
            // Cutting a line is slow, so most values only fill the text.
            beans.add("m:type=A,n=" + i, "Text", "x".repeat(i % 100 == 0 ? 2_000 : 900));
        }
        beans.add("m:type=Z", "Last", 1);
        JmxSource source = beans.serve(rules(rule("<>Last", "last")));
        // A busy machine may not read all MBeans within the time that an explanation has.
        String text = await().until(() -> source.explain("m:*"), all -> !all.contains("not read in time"));
        assertThat(text.length()).isLessThan(1_010_000);
        assertThat(text.lines().mapToInt(String::length).max()).hasValue(1_000);
        assertThat(text.substring(text.length() - 200))
                .contains("The text is too long")
                .endsWith("Rules that match nothing here: 0 of 1\n");
    }

    @Test
    void anMBeanThatHangsIsNamedAndNotCalledAgain() throws Exception {
        CompletableFuture<Object> answer = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        beans.add("m:type=A", "V", (Supplier<Object>) () -> calls.incrementAndGet() > 0 ? answer.join() : 0);
        beans.add("m:type=B", "V", 2);
        RuleCalls source = (RuleCalls) beans.serve(rules(JmxRule.builder())).calls();
        await().untilAsserted(() -> assertThat(source.explain(new ObjectName("m:*"), Duration.ofMillis(200)))
                .contains("gives untyped m_B_V 2.0", "MBeans that were not read in time: 1.", "\n  m:type=A\n"));
        source.explain(new ObjectName("m:*"), Duration.ofMillis(200));
        assertThat(calls).hasValue(1);
        answer.complete(1);
    }

    @Test
    void aMalformedPatternAndASourceWithoutRulesAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> beans.serve(rules()).explain("m"));
        assertThatIllegalStateException().isThrownBy(() -> beans.all.explain("m:*"));
    }
}
