package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.simulator.Choices;
import java.util.List;
import java.util.Map;

/**
 * The {@code keep} values of one history.
 *
 * @param ofHost the values in the host's code
 * @param original what the first node keeps. If that differs from the host's code, it has settings, and records them
 * @param lower the same with one value that is lower or {@code none}
 */
record KeepSettings(Keep ofHost, Keep original, Keep lower) {

    private static final List<Keep> VALUES = List.of(
            new Keep(1, 0, 0),
            new Keep(2, 0, 0),
            new Keep(3, 0, 0),
            new Keep(0, 2, 0),
            new Keep(1, 3, 0),
            new Keep(0, 0, 1),
            new Keep(0, 0, 2),
            new Keep(1, 0, 3));

    /** The settings with which a node starts. */
    enum Given {
        ORIGINAL,
        LOWER,
        NOTHING
    }

    /** @param allowsSettings false for a host with several policies */
    static KeepSettings choose(Choices choices, boolean allowsSettings) {
        Keep original = choices.pick(VALUES);
        Keep ofHost = allowsSettings && choices.oneIn(2) ? new Keep(1, 0, 0) : original;
        return new KeepSettings(ofHost, original, choices.pick(original.lowered()));
    }

    Keep values(Given given) {
        return switch (given) {
            case ORIGINAL -> original;
            case LOWER -> lower;
            case NOTHING -> ofHost;
        };
    }

    Map<String, String> settings(Given given) {
        Map<String, String> settings = values(given).settingsOver(ofHost);
        if (given == Given.LOWER) {
            settings.putAll(lower.settingsOver(original)); // Also if it is the host's value.
        }
        return settings;
    }

    @Override
    public String toString() {
        return original + (original.equals(ofHost) ? " in the host's code" : " by settings");
    }
}
