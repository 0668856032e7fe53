package dev.outrigger.example.hosts.agent;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/** A running product in which jmx_exporter and the agent have the same argument, but for the port. */
public final class SideBySide {

    /** A value can change and change back between two scrapes of the exporter, but not so often in a row. */
    private static final int ROUNDS = 6;

    private final Exporter exporter;
    private final Path file;
    private final int exporterPort = FreePorts.next();
    private final int agentPort = FreePorts.next();
    private Instant modified = Instant.parse("2020-01-01T00:00:00Z");

    private SideBySide(Exporter exporter, Path file) {
        this.exporter = exporter;
        this.file = file;
    }

    /** Starts a product, and waits until both listen. Until {@link #load} is called, they read no MBean. */
    public static SideBySide start(Processes processes, Exporter exporter, Product product) throws IOException {
        SideBySide both = new SideBySide(exporter, processes.directory().resolve("exporter.yml"));
        both.load("includeObjectNames: ['none:*']");
        List<String> command = new ArrayList<>(List.of("env", "OUTRIGGER_EXPORTER_NAMES=" + exporter.names()));
        command.addAll(product.with(
                        both.option(Processes.agentJar(), both.agentPort),
                        both.option(exporter.jar(), both.exporterPort))
                .command());
        Running process = processes.start(command);
        await("both ports")
                .failFast(() -> !process.isAlive())
                .until(() -> FreePorts.accepts(both.agentPort) && FreePorts.accepts(both.exporterPort));
        // The agent may read its file after it has opened its port.
        both.scrapeAgent(Format.TEXT);
        return both;
    }

    /** Replaces the file, which both read again at their next scrape. */
    public void load(String content) throws IOException {
        modified = modified.plusSeconds(1);
        Files.setLastModifiedTime(Files.writeString(file, content), FileTime.from(modified));
    }

    /**
     * Asserts that both serve the same with a file of the test, and with each real file whose name matches.
     *
     * @param realFiles a regular expression for files in the directory of the system property {@code exporter.files}
     */
    public void assertEqualWith(String ownFile, String realFiles) throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (Format format : Format.values()) {
            compare("the file of the test", ownFile, format, softly);
        }
        for (Path real : realFiles(realFiles)) {
            // The exporter would fail each scrape for minutes.
            String content = Files.readString(real).replaceAll("(?m)^startDelaySeconds:.*$", "");
            // Only one format, since such a file costs the exporter seconds for each scrape.
            compare(real.getFileName().toString(), content, Format.OPEN_METRICS, softly);
        }
        softly.assertAll();
    }

    /** Scrapes the exporter. The result is empty if it answers with an error, or with what Prometheus refuses. */
    public Optional<Scrape> scrapeExporter(Format format) {
        HttpResponse<String> response = Http.get(exporterPort, "/metrics", "Accept", format.mediaType());
        try {
            return response.statusCode() == 200 ? Optional.of(Scrape.parse(response.body())) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Scrapes the agent, which must answer whatever the MBeans and the rules are. */
    public Scrape scrapeAgent(Format format) {
        HttpResponse<String> response = Http.get(agentPort, "/metrics", "Accept", format.mediaType());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Scrape.parse(response.body());
    }

    /** Returns the differences that have no {@link Tolerance}, between the agent and the exporter before and after it. */
    public List<Difference> differences(Scrape before, Scrape agent, Scrape after) {
        return Difference.between(before, agent, after).stream()
                .filter(difference -> !Tolerance.covers(exporter, before, difference))
                .toList();
    }

    private String option(Path jar, int port) {
        return "-javaagent:" + jar + "=127.0.0.1:" + port + ":" + file;
    }

    private static List<Path> realFiles(String names) throws IOException {
        String directory = System.getProperty("exporter.files", "");
        if (directory.isEmpty()) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            List<Path> found = files.filter(
                            file -> file.getFileName().toString().matches(names))
                    .sorted()
                    .toList();
            assertThat(found).as("the files %s in %s", names, directory).isNotEmpty();
            return found;
        }
    }

    private void compare(String name, String content, Format format, SoftAssertions softly) throws IOException {
        load(content);
        // On a busy machine, the first scrape can end before the agent has applied the rules to all MBeans.
        await("a whole scrape").until(() -> scrapeAgent(Format.TEXT).value("jmx_scrape_error") == 0);
        Scrape first = scrapeExporter(format).orElseThrow();
        String subject = "%s, %s, %s".formatted(exporter, name, format);
        System.out.println(subject + ": " + first.seriesOfRules().size() + " series of rules");
        softly.assertThat(first.seriesOfRules()).as(subject).isNotEmpty();
        softly.assertThat(first.value("jmx_config_reload_failure_total"))
                .as(subject)
                .isZero();
        List<Difference> differences = lastingDifferences(first, format);
        if (!differences.isEmpty()) {
            softly.fail("%s differs in:%n%s", subject, Difference.describe(differences));
        }
    }

    /** Returns the differences that show in each round. */
    private List<Difference> lastingDifferences(Scrape first, Format format) {
        Scrape before = first;
        List<Difference> lasting = List.of();
        for (int round = 0; round == 0 || (round < ROUNDS && !lasting.isEmpty()); round++) {
            Scrape agent = scrapeAgent(format);
            Scrape after = scrapeExporter(format).orElseThrow();
            List<Difference> found = differences(before, agent, after);
            Set<Fact> earlier = (round == 0 ? found : lasting)
                    .stream().map(Difference::fact).collect(toSet());
            lasting = found.stream()
                    .filter(difference -> earlier.contains(difference.fact()))
                    .filter(difference -> !Tolerance.isHelpOfAnotherMBean(difference))
                    .toList();
            before = after;
        }
        return lasting;
    }
}
