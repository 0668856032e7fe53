package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The panels of the dashboard that show the JVM, evaluated by promtool. */
class JvmPanelsTest {

    private static final String CASES = """
            tests:
              - interval: 1m
                input_series:
                  - {series: 'java_lang_heap_memory_usage_used{job="db",instance="jmx",type="Memory"}', values: 7x5}
                  - {series: 'java_lang_heap_memory_usage_used{job="db",instance="both",type="Memory"}', values: 8x5}
                  - {series: 'jvm_memory_used_bytes{job="db",instance="both",area="heap"}', values: 9x5}
                  - {series: 'java_lang_collection_time{job="db",instance="jmx"}', values: 0+30000x5}
                  - {series: 'java_lang_collection_time{job="db",instance="both"}', values: 0+30000x5}
                  - {series: 'jvm_gc_pause_seconds_sum{job="db",instance="both"}', values: 0+15x5}
                promql_expr_test:
                  - expr: '%s'
                    eval_time: 5m
                    exp_samples: [{labels: '{instance="jmx"}', value: 7}, {labels: '{instance="both"}', value: 9}]
                  - expr: '%s'
                    eval_time: 5m
                    exp_samples: [{labels: '{instance="jmx"}', value: 0.5}, {labels: '{instance="both"}', value: 0.25}]
            """;

    @Test
    void theyUseTheMBeansOfANodeThatHasNoRegistry(@TempDir Path directory) throws IOException {
        Path cases = Files.writeString(
                directory.resolve("cases.yml"),
                CASES.formatted(query("Heap"), query("Time spent in garbage collection")));

        Running.Outcome outcome =
                Running.toEnd(List.of(Programs.path("promtool"), "test", "rules", cases.toString()), "");

        assertThat(outcome.code()).as(outcome.output()).isZero();
    }

    private static String query(String title) throws IOException {
        return JsonReader.object(Files.readAllBytes(Prometheus.FILES.resolve("dashboard.json")), 1 << 20)
                .objects("panels")
                .stream()
                .filter(panel -> panel.string("title").equals(title))
                .map(panel -> panel.objects("targets").get(0).string("expr"))
                .findFirst()
                .orElseThrow()
                .replace("$job", "db")
                .replace("$__rate_interval", "2m");
    }
}
