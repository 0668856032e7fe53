package dev.outrigger.health;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.health.ExceptionText;
import dev.outrigger.internal.text.InvalidValueException;
import dev.outrigger.internal.text.ObjectNames;
import dev.outrigger.internal.text.Sentences;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.AttributeNotFoundException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * A check that reads MBeans. It fails while no MBean matches any of its patterns, even if one matched earlier. It can
 * also compare one attribute, and the message of a failure then contains the value of the attribute. Immutable: each
 * comparison returns a copy.
 *
 * <pre>{@code
 * .check("broker", readiness(), JmxCheck.of("kafka.server:type=KafkaServer,name=BrokerState").is("Value", 3))
 * }</pre>
 *
 * <p>The {@link CheckOptions} decide the effect of a failure: with {@code readiness()} the node is not ready, and with {@code
 * readiness().nonCritical()} it is degraded.
 *
 * <p>If several MBeans match, those without the attribute are skipped. All others must pass the comparison, and there must be at least one.
 * The attribute must be a number, a boolean, a text or a constant of an enum. Any other value fails each comparison, and so do {@code null},
 * NaN and infinity. A check has one comparison: a second one throws an {@link IllegalStateException}.
 *
 * <p>A check does not log in. If the MBean server refuses it with a {@link SecurityException}, it fails with a message and an action that say so.
 */
public final class JmxCheck implements HealthCheck {

    private static final int MAX_LISTED_ATTRIBUTES = 30;

    /** The action after a refusal. No other result has an action: callers add their own, and the agent recognizes a refusal by its presence. */
    private static final String WHEN_REFUSED =
            "Let callers without a user read the MBeans of this check, since a check does not log in.";

    private final Supplier<MBeanServer> mbeanServer;
    private final List<ObjectName> patterns;
    private final Optional<AttributeComparison> comparison;

    private JmxCheck(
            Supplier<MBeanServer> mbeanServer, List<ObjectName> patterns, Optional<AttributeComparison> comparison) {
        this.mbeanServer = mbeanServer;
        this.patterns = patterns;
        this.comparison = comparison;
    }

    /**
     * Returns a check that passes while the platform's server has a matching MBean. If the host has not created that server, the first call of
     * the check does.
     *
     * @param patterns object names in which {@code *} and {@code ?} stand for any text and any character, as {@link ObjectName} defines it
     * @throws IllegalArgumentException if there is no pattern, or one is empty or malformed
     */
    public static JmxCheck of(String... patterns) {
        return new JmxCheck(ManagementFactory::getPlatformMBeanServer, parse(patterns), Optional.empty());
    }

    /** Returns a check of the MBeans of another server, as {@link #of(String...)} does. */
    public static JmxCheck of(MBeanServer server, String... patterns) {
        requireNonNull(server, "server");
        return new JmxCheck(() -> server, parse(patterns), Optional.empty());
    }

    private static List<ObjectName> parse(String... patterns) {
        if (patterns.length == 0) {
            throw new InvalidValueException("patterns: none", "object names such as java.lang:*");
        }
        return Stream.of(patterns).map(ObjectNames::typed).toList();
    }

    /**
     * Requires that an attribute has one of these values. Numbers are compared by their value, so {@code 3},
     * {@code 3.0} and {@code "3"} are the same. A boolean also counts as 1 or 0, as in the metrics. Texts must have the
     * same case.
     *
     * @throws IllegalArgumentException if the attribute is blank, or there is no value
     */
    public JmxCheck is(String attribute, Object... values) {
        return with(AttributeComparison.oneOf(attribute, List.of(values), true));
    }

    /** Requires that an attribute has none of these values, which are compared as for {@link #is}. */
    public JmxCheck isNot(String attribute, Object... values) {
        return with(AttributeComparison.oneOf(attribute, List.of(values), false));
    }

    /** Requires that an attribute is this finite number or a higher one. */
    public JmxCheck atLeast(String attribute, Number limit) {
        return with(AttributeComparison.withLimit(attribute, ">=", limit, order -> order >= 0));
    }

    /** Requires that an attribute is this finite number or a lower one. */
    public JmxCheck atMost(String attribute, Number limit) {
        return with(AttributeComparison.withLimit(attribute, "<=", limit, order -> order <= 0));
    }

    /** Requires that an attribute is higher than this finite number. */
    public JmxCheck above(String attribute, Number limit) {
        return with(AttributeComparison.withLimit(attribute, ">", limit, order -> order > 0));
    }

    /** Requires that an attribute is lower than this finite number. */
    public JmxCheck below(String attribute, Number limit) {
        return with(AttributeComparison.withLimit(attribute, "<", limit, order -> order < 0));
    }

    private JmxCheck with(AttributeComparison added) {
        if (comparison.isPresent()) {
            throw new IllegalStateException(
                    "This check already has a comparison. Create another check for " + added.attribute() + ".");
        }
        return new JmxCheck(mbeanServer, patterns, Optional.of(added));
    }

    @Override
    public HealthResult check() {
        MBeanServer server = mbeanServer.get();
        Set<ObjectName> beans = new TreeSet<>();
        try {
            patterns.forEach(pattern -> beans.addAll(server.queryNames(pattern, null)));
        } catch (SecurityException e) {
            return HealthResult.unhealthy("The MBean server refuses to look for " + patternsAsText() + ".")
                    .withAction(WHEN_REFUSED);
        }
        if (beans.isEmpty()) {
            return HealthResult.unhealthy("No MBean matches " + patternsAsText() + ".");
        }
        return comparison.isPresent() ? compare(server, beans, comparison.get()) : HealthResult.healthy();
    }

    private HealthResult compare(MBeanServer server, Set<ObjectName> beans, AttributeComparison wanted) {
        String attribute = wanted.attribute();
        List<String> faults = new ArrayList<>();
        int skipped = 0;
        int refused = 0;
        Optional<String> redactedFirst = Optional.empty();
        for (ObjectName bean : beans) {
            try {
                Object value = server.getAttribute(bean, attribute);
                if (!wanted.accepts(value)) {
                    faults.add(attribute + " of " + bean + " is " + AttributeComparison.shown(value) + ", but must "
                            + wanted.expected());
                }
            } catch (AttributeNotFoundException | InstanceNotFoundException e) {
                skipped++;
            } catch (SecurityException e) { // Thrown by the server itself: it wraps the exceptions of getters.
                refused++;
                faults.add("The MBean server refuses to read " + attribute + " of " + bean);
            } catch (JMException | RuntimeException e) {
                Throwable thrown = e.getCause() == null ? e : e.getCause();
                String unread = attribute + " of " + bean + " cannot be read: ";
                if (faults.isEmpty()) {
                    redactedFirst = Optional.of(unread + ExceptionText.redacted(thrown));
                }
                faults.add(unread + thrown);
            }
        }
        if (skipped == beans.size()) {
            return HealthResult.unhealthy(Sentences.join(
                    "No MBean that matches " + patternsAsText() + " has the attribute " + attribute,
                    listAttributes(server, beans.iterator().next(), attribute)));
        } else if (faults.isEmpty()) {
            return HealthResult.healthy();
        }
        String others = faults.size() == 1 ? "" : faults.size() + " MBeans fail in all";
        HealthResult result = HealthResult.unhealthy(Sentences.join(faults.get(0), others));
        if (redactedFirst.isPresent()) {
            return ExceptionText.withRedactedMessage(result, Sentences.join(redactedFirst.get(), others));
        }
        return refused == faults.size() ? result.withAction(WHEN_REFUSED) : result;
    }

    /** Lists the attributes of an MBean, for a user without a JMX console. The names that resemble the missing one come first. */
    private static String listAttributes(MBeanServer server, ObjectName bean, String missing) {
        String part = missing.toLowerCase(Locale.ROOT);
        try {
            List<String> names = Stream.of(server.getMBeanInfo(bean).getAttributes())
                    .map(MBeanAttributeInfo::getName)
                    .sorted(Comparator.comparing((String name) ->
                                    !name.toLowerCase(Locale.ROOT).contains(part))
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
            int listed = Math.min(names.size(), MAX_LISTED_ATTRIBUTES);
            return names.isEmpty()
                    ? ""
                    : "The first MBean has " + String.join(", ", names.subList(0, listed))
                            + (listed < names.size() ? " and " + (names.size() - listed) + " more" : "");
        } catch (JMException | RuntimeException e) {
            return ""; // The MBean is gone, or cannot describe itself.
        }
    }

    private String patternsAsText() {
        return patterns.stream().map(ObjectName::toString).collect(Collectors.joining(" or "));
    }
}
