package dev.outrigger.backup.internal.host.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the planned times of random expressions with those of the library cron-utils. */
@Tag("slow")
@Tag("soak")
class CronDifferentialTest {

    private final CronParser library = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
    private final Random random = new Random(1);

    @Test
    void tenThousandExpressionsHaveTheTimesThatALibraryFinds() {
        List<String> differences = new ArrayList<>();
        for (int compared = 0; compared < 10_000; compared++) {
            String text = String.join(
                    " ",
                    field(0, 59, ""),
                    field(0, 23, ""),
                    field(1, 31, ""),
                    field(1, 12, "JANFEBMARAPRMAYJUNJULAUGSEPOCTNOVDEC"),
                    field(0, 6, "SUNMONTUEWEDTHUFRISAT"));
            Instant time = Instant.parse("2026-01-01T00:00:00Z").plusSeconds(random.nextInt(130_000_000));
            for (int run = 0; run < 3; run++) {
                Optional<Instant> ours = ours(text, time);
                Optional<Instant> theirs = theirs(text, time);
                if (!ours.equals(theirs)) {
                    differences.add(text + " after " + time + ": " + ours + ", not " + theirs);
                }
                time = ours.orElse(time);
            }
        }
        assertThat(differences.stream().limit(10))
                .as("%d differences", differences.size())
                .isEmpty();
    }

    private static Optional<Instant> ours(String text, Instant time) {
        try {
            return Optional.of(new CalendarSchedule(text, ZoneOffset.UTC).next(time));
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("never runs");
            return Optional.empty();
        }
    }

    private Optional<Instant> theirs(String text, Instant time) {
        return ExecutionTime.forCron(library.parse(text))
                .nextExecution(time.atZone(ZoneOffset.UTC))
                .map(ZonedDateTime::toInstant);
    }

    private String field(int min, int max, String names) {
        return random.nextInt(3) == 0
                ? "*"
                : Stream.generate(() -> item(min, max, names))
                        .limit(random.nextInt(1, 4))
                        .collect(Collectors.joining(","));
    }

    private String item(int min, int max, String names) {
        int from = random.nextInt(min, max);
        int to = random.nextInt(from + 1, max + 1);
        int step = random.nextInt(2, max / 2 + 1);
        return switch (random.nextInt(5)) {
            case 0 -> from + "-" + to;
            case 1 -> from + "-" + to + "/" + step;
            case 2 -> "*/" + step;
            case 3 -> names.isEmpty() ? "" + to : names.substring(3 * (to - min), 3 * (to - min + 1));
            default -> "" + from;
        };
    }
}
