package dev.outrigger.internal.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.metrics.JmxRule;
import dev.outrigger.metrics.RuleSets;
import dev.outrigger.testing.Seeds;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;

/** Compares plans with a match of every rule at every value. {@code -Dplans=1000000} tries more. */
class RandomPlansTest {

    private static final List<String> ATOMS = List.of(
            ".",
            ".",
            ".",
            "\\d",
            "\\w",
            "\\S",
            "\\s",
            "\\D",
            "[^:]",
            "[^,]",
            "[a-z-]",
            "[]a>]",
            "[\\w&&[^7]]",
            "\\p{L}",
            ":",
            ": ",
            ": ",
            " ",
            ">",
            "<>",
            "=",
            "a",
            "N",
            "A",
            "E",
            "7",
            "42",
            "-",
            "\\.",
            "ty",
            "é",
            "\\x3A",
            "\\Q: \\E",
            "^",
            "$",
            "\\b",
            "\\B",
            "\\z",
            "\\1",
            "(?i)",
            "(?s)",
            "(?m)",
            "(?-i)",
            "\\n");
    private static final List<String> RARE_ATOMS = List.of(
            "\\Q.\\E",
            "\\Q\\\\E",
            "\\Q)|\\E",
            "\\Q\\E",
            "\\Q7\\E",
            "\\Q: 4\\E",
            "[\\Q]:\\E]",
            "[a[0-9]]",
            "[^a[^7]]",
            "[^]a]",
            "[\\]7]",
            "[\\p{L}&&[^a]&&\\w]",
            "[\\s\\S]",
            "[😀7]",
            "[^\\x{1F600}]",
            "[\\uD83D\\uDE00]",
            "[$]",
            "\\pN",
            "\\P{L}",
            "\\p{IsLatin}",
            "\\p{Lu}",
            "\\p{So}",
            "\\p{Graph}",
            "\\h",
            "\\v",
            "\\V",
            "\\W",
            "\\R",
            "\\X",
            "\\u0037",
            "\\u212A",
            "\\uD83D\\uDE00",
            "\\x{37}",
            "\\067",
            "\\cJ",
            "\\N{COLON}",
            "\\r",
            "\\é",
            "\\$",
            "\\ ",
            "😀",
            "ſ",
            "İ",
            "]",
            "}",
            "#",
            "\\A",
            "\\Z",
            "\\G",
            "\\k<n>",
            "()",
            "(?:)",
            "(|a)",
            "{2}",
            "(?iu)",
            "(?U)",
            "(?d)",
            "(?x)",
            "(?s-m)",
            ")(",
            ")(?:",
            ")|(");
    private static final List<String> OPENINGS = List.of(
            "(", "(", "(", "(", "(", "(?:", "(?:", "(?=", "(?!", "(?<=", "(?<!", "(?>", "(?i:", "(?<n>", "(?sm:",
            "(?iU:");
    private static final List<String> QUANTIFIERS = List.of(
            "*", "*", "+", "+", "?", "*?", "+?", "??", "*+", "++", "?+", "{2}", "{0,3}", "{1,}", "{2,}", "{0}", "{0,}",
            "{1,}?", "{1,}+", "{01,2}");
    private static final List<String> WORDS = List.of(
            "a", "a", "Na", "ty", "7", "42", "a: 7", "A-a", "é", "😀", "a\na", "", "x.y", "aN", "\u212Aſ", "a\r",
            "e\u0301");
    private static final List<Object> VALUES = List.of(
            7,
            0,
            42,
            42,
            -1,
            777L,
            0.5,
            0.1f,
            -1.5e-10,
            1e42,
            Double.NaN,
            Double.NEGATIVE_INFINITY,
            new BigDecimal("7E+7"),
            true,
            "a",
            "7",
            "",
            "a: b",
            "a\n7",
            "😀7",
            "7\n",
            "a\r\n",
            "\uD83D",
            7);

    private final Random random = Seeds.newRandom();

    @Test
    void aPlanGivesWhatMatchingAtEachValueGives() {
        int plans = Integer.getInteger("plans", 1500);
        Map<String, Integer> kinds = new TreeMap<>();
        for (int i = 0; i < plans; i++) {
            RuleSet rules = RuleSets.of(
                    random.ints(1 + random.nextInt(2)).mapToObj(n -> rule()).toArray(JmxRule.Builder[]::new));
            Leaf leaf = new Leaf(any(WORDS), List.of(new Leaf.Key("k", any(WORDS))), List.of(), any(WORDS), null);
            RuleCache cache = rules.cache(leaf);
            for (Object value : VALUES) {
                compare(rules, leaf, cache, value);
            }
            kinds.merge(
                    cache.wantsNumbers() ? cache.forNumbers().getClass().getSimpleName() : "Dropped", 1, Integer::sum);
        }

        assertThat(kinds)
                .hasSize(3)
                .allSatisfy((kind, count) -> assertThat(count).as(kind).isGreaterThan(plans / 20));
    }

    private static void compare(RuleSet rules, Leaf leaf, RuleCache cache, Object value) {
        RuleOutcome outcome = cache.apply(value);
        if (outcome.toString().contains("backtracks") || outcome.toString().contains("too costly")) {
            // The naive match might never end.
            return;
        }
        String actual = outcome.rule() + " "
                + (outcome instanceof Series series
                        ? series.help() + " " + cache.number()
                        : outcome.getClass().getSimpleName());
        String expected;
        try {
            expected = naive(rules, leaf, value);
        } catch (MatchBudget.ExceededException e) {
            return; // The plan has seen without backtracking that the pattern cannot match.
        }
        if (!actual.equals(expected)
                || (value instanceof Number && !cache.wantsNumbers() && outcome instanceof Series)) {
            throw new AssertionError("The rules "
                    + rules.rules().stream().map(Rule::fields).toList() + " gave '" + actual + "' instead of '"
                    + expected + "' for " + leaf.text(false) + ": " + value);
        }
    }

    private static String naive(RuleSet rules, Leaf leaf, Object value) {
        for (Rule rule : rules.rules()) {
            Rule.Fields fields = rule.fields();
            String text = leaf.text(fields.snakeCase()) + ": " + (fields.cache() ? "<cache>" : value);
            Matcher match = rule.pattern.matcher(MatchBudget.limit(text));
            if (!match.matches()) {
                continue;
            }
            try {
                double number;
                if (fields.value() != null) {
                    number = Double.parseDouble(expand(match, fields.value())) * fields.valueFactor();
                } else if (value instanceof Boolean) {
                    number = 1;
                } else if (value instanceof Number given) {
                    number = given.doubleValue() * fields.valueFactor();
                } else {
                    return rule + " Dropped";
                }
                return rule + " " + expand(match, fields.help()) + " " + number;
            } catch (NumberFormatException e) {
                return rule + " Dropped";
            } catch (IndexOutOfBoundsException e) {
                return rule + " Lost";
            }
        }
        return "null Dropped";
    }

    /** Unlike {@code replaceAll}, this keeps to the match of the whole text, also if that ends with a line break. */
    private static String expand(Matcher match, String template) {
        StringBuilder result = new StringBuilder();
        assertThat(match.reset().matches()).isTrue();
        match.appendReplacement(result, template);
        return result.toString();
    }

    /** The help shows the groups unchanged, which a name would not. */
    private JmxRule.Builder rule() {
        String pattern = validPattern();
        int groups = Rule.compile(pattern).matcher("").groupCount();
        StringBuilder help = new StringBuilder(random.nextInt(50) == 0 ? "$9" : "");
        for (int group = 1; group <= groups; group++) {
            help.append(random.nextInt(4) == 0 ? "" : "[$" + group + "]");
        }
        JmxRule.Builder rule = Leaves.rule(pattern, "x")
                .help(help.toString())
                .valueFactor(2)
                .cache(random.nextInt(12) == 0)
                .attrNameSnakeCase(random.nextInt(8) == 0);
        return random.nextInt(3) > 0 ? rule : rule.value(groups == 0 ? "3" : any(List.of("", "", "1")) + "$" + groups);
    }

    private String validPattern() {
        while (true) {
            String pattern =
                    any(List.of("", "", "^", "<>", ":")) + choice(2) + any(List.of("", "", "", ":(.*)", "(.+)", "$"));
            try {
                Rule.compile(pattern);
                return pattern;
            } catch (IllegalArgumentException e) {
                // A lookbehind of unlimited length, or a quantifier after flags.
            }
        }
    }

    private String choice(int depth) {
        List<String> branches = new ArrayList<>();
        do {
            StringBuilder branch = new StringBuilder();
            for (int i = random.nextInt(3); i >= 0; i--) {
                boolean group = depth > 0 && random.nextInt(3) == 0;
                branch.append(group ? any(OPENINGS) + choice(depth - 1) + ")" : atom());
                branch.append(random.nextInt(group ? 4 : 2) == 0 ? any(QUANTIFIERS) : "");
            }
            branches.add(branch.toString());
        } while (random.nextInt(6) == 0);
        return String.join("|", branches);
    }

    private String atom() {
        return any(random.nextInt(8) == 0 ? RARE_ATOMS : ATOMS);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
