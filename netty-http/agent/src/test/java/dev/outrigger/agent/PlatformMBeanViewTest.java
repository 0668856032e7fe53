package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.health.HealthResult;
import dev.outrigger.health.JmxCheck;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricFamily;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

class PlatformMBeanViewTest {

    private final MBeanServer platform = ManagementFactory.getPlatformMBeanServer();
    private final List<MBeanServer> servers = new CopyOnWriteArrayList<>();
    private final MBeanServer view = new PlatformMBeanView(() -> List.copyOf(servers), false);
    private final MBeanServer strictView = new PlatformMBeanView(() -> List.copyOf(servers), true);

    public interface Queue {
        int getLength();
    }

    private static MBeanServer serverWith(String name) throws JMException {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        server.registerMBean(new StandardMBean(() -> 7, Queue.class), new ObjectName(name));
        return server;
    }

    private static MBeanServer guarded(MBeanServer server, String method, Callable<?> instead) {
        return (MBeanServer) Proxy.newProxyInstance(
                null,
                new Class<?>[] {MBeanServer.class},
                (proxy, called, arguments) ->
                        called.getName().startsWith(method) ? instead.call() : called.invoke(server, arguments));
    }

    private static Object refuse() {
        throw new SecurityException("no user");
    }

    /** Unlike an object name, its text has the order of the keys, which rules see. */
    private static List<String> names(MBeanServer server, String pattern) throws JMException {
        return server.queryNames(new ObjectName(pattern), null).stream()
                .map(name -> name.getDomain() + ":" + name.getKeyPropertyListString())
                .sorted()
                .toList();
    }

    private static List<String> attributes(MBeanServer server, ObjectName name) throws JMException {
        return Stream.of(server.getMBeanInfo(name).getAttributes())
                .filter(MBeanAttributeInfo::isReadable)
                .map(each -> each.getType() + " " + each.getName() + ": " + each.getDescription())
                .toList();
    }

    private static List<String> families(JmxSource source) throws InterruptedException {
        return source.collect().stream().map(MetricFamily::name).toList();
    }

    @Test
    void withoutAServerOfTheHostTheMBeansOfTheJvmHaveTheirUsualNamesAndDescriptions() throws JMException {
        for (String pattern : List.of("java.lang:*", "java.nio:*", "com.sun.management:type=HotSpotDiagnostic")) {
            assertThat(names(view, pattern)).isNotEmpty().isEqualTo(names(platform, pattern));
        }
        for (ObjectName name : view.queryNames(null, null)) {
            assertThat(view.getMBeanInfo(name).getClassName())
                    .isEqualTo(platform.getMBeanInfo(name).getClassName());
            assertThat(attributes(view, name)).isEqualTo(attributes(platform, name));
        }
    }

    @Test
    void theMetricsOfTheJvmAreThoseOfThePlatformsServer() throws InterruptedException {
        // LastGcInfo has a value only after a collection, which may come between the two.
        assertThat(families(JmxSource.of(view, "java.*:*").excludingAttributes("*:*", "LastGcInfo")))
                .contains("java_lang_thread_count")
                .containsExactlyInAnyOrderElementsOf(
                        families(JmxSource.of(platform, "java.*:*").excludingAttributes("*:*", "LastGcInfo")));
    }

    @Test
    void besideThePlatformsServerEachMBeanIsThereOnce() throws JMException {
        servers.add(platform);

        assertThat(names(view, "j*:*")).isEqualTo(names(platform, "j*:*"));
        assertThat(view.getMBeanCount()).isEqualTo(platform.getMBeanCount());
        assertThat(JmxCheck.of(strictView, "jdk.management.jfr:type=FlightRecorder")
                        .check())
                .isEqualTo(HealthResult.healthy());
    }

    @Test
    void theNextScrapeFindsAServerThatTheHostCreatesLateAndForgetsOneThatItReleases() throws Exception {
        JmxSource source = JmxSource.of(view, "host:*");
        assertThat(families(source)).isEmpty();

        servers.add(serverWith("host:type=Queue"));
        assertThat(families(source)).containsExactly("host_length");

        servers.clear();
        assertThat(families(source)).isEmpty();
        assertThatThrownBy(() -> view.getAttribute(new ObjectName("host:type=Queue"), "Length"))
                .isInstanceOf(InstanceNotFoundException.class);
    }

    @Test
    void theFirstServerOfTheHostCountsBesideThePlatformsButNoOther() throws JMException {
        servers.addAll(List.of(serverWith("host:type=First"), serverWith("host:type=Second"), platform));

        assertThat(names(view, "host:*")).containsExactly("host:type=First");
        assertThat(view.getAttribute(new ObjectName("host:type=First"), "Length"))
                .isEqualTo(7);
        assertThat(view.isRegistered(new ObjectName("java.util.logging:type=Logging")))
                .isTrue();
    }

    @Test
    void aHostThatRefusesAllReadsCostsNoMetricOfTheJvm() throws Exception {
        servers.add(guarded(platform, "getAttribute", PlatformMBeanViewTest::refuse));

        assertThat(families(JmxSource.of(view, "*:*"))).contains("java_lang_thread_count");
    }

    @Test
    void aHostThatRefusesToListItsMBeansCostsNoMetricOfTheJvmAndACheckSaysWhy() throws Exception {
        servers.add(guarded(serverWith("host:type=Queue"), "query", PlatformMBeanViewTest::refuse));

        assertThat(families(JmxSource.of(view, "host:*", "java.lang:*"))).contains("java_lang_thread_count");
        assertThat(JmxCheck.of(strictView, "java.lang:type=Memory").check()).isEqualTo(HealthResult.healthy());
        assertThat(JmxCheck.of(strictView, "host:*").check().message())
                .hasValue("The MBean server refuses to look for host:*.");
    }

    @Test
    void aHostThatRefusesEveryCallCostsNoMetricOfTheJvm() throws Exception {
        servers.add(guarded(platform, "", PlatformMBeanViewTest::refuse));

        assertThat(families(JmxSource.of(view, "*:*"))).contains("java_lang_thread_count");
    }

    @Test
    void aHostThatAnswersAQueryWithNullHasNoMBeans() throws JMException {
        servers.add(guarded(platform, "query", () -> null));

        assertThat(view.queryNames(new ObjectName("java.util.logging:*"), null)).isEqualTo(Set.of());
    }

    @Test
    void noOperationCanBeCalled() {
        servers.add(platform);

        assertThatThrownBy(() -> view.invoke(new ObjectName("java.lang:type=Memory"), "gc", null, null))
                .isInstanceOf(UnsupportedOperationException.class);
    }
}
