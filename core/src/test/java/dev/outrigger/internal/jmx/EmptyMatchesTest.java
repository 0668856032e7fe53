package dev.outrigger.internal.jmx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.metrics.JmxRule;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EmptyMatchesTest {

    static Stream<String> endless() {
        return Stream.of(
                "(((){9999}){9999}){9999}z",
                "(((){99}){99}){99}z\\1",
                "(?x) ( ( ) {999} ) # (\n {999} z",
                "(?:(?:(?=a?){999}){999})z",
                "(?:^{999}){999}z",
                "()(?:\\1{999}){999}z",
                "a{1}{2000000000}z",
                "[(](?:(?:){999}){999}z",
                "(|)".repeat(40) + "z",
                "(a?|[b]*)".repeat(40) + "z",
                "(\\x41?|\\pL{0,2})".repeat(40) + "z",
                "(.*)?".repeat(11) + "z");
    }

    @ParameterizedTest
    @MethodSource("endless")
    void aPatternThatWorksLongWithoutReadingIsRefused(String pattern) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JmxRule.builder().pattern(pattern))
                .withMessageEndingWith("(expected: fewer repetitions and alternatives that match an empty text)");
    }

    static Stream<String> usual() {
        return Stream.of(
                "(.*)?".repeat(10) + "z",
                "a=(\\w*)?, ".repeat(40),
                "(?:, a=(\\w+))?".repeat(40),
                "(a|b|)".repeat(40),
                "(?:(?:\\w{9999}){9999})",
                "\\Q((){9999}){9999}\\E",
                "[()]{9999}[^](){9999}][a&&[^(]]{9999}",
                "\\(\\){9999}\\x{9999}\\p{L}{9999}",
                "a)(b");
    }

    @ParameterizedTest
    @MethodSource("usual")
    void otherPatternsAreAccepted(String pattern) {
        assertThat(JmxRule.builder().pattern(pattern).name("a").build().warnings())
                .isEmpty();
    }
}
