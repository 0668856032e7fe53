package dev.outrigger.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.internal.health.ExceptionText;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JmxCheckTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final JmxCheck check = JmxCheck.of(server, "db:type=State,*", "other:*");

    public interface Gauge {
        Object getValue();
    }

    private void register(String name, Gauge gauge) throws JMException {
        server.registerMBean(new StandardMBean(gauge, Gauge.class), new ObjectName(name));
    }

    private static boolean passes(JmxCheck check) {
        return check.check().status() == HealthStatus.HEALTHY;
    }

    @Test
    void itPassesOnlyWhileOneOfItsPatternsMatches() throws JMException {
        HealthResult missing = HealthResult.unhealthy("No MBean matches db:type=State,* or other:*.");
        assertThat(check.check()).isEqualTo(missing);

        register("other:id=1", () -> 1);
        assertThat(passes(check)).isTrue();

        server.unregisterMBean(new ObjectName("other:id=1"));
        assertThat(check.check()).isEqualTo(missing);
        assertThat(check.isNot("Value", 5).check()).isEqualTo(missing);
    }

    @Test
    void theMessageHasTheValueThatWasSeen() throws JMException {
        register("db:type=State", () -> "JOINING");

        assertThat(check.is("Value", "NORMAL", "LEAVING").check())
                .isEqualTo(
                        HealthResult.unhealthy("Value of db:type=State is 'JOINING', but must be NORMAL or LEAVING."));
    }

    @Test
    void aRefusalOfTheServerHasItsOwnMessageAndAction() throws JMException {
        register("db:type=State", () -> 1);
        MBeanServer guarded = (MBeanServer)
                Proxy.newProxyInstance(null, new Class<?>[] {MBeanServer.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getAttribute")) {
                        throw new SecurityException("no user");
                    }
                    return method.invoke(server, arguments);
                });

        HealthResult result = JmxCheck.of(guarded, "db:*").is("Value", 1).check();

        assertThat(result.message()).hasValue("The MBean server refuses to read Value of db:type=State.");
        assertThat(result.action().orElseThrow()).startsWith("Let callers without a user read");
    }

    static Stream<Arguments> values() {
        return Stream.of(
                Arguments.of((byte) 3, "3", 2),
                Arguments.of(-1.0, -1, 1),
                Arguments.of(0.1f, 0.1, 0.2),
                Arguments.of(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE - 1),
                Arguments.of(new AtomicLong(7), 7.0, 8),
                Arguments.of(true, "TRUE", false),
                Arguments.of(true, "1", "0"),
                Arguments.of(false, 0.0, 1),
                Arguments.of(Thread.State.NEW, "NEW", Thread.State.BLOCKED),
                Arguments.of("leading", "leading", "Leading"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void valuesAreComparedWhateverTheirType(Object seen, Object same, Object other) throws JMException {
        register("db:type=State", () -> seen);

        assertThat(List.of(check.is("Value", other, same), check.isNot("Value", other)))
                .allMatch(JmxCheckTest::passes);
        assertThat(List.of(check.is("Value", other), check.isNot("Value", other, same)))
                .noneMatch(JmxCheckTest::passes);
    }

    @Test
    void aLimitIncludesItselfOnlyForAtLeastAndAtMost() throws JMException {
        register("db:type=State", () -> 3);

        assertThat(List.of(
                        check.atLeast("Value", 3),
                        check.atMost("Value", 3),
                        check.above("Value", 2.5),
                        check.below("Value", 4)))
                .allMatch(JmxCheckTest::passes);
        assertThat(List.of(
                        check.atLeast("Value", 4),
                        check.atMost("Value", 2),
                        check.above("Value", 3),
                        check.below("Value", 3)))
                .noneMatch(JmxCheckTest::passes);
    }

    @Test
    void aBooleanIsOneOrZeroAndNoOtherValue() throws JMException {
        register("db:type=State", () -> true);

        assertThat(List.of(check.above("Value", 0), check.atMost("Value", 1))).allMatch(JmxCheckTest::passes);
        assertThat(List.of(
                        check.below("Value", 1),
                        check.is("Value", 2),
                        check.isNot("Value", 2),
                        check.isNot("Value", "flase")))
                .noneMatch(JmxCheckTest::passes);
    }

    static Stream<Object> incomparable() {
        return Stream.of(null, Double.NaN, List.of(1));
    }

    @ParameterizedTest
    @MethodSource("incomparable")
    void whatCannotBeComparedNeverPasses(Object seen) throws JMException {
        register("db:type=State", () -> seen);

        assertThat(List.of(check.is("Value", 1), check.isNot("Value", 1), check.atMost("Value", 1)))
                .noneMatch(JmxCheckTest::passes);
    }

    @Test
    void allThatHaveTheAttributeMustPassAndOneMustHaveIt() throws JMException {
        JmxCheck zero = check.is("Value", 0);
        server.registerMBean(new StandardMBean(() -> {}, Runnable.class), new ObjectName("db:type=State,id=0"));
        assertThat(zero.check().message())
                .hasValue("No MBean that matches db:type=State,* or other:* has the attribute Value.");

        register("db:type=State,id=1", () -> 0);
        assertThat(passes(zero)).isTrue();

        register("db:type=State,id=2", () -> 5);
        register("db:type=State,id=3", () -> 6);
        assertThat(zero.check().message())
                .hasValue("Value of db:type=State,id=2 is 5, but must be 0. 2 MBeans fail in all.");
    }

    @Test
    void aMisspelledAttributeListsTheRealOnesWithTheSimilarOnesFirst() {
        assertThat(JmxCheck.of("java.lang:type=ClassLoading")
                        .is("verbose", false)
                        .check()
                        .message())
                .hasValue(
                        "No MBean that matches java.lang:type=ClassLoading has the attribute verbose. The first MBean has"
                                + " Verbose, LoadedClassCount, ObjectName, TotalLoadedClassCount, UnloadedClassCount.");
    }

    @Test
    void aGetterThatThrowsFailsTheCheckAndIsNamed() throws JMException {
        register("db:type=State", () -> {
            throw new IllegalStateException("closed");
        });

        assertThat(check.is("Value", 0).check())
                .isEqualTo(ExceptionText.withRedactedMessage(
                        HealthResult.unhealthy(
                                "Value of db:type=State cannot be read: java.lang.IllegalStateException: closed."),
                        "Value of db:type=State cannot be read: " + ExceptionText.redacted(new IllegalStateException())
                                + "."));
    }

    @Test
    void badArgumentsAreRefusedAtOnce() {
        assertThatIllegalArgumentException().isThrownBy(() -> JmxCheck.of());
        assertThatIllegalArgumentException().isThrownBy(() -> JmxCheck.of(""));
        assertThatIllegalArgumentException().isThrownBy(() -> JmxCheck.of("no-colon"));
        assertThatIllegalArgumentException().isThrownBy(() -> check.is("Value"));
        assertThatIllegalArgumentException().isThrownBy(() -> check.is(" ", 1));
        assertThatIllegalArgumentException().isThrownBy(() -> check.above("Value", Double.NaN));
        assertThatThrownBy(() -> check.above("Value", 1).below("Value", 5)).isInstanceOf(IllegalStateException.class);
    }
}
