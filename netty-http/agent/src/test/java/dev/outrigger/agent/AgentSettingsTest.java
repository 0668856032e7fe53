package dev.outrigger.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentSettingsTest {

    @TempDir
    Path directory;

    private static OpsSidecarBuilder sidecar(String options, Map<String, String> environment) {
        return ConfiguredSidecar.builder(AgentSettings.read(new Arguments(options), environment))
                .drainDelay(Duration.ZERO);
    }

    private static String get(OpsSidecar sidecar, String path) throws IOException {
        return Answer.of(sidecar.address().getPort(), path).body();
    }

    @Test
    void theAgentAndTheLibraryAgreeOnTheSettingsOfBackups() {
        for (Setting setting : Setting.values()) {
            Arguments arguments = new Arguments(BackupSettings.name(setting) + "=1");
            Throwable refusal = catchThrowable(() -> AgentSettings.read(arguments, Map.of()));
            assertThat(refusal != null).as("%s is refused", setting).isEqualTo(BackupSettings.isOfBackups(setting));
        }
    }

    @Test
    void onlyAnErrorWithoutARemedyGetsOne() {
        assertThatThrownBy(() -> sidecar("preset=x", Map.of())).hasMessageEndingWith("). Correct the setting.");
        assertThatThrownBy(() -> sidecar("prot=1", Map.of())).hasMessageEndingWith("Did you mean port?");
        assertThatThrownBy(() ->
                        AgentSettings.withRemedy(() -> sidecar("token-file=" + directory.resolve("missing"), Map.of())))
                .hasMessageEndingWith("its volume is mounted.");
    }

    @Test
    void argumentsWinOverTheEnvironmentOverTheFileOverThePreset() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "preset=Kafka\nport=3\nnode-id=file\nmbeans=file:*\n");

        Settings settings = AgentSettings.read(
                new Arguments("\"port = 1, config=" + file + ",\""),
                Map.of("OUTRIGGER_PORT", "2", "OUTRIGGER_NODE_ID", "variable"));

        assertThat(Stream.of("port", "node-id", "mbeans", "main-class", "address")
                        .map(name -> settings.read(name, "", text -> text).orElseThrow()))
                .containsExactly("1", "variable", "file:*", "kafka.Kafka", "127.0.0.1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "kafka-controller", "zookeeper", "cassandra"})
    void aPresetMeansTheSameAsAFileAndIsLiveButUnreadyWithoutItsProduct(String name) throws IOException {
        Path file =
                Files.writeString(directory.resolve(name), Presets.text(name).orElseThrow());
        Settings printed = Settings.fromFile(file, AgentSettings.NAMES);
        assertThat(Presets.settings(name).orElseThrow())
                .containsKey("main-class")
                .allSatisfy((key, value) ->
                        assertThat(printed.read(key, "", text -> text)).hasValue(value));

        try (OpsSidecar sidecar = sidecar("port=0,preset=" + name, Map.of()).start()) {
            await().until(() ->
                    Answer.of(sidecar.address().getPort(), "/startup").status() == 200);
            assertThat(Answer.of(sidecar.address().getPort(), "/livez").status())
                    .isEqualTo(200);
            assertThat(sidecar.notReadyReasons()).isNotEmpty().allMatch(reason -> reason.startsWith("check:"));
            assertThat(get(sidecar, "/") + get(sidecar, "/metrics")).doesNotContain("restart-safety", "restart_safe");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kafka                                | option 'kafka' has no value. Write name=value
            prot=1                               | Did you mean port?
            port=1,port=2                        | 'port' is given twice
            port=                                | port: '' (expected: 0 to 65535)
            preset=kafak                         | preset: 'kafak' (expected: kafka,
            config=missing.properties            | settings file missing.properties: it does not exist
            main-class=kafka.Kafka server        | main-class: 'kafka.Kafka server'
            main-class=node.jar                  | main-class: 'node.jar'
            host=127.0.0.1                       | Did you mean address?
            node-id=a b                          | node-id: 'a b'
            mbeans=a:type=B,name=C               | A value with a comma goes into the file
            extra-mbeans=a:*;kafka.server        | pattern: 'kafka.server'
            backup-at=02:00                      | makes no backups
            metrics-features=protobuf            | does not have the protobuf format
            maintenance=maybe                    | false or true
            maintenance=true,address=0.0.0.0     | token-file too
            check-brokr-effect=none              | check-brokr-mbeans too
            check-a-mbeans=a:*,check-a-expect=1  | check-a-attribute too
            check-a-mbeans=a:*,check-a-optional=true | check-a-attribute too
            check-a-mbeans=a:*,check-a-effect=x  | unready or degraded or none
            """)
    void aWrongOptionIsNamed(String options, String message) {
        assertThatThrownBy(() -> sidecar(options, Map.of())).hasMessageContaining(message);
    }

    private static OpsSidecarBuilder withCheck(String attribute, String comparison, String effect) {
        ManagementFactory.getPlatformMBeanServer();
        return sidecar(
                "port=0,check-my-jvm-mbeans=java.lang:type=Runtime,check-my-jvm-action=Wait,check-my-jvm-effect="
                        + effect,
                Map.of("OUTRIGGER_CHECK_MY_JVM_ATTRIBUTE", attribute, "OUTRIGGER_CHECK_MY_JVM_EXPECT", comparison));
    }

    @ParameterizedTest
    @ValueSource(strings = {"> 1 && < 5", "=> 1", ">= many", "!=", "1,,2", "1 || 2", "Value == 3"})
    void anExpressionIsRefused(String comparison) {
        assertThatThrownBy(() -> withCheck("Uptime", comparison, "unready"))
                .hasMessageStartingWith("OUTRIGGER_CHECK_MY_JVM_EXPECT: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Uptime                 | == -1, -2,   | be -1 or -2
            Uptime                 | <0           | be < 0
            Uptime                 | <= 0.5       | be <= 0.5
            Uptime                 | > 9999999999 | be > 9999999999
            Uptime                 | >=9999999999 | be >= 9999999999
            BootClassPathSupported | != false     | not be false
            VmName                 | a b , "c, d" | be a b or c, d
            """)
    void aComparisonIsReadAsPeopleTypeIt(String attribute, String comparison, String expected) {
        try (OpsSidecar sidecar = withCheck(attribute, comparison, "unready").start()) {
            await().untilAsserted(() ->
                    assertThat(get(sidecar, "/ready")).contains(", but must " + expected + ".", "\"action\":\"Wait\""));
            assertThat(sidecar.notReadyReasons()).containsExactly("check:my-jvm");
        }
    }

    @ParameterizedTest
    @CsvSource({"degraded, DEGRADED", "none, HEALTHY"})
    void theOtherEffectsLeaveTheNodeReady(String effect, HealthStatus status) {
        try (OpsSidecar sidecar = withCheck("Uptime", "< 0", effect).start()) {
            await().until(() -> sidecar.isReady() && sidecar.status() == status);
        }
    }

    @Test
    void theActionForABadValueIsNotShownWhileTheMBeanIsMissing() {
        ManagementFactory.getPlatformMBeanServer();
        String options = "port=0,check-a-mbeans=a:*,check-a-attribute=Broken,check-a-expect=0,check-a-action=Repair,"
                + "check-b-mbeans=b:*,check-b-action=Connect";

        try (OpsSidecar sidecar = sidecar(options, Map.of()).start()) {
            await().untilAsserted(() -> assertThat(get(sidecar, "/ready"))
                    .contains("is normal", "Connect")
                    .doesNotContain("Repair", "preset"));
        }
    }

    @Test
    void aPatternNeedsTheQuotesOfAValueOrAWildcardAndLabelsHaveNone() throws Exception {
        MBeanServer mbeans = ManagementFactory.getPlatformMBeanServer();
        ObjectName queue = new ObjectName("quoted:broker=\"0.0.0.0\",queue=\"orders\"");
        Path file = Files.writeString(directory.resolve("agent.properties"), """
                mbeans = quoted:broker="0.0.0.0",*
                check-quotes-mbeans = quoted:broker="0.0.0.0",queue="ord*"
                check-wildcard-mbeans = quoted:broker=*,*
                check-bare-mbeans = quoted:broker=0.0.0.0,*
                """);
        mbeans.registerMBean(new StandardMBean(() -> 12, QueueMBean.class), queue);

        try (OpsSidecar sidecar = sidecar("port=0,config=" + file, Map.of()).start()) {
            await().untilAsserted(() -> assertThat(get(sidecar, "/readyz?verbose"))
                    .contains("[+]quotes ok", "[+]wildcard ok", "[-]bare failed: No MBean matches", "keys and quotes"));
            assertThat(get(sidecar, "/metrics")).contains("quoted_length{broker=\"0.0.0.0\",queue=\"orders\"} 12");
        } finally {
            mbeans.unregisterMBean(queue);
        }
    }

    @Test
    void metricsFollowThePatternsAndExclusions() throws IOException {
        Map<String, String> environment =
                Map.of("OUTRIGGER_EXCLUDE_MBEANS", "java.nio:type=BufferPool, name=direct; java.lang:type=Threading;");

        try (OpsSidecar sidecar = sidecar("port=0,mbeans=none,exclude-attributes=Up*", environment)
                .start()) {
            assertThat(get(sidecar, "/metrics"))
                    .contains("java_lang_start_time", "name=\"mapped\"")
                    .doesNotContain("java_lang_uptime", "name=\"direct\"", "Threading");
        }
    }

    @Test
    void thePatternsOfAPresetMayMatchNothing() {
        Settings settings = AgentSettings.read(new Arguments("preset=kafka,extra-mbeans=a:*"), Map.of());

        assertThat(UnmatchedPatterns.ownPatterns(settings)).containsExactly("a:*");
    }

    @Test
    void theGuidesFileGivesChecksAndMetricsToAProductWithoutAPreset() throws Exception {
        String guide = Files.readString(ProjectFiles.file("docs/guides/agent.md"));
        Path file = Files.writeString(directory.resolve("agent.properties"), firstBlock(guide, "properties"));
        MBeanServer mbeans = ManagementFactory.getPlatformMBeanServer();
        ObjectName server = new ObjectName("com.example:type=Server");
        ObjectName queue = new ObjectName("com.example:type=Queue,name=orders");
        AtomicInteger length = new AtomicInteger(12);

        try (OpsSidecar sidecar = sidecar("port=0,config=" + file, Map.of()).start()) {
            await().until(() -> get(sidecar, "/readyz?verbose").contains("No MBean matches"));
            assertThat(sidecar.isReady()).isFalse();

            mbeans.registerMBean(new StandardMBean(() -> "RUNNING", ServerMBean.class), server);
            await("healthy without a queue").until(() -> sidecar.isReady() && sidecar.status() == HealthStatus.HEALTHY);

            mbeans.registerMBean(new StandardMBean(length::get, QueueMBean.class), queue);
            await().untilAsserted(() -> assertThat(get(sidecar, "/metrics")).contains(firstBlock(guide, "text")));

            length.set(1000);
            await().until(() -> sidecar.status() == HealthStatus.DEGRADED);
            assertThat(sidecar.isReady()).isTrue();
        } finally {
            for (ObjectName name : mbeans.queryNames(new ObjectName("com.example:*"), null)) {
                mbeans.unregisterMBean(name);
            }
        }
    }

    private static String firstBlock(String page, String language) {
        return page.split("```" + language + "\n", 2)[1].split("```", 2)[0];
    }

    public interface ServerMBean {
        String getState();
    }

    public interface QueueMBean {
        int getLength();
    }

    @Test
    void theReferenceHasEachSetting() throws IOException {
        assertThat(Files.readString(ProjectFiles.file("docs/reference/agent.md")))
                .contains(AgentSettings.NAMES.stream()
                        .map(name -> "| `" + name.replace("*", "NAME") + "` |")
                        .toList());
    }
}
