package dev.outrigger.backup;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A year of nightly backups at times that daylight saving skips or repeats, with restarts and steps of the clock. */
@Tag("slow")
@Tag("soak")
class YearOfBackupsTest {

    @TempDir
    Path directory;

    private ConfiguredNode host;

    @BeforeEach
    void create() throws IOException {
        host = new ConfiguredNode(directory);
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    @ParameterizedTest
    @CsvSource({"Europe/Berlin, 02:30", "America/New_York, 01:30", "Australia/Lord_Howe, 02:15"})
    void eachNightHasOneBackupAndNoneIsEarly(ZoneId zone, LocalTime time) throws Exception {
        String[] settings = {"at=" + time, "time-zone=" + zone, "keep-last=2"};
        Random random = new Random(time.toSecondOfDay() + zone.getId().length());
        Set<TaskId> made = new HashSet<>();
        host.start(settings);
        int nights = 0;
        for (Instant planned : nights(zone, time)) {
            if (random.nextInt(4) == 0) {
                host.setClock(ofMinutes(-random.nextInt(24 * 60)));
                if (random.nextInt(4) == 0) {
                    host.start(settings);
                }
            }
            assertThat(host.next()).isEqualTo(planned);
            host.advance(Duration.between(host.node.clock.instant(), planned).minusSeconds(1));
            assertThat(addBackups(made)).as("before %s", planned).isEqualTo(nights);

            Duration late = ofMinutes(random.nextInt(1, 20 * 60));
            switch (random.nextInt(12)) {
                case 0 -> {
                    host.stopFor(late);
                    host.start(settings);
                }
                case 1, 2 -> host.setClock(late);
                default -> host.advance(Duration.ofSeconds(1));
            }
            assertThat(addBackups(made)).as("after %s", planned).isEqualTo(++nights);
        }
        assertThat(nights).isEqualTo(365);
    }

    /** Watches a clock on the wall, minute by minute, for the first moment of each day at which it shows the time or a later one. */
    private List<Instant> nights(ZoneId zone, LocalTime time) {
        Instant now = host.node.clock.instant();
        LocalDateTime awaited = LocalDate.ofInstant(now, zone).plusDays(1).atTime(time);
        List<Instant> nights = new ArrayList<>();
        for (; nights.size() < 365; now = now.plusSeconds(60)) {
            if (!LocalDateTime.ofInstant(now, zone).isBefore(awaited)) {
                nights.add(now);
                awaited = awaited.plusDays(1);
            }
        }
        return nights;
    }

    /** The node forgets old jobs, so the test collects them. */
    private int addBackups(Set<TaskId> made) {
        host.node.backups.jobs().stream()
                .filter(job -> job.type().equals("backup") && job.state() == TaskState.COMPLETED)
                .forEach(job -> made.add(job.id()));
        return made.size();
    }
}
