package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.deploy.FileSteps.Step;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills the init container of the Kubernetes tutorial while it restores, and starts the pod again. */
@Tag("slow")
@Timeout(value = 8, unit = TimeUnit.MINUTES) // Each test starts more than 60 JVMs.
class KilledInitContainerTest {

    private static final int MOMENTS = 20;

    @TempDir
    static Path directory;

    private static Deployment deployment;

    @BeforeAll
    static void deploy() throws IOException {
        deployment = Deployment.begin(directory);
        Files.copy(
                Path.of("src/test/resources/SeveralTablesNode.java"),
                deployment.tutorial().directory().resolve("src/main/java/SeveralTablesNode.java"));
        deployment.prepare();
    }

    @AfterAll
    static void stopStore() throws IOException {
        deployment.close();
    }

    @Test
    void theTableComesBackWholeAfterEachKill() throws Exception {
        try (PodProcesses pod = deployment.pod(0)) {
            assertThat(killAtEachMoment(pod, List.of(""))).contains(0, 1);
        }
    }

    @Test
    void severalTablesComeBackTogetherAfterEachKill() throws Exception {
        try (PodProcesses pod = deployment.pod(1)) {
            pod.initContainer().getArgs().remove("--one-table");
            pod.node().setCommand(List.of("java", "-cp", "classes:lib/*", "SeveralTablesNode"));

            assertThat(killAtEachMoment(pod, List.of("a", "b", "c"))).contains(0, 1, 2, 3);

            pod.add("after the backup");
            pod.kill();
            Map<String, Long> before = PodFiles.checksums(pod.files().volume());
            assertThat(pod.runInitContainer().code()).isZero();
            assertThat(PodFiles.checksums(pod.files().volume())).as("a restart").isEqualTo(before);
        }
    }

    /**
     * Returns how many tables were in place after each kill.
     *
     * @param tables their paths in the data directory
     */
    private static List<Integer> killAtEachMoment(PodProcesses pod, List<String> tables) throws Exception {
        String notes = fillAndBackUp(pod);
        pod.loseVolume();
        Running undisturbed = pod.start(pod.initContainer(), FileSteps.OPTION);
        List<Step> steps = FileSteps.follow(undisturbed, step -> false);
        assertThat(undisturbed.awaitEnd()).as(undisturbed::output).isZero();
        Map<String, Map<String, Long>> whole = tablesInPlace(pod, tables);

        List<Integer> counts = new ArrayList<>();
        for (Step moment : moments(steps)) {
            pod.loseVolume();
            Running tool = pod.start(pod.initContainer(), FileSteps.OPTION);
            assertThat(FileSteps.follow(tool, moment::equals)).as(tool::output).endsWith(moment);

            Map<String, Map<String, Long>> inPlace = tablesInPlace(pod, tables);
            System.out.printf(
                    "Killed before %s, step %d of %d: %d tables%n",
                    moment, steps.indexOf(moment) + 1, steps.size(), inPlace.size());
            inPlace.forEach((table, files) -> assertThat(files).as("%s", moment).isEqualTo(whole.get(table)));
            if (!inPlace.isEmpty() && inPlace.size() < tables.size()) {
                assertThatTheNodeDoesNotOpen(pod);
            }
            counts.add(inPlace.size());

            pod.start();
            assertThat(pod.notes()).as("%s", moment).isEqualTo(notes);
        }
        return counts;
    }

    /** Writes enough for a file to be staged in several steps, and returns what the node serves. */
    private static String fillAndBackUp(PodProcesses pod) throws IOException {
        pod.start();
        Random random = new Random(1);
        byte[] note = new byte[40_000];
        for (int i = 0; i < 20; i++) {
            random.nextBytes(note);
            pod.add(Base64.getEncoder().encodeToString(note));
        }
        pod.backUp("first");
        String notes = pod.notes();
        assertThat(notes.length()).isGreaterThan(20 * note.length);
        return notes;
    }

    /** Selects the moment before each rename, and spreads the others evenly up to the last step. */
    private static List<Step> moments(List<Step> steps) {
        List<Step> moments = new ArrayList<>(
                steps.stream().filter(step -> step.method().equals("move")).toList());
        List<Step> others =
                steps.stream().filter(step -> !moments.contains(step)).toList();
        int missing = MOMENTS - moments.size();
        for (int i = 0; i < missing; i++) {
            moments.add(others.get((i + 1) * others.size() / missing - 1));
        }
        assertThat(moments).hasSize(MOMENTS);
        return moments.stream().sorted(Comparator.comparingInt(steps::indexOf)).toList();
    }

    private static Map<String, Map<String, Long>> tablesInPlace(PodProcesses pod, List<String> tables)
            throws IOException {
        Map<String, Map<String, Long>> inPlace = new TreeMap<>();
        for (String table : tables) {
            inPlace.put(table, PodFiles.checksums(pod.files().data().resolve(table)));
        }
        inPlace.values().removeIf(Map::isEmpty);
        return inPlace;
    }

    /** Kubernetes would not start the node now, but an operator can remove the init container. */
    private static void assertThatTheNodeDoesNotOpen(PodProcesses pod) {
        Running node = pod.start(pod.node(), "");
        assertThat(node.awaitEnd()).isNotZero();
        assertThat(node.output()).contains("restore");
    }
}
