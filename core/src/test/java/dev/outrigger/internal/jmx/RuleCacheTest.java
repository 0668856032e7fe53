package dev.outrigger.internal.jmx;

import static dev.outrigger.internal.jmx.Leaves.leaf;
import static dev.outrigger.internal.jmx.Leaves.rule;
import static dev.outrigger.internal.jmx.Leaves.sample;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThatCode;

import com.sun.management.ThreadMXBean;
import dev.outrigger.metrics.JmxRule;
import dev.outrigger.metrics.RuleSets;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RuleCacheTest {

    private static final Leaf LEAF = leaf("shop:type=Queue,name=Size", "Count");

    /** Makes {@code (.*a){12}} try every way to choose its letters, and only then fails the lookahead. */
    private static final String BACKTRACKING = "(.*a){12}(?!.*!)(?=.)";

    private static final String LONG_TEXT = "a".repeat(200) + "!";

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".*",
                "shop.*",
                "^.*$",
                "shop.?<type=(.+), (.+)=(.+)><>(Count|Value)",
                "name=(.+)><>(\\w+)",
                "name=(.+)><>([^:]+)",
                "name=(.+)><>(.+):",
                "name=(.+)><>(.+):(.*)",
                "name=(.+)><>(.+): (.+)$",
                "name=(.*)><>(.*ount).*:\\s(\\S*)",
                "name=(.+)><>(.+-total|.+ount)",
                "type=(\\S*)(?:, ((?!scope)\\S*)=(\\S*))?><>Count",
                "(?i)SHOP<.*>count",
                "\\Qshop<type=\\E\\p{Alpha}+"
            })
    void usualPatternsGiveAFixedSeries(String pattern) {
        RuleCache cache = cache(rule(pattern, "x"));

        assertThat(cache.forNumbers()).isInstanceOf(OutcomeForNumbers.Fixed.class);
        assertThat(sample(cache, -1.5e-10)).isEqualTo("x{} -1.5E-10");
    }

    @Test
    void aNumberThatNoRuleCanMatchIsNotWanted() {
        assertThat(cache(rule("<>(\\d+)thPercentile", "x"), rule("Value: (\\d+)", "x"))
                        .wantsNumbers())
                .isFalse();
        assertThat(cache(rule("name=(.+), type=(.+)><>Count: (\\d+)", "x")).wantsNumbers())
                .isFalse();
        assertThat(cache(rule("Count: (true|false)", "x")).wantsNumbers()).isFalse();
        assertThat(cache(rule("Count", ""), JmxRule.builder()).wantsNumbers()).isFalse();
        assertThat(cache(rule("Count: 42", "x")).wantsNumbers()).isTrue();
        assertThat(cache(rule("Count", "$1")).wantsNumbers())
                .as("a loss is counted")
                .isTrue();
    }

    @Test
    void aRuleThatDependsOnTheValueGivesTheRightSeries() {
        RuleCache cache = cache(
                rule("Count: 42$", "answer"),
                rule("Count(?=: -)", "negative"),
                rule("Count: (?!\\d)", "special"),
                rule("Size(.+)\\.", "fraction$1"),
                rule("Count", "other"));

        assertThat(List.<Number>of(7, 42, -1, Double.NaN, 2.5, 420, 42))
                .map(value -> sample(cache, value))
                .containsExactly(
                        "other{} 7.0",
                        "answer{} 42.0",
                        "negative{} -1.0",
                        "special{} NaN",
                        "fraction_Count:_2{} 2.5",
                        "other{} 420.0",
                        "answer{} 42.0");
    }

    @Test
    void aLookaheadWithinALookaheadSeesTheValue() {
        RuleCache cache = cache(rule(": (?=(?!-))", "x"));

        assertThat(sample(cache, 1)).isEqualTo("x{} 1.0");
        assertThat(sample(cache, -1)).isEqualTo("dropped");
    }

    @Test
    void aGreedyGroupTakesTheValueIntoALabel() {
        RuleCache cache = cache(rule("<>(.+)", "x").label("a", "$1"));

        assertThat(sample(cache, 1)).isEqualTo("x{a=\"Count: 1\"} 1.0");
        assertThat(sample(cache, 2)).isEqualTo("x{a=\"Count: 2\"} 2.0");
    }

    @Test
    void aValueThatIsTheWholeNumberOrAConstantNeedsNoMatch() {
        RuleCache whole = cache(rule("<>(.+):(.*)", "$1").value("$2").valueFactor(2));
        RuleCache constant = cache(rule("<>(.+): (.*)", "$1").value("7"));
        RuleCache longer = cache(rule("<>(.+): (.*)", "$1").value("$2e3"));

        assertThat(List.of(whole, constant)).allMatch(cache -> cache.forNumbers() instanceof OutcomeForNumbers.Fixed);
        assertThat(sample(whole, new BigDecimal("1E+3"))).isEqualTo("Count{} 2000.0");
        assertThat(sample(constant, 3)).isEqualTo("Count{} 7.0");
        assertThat(sample(longer, 3)).isEqualTo("Count{} 3000.0");
    }

    @Test
    void theSeriesIsTheSameInstanceWhileItDoesNotChange() {
        RuleCache cache = cache(rule("Count: \\d+", "x"));

        assertThat(cache.apply(1)).isInstanceOf(Series.class).isSameAs(cache.apply(2));
        assertThat(cache.number()).isEqualTo(2);
    }

    @Test
    void aMutableNumberIsReadAgain() {
        RuleCache cache = cache(rule("Count: (\\d)", "x$1"));
        AtomicLong number = new AtomicLong(1);
        cache.apply(number);
        number.set(2);

        assertThat(sample(cache, number)).isEqualTo("x2{} 2.0");
    }

    @Test
    void aNumberWithATextOfItsOwnIsMatchedAsThatText() {
        RuleCache cache = cache(rule("Count: 1 kg", "weight"), rule("Count", "other"));
        Number weight = new AtomicLong(1) {
            private static final long serialVersionUID = 1;

            @Override
            public String toString() {
                return "1 kg";
            }
        };

        assertThat(sample(cache, 1)).isEqualTo("other{} 1.0");
        assertThat(sample(cache, weight)).isEqualTo("weight{} 1.0");
    }

    @Test
    void aFixedNumberAndAnUnchangedStringAllocateNothing() {
        RuleCache numbers = cache(rule("Count", "x"));
        RuleCache strings = cache(rule("Count: (.+)", "x").label("state", "$1").value("1"));
        Long[] values = {1000L, 2000L};
        numbers.apply(0);
        strings.apply("up");
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 10_000; i++) {
            numbers.apply(values[i % 2]);
            strings.apply("up");
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(10_000);
    }

    @Test
    void plansShareTheirNamesAndLabels() {
        RuleSet rules = RuleSets.of(rule("name=(.+)><>(\\w+)", "x_$2").label("name", "$1"));
        Series first = (Series) rules.cache(leaf("a:name=1", "Count")).apply(1);

        assertThat(((Series) rules.cache(leaf("a:name=1", "Max")).apply(1)).labels())
                .isSameAs(first.labels());
        assertThat(((Series) rules.cache(leaf("a:name=2", "Count")).apply(1)).name())
                .isSameAs(first.name());
    }

    @Test
    void aMissingGroupLosesTheSampleAndNamesTheRule() {
        assertThat(loss(rule("(C)ount", "x").label("a", "$2").origin("shop.yml:12"), 1))
                .isEqualTo(
                        "shop.yml:12: The template '$2' uses the group $2, which the pattern lacks. Correct one of them.");
        assertThat(loss(rule("Count", "${queue}"), 1)).startsWith("rule 1: ").contains("${queue}");
        assertThat(loss(rule("Count", "x").help("5 $"), 1)).contains("names no group");
        assertThat(loss(rule("Count", "x").value("1\\"), "text")).contains("backslash");
    }

    @Test
    void anInvalidOrRepeatedLabelNameLosesTheSample() {
        assertThat(loss(rule("Count", "x").label("a:b", "c"), 1)).contains("colon");
        assertThat(loss(rule("Count", "x").label("a-b", "c").label("a.b", "d"), 1))
                .contains("same name");
    }

    @Test
    void aPatternThatBacktracksLosesOnlyThatValue() {
        RuleCache cache =
                cache(rule(BACKTRACKING, "x").value("1"), rule("Count", "y").value("2"));

        assertThat(((RuleOutcome.Lost) cache.apply(LONG_TEXT)).cause()).contains("backtracks");
        assertThat(sample(cache, "short")).isEqualTo("y{} 2.0");
    }

    @Test
    void aTextThatWasTooCostlyIsTriedAgainOnlyAfterFifteenChanges() {
        RuleCache cache =
                cache(rule(BACKTRACKING, "x").value("1"), rule("Count", "y").value("2"));
        cache.apply(LONG_TEXT);

        for (int i = 0; i < 15; i++) {
            assertThat(sample(cache, "b".repeat(200) + i)).isEqualTo("lost");
        }
        assertThat(sample(cache, "b".repeat(200))).isEqualTo("y{} 2.0");
    }

    @Test
    void aPatternThatBacktracksOnTheNameOfAnMBeanIsTriedOnce() {
        RuleCache cache = RuleSets.of(rule("(?:.*a){12}(?<!a)!", "x")).cache(leaf("shop:name=" + LONG_TEXT, "Count"));

        assertThat(cache.forNumbers()).isInstanceOf(OutcomeForNumbers.Fixed.class);
        assertThat(sample(cache, 1)).isEqualTo("lost");
    }

    @Test
    void aPatternThatCannotMatchIsNotRun() {
        JmxRule.Builder absentText = rule("(.*a){12}Percentile", "x").value("1");
        JmxRule.Builder wrongOrder = rule("(.*a){12}shop", "x").value("1");

        assertThat(sample(cache(absentText, wrongOrder, rule("Count", "y").value("2")), LONG_TEXT))
                .isEqualTo("y{} 2.0");
    }

    @Test
    void aPatternThatOverflowsTheStackLosesTheSample() {
        assertThat(loss(rule("Count: (a|bc)*", "x").value("1"), "a".repeat(200_000)))
                .contains("stack");
    }

    @Test
    void aStringThatCouldGiveNoSampleIsNoLoss() {
        assertThat(sample(cache(rule(BACKTRACKING, "x")), LONG_TEXT)).isEqualTo("dropped");
        assertThat(sample(cache(rule("Count", "$1")), "text")).isEqualTo("dropped");
    }

    @Test
    void aCostlyStringIsNoLossIfNoRuleWithAValueFitsIt() {
        RuleCache cache =
                cache(rule(BACKTRACKING, "x"), rule("<>State: (.+)", "y").value("1"));

        assertThat(sample(cache, LONG_TEXT)).isEqualTo("dropped");
    }

    @Test
    void aCostlyStringThatWasNoLossDoesNotHideTheSampleOfTheNext() {
        RuleCache cache = cache(rule("Count: b", "y").value("2"), rule(BACKTRACKING, "x"));

        assertThat(sample(cache, LONG_TEXT)).isEqualTo("dropped");
        assertThat(sample(cache, "b".repeat(200))).isEqualTo("y{} 2.0");
    }

    /** Java 17 compiles this class, and throws when it meets a letter. Another version may refuse it or match it. */
    @Test
    void aPatternOnWhichJavasMatcherFailsCostsOnlyItsSamples() {
        String pattern = "[\\wa&&]x|Count";
        assumeThatCode(() -> Pattern.compile(pattern)).doesNotThrowAnyException();

        assertThat(sample(cache(rule(pattern, "x")), 1)).isIn("lost", "x{} 1.0");
        assertThat(sample(cache(rule(pattern, "x").cache(true)), 1)).isIn("lost", "x{} 1.0");
    }

    @Test
    void anHonestRuleMatchesALongText() {
        String text = ("key=" + "x".repeat(90) + ": y, ").repeat(2_000);
        RuleCache cache = cache(
                rule("(.+)=(.+), (.+)=(.+), (.+)=(.+)><>(.+):", "never").value("1"),
                rule("shop<type=(.+), (.+)=(.+)><>Count: (.+)", "x").value("1"));

        assertThat(sample(cache, text.substring(0, 5_000))).isEqualTo("x{} 1.0");
        assertThat(sample(cache(rule("shop<.*><>(.+): (.+)", "x").value("1")), text))
                .isEqualTo("x{} 1.0");
    }

    private static RuleCache cache(JmxRule.Builder... rules) {
        return RuleSets.of(rules).cache(LEAF);
    }

    private static String loss(JmxRule.Builder rule, Object value) {
        RuleOutcome.Lost lost = (RuleOutcome.Lost) cache(rule).apply(value);
        return lost.rule().origin() + ": " + lost.cause();
    }
}
