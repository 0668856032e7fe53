package dev.outrigger.agent;

import dev.outrigger.settings.Settings;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Keeps a new check of a preset apart from an operator's own check of the same name. Otherwise an upgrade would fill the settings that the
 * operator has left out with the preset's, and a check that makes the node unready would only degrade it.
 */
final class PresetCheckNameClashes {

    /** The checks of release 0.4.0. Operators change these by setting their patterns, so they never give way. Add none. */
    static final Map<String, Set<String>> FIXED = Map.of(
            "kafka", Set.of("broker", "log-directories", "quorum", "replicas"),
            "kafka-controller", Set.of("controller", "partitions", "quorum", "requests"),
            "zookeeper", Set.of("serving"),
            "cassandra", Set.of("clients", "gossip", "mode", "peers"));

    private static final String PREFIX = "check-";

    private PresetCheckNameClashes() {}

    /**
     * Returns the settings of a preset, in which a new check has another name if the operator's settings define one with its name.
     *
     * @param own the settings without the preset
     */
    static Map<String, String> beside(Settings own, Map<String, String> preset) {
        Set<String> fixed = own.read("preset", Presets.EXPECTED, name -> name.toLowerCase(Locale.ROOT))
                .map(FIXED::get)
                .orElse(Set.of());
        Map<String, String> names = new HashMap<>();
        Map<String, String> renamed = new HashMap<>();
        preset.forEach((setting, value) -> {
            if (setting.startsWith(PREFIX)) {
                int end = setting.lastIndexOf('-');
                String name = names.computeIfAbsent(
                        setting.substring(PREFIX.length(), end),
                        check -> fixed.contains(check) ? check : freeName(own, check));
                renamed.put(PREFIX + name + setting.substring(end), value);
            } else {
                renamed.put(setting, value);
            }
        });
        return renamed;
    }

    /** Chooses as the library does for its own checks. */
    private static String freeName(Settings own, String check) {
        String name = check;
        for (int i = 1; own.names().contains(PREFIX + name + "-mbeans"); i++) {
            name = "outrigger-" + check + (i == 1 ? "" : "-" + i);
        }
        if (!name.equals(check)) {
            Agent.LOG.info("The settings define the check {}, so the preset's check is named {}", check, name);
        }
        return name;
    }
}
