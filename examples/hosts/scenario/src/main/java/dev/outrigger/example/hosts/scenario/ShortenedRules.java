package dev.outrigger.example.hosts.scenario;

import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Makes a copy of alerting rules in which a minute of waiting takes two seconds. Its rules have other names, so both can run together. */
final class ShortenedRules {

    /** Starts the name of each alert and each recorded series of the copy. */
    static final String PREFIX = "short_";

    private static final int SPEED = 30;
    private static final Pattern NAME = Pattern.compile("- (?:alert|record): (\\S+)");
    private static final Pattern WAIT = Pattern.compile("(?m)(?<=^ {8}for: )\\d+[smh]$");
    private static final Pattern STALL =
            Pattern.compile("(outrigger_shard_recovery_stalled_seconds\\S* [<>]=? \\d+ \\* 60)");

    private ShortenedRules() {}

    static String of(String rules) {
        String copy = WAIT.matcher(rules).replaceAll(ShortenedRules::shorten);
        copy = STALL.matcher(copy).replaceAll("$1 / " + SPEED);
        for (MatchResult name : NAME.matcher(rules).results().toList()) {
            copy = copy.replaceAll("\\b" + Pattern.quote(name.group(1)) + "\\b", PREFIX + "$0");
        }
        return copy;
    }

    private static String shorten(MatchResult wait) {
        return Duration.parse("PT" + wait.group()).dividedBy(SPEED).toSeconds() + "s";
    }
}
