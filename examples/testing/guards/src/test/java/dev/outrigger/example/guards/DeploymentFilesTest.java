package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.kv.KvNode;
import dev.outrigger.example.kv.Options;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs accept the files of {@code examples/deploy} that are written for them. */
class DeploymentFilesTest {

    private static final Path FILES = ProjectFiles.file("examples/deploy");

    @ParameterizedTest
    @CsvSource({"haproxy -c -f, haproxy.cfg", "nginx -t -c, nginx.conf", "systemd-analyze verify, kv-node.service"})
    void theProgramAcceptsItsFile(String check, String file) {
        List<String> command = new ArrayList<>(List.of(check.split(" ")));
        command.set(0, Programs.path(command.get(0)));
        command.add(FILES.resolve(file).toString());

        Running.Outcome outcome = Running.toEnd(command, "");

        assertThat(outcome.code()).as(outcome.output()).isZero();
        assertThat(outcome.output()).doesNotContainIgnoringCase("unknown", "warn");
    }

    @ParameterizedTest
    @CsvSource({
        "kv-node.service, TimeoutStopSec=",
        "kubernetes.yaml, terminationGracePeriodSeconds:",
        "Dockerfile, --stop-timeout"
    })
    void theNodeIsNotKilledWhileItWaitsForItsParts(String file, String setting) throws Exception {
        int drain = 16;
        int clientsJobsAndWorkers = 5 + 10 + 10;
        int requestsAndLog = 5 + 2;
        Matcher seconds = Pattern.compile(setting + " ?(\\d+)").matcher(Files.readString(FILES.resolve(file)));

        assertThat(seconds.find()).isTrue();
        assertThat(Integer.parseInt(seconds.group(1))).isGreaterThan(drain + clientsJobsAndWorkers + requestsAndLog);
    }

    /** The kubelet reads 10 KiB of an answer, and the list of 1,024 shards has ten times as much. */
    @Test
    void noShippedProbeFetchesTheListOfShards() {
        Pattern probe =
                Pattern.compile("(path: \"?|httpchk GET |\"http\": \"http://[^/]+)/(livez|health)(?![/\\w])\\S*");
        assertThat(ManualTest.files().stream()
                        .filter(file -> file.toString().matches(".*\\.(md|yaml|json|cfg)"))
                        .flatMap(file -> probe.matcher(ManualTest.read(file)).results())
                        .map(found -> found.group()))
                .isNotEmpty()
                .allMatch(found -> found.contains("shards=false"));
    }

    @Test
    void theImageStartsAnExistingClassWithOptionsThatExist() throws Exception {
        String dockerfile = Files.readString(FILES.resolve("Dockerfile"));

        assertThat(dockerfile).contains('"' + KvNode.class.getName() + '"');
        assertThat(Options.parse(options(dockerfile)).listeners().insecure()).isTrue();
    }

    /** Returns the options at the end of the ENTRYPOINT. */
    private static String[] options(String dockerfile) {
        String line = dockerfile.substring(dockerfile.indexOf("\"--data"));
        return line.replaceAll("[\\s\"\\]]", "").split(",");
    }
}
