package dev.outrigger.metrics;

import static dev.outrigger.metrics.RuledMBeans.composite;
import static dev.outrigger.metrics.RuledMBeans.rule;
import static dev.outrigger.metrics.RuledMBeans.rules;
import static dev.outrigger.metrics.RuledMBeans.table;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.JmxRules.ExtraMetric;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import javax.management.openmbean.TabularDataSupport;
import org.junit.jupiter.api.Test;

/** What is read of an MBean, and the text that rules see. The texts are those of jmx_exporter 1.0.1. */
class RuleLeavesTest {

    private final RuledMBeans beans = new RuledMBeans();
    private final AtomicInteger reads = new AtomicInteger();

    private enum State {
        PLAIN,
        WITH_BODY {}
    }

    public interface Typed {
        long getUsed();

        long getUnused();

        long[] getIds();
    }

    @Test
    void numbersBooleansStringsDatesAndEnumsAreLeavesAlsoInAnOptional() throws Exception {
        beans.add(
                "m:type=M",
                "Big",
                new BigDecimal("1.50"),
                "NaN",
                Double.NaN,
                "On",
                true,
                "Text",
                "a b",
                "Date",
                Date.from(Instant.ofEpochMilli(1_234_567)),
                "State",
                State.PLAIN,
                "Maybe",
                Optional.of(Optional.of(4)));
        assertThat(texts())
                .containsExactly(
                        "m<type=M><>Big: 1.50",
                        "m<type=M><>Date: 1234.567",
                        "m<type=M><>Maybe: 4",
                        "m<type=M><>NaN: NaN",
                        "m<type=M><>On: true",
                        "m<type=M><>State: PLAIN",
                        "m<type=M><>Text: a b");
    }

    @Test
    void otherClassesGiveNothingAndNoError() throws Exception {
        beans.add(
                "m:type=M",
                "A",
                null,
                "B",
                'c',
                "C",
                new int[] {1},
                "D",
                List.of(1),
                "E",
                Map.of("a", 1),
                "F",
                Optional.empty(),
                "G",
                State.WITH_BODY,
                "H",
                new AtomicBoolean());
        assertThat(texts()).isEmpty();
        assertThat(beans.scrape()).contains(errors(0));
    }

    @Test
    void keysKeepTheirOrderAndTheirQuotes() throws Exception {
        beans.add("m:z=\"x,y=1\",a= b ,e=", "V", 1);
        assertThat(texts()).containsExactly("m<z=\\\"x,y=1\\\", a= b , e=><>V: 1");
    }

    @Test
    void aQuotedKeyEndsOnlyAtAQuoteThatIsNotEscaped() throws Exception {
        beans.add("m:a=" + ObjectName.quote("\",x=\\") + ",b=\"\",c=\\", "V", 1);
        beans.serve(rules(rule("m<a=.{9}, b=\"\", c=.><>V", "v")));
        assertThat(beans.samples()).containsExactly("v 1");
    }

    @Test
    void compositeDataMovesTheAttributeIntoTheSecondBrackets() throws Exception {
        beans.add("m:type=M", "Usage", composite("value", 1, "in", composite("used", 2)));
        assertThat(texts()).containsExactly("m<type=M><Usage, in>used: 2", "m<type=M><Usage>value: 1");
    }

    @Test
    void theIndexOfARowIsAddedToTheKeysAndTheColumnValueKeepsTheNameOfTheAttribute() throws Exception {
        beans.add(
                "m:type=M",
                "Rows",
                table("type,k", composite("type", "a", "k", 3, "VALUE", 1, "other", 2)),
                "Nested",
                table("key", composite("key", "o", "value", table("key", composite("key", "i", "value", 2)))),
                "ByPair",
                table("key,j", composite("key", composite("b", 1, "a", "x"), "j", null, "value", 5)));
        assertThat(texts())
                .containsExactly(
                        "m<type=M, key=o, key_=i><>Nested: 2",
                        "m<type=M, key_a=x, key_b=1><>ByPair: 5",
                        "m<type=M, type_=a, k=3><>Rows: 1",
                        "m<type=M, type_=a, k=3><Rows>other: 2");
    }

    @Test
    void itemsAndColumnsHaveTheDescriptionOfTheirCompositeType() throws Exception {
        beans.add("m:type=M", "C", composite("a", 1), "T", table("k", composite("k", "x", "value", 2)));
        beans.serve(rules(JmxRule.builder()));
        assertThat(beans.families())
                .contains(
                        "# HELP m_M_C_a Has a. m:name=null,type=M,attribute=a\n",
                        "# HELP m_M_T Has k, value. m:name=null,type=M,attribute=T\n");
    }

    @Test
    void aGetterThatThrowsIsSkippedInSilenceEvenIfItFailsTheCallForAllAttributes() throws Exception {
        Supplier<Object> throwing = () -> {
            throw new IllegalStateException();
        };
        beans.add("m:type=A", "Bad", throwing, "Good", 1);
        MapMBean strict = new MapMBean("Bad", throwing, "Good", 2) {
            @Override
            public AttributeList getAttributes(String[] names) {
                throw new IllegalStateException();
            }
        };
        beans.server.registerMBean(strict, new ObjectName("m:type=B"));
        assertThat(texts()).containsExactly("m<type=A><>Good: 1", "m<type=B><>Good: 2");
        assertThat(beans.scrape()).contains(errors(0));
    }

    @Test
    void aNumberThatThrowsCostsOnlyItselfAndIsCounted() throws Exception {
        beans.add("m:type=M", "Bad", new MapMBean.BrokenNumber(), "Good", 1);
        beans.serve(rules(JmxRule.builder()));
        assertThat(beans.scrape()).contains("\nm_M_Good 1\n", errors(1)).doesNotContain("Bad");
    }

    @Test
    void aValueOfMoreThan32LevelsCostsOnlyItself() throws Exception {
        Object deep = 1;
        for (int i = 0; i < 33; i++) {
            deep = composite("in", deep);
        }
        beans.add("m:type=M", "Deep", deep, "Good", 1);
        beans.serve(rules(JmxRule.builder()));
        assertThat(beans.scrape()).contains("\nm_M_Good 1\n", errors(1)).doesNotContain("Deep");
    }

    @Test
    void ofAValueWithMoreThan100000RowsAndItemsOnlyTheRestIsLost() throws Exception {
        CompositeData row = composite("k", "a", "value", 1);
        TabularData one = table("k", row);
        TabularData large = new TabularDataSupport(one.getTabularType()) {
            @Override
            public Collection<Object> values() {
                return Collections.nCopies(50_001, row);
            }
        };
        beans.add("m:type=M", "Large", large, "Small", one);
        beans.serve(rules(rule("<>Small", "small")));
        assertThat(beans.scrape()).contains("\nsmall 1\n", errors(1));
    }

    @Test
    void anAnswerThatIsNullOrHasOtherObjectsCostsOnlyWhatItLacks() throws Exception {
        AttributeList odd = new AttributeList();
        odd.addAll(Arrays.asList(5L, null, new Attribute("Unasked", 1), new Attribute("B", 2)));
        for (AttributeList answer : Arrays.asList(odd, null)) {
            MapMBean bean = new MapMBean("A", 1, "B", 2) {
                @Override
                public AttributeList getAttributes(String[] names) {
                    return answer;
                }
            };
            beans.server.registerMBean(bean, new ObjectName("m:type=" + (answer == null ? "Null" : "Odd")));
        }
        assertThat(texts()).containsExactly("m<type=Odd><>B: 2");
        assertThat(beans.scrape()).contains(errors(0));
    }

    @Test
    void theFlightRecorderAndTheLongTextsOfTheRuntimeAreNotRead() throws Exception {
        beans.add("jdk.management.jfr:type=FlightRecorder", "A", counted(1));
        beans.add(
                "java.lang:type=Runtime",
                "Uptime",
                1,
                "SystemProperties",
                counted(1),
                "ClassPath",
                counted(1),
                "BootClassPath",
                counted(1),
                "LibraryPath",
                counted(1));
        assertThat(texts()).containsExactly("java.lang<type=Runtime><>Uptime: 1");
        assertThat(reads).hasValue(0);
    }

    @Test
    void whatTheRulesOrTheSourceExcludeIsNotRead() throws Exception {
        beans.add("m:type=A", "In", 1, "ByRules", counted(1), "BySource", counted(1));
        beans.add("m:type=ByRules", "V", counted(1));
        beans.add("m:type=BySource", "V", counted(1));
        beans.add("other:type=A", "V", counted(1));
        JmxRules rules = rules(JmxRule.builder())
                .includeObjectNames("m:*")
                .excludeObjectNames("m:type=ByRules")
                .excludeObjectNameAttributes("m:type=A", List.of("ByRules"))
                .build();
        beans.serve(beans.all.excluding("m:type=BySource").withRules(rules).excludingAttributes("*:*", "BySource"));
        assertThat(beans.samples()).containsExactly("m_A_In 1");
        assertThat(reads).hasValue(0);
    }

    @Test
    void oneIncludedAttributeHidesAllOthers() throws Exception {
        beans.add("m:type=A", "In", 1, "Out", counted(1));
        beans.add("m:type=B", "In", counted(1));
        beans.serve(rules(JmxRule.builder()).includeObjectNameAttributes("m:type=A", List.of("In")));
        assertThat(beans.samples()).containsExactly("m_A_In 1");
        assertThat(reads).hasValue(0);
    }

    @Test
    void anAttributeOfAnUnsupportedClassIsReadOnceUnlessAutomaticExclusionIsOff() throws Exception {
        beans.add("m:type=M", "List", counted(List.of()));
        beans.serve(rules(JmxRule.builder()));
        scrape(70);
        assertThat(reads).hasValue(1);
        beans.serve(rules(JmxRule.builder()).autoExcludeObjectNameAttributes(false));
        scrape(3);
        assertThat(reads).hasValue(4);
    }

    @Test
    void anAttributeThatIsNullIsStillRead() throws Exception {
        MapMBean bean = beans.add("m:type=M", "Later", null);
        beans.serve(rules(JmxRule.builder()));
        assertThat(beans.samples()).isEmpty();
        bean.values.put("Later", 1);
        assertThat(beans.samples()).containsExactly("m_M_Later 1");
    }

    @Test
    void aNumberThatNoRuleCanMatchAndAnArrayAreNeverReadFromAJavaInterface() throws Exception {
        Typed typed = new Typed() {
            @Override
            public long getUsed() {
                return 1;
            }

            @Override
            public long getUnused() {
                return reads.incrementAndGet();
            }

            @Override
            public long[] getIds() {
                return new long[reads.incrementAndGet()];
            }
        };
        beans.server.registerMBean(new StandardMBean(typed, Typed.class), new ObjectName("m:type=M"));
        beans.serve(rules(rule("<>Used", "used")));
        scrape(70);
        assertThat(beans.samples()).containsExactly("used 1");
        assertThat(reads).hasValue(0);
    }

    @Test
    void aNumberThatNoRuleCanMatchIsReadOnceIn64ScrapesIfItsTypeIsUncertain() throws Exception {
        MapMBean bean = beans.add("m:type=M", "V", counted(1));
        beans.serve(rules(rule("<V>item", "item")));
        scrape(64);
        assertThat(reads).hasValue(1);
        bean.values.put("V", composite("item", 2));
        assertThat(beans.samples()).containsExactly("item 2");
    }

    @Test
    void aTextIsReadEvenIfItIsDeclaredAsANumber() throws Exception {
        MapMBean kafka = new MapMBean("version", "3.9") {
            @Override
            String typeOf(Object value) {
                return "double";
            }
        };
        beans.server.registerMBean(kafka, new ObjectName("m:type=M"));
        beans.serve(rules(rule("version: (.+)", "v").label("is", "$1").value("1")));
        assertThat(beans.samples()).containsExactly("v{is=\"3.9\"} 1");
    }

    @Test
    void attributesAndRowsComeAndGo() throws Exception {
        MapMBean bean = beans.add("m:type=M", "Old", 1, "T", table("k", composite("k", "a", "value", 1)));
        beans.serve(rules(JmxRule.builder()));
        assertThat(beans.samples()).containsExactly("m_M_Old 1", "m_M_T{k=\"a\"} 1");
        bean.values.remove("Old");
        bean.values.putAll(Map.of("Other", 2, "T", table("k", composite("k", "b", "value", 3))));
        assertThat(beans.samples()).containsExactly("m_M_Other 2", "m_M_T{k=\"b\"} 3");
        bean.values.put("New", 4);
        scrape(3);
        assertThat(beans.samples()).contains("m_M_New 4");
    }

    @Test
    void aCustomizerAddsTheCurrentValuesOfAttributesAsLabelsAndItsConstantsPassThroughTheRules() throws Exception {
        MapMBean bean = beans.add("m:type=M", "Size", 1, "Role", "leader", "Term", 7, "None", null);
        beans.add("m:type=Other", "Size", 2, "Role", "none");
        List<ExtraMetric> extra = List.of(new ExtraMetric("Up", true, "Always."));
        beans.serve(rules(rule("<>(Size|Up)", "$1"))
                .metricCustomizer("m", Map.of("type", "M"), List.of("Role", "Term", "None"), extra));
        assertThat(beans.samples())
                .containsExactly("Size 2", "Size{Role=\"leader\",Term=\"7\"} 1", "Up{Role=\"leader\",Term=\"7\"} 1");
        bean.values.put("Term", 8);
        assertThat(beans.samples()).contains("Size{Role=\"leader\",Term=\"8\"} 1");
    }

    private List<String> texts() {
        beans.serve(rules(rule("^(.*)$", "leaf").label("t", "$1").value("1")));
        return beans.samples().stream()
                .map(line -> line.substring("leaf{t=\"".length(), line.lastIndexOf('"')))
                .toList();
    }

    private Supplier<Object> counted(Object value) {
        return () -> {
            reads.incrementAndGet();
            return value;
        };
    }

    private void scrape(int times) {
        for (int i = 0; i < times; i++) {
            beans.scrape();
        }
    }

    private static String errors(int count) {
        return "x_scrape_errors_total{source=\"jmx\"} " + count + "\n";
    }
}
