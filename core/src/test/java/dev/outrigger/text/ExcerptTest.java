package dev.outrigger.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExcerptTest {

    @Test
    void aTextThatFitsIsUnchanged() {
        assertThat(Excerpt.of("disk: full", 10)).isEqualTo("disk: full");
    }

    @Test
    void causeAndRemedyStayAndNoWordIsCut() {
        assertThat(Excerpt.of("key: none of " + "age1abcdefgh or ".repeat(9) + "age1abcdefgh. Add one", 70))
                .isEqualTo("key: none of age1abcdefgh or … age1abcdefgh or age1abcdefgh. Add one");
    }

    @Test
    void aWordThatIsLongerThanTheLimitIsCut() {
        assertThat(Excerpt.of("a " + "x".repeat(100) + " b", 21)).isEqualTo("a xxxxxxxx…xxxxxxxx b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", " ", "😀", "a😀", "😀 ", "some words, "})
    void everyLimitHoldsAndNoCharacterIsSplit(String part) {
        String text = part.repeat(50);
        for (int limit = 1; limit < text.length(); limit++) {
            String excerpt = Excerpt.of(text, limit);

            assertThat(excerpt).hasSizeLessThanOrEqualTo(limit).containsOnlyOnce("…");
            assertThat(new String(excerpt.getBytes(UTF_8), UTF_8)).isEqualTo(excerpt);
        }
    }
}
