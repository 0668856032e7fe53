package dev.outrigger.internal.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExcerptTest {

    private static final String CALLER = "Table orders was not backed up.";
    private static final String CAUSE = "Cannot connect to http://store:9000: the connection is refused.";
    private static final String REMEDY = "Check s3-endpoint, and that the store is running.";
    private static final String REQUEST =
            "DELETE /api/v1/changed-files/%7Btable%7D?location=s3://bucket/backups&version=" + "7".repeat(60);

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

    @Test
    void aListLosesItsLaterItemsFirst() {
        String tables = IntStream.range(0, 90).mapToObj(i -> "orders-" + i).collect(Collectors.joining(", "));

        assertThat(Excerpt.of("The tables " + tables + " were not backed up. " + CAUSE + " " + REMEDY, 200))
                .isEqualTo("The tables orders-0, orders-1, orders-2, orders-3, … orders-89 were not backed up. " + CAUSE
                        + " " + REMEDY);
    }

    @Test
    void aLongNameLosesItsMiddleBeforeAnySentenceIsLeftOut() {
        String text = "Table " + "t".repeat(255) + "-7 was not backed up. " + CAUSE + " It was tried twice. " + REMEDY;

        assertThat(Excerpt.of(text, 300))
                .hasSize(300)
                .contains("t…t")
                .endsWith("t-7 was not backed up. " + CAUSE + " It was tried twice. " + REMEDY);
    }

    @Test
    void theCauseBehindTheSentenceOfACallerStaysAndSoDoesARemedyOfTwoSentences() {
        String remedy = REMEDY + " Then start the backup again.";
        String text = CALLER + " " + CAUSE + " " + "Another attempt has failed in the same way. ".repeat(5) + remedy;

        assertThat(Excerpt.of(text, 200)).isEqualTo(CALLER + " " + CAUSE + " … " + remedy);
    }

    @Test
    void theLongestSentenceIsCutAndTheOthersStayWhole() {
        String text = "The shards " + "7 on node n1 and ".repeat(30) + "8 were not backed up. " + CAUSE + " " + REMEDY;

        assertThat(Excerpt.of(text, 200))
                .hasSizeLessThanOrEqualTo(200)
                .startsWith("The shards 7 on node n1")
                .endsWith("8 were not backed up. " + CAUSE + " " + REMEDY);
    }

    @Test
    void aRequestInARemedyStaysWhole() {
        String remedy = "Send " + REQUEST + " to go on. Then wait.";
        String text = CALLER + " " + CAUSE + " " + "Another attempt has failed in the same way. ".repeat(9) + remedy;

        assertThat(Excerpt.of(text, 300)).isEqualTo(CALLER + " " + CAUSE + " … " + remedy);
    }

    @Test
    void aPathInTheLastSentenceStaysWhole() {
        String remedy = "Delete /var/lib" + "/directory".repeat(9) + ".";

        assertThat(Excerpt.of("The shards " + "7 on node n1 and ".repeat(30) + "8 have failed. " + remedy, 220))
                .hasSizeLessThanOrEqualTo(220)
                .endsWith("8 have failed. " + remedy);
    }

    @Test
    void aRequestIsThereOrLeftOutButNeverSplit() {
        for (String text : List.of(REQUEST, "Send " + REQUEST + " now.", CAUSE + (" Send " + REQUEST).repeat(3))) {
            for (int limit = 16; limit < text.length(); limit++) {
                String excerpt = Excerpt.of(text, limit);

                assertThat(excerpt).hasSizeLessThanOrEqualTo(limit);
                assertThat(excerpt.replace(REQUEST.substring("DELETE ".length()), ""))
                        .doesNotContain("/api", "%7B", "=", "777");
            }
        }
    }

    @Test
    void aTextOfMegabytesKeepsItsCauseAndItsRemedy() {
        assertThat(Excerpt.of(CAUSE + " " + "a, b, c, d, e, f. ".repeat(200_000) + REMEDY, 300))
                .hasSizeLessThanOrEqualTo(300)
                .startsWith(CAUSE)
                .endsWith(REMEDY);
    }
}
