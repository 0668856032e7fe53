package dev.outrigger.internal.metrics;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.metrics.JmxRule;
import dev.outrigger.metrics.JmxRules;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.CompositeType;
import javax.management.openmbean.OpenDataException;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;
import javax.management.openmbean.TabularDataSupport;
import javax.management.openmbean.TabularType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a source with rules serves if a scrape runs out of time, or asks for some names. */
class RuleScrapeTest {

    /** Their first reads take twice the timeout of a scrape, and none is slow enough to get a thread of its own. */
    private static final int MANY = 20;

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.metrics", Level.INFO);

    private final SteppedScrapes scrapes = new SteppedScrapes();
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final List<String> reads = new ArrayList<>();
    private boolean locked;
    private Object state = 1;

    public interface Valued {
        Object getValue();
    }

    @BeforeEach
    void serve() {
        JmxRules rules = JmxRules.builder()
                .rule(JmxRule.builder()
                        .pattern("type=state><>Value: (on|42)")
                        .name("m_state_$1")
                        .value("1")
                        .build())
                .rule(JmxRule.builder().pattern("type=(same)").name("m_$1").build())
                .rule(JmxRule.builder()
                        .pattern("type=(\\w+), n=(\\d+)")
                        .name("m_$1")
                        .label("n", "$2")
                        .type(MetricType.COUNTER)
                        .build())
                .build();
        scrapes.serve(JmxSource.of(server, "m:*").withRules(rules));
    }

    @AfterEach
    void eachSpareThreadIsGivenBack() {
        locked = false;
        scrapes.wakeAll();
        scrapes.pass(ofSeconds(10));
        assertThat(scrapes.blockedThreads()).isZero();
        assertThat(scrapes.spareThreads).isZero();
    }

    @Test
    void aScrapeThatEndsBeforeThePlanningOmitsTheSeriesAndTheWorkGoesOn() throws Exception {
        addSlowAtFirst("new");
        assertThat(shortScrape()).contains("\njmx_scrape_error 1\n").doesNotContain("m_new");
        assertThat(reads).hasSizeBetween(1, MANY - 1);
        assertThat(log.lines())
                .filteredOn(line -> line.startsWith("WARN jmx new MBeans"))
                .hasSize(1);
        assertThat(log.lines()).hasSizeLessThan(3);

        scrapes.pass(ofSeconds(1));
        assertThat(reads).hasSize(MANY).doesNotHaveDuplicates();
        String next = shortScrape();
        assertThat(next).contains("\njmx_scrape_error 0\n");
        assertThat(next.lines().filter(line -> line.startsWith("m_new_total{"))).hasSize(MANY);
    }

    @Test
    void aScrapeThatEndsWithinTheRowsOfTheLastMBeanOmitsTheSeriesToo() throws Exception {
        add("type=same", () -> 7);
        add("type=same,n=1", () -> tableThatTakes(ofSeconds(1)));
        assertThat(shortScrape()).contains("\njmx_scrape_error 1\n").doesNotContain("m_same");
        assertThat(log.lines()).singleElement().asString().startsWith("WARN jmx new MBeans");
        scrapes.pass(ofSeconds(1));
        assertThat(scrapes.scrape()).contains("\nm_same{_objectname=\"m<type=same><>Value\"} 7\n");
    }

    @Test
    void anMBeanWhosePlanningTakesHalfAMinuteCostsOnlyItself() throws Exception {
        add("type=fine,n=1", () -> 7);
        add("type=endless,n=1", () -> tableThatTakes(Duration.ofMinutes(10)));
        assertThat(scrapes.scrape()).contains("\njmx_scrape_error 1\n").doesNotContain("m_fine");
        scrapes.pass(ofSeconds(30));
        assertThat(scrapes.scrape()).contains("\nm_fine_total{n=\"1\"} 7\n");
        assertThat(log.lines()).last().asString().startsWith("WARN jmx m:type=endless");
    }

    @Test
    void mBeansThatWaitForThePlanningOfSimilarOnesAreNotLoggedAsIfThoseHung() throws Exception {
        for (int i = 0; i < MANY; i++) {
            add("type=large,n=" + i, () -> tableThatTakes(ofSeconds(20)));
        }
        for (int i = 0; i < 2; i++) {
            assertThat(scrapes.scrape()).contains("\njmx_scrape_error 1\n");
        }
        assertThat(log.lines()).singleElement().asString().startsWith("WARN jmx new MBeans");
        scrapes.pass(ofSeconds(60));
    }

    @Test
    void theWorkEndsWhenTheSidecarCloses() throws Exception {
        addSlowAtFirst("new");
        shortScrape();
        int before = reads.size();
        scrapes.closed = true;
        scrapes.pass(ofSeconds(1));
        assertThat(reads).hasSize(before);
    }

    @Test
    void newMBeansThatAreNotYetPlannedDoNotCostOrChangeTheOthers() throws Exception {
        add("type=same", () -> 7);
        assertThat(shortScrape()).contains("\nm_same 7\n");
        addSlowAtFirst("same");
        assertThat(shortScrape())
                .contains("\nm_same 7\n", "\njmx_scrape_error 1\n")
                .doesNotContain("_objectname");
        scrapes.pass(ofSeconds(1));
        assertThat(shortScrape()).contains("\nm_same{_objectname=\"m<type=same><>Value\"} 7\n");
    }

    @Test
    void mBeansThatHangFromTheStartCostOnlyThemselves() throws Exception {
        locked = true;
        for (int i = 0; i < MANY; i++) {
            add("type=stuck,n=" + i, this::read);
        }
        add("type=fine,n=1", () -> 7);
        for (int i = 0; i < 2; i++) {
            assertThat(scrapes.scrape()).contains("\nm_fine_total{n=\"1\"} 7\n", "\njmx_scrape_error 0\n");
        }
        assertThat(scrapes.blockedThreads()).isLessThan(MANY);
        assertThat(log.lines()).hasSize(MANY).allMatch(line -> line.startsWith("WARN jmx m:type=stuck"));
    }

    @Test
    void anMBeanThatStartsToHangDoesNotChangeTheLabelsOfTheOthers() throws Exception {
        add("type=same,n=1", this::read);
        add("type=same,n=2", () -> 7);
        String other = "\nm_same{_objectname=\"m<type=same, n=2><>Value\"} 7\n";
        assertThat(scrapes.scrape()).contains(other, "n=1");
        locked = true;
        assertThat(scrapes.scrape()).contains(other, "source=\"jmx\"} 1\n").doesNotContain("n=1");
    }

    @Test
    void aScrapeThatHasNoTimeForPlannedMBeansServesTheOthersAndSetsTheError() throws Exception {
        for (int i = 0; i < MANY; i++) {
            add("type=slow,n=" + i, () -> scrapes.sleep(ofMillis(15)));
        }
        assertThat(scrapes.scrape()).contains("\njmx_scrape_error 0\n");
        assertThat(shortScrape()).contains("\nm_slow_total{", "\njmx_scrape_error 1\n");
        assertThat(log.lines()).singleElement().asString().startsWith("WARN jmx remaining MBeans");
        int before = reads.size();
        scrapes.pass(ofSeconds(1));
        assertThat(reads).hasSize(before);
    }

    @Test
    void aScrapeOfSomeNamesReadsOnlyTheMBeansThatCanServeThem() throws Exception {
        add("type=a,n=1", () -> 1);
        add("type=b,n=1", () -> 2);
        assertThat(scrapeOf("m_a_total")).contains("m_a_total{n=\"1\"} 1");
        reads.clear();
        assertThat(scrapeOf("m_a_total")).contains("m_a_total{n=\"1\"} 1");
        assertThat(scrapeOf("m_b")).contains("m_b_total{n=\"1\"} 2");
        for (int i = 0; i < 70; i++) {
            scrapeOf("jvm_memory_used_bytes");
        }
        assertThat(reads).containsExactly("type=a,n=1", "type=b,n=1");
    }

    @Test
    void aScrapeOfSomeNamesFindsANameThatDependsOnAValue() throws Exception {
        add("type=state", () -> state);
        scrapes.scrape();
        state = 42;
        assertThat(scrapeOf("m_state_42")).contains("\nm_state_42 1\n");
        state = "off";
        scrapes.scrape();
        state = "on";
        assertThat(scrapeOf("m_state_on")).contains("\nm_state_on 1\n");
    }

    private void addSlowAtFirst(String type) throws JMException {
        for (int i = 0; i < MANY; i++) {
            String keys = "type=" + type + ",n=" + i;
            add(keys, () -> reads.indexOf(keys) == reads.size() - 1 ? scrapes.sleep(ofMillis(15)) : 1);
        }
    }

    private void add(String keys, Supplier<Object> getter) throws JMException {
        Valued bean = () -> {
            reads.add(keys);
            return getter.get();
        };
        server.registerMBean(new StandardMBean(bean, Valued.class), new ObjectName("m:" + keys));
    }

    /** Stands for a table with so many rows that the rules take this time. The Optional hides that its class is the host's. */
    private Object tableThatTakes(Duration time) {
        try {
            String[] columns = {"k", "value"};
            OpenType<?>[] types = {SimpleType.STRING, SimpleType.INTEGER};
            CompositeType row = new CompositeType("r", "A row.", columns, columns, types);
            return Optional.of(new TabularDataSupport(new TabularType("t", "A table.", row, new String[] {"k"})) {
                @Override
                public Collection<Object> values() {
                    scrapes.sleep(time);
                    return List.of(newRow(row));
                }
            });
        } catch (OpenDataException e) {
            throw new AssertionError(e);
        }
    }

    private static Object newRow(CompositeType type) {
        try {
            return new CompositeDataSupport(type, Map.of("k", "a", "value", 1));
        } catch (OpenDataException e) {
            throw new AssertionError(e);
        }
    }

    private Object read() {
        return locked ? scrapes.hang() : 1;
    }

    private String shortScrape() throws Exception {
        return scrapes.await(
                scrapes.send(FakeRequest.get("/metrics").header("X-Prometheus-Scrape-Timeout-Seconds", "0.15")));
    }

    private String scrapeOf(String name) throws Exception {
        return scrapes.await(scrapes.send(FakeRequest.get("/metrics?name%5B%5D=" + name)));
    }
}
