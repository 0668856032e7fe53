package dev.outrigger.internal.jmx;

import dev.outrigger.internal.jmx.JmxBeanReader.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.management.Attribute;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/** Knows which attributes of one MBean the rules need, and asks for them. For one thread at a time, unless a method says otherwise. */
final class RuleAttributes {

    private static final Set<String> LONG_TEXTS_OF_RUNTIME =
            Set.of("SystemProperties", "ClassPath", "BootClassPath", "LibraryPath");

    private final ObjectName bean;
    private final List<Leaf.Key> keys;
    private final Predicate<String> listed;
    private final Predicate<Slot> uselessByType;
    private final DeclaredAttributes declared;
    private volatile Kind kind;

    private Map<String, Slot> slots = Map.of();
    private Slot[] asked = {};
    private String[] askedNames = {};
    private boolean stale;
    private int missing;
    private int scrapesUntilRetry;

    /** Whether and why an attribute is read. */
    enum Use {
        READ,
        /** The latest value was of no use, but a later one may have another class. Kafka declares even strings as {@code double}. */
        PAUSED,
        NEVER
    }

    /** One readable attribute. */
    static final class Slot {

        final RuleCacheNode node;

        /** The declared type if it is reliable, because a Java interface defines the MBean; otherwise null. */
        final @Nullable String certainType;

        private Use use = Use.READ;

        private Slot(Leaf leaf, @Nullable String certainType) {
            this.node = new RuleCacheNode(leaf);
            this.certainType = certainType;
        }

        String name() {
            return node.leaf.attribute();
        }
    }

    record Value(Slot slot, @Nullable Object value) {}

    /**
     * @param listed whether the lists of the source and the rules allow an attribute
     * @param uselessByType is asked once for each attribute, before it is read
     */
    RuleAttributes(ObjectName bean, Predicate<String> listed, Predicate<Slot> uselessByType) {
        this.bean = bean;
        this.keys = keysOf(bean);
        this.declared = new DeclaredAttributes(bean);
        this.listed = listed;
        this.uselessByType = uselessByType;
        // Each call looks up its kind. Without interned strings, these lookups take a tenth of the time of a scrape.
        String type = keys.stream()
                .filter(key -> key.name().equals("type"))
                .map(Leaf.Key::value)
                .findFirst()
                .orElse(null);
        this.kind = new Kind(bean.getDomain().intern(), type, null);
    }

    /** See {@link JmxBeanReader#kind()}. For any thread. */
    Object kind() {
        return kind;
    }

    /** Counts a scrape, and returns whether it is time to look for new attributes. For any thread. */
    boolean isRefreshDue() {
        return declared.isRefreshDue();
    }

    Leaf leaf(String attribute, @Nullable String description) {
        return new Leaf(kind.domain(), keys, List.of(), attribute, description);
    }

    /** Returns whether a getter has thrown in the latest read. */
    boolean isIncomplete() {
        return missing > 0;
    }

    /** Changes how an attribute is used from the next read on, if the MBean has it. */
    void use(String attribute, Use use) {
        Slot slot = slots.get(attribute);
        if (slot != null && slot.use == Use.READ) {
            slot.use = use;
            stale = true;
        }
    }

    /** Returns the values in the order of the MBean. An attribute whose getter throws is left out in silence. */
    List<Value> read(MBeanServer server) throws JMException {
        Optional<MBeanInfo> info = declared.ifOutdated(server);
        info.ifPresent(this::refresh);
        if (scrapesUntilRetry-- <= 0) {
            scrapesUntilRetry = DeclaredAttributes.SCRAPES_UNTIL_REFRESH_OF_FIXED - 1;
            slots.values().stream().filter(slot -> slot.use == Use.PAUSED).forEach(this::resume);
        }
        List<Value> values = ask(server);
        if (asked.length - values.size() > missing && info.isEmpty()) { // The MBean's attributes may have changed.
            refresh(declared.describe(server));
            values = stale ? ask(server) : values;
        }
        missing = asked.length - values.size();
        return values;
    }

    /** Tells the observer of each readable attribute that is missing from these values. */
    void reportUnread(List<Value> values, RuleBeanReader.Observer observer) {
        Set<Slot> read = values.stream().map(Value::slot).collect(Collectors.toSet());
        slots.values().stream()
                .filter(slot -> !read.contains(slot))
                .forEach(slot -> observer.unread(slot.name(), slot.use == Use.READ));
    }

    private void resume(Slot slot) {
        slot.use = Use.READ;
        stale = true;
    }

    private void refresh(MBeanInfo info) {
        kind = new Kind(kind.domain(), kind.type(), info.getClassName());
        boolean typed = info.getDescriptor().getFieldValue(JMX.INTERFACE_CLASS_NAME_FIELD) != null;
        Map<String, Slot> now = new LinkedHashMap<>();
        for (MBeanAttributeInfo attribute : info.getAttributes()) {
            if (attribute != null && attribute.isReadable() && attribute.getName() != null) {
                now.put(attribute.getName(), slot(attribute, typed ? attribute.getType() : null));
            }
        }
        stale |= !now.equals(slots);
        slots = now.size() > 1 ? now : Map.copyOf(now); // A small map, for the many MBeans that have one value.
        declared.refreshed(info);
    }

    private Slot slot(MBeanAttributeInfo attribute, @Nullable String certainType) {
        Slot known = slots.get(attribute.getName());
        if (known != null
                && Objects.equals(known.node.leaf.description(), attribute.getDescription())
                && Objects.equals(known.certainType, certainType)) {
            return known;
        }
        Slot slot = new Slot(leaf(attribute.getName(), attribute.getDescription()), certainType);
        if (isSkippedByExporter(slot.name()) || !listed.test(slot.name()) || uselessByType.test(slot)) {
            slot.use = Use.NEVER;
        }
        return slot;
    }

    /** Tells whether jmx_exporter skips an attribute. Reading the MBean of the flight recorder would start the recorder. */
    private boolean isSkippedByExporter(String attribute) {
        String name = bean.getCanonicalName();
        return name.equals("jdk.management.jfr:type=FlightRecorder")
                || (name.equals("java.lang:type=Runtime") && LONG_TEXTS_OF_RUNTIME.contains(attribute));
    }

    private List<Value> ask(MBeanServer server) throws InstanceNotFoundException {
        if (stale) {
            asked = slots.values().stream().filter(slot -> slot.use == Use.READ).toArray(Slot[]::new);
            askedNames = Arrays.stream(asked).map(Slot::name).toArray(String[]::new);
            stale = false;
        }
        if (asked.length == 0) {
            return List.of();
        }
        try {
            return values(server.getAttributes(bean, askedNames.clone()));
        } catch (InstanceNotFoundException e) {
            declared.expire();
            throw e;
        } catch (JMException | RuntimeException e) {
            return askOneByOne(server);
        }
    }

    /** Some MBeans return null, other objects, or attributes that they were not asked for. */
    private List<Value> values(@Nullable List<?> answer) {
        List<Value> values = new ArrayList<>(asked.length);
        for (Object each : answer == null ? List.of() : answer) {
            if (each instanceof Attribute attribute) {
                int next = values.size();
                boolean expected = next < asked.length && askedNames[next].equals(attribute.getName());
                Slot slot = expected ? asked[next] : slots.get(attribute.getName());
                if (slot != null && slot.use == Use.READ) {
                    values.add(new Value(slot, attribute.getValue()));
                }
            }
        }
        return values;
    }

    private List<Value> askOneByOne(MBeanServer server) {
        List<Value> values = new ArrayList<>(asked.length);
        SecurityException refusal = null;
        for (Slot slot : asked) {
            try {
                values.add(new Value(slot, server.getAttribute(bean, slot.name())));
            } catch (SecurityException e) { // The server has refused. It would have wrapped a getter's exception.
                refusal = e;
            } catch (JMException | RuntimeException e) {
                // No error, as in jmx_exporter: many products have getters that always throw.
            }
        }
        if (refusal != null && values.isEmpty()) {
            throw refusal;
        }
        return values;
    }

    /**
     * Parses the keys from the text of the name, since only the text has them in the order of registration. The strings are interned.
     * {@code getKeyProperty} is avoided, because it stores a map in the name that is nearly as large as the MBean's rule caches.
     */
    private static List<Leaf.Key> keysOf(ObjectName bean) {
        List<Leaf.Key> keys = new ArrayList<>();
        String text = bean.getKeyPropertyListString();
        int start = 0;
        while (start < text.length()) {
            int equals = text.indexOf('=', start);
            int end = endOfValue(text, equals + 1);
            keys.add(new Leaf.Key(
                    text.substring(start, equals).intern(),
                    text.substring(equals + 1, end).intern()));
            start = end + 1;
        }
        return List.copyOf(keys);
    }

    private static int endOfValue(String text, int start) {
        if (!text.startsWith("\"", start)) {
            int comma = text.indexOf(',', start);
            return comma < 0 ? text.length() : comma;
        }
        int end = start + 1;
        while (text.charAt(end) != '"') {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        return end + 1;
    }
}
