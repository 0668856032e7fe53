package dev.outrigger.metrics;

import static dev.outrigger.metrics.MetricType.COUNTER;
import static dev.outrigger.metrics.MetricType.GAUGE;
import static dev.outrigger.metrics.RuledMBeans.rule;
import static dev.outrigger.metrics.RuledMBeans.rules;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.Family;
import dev.outrigger.testing.LogCapture;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** How the series of rules become families, and what one bad sample costs. */
class RuleFamiliesTest {

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.metrics", Level.INFO);

    private final RuledMBeans beans = new RuledMBeans();

    @Test
    void samplesAreGroupedByNameTheFirstGivesTheHelpAndACounterGetsItsEnding() throws Exception {
        beans.add("m:type=M", "A", 1, "B", Double.NaN);
        beans.serve(rules(
                rule("<>A", "c").type(COUNTER).label("n", "2").help("First."),
                rule("<>B", "c_total").type(COUNTER).label("n", "1").help("Second.")));
        assertThat(beans.families()).isEqualTo("""
                # HELP c_total First.
                # TYPE c_total counter
                c_total{n="1"} NaN
                c_total{n="2"} 1
                """);
        assertThat(beans.scrape(ExpositionFormat.OPENMETRICS_1_0_0))
                .contains("# TYPE c counter\n", "c_total{n=\"1\"} NaN\n", errors(0))
                .doesNotContain("_created");
    }

    @Test
    void mixedTypesMakeAFamilyUntypedForAsLongAsBothExist() throws Exception {
        beans.add("m:type=A", "V", 1);
        beans.serve(rules(
                rule("type=A", "x").type(COUNTER),
                rule("type=B", "x").type(GAUGE).label("b", "1")));
        assertThat(beans.samples()).containsExactly("x_total 1");
        beans.add("m:type=B", "V", 2);
        assertThat(beans.families()).endsWith("# TYPE x untyped\nx 1\nx{b=\"1\"} 2\n");
        beans.server.unregisterMBean(new ObjectName("m:type=B"));
        assertThat(beans.samples()).containsExactly("x_total 1");
    }

    @Test
    void ifTwoSamplesHaveEqualLabelsAllOfTheFamilyGetTheirObjectName() throws Exception {
        beans.add("m:type=A", "V", 1, "W", 2);
        beans.serve(rules(rule("<>V", "x").label("Z", "1").label("z", "1"), rule("<>W", "x")));
        assertThat(beans.samples()).containsExactly("x 2", "x{Z=\"1\",z=\"1\"} 1");
        beans.add("m:type=B", "W", 3);
        assertThat(beans.samples())
                .containsExactly(
                        "x{Z=\"1\",_objectname=\"m<type=A><>V\",z=\"1\"} 1",
                        "x{_objectname=\"m<type=A><>W\"} 2",
                        "x{_objectname=\"m<type=B><>W\"} 3");
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void theNamesOf020KeepTheirEndingsTheFirstTypeAndTheFirstDuplicate() throws Exception {
        beans.add("m:type=M", "A", 1, "B", 2, "C", -3, "D", 4, "E", 5, "F", 6);
        beans.serve(rules(
                        rule("<>A", "plain").type(COUNTER).help("h"),
                        rule("<>B", "plain").type(GAUGE),
                        rule("<>C", "sum_total").type(COUNTER).help("h"),
                        rule("<>D", "sum_total").type(GAUGE).label("d", "1"),
                        rule("<>E", "x_info").type(GAUGE).help("h"))
                .namesOf020(true));
        assertThat(beans.families()).isEqualTo("""
                # HELP plain h
                # TYPE plain untyped
                plain 1
                # HELP sum_total h
                # TYPE sum_total counter
                sum_total -3
                sum_total{d="1"} 4
                # HELP x_info h
                # TYPE x_info gauge
                x_info 5
                """);
        assertThat(beans.scrape(ExpositionFormat.OPENMETRICS_1_0_0)).contains("\nsum_total -3\n", errors(0));
    }

    @Test
    void aRuleThatDependsOnTheValueGivesTheSeriesOfEachScrape() throws Exception {
        MapMBean bean = beans.add("m:type=M", "N", 1, "State", "up", "Other", 5);
        beans.serve(rules(
                rule("N: 42", "answer"),
                rule("<>(N|Other)", "$1"),
                rule("State: (\\w+)", "state").label("is", "$1").value("1")));
        assertThat(beans.samples()).containsExactly("N 1", "Other 5", "state{is=\"up\"} 1");
        bean.values.put("N", 42);
        bean.values.put("State", "down");
        assertThat(beans.samples()).containsExactly("Other 5", "answer 42", "state{is=\"down\"} 1");
    }

    @Test
    void aFamilyIsGroupedAndItsLabelsAreEncodedOnlyWhenItsSeriesChange() throws Exception {
        MapMBean bean = beans.add("m:type=A,k=1", "V", 1);
        JmxSource source = beans.serve(rules(JmxRule.builder()));
        Family before = (Family) source.collect().get(0);
        bean.values.put("V", 2);
        beans.add("m:type=B", "V", 3);
        Family after = (Family) source.collect().get(0);
        assertThat(after.metadata()).isSameAs(before.metadata());
        assertThat(after.read(e -> {}).next().labels)
                .isSameAs(before.read(e -> {}).next().labels);
        assertThat(after.read(e -> {}).next().value).isEqualTo(2);
        assertThat(before.read(e -> {}).next().value).isEqualTo(1);
    }

    @Test
    void aNegativeCounterCostsOnlyItselfAndIsLoggedOnceWithItsRule() throws Exception {
        MapMBean bean = beans.add("m:type=M", "A", -1, "B", 2);
        beans.serve(rules(rule("<>(.)", "c").type(COUNTER).label("n", "$1")));
        assertThat(beans.scrape()).contains("# TYPE c_total counter\nc_total{n=\"B\"} 2\n", errors(1));
        bean.values.put("A", 1);
        assertThat(beans.scrape()).contains("c_total{n=\"A\"} 1\n", errors(1));
        bean.values.put("A", -1);
        assertThat(beans.scrape(ExpositionFormat.OPENMETRICS_1_0_0)).contains("# TYPE c counter\n", errors(2));
        assertThat(log.lines())
                .singleElement()
                .asString()
                .isEqualTo(
                        "WARN jmx f.yml:1: Some samples are left out of the scrape. The sample of m<type=M><>A is lost."
                                + " A counter is negative. Give the rule the type GAUGE. source=jmx subject=f.yml:1");
    }

    @Test
    void aMissingGroupAndAnInvalidNameCostOnlyTheirSamplesAndAreLoggedOnceForEachRule() throws Exception {
        beans.add("m:type=M", "A1", 1, "A2", 1, "B", 2, "C", 3);
        beans.serve(rules(rule("<>A", "a_$1"), rule("<>B", "b").label("x:y", "1"), rule("<>C", "c")));
        assertThat(beans.samples()).containsExactly("c 3");
        assertThat(beans.scrape()).contains(errors(4), "\njmx_scrape_error 0\n");
        assertThat(log.lines()).hasSize(2);
        assertThat(log.lines().get(0)).startsWith("WARN jmx f.yml:1: ");
        assertThat(cause(0)).startsWith("2 samples are lost, such as that of m<type=M><>A1. ");
        assertThat(log.lines().get(1)).startsWith("WARN jmx f.yml:2: ");
    }

    @Test
    void aPatternThatBacktracksOnALongTextCostsOnlyThatText() throws Exception {
        beans.add("m:type=M", "Long", "a".repeat(5_000) + "!", "V", 1);
        beans.serve(rules(rule("Long: (.*)(.*)(.*)\\1a$", "slow").value("1"), rule("<>V", "v")));
        assertThat(beans.scrape()).contains("\nv 1\n", errors(1));
        assertThat(log.lines()).singleElement().asString().startsWith("WARN jmx f.yml:1: ");
    }

    @Test
    void ofTwoSamplesThatEvenTheirObjectNameDoesNotTellApartTheFirstIsServed() throws Exception {
        beans.add("m:type=M", "SomeCount", 1, "some_count", 2);
        beans.serve(rules(JmxRule.builder().attrNameSnakeCase(true)));
        assertThat(beans.samples()).containsExactly("m_M_some_count{_objectname=\"m<type=M><>some_count\"} 1");
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("jmx f.yml:1: ", "Two values have the same series.");
    }

    @Test
    void aRuleLosesItsNameEvenToALaterSource() throws Exception {
        beans.add("m:type=M", "A", 1, "B", 2, "C", 3);
        JmxRules rules = rules(rule("<>A", "jvm_threads"), rule("<>B", "b"), rule("<>C", "jmx_scrape_error"))
                .build();
        MetricsSource jvm = MetricsSource.of("jvm", List.of(MetricFamily.gauge("jvm_threads", "", () -> 9)));
        beans.serve(beans.all.withRules(rules), jvm);
        assertThat(beans.samples()).containsExactly("jvm_threads 9", "b 2");
        assertThat(beans.scrape()).contains(errors(4), "\njmx_scrape_error 0\n");
        assertThat(log.lines()).hasSize(2);
        assertThat(log.lines().get(0)).startsWith("WARN jmx f.yml:3: ");
        assertThat(log.lines().get(1)).startsWith("WARN jmx f.yml:1: ");
        assertThat(cause(1)).isEqualTo("Another source serves the metric jvm_threads. Give the rule another name.");
    }

    @Test
    void theSourceDescribesTheScrape() throws Exception {
        beans.add("m:type=A", "V", 1);
        beans.add("m:type=B", "V", 1);
        beans.serve(rules(JmxRule.builder()));
        assertThat(beans.scrape())
                .contains("# TYPE jmx_scrape_error gauge\njmx_scrape_error 0\n", "\njmx_scrape_cached_beans 2\n")
                .containsPattern("\njmx_scrape_duration_seconds [0-9]");
    }

    @Test
    void ofTwoSourcesWithRulesTheFirstDescribesTheScrapeAndThatIsNoError() throws Exception {
        beans.add("m:type=M", "V", 1);
        beans.serve(
                beans.all.withRules(rules(rule("<>V", "a")).build()),
                beans.all.withRules(rules(rule("<>V", "b")).build()));
        assertThat(beans.scrape()).contains("\na 1\n", "\nb 1\n").containsOnlyOnce("\njmx_scrape_error 0\n");
        assertThat(log.lines()).isEmpty();
    }

    @Test
    void theSupplierIsAskedAtEachScrapeAndItsFailureSetsTheError() throws Exception {
        beans.add("m:type=M", "V", 1);
        AtomicReference<JmxRules> current = new AtomicReference<>(rules().build());
        beans.serve(beans.all.withRules(current::get));
        assertThat(beans.samples()).isEmpty();
        current.set(rules(rule("<>V", "old")).build());
        assertThat(beans.samples()).containsExactly("old 1");
        current.set(rules(rule("<>V", "new")).build());
        assertThat(beans.samples()).containsExactly("new 1");
        current.set(null);
        assertThat(beans.scrape()).contains("\njmx_scrape_error 1\n", errors(1)).doesNotContain("\nnew ");
    }

    @Test
    void aSourceThatWrapsItPassesItsFamiliesOn() throws Exception {
        beans.add("m:type=M", "V", 1);
        JmxSource source =
                beans.all.withRules(rules(rule("<>V", "v").type(COUNTER)).build());
        MetricsSource wrapper = () -> List.copyOf(source.collect());
        beans.serve(wrapper);
        assertThat(beans.scrape()).contains("\nv_total 1\n", "\njmx_scrape_error 0\n");
    }

    @Test
    void aSourceThatCopiesItsFamiliesGetsAnErrorThatSaysWhatToDo() throws Exception {
        beans.add("m:type=M", "V", 1);
        JmxSource source = beans.all.withRules(rules(rule("<>V", "v")).build());
        beans.serve(() -> source.collect().stream()
                .filter(family -> family.name().equals("v"))
                .map(family -> MetricFamily.of(family.type(), "copy", family.help(), family::samples))
                .toList());

        assertThat(beans.scrape())
                .contains("_scrape_errors_total{source=\"source\"} 1\n")
                .doesNotContain("copy");
        assertThat(cause(0)).contains("Return the family unchanged from your source.");
    }

    private String cause(int event) {
        return log.lines().get(event).split("left out of the scrape\\. | source=", 3)[1];
    }

    private static String errors(int count) {
        return "x_scrape_errors_total{source=\"jmx\"} " + count + "\n";
    }
}
