package dev.outrigger.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.AttributeNotFoundException;
import javax.management.ImmutableDescriptor;
import javax.management.JMException;
import javax.management.MBeanInfo;
import javax.management.ObjectName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a rebalance, a scrape asked for attributes that were gone, and Kafka logged a stack trace for each of them. */
class RemovedAttributeTest {

    private static final String NAME = "kafka.consumer:type=fetch";

    private final RuledMBeans mbeans = new RuledMBeans();
    private final KafkaMBean bean = new KafkaMBean();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noScrapeAsksForAnAttributeThatIsGone(boolean withRules) throws Exception {
        serve(bean, withRules);
        for (int scrape = 0; scrape < 9; scrape++) {
            bean.values.put("lag" + scrape, 2.0);
            registerAgain();
            assertThat(mbeans.samples()).hasSize(2);
            bean.values.remove("lag" + scrape);
            registerAgain();
            assertThat(mbeans.samples()).hasSize(1);
        }
        assertThat(bean.warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAttributeThatTakesThePlaceOfAnotherIsNoticedWithoutARegistration(boolean withRules) throws Exception {
        serve(bean, withRules);
        assertThat(mbeans.families()).contains("rate");
        bean.values.clear();
        bean.values.put("lag", 2.0);
        assertThat(mbeans.families()).contains("lag").doesNotContain("rate");
        assertThat(bean.warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anMBeanThatChangesWhileItListsItsAttributesLosesNothing(boolean withRules) throws Exception {
        serve(bean, withRules);
        mbeans.scrape();
        bean.failures.addAll(List.of(new ConcurrentModificationException(), new ArrayIndexOutOfBoundsException()));
        assertThat(mbeans.scrape()).contains("rate", "x_scrape_errors_total{source=\"jmx\"} 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anMBeanThatNeverListsItsAttributesIsAnError(boolean withRules) throws Exception {
        serve(bean, withRules);
        mbeans.scrape();
        for (int i = 0; i < 100; i++) {
            bean.failures.add(new ConcurrentModificationException());
        }
        assertThat(mbeans.scrape()).contains("x_scrape_errors_total{source=\"jmx\"} 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anMBeanWithFixedAttributesListsThemOnce(boolean withRules) throws Exception {
        AtomicInteger listings = new AtomicInteger();
        MapMBean fixed = new MapMBean("rate", 1.0) {
            @Override
            public MBeanInfo getMBeanInfo() {
                listings.incrementAndGet();
                ImmutableDescriptor descriptor = new ImmutableDescriptor("immutableInfo=true");
                return new MBeanInfo("Fixed", "", super.getMBeanInfo().getAttributes(), null, null, null, descriptor);
            }
        };
        serve(fixed, withRules);
        listings.set(0);
        for (int scrape = 0; scrape < 9; scrape++) {
            assertThat(mbeans.samples()).hasSize(1);
        }
        assertThat(listings).hasValue(1);
    }

    private void serve(MapMBean served, boolean withRules) throws JMException {
        mbeans.server.registerMBean(served, new ObjectName(NAME));
        if (withRules) {
            mbeans.serve(RuledMBeans.rules(JmxRule.builder()));
        } else {
            mbeans.serve(mbeans.all);
        }
    }

    /** Kafka registers the same MBean again after each change of its attributes. */
    private void registerAgain() throws JMException {
        mbeans.server.unregisterMBean(new ObjectName(NAME));
        mbeans.server.registerMBean(bean, new ObjectName(NAME));
    }

    /** Behaves like the MBeans of Kafka's {@code JmxReporter}. */
    private static final class KafkaMBean extends MapMBean {

        final List<String> warnings = new ArrayList<>();

        /** What the next listings of the attributes throw. */
        final List<RuntimeException> failures = new ArrayList<>();

        KafkaMBean() {
            super("rate", 1.0);
        }

        @Override
        public Object getAttribute(String name) throws AttributeNotFoundException {
            if (!values.containsKey(name)) {
                warnings.add("Error getting JMX attribute " + name);
            }
            return super.getAttribute(name);
        }

        @Override
        public MBeanInfo getMBeanInfo() {
            if (!failures.isEmpty()) {
                throw failures.remove(0);
            }
            return super.getMBeanInfo();
        }
    }
}
