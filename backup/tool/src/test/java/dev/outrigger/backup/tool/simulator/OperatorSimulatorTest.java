package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.simulator.Choices;
import dev.outrigger.backup.simulator.HistoryReduction;
import dev.outrigger.backup.simulator.Violation;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.StressRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Random histories of an operator. {@code -Dstress.operator=1 -Dstress.seed=SEED} repeats the steps of one, and shortens it if it fails.
 * The threads of the nodes are real, so a fault that depends on their order may need several runs.
 */
@NeedsUnix("DirectoryTables")
class OperatorSimulatorTest {

    private static final int HISTORIES = 40;

    @TempDir(factory = InMemory.class)
    Path directory;

    /** The nodes sync hundreds of files in each history. */
    static final class InMemory implements TempDirFactory {

        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "operator")
                    : Files.createTempDirectory("operator").toRealPath();
        }
    }

    private record Failure(String kind, String history, Throwable cause) {}

    @Test
    @Tag("stress")
    @Tag("slow")
    void noHistoryBreaksARuleAgainstLoss() {
        StressRun run = StressRun.start(StressRun.Kind.OPERATOR, HISTORIES);
        int histories = 0;
        for (; run.continuesAfter(histories); histories++) {
            long seed = run.seed() + histories;
            // The first choices of neighboring seeds would be the same.
            Choices choices = Choices.of(new SplittableRandom(seed).nextLong());
            Optional<Failure> failure = play(choices);
            if (failure.isPresent()) {
                Failure shown = run.continuesAfter(1) ? failure.get() : shorten(choices, failure.get());
                throw new AssertionError(
                        "History " + (histories + 1) + " fails: -Dstress.operator=1 -Dstress.seed=" + seed + "\n"
                                + shown.history(),
                        shown.cause());
            }
        }
        StressRun.print(histories + " histories of an operator");
    }

    private Failure shorten(Choices choices, Failure failure) {
        if (!(failure.cause() instanceof Violation)) {
            return failure;
        }
        return play(Choices.repeat(HistoryReduction.reduce(
                        choices.steps(),
                        steps -> play(Choices.repeat(steps))
                                .filter(other -> other.kind().equals(failure.kind()))
                                .isPresent())))
                .orElse(failure);
    }

    private Optional<Failure> play(Choices choices) {
        List<String> history = List.of();
        try {
            choices.beginStep(true);
            World world = new World(directory.resolve("history"), choices);
            history = world.history;
            try {
                new Operator(world, choices).play();
            } finally {
                world.close();
            }
            return Optional.empty();
        } catch (Exception | AssertionError e) {
            return Optional.of(new Failure(
                    e instanceof Violation violation ? violation.kind() : "", String.join("\n", history), e));
        }
    }
}
