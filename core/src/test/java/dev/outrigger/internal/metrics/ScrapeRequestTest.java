package dev.outrigger.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrapeRequestTest {

    @ParameterizedTest
    @CsvSource({
        "10, 9000",
        "10.000000, 9000",
        "1, 500",
        "0.5, 250",
        "60, 54000",
        "1e9, 270000",
        "0, 9000",
        "-3, 9000",
        "NaN, 9000",
        "soon, 9000"
    })
    void theCollectionEndsBeforeTheTimeoutOfTheScraper(String header, long expectedMillis) {
        assertThat(timeToCollect(Optional.of(header))).isEqualTo(Duration.ofMillis(expectedMillis));
    }

    @Test
    void withoutTheHeaderTheDefaultOfPrometheusApplies() {
        assertThat(timeToCollect(Optional.empty())).isEqualTo(Duration.ofSeconds(9));
    }

    private static Duration timeToCollect(Optional<String> header) {
        Duration timeout = ScrapeRequest.timeout(header);
        ScrapeRequest scrape = new ScrapeRequest(ExpositionFormat.TEXT_0_0_4, false, NameFilter.everything(), timeout);
        assertThat(scrape.timeToRespond()).isStrictlyBetween(scrape.timeToCollect(), timeout);
        return scrape.timeToCollect();
    }
}
