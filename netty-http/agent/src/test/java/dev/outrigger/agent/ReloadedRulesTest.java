package dev.outrigger.agent;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.JmxRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ReloadedRulesTest {

    private final AtomicLong nanos = new AtomicLong(-5);
    private final List<String> log = new ArrayList<>();

    @TempDir
    Path directory;

    /** Each version is older than the one before it. */
    private long seconds = 1_000_000;

    private static String named(String name) {
        return "rules: [{pattern: '^t<.*Count', name: " + name + "}]\n";
    }

    private Path write(String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("a.yml"), yaml);
        return Files.setLastModifiedTime(file, FileTime.fromMillis(1000 * seconds--));
    }

    private ReloadedRules start(Path file) {
        ReloadedRules.First first = new ReloadedRules.First(file);
        first.document().root().has("httpServer");
        return new ReloadedRules(first, false, nanos::get, log::add);
    }

    @Test
    void theRulesChangeWithTheContentEvenIfTheFileIsOlder() throws Exception {
        ReloadedRules rules = start(write(named("a")));
        JmxRules first = rules.get();
        assertThat(rules.successes()).isZero();

        write(named("a"));
        assertThat(rules.get()).isSameAs(first);
        write(named("b"));

        assertThat(RuleSeries.of(rules.get())).containsExactly("unknown b 5.0");
        assertThat(rules.get()).isSameAs(rules.get());
        assertThat(rules.successes()).isEqualTo(2);
        assertThat(log).isEmpty();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aSwappedLinkOfAConfigMapIsAChangeEvenWithTheSameTimeAndSize() throws Exception {
        for (String name : List.of("a", "b")) {
            Path file = Files.createDirectory(directory.resolve(name)).resolve("rules.yml");
            Files.setLastModifiedTime(Files.writeString(file, named(name)), FileTime.fromMillis(0));
        }
        Path data = Files.createSymbolicLink(directory.resolve("..data"), Path.of("a"));
        ReloadedRules rules =
                start(Files.createSymbolicLink(directory.resolve("rules.yml"), Path.of("..data/rules.yml")));

        Files.move(Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of("b")), data, ATOMIC_MOVE);

        assertThat(RuleSeries.of(rules.get())).containsExactly("unknown b 5.0");
    }

    @Test
    void aBadFileKeepsTheRulesAndIsCountedEachTimeButLoggedOnce() throws Exception {
        ReloadedRules rules = start(write(named("a")));
        JmxRules first = rules.get();

        write("rules:\n- pattern: (");
        assertThat(List.of(rules.get(), rules.get(), rules.get())).containsOnly(first);
        assertThat(rules.failures()).isEqualTo(3);
        assertThat(log)
                .singleElement()
                .asString()
                .contains("previous rules stay", "a.yml:2: ", "Unclosed group). Correct the file.");

        write(named("b"));
        assertThat(RuleSeries.of(rules.get())).containsExactly("unknown b 5.0");
        assertThat(rules.failures()).isEqualTo(3);
    }

    @Test
    void aFileThatIsEmptiedOrRemovedKeepsTheRules() throws IOException {
        ReloadedRules rules = start(write(named("a")));
        JmxRules first = rules.get();

        Path file = write("");
        assertThat(rules.get()).isSameAs(first);
        write("---\n# All that a template has left.\n");
        assertThat(rules.get()).isSameAs(first);
        Files.delete(file);

        assertThat(List.of(rules.get(), rules.get())).containsOnly(first);
        assertThat(rules.failures()).isEqualTo(2);
        assertThat(log).hasSize(2).last().asString().contains("The file is gone");
    }

    @Test
    void aChangeThatNeedsARestartIsLoggedEvenIfItsKeysAreUnread() throws IOException {
        ReloadedRules rules = start(write("httpServer:\n  threads: {maximum: 1}\n" + named("a")));
        write("httpServer:\n  threads: {maximum: 1}\n\n# Now b.\n" + named("b"));
        rules.get();
        assertThat(log).isEmpty();

        write("httpServer:\n  authentication: {basic: {username: a, password: b}}\nexcludeJvmMetrics: true");
        rules.get();

        assertThat(log).hasSize(2).allMatch(line -> line.contains("restart"));
    }

    @Test
    void theRulesGiveNoSeriesDuringTheStartDelay() throws Exception {
        ReloadedRules rules = start(write("startDelaySeconds: 30\n" + named("a")));

        nanos.addAndGet(Duration.ofSeconds(30).toNanos() - 1);
        assertThat(RuleSeries.of(rules.get())).isEmpty();
        nanos.incrementAndGet();
        assertThat(RuleSeries.of(rules.get())).containsExactly("unknown a 5.0");
    }
}
