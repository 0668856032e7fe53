package dev.outrigger.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.Thread.State;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TypedValuesTest {

    @ParameterizedTest
    @CsvSource({"30, PT30S", "' 30 S ', PT30S", "pt30s, PT30S", "500ms, PT0.5S", "5m, PT5M", "2h, PT2H", "1d, PT24H"})
    void aDurationIsSecondsOrHasAUnit(String text, Duration expected) {
        assertThat(TypedValues.duration(text)).hasValue(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "s", "-1", "-PT1S", "1.5", "1M", "P1M", "1w", "3O", "999999999999999999d", "\u0663"})
    void otherTextIsNoDuration(String text) {
        assertThat(TypedValues.duration(text)).isEmpty();
    }

    @Test
    void secondsAreNeitherRoundedNorCut() {
        assertThat(TypedValues.seconds("2000ms", 1, 2)).hasValue(2);
        assertThat(TypedValues.seconds("1500ms", 1, 2)).isEmpty();
        assertThat(TypedValues.seconds("4294967297", 1, 2)).isEmpty();
    }

    @Test
    void onlyOneCommaAtTheEndOfAListIsIgnored() {
        assertThat(TypedValues.list(" a , b, ")).containsExactly("a", "b");
        assertThat(TypedValues.list("a,,")).containsExactly("a", "");
        assertThat(TypedValues.list(",")).containsExactly("");
    }

    @Test
    void aConstantIsItsWholeNameInAnyCase() {
        assertThat(TypedValues.constant("Timed-Waiting", State.values())).hasValue(State.TIMED_WAITING);
        assertThat(TypedValues.constant("timed", State.values())).isEmpty();
        assertThat(TypedValues.constant("wa\u0131t\u0131ng", State.values())).isEmpty();
    }
}
