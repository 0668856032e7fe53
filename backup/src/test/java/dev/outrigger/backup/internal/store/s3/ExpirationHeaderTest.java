package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.Expiry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpirationHeaderTest {

    private static final String DATE = "Fri, 21 Dec 2012 00:00:00 GMT";
    private static final String DATE_FIELD = "expiry-date=\"" + DATE + "\"";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Old | Old", "old, 30 days | old, 30 days", "old%2C%2030%20days | old, 30 days",
                        "old+versions | old versions",
                "old+versions | old+versions", "old 100% | old 100%", "old\", \"new\" | old\", \"new\"",
                        "l%C3%B6schen | löschen"
            })
    void aRuleIsIgnoredOnlyByItsWholeIdAsSentOrAsConfigured(String sent, String configured) {
        String rule = "rule-id=\"" + sent + "\"";
        for (String header : List.of(DATE_FIELD + ", " + rule, rule + "," + DATE_FIELD)) {
            assertThat(ExpirationHeader.parse(header, Optional.of(sent))).isEmpty();
            assertThat(ExpirationHeader.parse(header, Optional.of(configured))).isEmpty();
            assertThat(ExpirationHeader.parse(header, Optional.of("old")))
                    .contains(new Expiry(Optional.of(sent), Optional.of(DATE)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DATE_FIELD, DATE_FIELD + ", rule-id=\"\"", "old"})
    void anExpiryWithoutAnIdIsNeverIgnored(String header) {
        assertThat(ExpirationHeader.parse(header, Optional.empty())).isPresent();
        assertThat(ExpirationHeader.parse(header, Optional.of("old"))
                        .orElseThrow()
                        .rule())
                .isEmpty();
    }

    @ParameterizedTest
    @NullAndEmptySource
    void anEmptyHeaderAnnouncesNothing(String header) {
        assertThat(ExpirationHeader.parse(header, Optional.empty())).isEmpty();
    }
}
