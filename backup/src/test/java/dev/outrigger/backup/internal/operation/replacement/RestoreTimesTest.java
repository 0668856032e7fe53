package dev.outrigger.backup.internal.operation.replacement;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RestoreTimesTest {

    private static final Instant START = Instant.parse("2027-01-01T03:00:00Z");
    private static final Duration WEEK = Duration.ofDays(7);

    private static Instant day(int day) {
        return START.plus(Duration.ofDays(day));
    }

    private static RestoreTimes nightly(int nights) {
        RestoreTimes times = RestoreTimes.NONE;
        for (int night = 1; night <= nights; night++) {
            times = times.with(day(night)).expiredBefore(day(night).minus(WEEK));
        }
        return times;
    }

    @Test
    void yearsOfRestoresLeaveThoseOfAWeekAndTheOneBefore() {
        RestoreTimes times = nightly(1_000);

        assertThat(times.times()).hasSize(9).startsWith(day(992), day(993)).endsWith(day(1_000));
    }

    @Test
    void aMemberThatWasDownBringsNoForgottenRestoreBack() {
        assertThat(nightly(3).merge(nightly(30)))
                .isEqualTo(nightly(30).merge(nightly(3)))
                .isEqualTo(nightly(30));
    }

    @Test
    void aNewMemberForgetsNothingForTheOthers() {
        assertThat(RestoreTimes.NONE.with(day(4)).merge(nightly(3))).isEqualTo(nightly(4));
    }

    /** The sample of the optional field of a lineage. */
    @Test
    void storedTimesOpenWhole() {
        String sample = """
                {"restore_times":{"times":["2027-01-02T03:00:00Z","2027-01-12T03:00:00.250Z"],"forgotten_before":"2027-01-02T03:00:00.000Z"}}""";

        RestoreTimes times = RestoreTimes.read(JsonReader.object(sample.getBytes(UTF_8)));

        assertThat(times.times()).containsExactly(day(1), day(11).plusMillis(250));
        assertThat(JsonWriter.object(times::write)).asString(UTF_8).isEqualTo(sample);
    }
}
