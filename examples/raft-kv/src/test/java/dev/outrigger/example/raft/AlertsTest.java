package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts and the dashboard of {@code examples/observability}, with a real Prometheus and real nodes. */
@Tag("alerts")
@Tag("slow")
class AlertsTest {

    private static final Path ALERTS = Prometheus.FILES.resolve("alerts.yml");
    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    @TempDir
    private Path directory;

    @Test
    void everyPanelHasDataAndNoAlertFiresDuringARollingRestart() throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.ofThree(directory);
                Prometheus prometheus = Prometheus.start(directory, cluster)) {
            for (String query : panelQueries()) {
                await(query)
                        .atMost(PATIENCE)
                        .until(() -> prometheus.answer(query).contains("\"value\":["));
            }
            for (String name : cluster.names()) {
                assertThat(cluster.stop(name)).isEqualTo(143);
                cluster.start(name);
                cluster.awaitReady(name);
            }
            assertThat(prometheus.answer("count_over_time(ALERTS{alertstate=\"firing\"}[10m])"))
                    .endsWith("\"result\":[]}}");
            // An evaluation a second: none was close to the five minutes after which the first alerts fire. The others
            // need longer.
            assertThat(
                            prometheus.answer(
                                    "count_over_time(ALERTS{alertname=~\"DataNodeDown|ShardsUnavailable|ShardsMissing\"}[10m]) > 150"))
                    .endsWith("\"result\":[]}}");
        }
    }

    private static List<String> panelQueries() throws IOException {
        JsonObject dashboard =
                JsonReader.object(Files.readAllBytes(Prometheus.FILES.resolve("dashboard.json")), 1 << 20);
        List<String> queries = new ArrayList<>();
        for (JsonObject panel : dashboard.objects("panels")) {
            for (JsonObject target : panel.objects("targets")) {
                queries.add(target.string("expr").replace("$job", "raft-kv").replace("$__rate_interval", "30s"));
            }
        }
        assertThat(queries).hasSizeGreaterThan(15);
        return queries;
    }

    /** All durations are divided by 60. */
    @Test
    void eachAlertFires() throws Exception {
        String rules = Files.readString(ALERTS)
                .replaceAll("for: (\\d+)m", "for: $1s")
                .replaceAll("for: (\\d+)h", "for: $1m")
                .replace("[1d]", "[24m]")
                .replace("[15m:1m]", "[15s:1s]")
                .replace("* 86400", "* 1440");
        Path fast = Files.writeString(directory.resolve("fast.yml"), rules);
        try (NeglectedHost neglected = NeglectedHost.start(directory);
                ClusterProcesses cluster = ClusterProcesses.ofThree(directory);
                Prometheus prometheus = Prometheus.start(directory, cluster, List.of(fast), job(neglected))) {
            neglect(neglected);
            awaitAlert(prometheus, "CheckFailing", "neglected");
            awaitAlert(prometheus, "DataNodeRefusesTraffic", "neglected");
            cluster.kill("n3");
            awaitAlert(prometheus, "DataNodeDown", "raft-kv");
            awaitAlert(prometheus, "RedundancyLost", "raft-kv");
            cluster.kill("n2");
            awaitAlert(prometheus, "ShardsUnavailable", "raft-kv");
            awaitAlert(prometheus, "ShardsMissing", "raft-kv");
            awaitAlert(prometheus, "DataNodeNotReady", "raft-kv");
            awaitAlert(prometheus, "CertificateExpires", "neglected");
            awaitAlert(prometheus, "BackupDamaged", "neglected");
            awaitAlert(prometheus, "BackupTooOld", "neglected");
            assertThat(prometheus.answer("ALERTS{alertname=\"BackupTooOld\"}"))
                    .contains("\"writer\":\"neglected\"")
                    .doesNotContain("raft-kv"); // It has no backup either, but is new.
            awaitAlert(prometheus, "BackupNotProven", "neglected");
            awaitAlert(prometheus, "MetricsLost", "neglected");
            discover("[]");
            awaitAlert(prometheus, "DataNodeMissing", "neglected");
            assertThat(prometheus.answer("ALERTS{alertname=\"DataNodeMissing\",job=\"raft-kv\"}"))
                    .endsWith("\"result\":[]}}");
            // ShardRecoveryStalled needs named shards. It fires in the scenarios of Kafka Streams and Pekko.
            // The faults of a JVM need processes of their own, so their alerts have only the cases of promtool.
            assertThat(ALERT.matcher(rules).results().map(alert -> alert.group(1)))
                    .filteredOn(name -> !name.matches("ShardRecoveryStalled|ThreadsDeadlocked|.*Almost.*"))
                    .hasSize(13);
        }
    }

    private String job(NeglectedHost host) throws IOException {
        return """
                - job_name: neglected
                  file_sd_configs:
                    - files: ['%s']
                """.formatted(discover("[{targets: ['127.0.0.1:" + host.port() + "']}]"))
                .indent(2);
    }

    /** Replaces the targets of the job {@code neglected}, as service discovery does, and returns their file. */
    private Path discover(String targets) throws IOException {
        return Files.writeString(directory.resolve("targets.yml"), targets);
    }

    /** Makes a backup and proves it, ten days ago by the host's clock, and damages it then. */
    private static void neglect(NeglectedHost host) throws IOException {
        String location = "\"location\":\"" + host.location() + "\"}";
        assertThat(Http.post(host.port(), "/api/v1/backup", "{\"backup_id\":\"old\"," + location)
                        .body())
                .contains("\"status\":\"completed\"");
        Http.post(host.port(), "/api/v1/backups/old/prove", "{" + location);
        awaitMetric(host, "outrigger_backup_proven_timestamp_seconds [1-9].*");
        host.damageBackups();
        Http.post(host.port(), "/api/v1/backups/old/verify", "{" + location);
        awaitMetric(host, "outrigger_backup_shards\\{state=\"missing\"\\} [1-9].*");
    }

    private static void awaitMetric(NeglectedHost host, String line) {
        Pattern expected = Pattern.compile("^" + line + "$", Pattern.MULTILINE);
        await(line)
                .atMost(PATIENCE)
                .until(() -> expected.matcher(Http.get(host.port(), "/metrics").body())
                        .find());
    }

    private static void awaitAlert(Prometheus prometheus, String name, String job) {
        String query = "ALERTS{alertstate=\"firing\",alertname=\"%s\",job=\"%s\"}".formatted(name, job);
        await(name).atMost(PATIENCE).until(() -> prometheus.answer(query).contains("\"value\":["));
    }
}
