package dev.outrigger.example.hosts;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.agent.Difference;
import dev.outrigger.example.hosts.agent.Exporter;
import dev.outrigger.example.hosts.agent.Format;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.Product;
import dev.outrigger.example.hosts.agent.Scrape;
import dev.outrigger.example.hosts.agent.SideBySide;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Compares the agent with jmx_exporter for generated MBeans and files. A case has one file and a few steps, in which
 * values change and MBeans come and go. {@code -Dexporter.cases=3000} tries more cases, and {@code -Dexporter.seed} sets
 * the seed of the first.
 */
@Tag("slow")
final class GeneratedExporterTest {

    private static final int CASES = Integer.getInteger("exporter.cases", 500);
    private static final long FIRST_SEED = Long.getLong("exporter.seed", 1);
    private static final int MAX_FAILURES = Integer.getInteger("exporter.failures", 5);

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    private final int port = FreePorts.next();
    private SideBySide both;
    private int compared;
    private int series;
    private int failedInExporter;

    @ParameterizedTest
    @EnumSource
    void theAgentServesTheSeriesOfTheExporter(Exporter exporter) throws IOException {
        Product product = Product.of(
                // The exporter's answers would otherwise wait 40 ms for an acknowledgement.
                "-Dsun.net.httpserver.nodelay=true",
                "-cp",
                "target/test-classes",
                GeneratedProduct.class.getName(),
                String.valueOf(port));
        both = SideBySide.start(processes, exporter, product);
        await("the product").until(() -> FreePorts.accepts(port));

        List<String> failures = new ArrayList<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + CASES && failures.size() < MAX_FAILURES; seed++) {
            play(seed).ifPresent(failures::add);
        }
        System.out.printf(
                "%s: %s scrapes with %s series compared, %s scrapes failed in the exporter%n",
                exporter, compared, series, failedInExporter);
        assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
        // Cases that make the exporter fail, or that give no series, show little.
        assertThat(failedInExporter).isLessThanOrEqualTo(compared / 2);
        assertThat(series).isGreaterThanOrEqualTo(compared);
    }

    /** Plays a case, and describes the first step that differs. */
    private Optional<String> play(long seed) throws IOException {
        String file = GeneratedFile.of(seed);
        both.load(file);
        for (int step = 0; step < GeneratedBean.STEPS; step++) {
            assertThat(Http.get(port, "/" + seed + "/" + step).statusCode()).isEqualTo(204);
            List<Difference> differences = compare(seed, step % 2 == 0 ? Format.TEXT : Format.OPEN_METRICS);
            if (!differences.isEmpty()) {
                return Optional.of("-Dexporter.seed=%s, step %s%n%s%n%s%s"
                        .formatted(seed, step, file, describe(seed, step), Difference.describe(differences)));
            }
        }
        return Optional.empty();
    }

    private List<Difference> compare(long seed, Format format) {
        Scrape agent = both.scrapeAgent(format);
        Optional<Scrape> exporter = both.scrapeExporter(format);
        // The MBeans stand still during a step, so one scrape of the exporter is enough.
        List<Difference> differences = exporter.stream()
                .flatMap(scrape -> both.differences(scrape, agent, scrape).stream())
                .filter(difference -> !difference.fact().isAdded())
                .toList();
        if (exporter.isEmpty() || (!differences.isEmpty() && hasEndedHalfway(format))) {
            failedInExporter++;
            return List.of();
        }
        assertThat(List.of(exporter.get(), agent))
                .extracting(scrape -> scrape.value("jmx_config_reload_failure_total"))
                .as("the refused files of the exporter and of the agent, after seed %s", seed)
                .containsOnly(0.0);
        compared++;
        series += exporter.get().seriesOfRules().size();
        return differences;
    }

    /** Scrapes again, because in 1.x this metric describes the scrape before. */
    private boolean hasEndedHalfway(Format format) {
        return both.scrapeExporter(format).orElseThrow().value("jmx_scrape_error") > 0;
    }

    private static String describe(long seed, int step) {
        return GeneratedBean.of(seed).stream().map(bean -> bean.describe(step)).collect(joining());
    }
}
