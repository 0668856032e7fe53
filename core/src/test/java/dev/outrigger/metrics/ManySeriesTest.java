package dev.outrigger.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.outrigger.testing.LogCapture;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.CompositeType;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;
import javax.management.openmbean.TabularData;
import javax.management.openmbean.TabularDataSupport;
import javax.management.openmbean.TabularType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ManySeriesTest {

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.metrics", Level.WARN);

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    @Test
    void aPatternThatGrowsBeyondTheLimitIsNamedOnceWithItsLargestType() throws JMException {
        JmxSource source = JmxSource.of(server, "db:*", "other:*");
        register("other:type=Cache", numbers(500));
        register("db:type=Node", numbers(1_000));
        for (int table = 0; table < 90; table++) {
            register("db:type=Table,name=t" + table, numbers(100));
        }
        scrape(source);
        assertThat(log.messages()).isEmpty();

        register("db:type=Table,name=wide", numbers(101));
        scrape(source);
        register("db:type=Table,name=later", numbers(1));
        scrape(source);

        assertThat(log.messages())
                .containsExactly(
                        "WARN The MBeans db:* give 10101 series, which slow down each scrape and fill Prometheus."
                                + " The largest part, 9101 series, comes from the MBeans db:type=Table,*, such as"
                                + " db:type=Table,name=wide. If you do not need it, exclude it with JmxSource.excluding or the"
                                + " agent's setting exclude-mbeans.");
    }

    @Test
    void anAttributeWithTheRowsOfATableIsNamed() throws JMException {
        registerViews();

        scrape(JmxSource.of(server, "db:*"));

        assertThat(log.messages())
                .containsExactly(
                        "WARN The MBeans db:* give 10101 series, which slow down each scrape and fill Prometheus."
                                + " The largest part, 10000 series, comes from the rows or items of the attribute views of the"
                                + " MBeans db:*, such as db:group=views,name=pages. If you do not need it, exclude it with"
                                + " JmxSource.excludingAttributes or the agent's setting exclude-attributes.");
    }

    @Test
    void followingTheAdviceEndsTheWarning() throws JMException {
        registerViews();

        scrape(JmxSource.of(server, "db:*").excludingAttributes("db:*", "views"));

        assertThat(log.messages()).isEmpty();
    }

    @Test
    void aSourceWithRulesNamesTheirPatternAndTheirOption() throws JMException {
        registerViews();
        JmxRules rules = JmxRules.builder()
                .includeObjectNames("db:*")
                .rule(JmxRule.builder().build())
                .build();
        JmxSource source = JmxSource.of(server, "*:*").withRules(rules);

        scrape(source);
        scrape(source);

        assertThat(log.messages())
                .singleElement()
                .asString()
                .startsWith("WARN The MBeans db:* give 10101 series")
                .contains("10000 series, comes from the rows or items of the attribute views")
                .endsWith("the rules' option excludeObjectNameAttributes.");
    }

    private void registerViews() throws JMException {
        String[] columns = {"id", "reads", "writes"};
        OpenType<?>[] types = {SimpleType.INTEGER, SimpleType.INTEGER, SimpleType.INTEGER};
        CompositeType row = new CompositeType("row", "row", columns, columns, types);
        TabularData table = new TabularDataSupport(new TabularType("table", "table", row, new String[] {"id"}));
        for (int id = 0; id < 5_000; id++) {
            table.put(new CompositeDataSupport(row, columns, new Object[] {id, 1, 2}));
        }
        register("db:group=views,name=pages", new MapMBean("views", table, "Size", 1));
        register("db:group=io", numbers(100));
    }

    private static MapMBean numbers(int count) {
        List<Object> attributes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            attributes.addAll(List.of("N" + i, i));
        }
        return new MapMBean(attributes.toArray());
    }

    private void register(String name, MapMBean bean) throws JMException {
        server.registerMBean(bean, new ObjectName(name));
    }

    private static void scrape(JmxSource source) {
        assertThat(source.calls().collectHere()).isNotEmpty();
    }
}
