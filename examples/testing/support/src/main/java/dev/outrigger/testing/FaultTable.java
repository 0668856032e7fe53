package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** The table in {@code examples/testing/support/faults.md}: what a node shows after a fault. */
public final class FaultTable {

    /** The time that the table states. */
    private static final Duration GOAL = Duration.ofSeconds(10);

    private static final int COLUMNS = 9;

    private FaultTable() {}

    /**
     * What one node shows. A cell is empty if the table expects nothing there.
     *
     * @param name the fault, and the node that shows it
     * @param livez the status code of {@code /livez}, or {@code none} if the node does not answer
     * @param ready the same for {@code /ready}
     * @param quick the same for {@code /health/quick}
     * @param status the start of {@code message} in {@code /api/v1/status}, or several with {@code , later} between them
     * @param metric a line of {@code /metrics}, or a comparison such as {@code errors_total > 0}
     * @param log a part of the log
     */
    public record Row(String name, String livez, String ready, String quick, String status, String metric, String log) {

        /**
         * Waits until a node shows this row.
         *
         * @param get sends a GET request for a path to the sidecar of the node
         * @param newLog returns what the node has logged since the fault
         */
        public void awaitOn(Function<String, HttpResponse<String>> get, Supplier<String> newLog) {
            awaitShown(name, () -> assertShown(get, newLog.get()));
        }

        /**
         * Checks what a node shows now.
         *
         * @param get sends a GET request for a path, and throws {@link UncheckedIOException} if nobody answers
         * @param logged what the node has logged since the fault
         */
        public void assertShown(Function<String, HttpResponse<String>> get, String logged) {
            assertThat(code(get, "/livez")).as("/livez").isEqualTo(livez);
            assertThat(code(get, "/ready")).as("/ready").isEqualTo(ready);
            assertThat(code(get, "/health/quick")).as("/health/quick").isEqualTo(quick);
            if (!status.isEmpty()) {
                String[] messages = Stream.of(status.split(", later "))
                        .map(message -> "\"message\":\"" + message)
                        .toArray(String[]::new);
                assertThat(get.apply("/api/v1/status").body()).containsAnyOf(messages);
            }
            if (!metric.isEmpty()) {
                assertThat(get.apply("/metrics").body().lines()).anyMatch(this::isMetric);
            }
            assertThat(logged).contains(log);
        }

        private static String code(Function<String, HttpResponse<String>> get, String path) {
            try {
                return String.valueOf(get.apply(path).statusCode());
            } catch (UncheckedIOException e) {
                return "none";
            }
        }

        private boolean isMetric(String line) {
            String[] comparison = metric.split(" [<>] ", 2);
            if (comparison.length == 1) {
                return line.equals(metric);
            }
            if (!line.startsWith(comparison[0] + " ")) {
                return false;
            }
            double value = Double.parseDouble(line.substring(comparison[0].length() + 1));
            double limit = Double.parseDouble(comparison[1]);
            return metric.contains(" < ") ? value < limit : value > limit;
        }
    }

    /** Waits until assertions on what a fault shows hold, and reports how long that took. */
    public static void awaitShown(String name, ThrowingRunnable assertions) {
        Timings.measure(name, GOAL, () -> await(name).pollDelay(Duration.ZERO).untilAsserted(assertions));
    }

    /** Returns the row of a fault on the node itself. */
    public static Row row(String fault) {
        return row(fault, "the node itself");
    }

    /** Returns the row of a fault for a node, such as {@code another node}. */
    public static Row row(String fault, String on) {
        Path page = ProjectFiles.file("examples/testing/support/faults.md");
        try (Stream<String> lines = Files.lines(page)) {
            return lines.filter(line -> line.startsWith("| " + fault + " | " + on + " |"))
                    .map(FaultTable::parse)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(page + ": no row for " + fault + " on " + on));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Row parse(String line) {
        List<String> cells = Stream.of(line.substring(1).split("\\|"))
                .map(cell -> cell.replace("`", "").strip())
                .map(cell -> cell.equals("-") ? "" : cell)
                .toList();
        assertThat(cells).as(line).hasSize(COLUMNS);
        String name = cells.get(0) + ", on " + cells.get(1);
        return new Row(name, cells.get(2), cells.get(3), cells.get(4), cells.get(5), cells.get(6), cells.get(7));
    }
}
