package dev.outrigger.agent;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.JmxCheck;
import dev.outrigger.ops.Registrar;
import dev.outrigger.settings.Settings;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Makes checks of the settings whose names begin with {@code check-}. */
final class ConfiguredChecks {

    /** A check reads one attribute, which costs little, so a node that has stopped serving shows it soon. */
    private static final CheckOptions OPTIONS =
            CheckOptions.readiness().interval(Duration.ofSeconds(1)).timeout(Duration.ofSeconds(5));

    /** No traffic depends on a check that only degrades, and some are costly: Kafka visits all its partitions for one. */
    private static final Duration DEGRADED_INTERVAL = Duration.ofSeconds(5);

    private static final String PREFIX = "check-";
    private static final String COMPARISONS =
            "values such as 3 or NORMAL, separated by commas; != and such values; or one of > >= < <= and a number";
    private static final Pattern COMPARISON = Pattern.compile("(?s)([<>=!]*)\\s*(.*)");

    /** A value in quotes, or one without the characters of an expression. */
    private static final Pattern VALUE =
            Pattern.compile("\\G\\s*(\"[^\"]*\"|'[^']*'|[^,<>=!&|\"\\s][^,<>=!&|\"]*)\\s*(,|$)");

    private ConfiguredChecks() {}

    static void addAll(Settings settings, Registrar sidecar) {
        Set<String> added = new HashSet<>();
        for (String setting : settings.names()) {
            if (setting.startsWith(PREFIX)) {
                String name = setting.substring(PREFIX.length(), setting.lastIndexOf('-'));
                requireBeside(settings, setting, PREFIX + name + "-mbeans");
                if (added.add(name)) {
                    add(settings, name, sidecar);
                }
            }
        }
    }

    private static void add(Settings settings, String name, Registrar sidecar) {
        String prefix = PREFIX + name + "-";
        String effect = AgentSettings.choice(settings, prefix + "effect", "unready", "degraded", "none");
        if (effect.equals("none")) {
            return;
        }
        String scope = AgentSettings.choice(settings, prefix + "scope", "local", "cluster", "external");
        CheckOptions options = OPTIONS.scope(CheckScope.valueOf(scope.toUpperCase(Locale.ROOT)));
        JmxCheck exists = settings.read(
                        prefix + "mbeans",
                        AgentSettings.PATTERNS,
                        text -> JmxCheck.of(PlatformMBeanView.strictView(), AgentSettings.patterns(text)))
                .orElseThrow();
        JmxCheck check = withComparison(exists, settings, prefix);
        Optional<String> action = settings.read(prefix + "action", "what an operator should do", text -> text);
        HealthCheck required = () -> run(exists, check, action);
        sidecar.check(
                name,
                effect.equals("degraded") ? options.nonCritical().interval(DEGRADED_INTERVAL) : options,
                isOptional(settings, prefix) ? passingWhileMissing(exists, required) : required);
    }

    private static boolean isOptional(Settings settings, String prefix) {
        boolean optional = AgentSettings.isTrue(settings, prefix + "optional");
        if (optional) { // Without a comparison, the check could never fail.
            requireBeside(settings, prefix + "optional", prefix + "attribute");
        }
        return optional;
    }

    private static HealthCheck passingWhileMissing(JmxCheck exists, HealthCheck check) {
        return () -> {
            if (isMissing(exists)) {
                return HealthResult.healthy();
            }
            HealthResult result = check.check();
            // The last MBean may have gone in the meantime.
            return result.status() != HealthStatus.HEALTHY && isMissing(exists) ? HealthResult.healthy() : result;
        };
    }

    private static boolean isMissing(JmxCheck exists) {
        HealthResult result = exists.check();
        return result.status() != HealthStatus.HEALTHY && !isRefusal(result);
    }

    /** Tells whether the host has refused access to its MBeans. That is the only result of a {@link JmxCheck} that has an action. */
    private static boolean isRefusal(HealthResult result) {
        return result.action().isPresent();
    }

    private static JmxCheck withComparison(JmxCheck exists, Settings settings, String prefix) {
        requireBeside(settings, prefix + "attribute", prefix + "expect");
        requireBeside(settings, prefix + "expect", prefix + "attribute");
        return settings.read(prefix + "attribute", "the name of an attribute", text -> text)
                .flatMap(attribute ->
                        settings.read(prefix + "expect", COMPARISONS, text -> compare(exists, attribute, text)))
                .orElse(exists);
    }

    private static void requireBeside(Settings settings, String setting, String needed) {
        if (!settings.names().contains(needed)) {
            AgentSettings.refuse(settings, setting, needed + " too");
        }
    }

    private static JmxCheck compare(JmxCheck check, String attribute, String comparison) {
        MatchResult parts = COMPARISON.matcher(comparison).results().findFirst().orElseThrow();
        String operand = parts.group(2);
        return switch (parts.group(1)) {
            case "", "=", "==" -> check.is(attribute, values(operand));
            case "!=" -> check.isNot(attribute, values(operand));
            case ">" -> check.above(attribute, new BigDecimal(operand));
            case ">=" -> check.atLeast(attribute, new BigDecimal(operand));
            case "<" -> check.below(attribute, new BigDecimal(operand));
            case "<=" -> check.atMost(attribute, new BigDecimal(operand));
            default -> throw new IllegalArgumentException();
        };
    }

    private static Object[] values(String list) {
        List<MatchResult> values = VALUE.matcher(list).results().toList();
        if (values.isEmpty() || values.get(values.size() - 1).end() < list.length()) {
            throw new IllegalArgumentException();
        }
        return values.stream().map(value -> Arguments.unquoted(value.group(1))).toArray();
    }

    private static HealthResult run(JmxCheck exists, JmxCheck check, Optional<String> action) {
        HealthResult result = check.check();
        if (result.status() == HealthStatus.HEALTHY || isRefusal(result)) {
            return result;
        }
        if (!PlatformMBeanView.hostHasServer() && isMissing(exists)) {
            return result.withAction(whileMissing());
        }
        if (check.equals(exists)) {
            return result.withAction(action.orElseGet(ConfiguredChecks::whileMissing));
        }
        // The configured action is for a bad value, not a missing MBean. A starting node must not ask for a new disk.
        return result.withAction(isMissing(exists) ? whileMissing() : action.orElse(null));
    }

    private static String whileMissing() {
        return "This is normal while the node starts or stops. At other times, " + UnmatchedPatterns.remedy();
    }
}
