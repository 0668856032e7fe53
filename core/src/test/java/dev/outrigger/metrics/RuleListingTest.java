package dev.outrigger.metrics;

import static dev.outrigger.metrics.RuledMBeans.rule;
import static dev.outrigger.metrics.RuledMBeans.rules;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import javax.management.MBeanServer;
import org.junit.jupiter.api.Test;

/** How a source with rules asks a server for the names of its MBeans. */
class RuleListingTest {

    private final RuledMBeans beans = new RuledMBeans();
    private final List<String> queries = new ArrayList<>();
    private boolean refusing;

    private final MBeanServer watched = (MBeanServer) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {MBeanServer.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("queryNames")) {
                    queries.add(arguments[0].toString());
                    if (refusing) {
                        throw new IllegalStateException("starting");
                    }
                }
                return method.invoke(beans.server, arguments);
            });

    @Test
    void onlyTheIncludedPatternsAreQueriedAndTheSourceStillLimitsThem() throws Exception {
        beans.add("a:type=A", "V", 1);
        beans.add("a:type=BySource", "V", 2);
        beans.add("b:type=B", "V", 3);
        JmxRules rules = rules(JmxRule.builder()).includeObjectNames("a:*").build();
        beans.serve(JmxSource.of(watched, "*:*").excluding("a:type=BySource").withRules(rules));
        assertThat(beans.samples()).containsExactly("a_A_V 1");
        assertThat(queries).containsExactly("a:*");
    }

    @Test
    void aQueryThatHasFailedIsAnErrorAndIsMadeAgainInEachScrape() throws Exception {
        beans.add("a:type=A", "V", 1);
        beans.serve(
                JmxSource.of(watched, "*:*").withRules(rules(rule("<>V:", "v")).build()));
        refusing = true;
        for (int i = 0; i < 2; i++) {
            assertThat(beans.scrape()).contains("\njmx_scrape_error 1\n");
        }
        refusing = false;
        assertThat(beans.scrape()).contains("\nv 1\n", "\njmx_scrape_error 0\n");
    }
}
