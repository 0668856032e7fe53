package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.simulator.Choices;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The {@code keep} values of one history.
 *
 * @param ofHost the values in the host's code
 * @param original what the first node keeps. If that differs from the host's code, it has settings
 * @param lower the same with one value that is lower or {@code none}
 * @param allowsSettings false for a host with several policies
 */
record KeepSettings(Keep ofHost, Keep original, Keep lower, boolean allowsSettings) {

    private static final List<Keep> VALUES = List.of(
            new Keep(1, 0, 0),
            new Keep(2, 0, 0),
            new Keep(3, 0, 0),
            new Keep(0, 2, 0),
            new Keep(1, 3, 0),
            new Keep(0, 0, 1),
            new Keep(0, 0, 2),
            new Keep(1, 0, 3));

    /** The settings and the code with which a node starts. */
    enum Given {
        ORIGINAL,
        LOWER,
        LOWER_IN_CODE,
        OTHER_ZONE,
        OTHER_ZONE_IN_CODE,
        NOTHING
    }

    static KeepSettings choose(Choices choices, boolean allowsSettings) {
        Keep original = choices.pick(VALUES);
        Keep ofHost = allowsSettings && choices.oneIn(2) ? new Keep(1, 0, 0) : original;
        return new KeepSettings(ofHost, original, choices.pick(original.lowered()), allowsSettings);
    }

    /** Returns the changes that this host allows, and that make a difference. */
    List<Given> otherThan(Given present) {
        return Stream.of(Given.values())
                .filter(given -> allowsSettings || settings(given).isEmpty())
                .filter(given -> original.daily() > 0 || values(given).zone().equals(original.zone()))
                .filter(given -> !values(given).equals(values(present)))
                .toList();
    }

    Keep code(Given given) {
        return given == Given.LOWER_IN_CODE || given == Given.OTHER_ZONE_IN_CODE ? values(given) : ofHost;
    }

    Keep values(Given given) {
        return switch (given) {
            case ORIGINAL -> original;
            case LOWER, LOWER_IN_CODE -> lower;
            case OTHER_ZONE, OTHER_ZONE_IN_CODE -> original.in(Keep.OTHER_ZONE);
            case NOTHING -> ofHost;
        };
    }

    Map<String, String> settings(Given given) {
        Map<String, String> settings = values(given).settingsOver(code(given));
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
