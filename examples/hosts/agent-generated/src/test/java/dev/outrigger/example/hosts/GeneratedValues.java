package dev.outrigger.example.hosts;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.CompositeType;
import javax.management.openmbean.OpenDataException;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;
import javax.management.openmbean.TabularData;
import javax.management.openmbean.TabularDataSupport;
import javax.management.openmbean.TabularType;

/** Makes a value of an attribute. One seed gives its type, and another its content. */
final class GeneratedValues {

    private static final int MAX_DEPTH = 3;
    private static final List<String> ITEMS =
            List.of("used", "max", "value", "Value", "key", "name", "type", "Count", "p99.9", "lastGCTime", "in use");
    private static final List<String> TEXTS = List.of(
            "RUNNING",
            "stopped",
            "",
            "42",
            "1.5",
            "0x10",
            " 7 ",
            "1d",
            "NaN",
            "true",
            "a b",
            "a: 5",
            "x=1, y=2",
            "<b>",
            "say \"hi\"",
            "C:\\dir",
            "$1",
            "two\nlines",
            "größe");
    private static final List<Double> DOUBLES =
            List.of(0.0, 1.0, 42.0, 0.5, 1e10, 1.5e-10, 123456.789, Double.NaN, Double.POSITIVE_INFINITY);
    private static final List<Long> LONGS = List.of(0L, 1L, 7L, 42L, 420L, 1234567890123L, Long.MAX_VALUE);
    private static final List<OpenType<?>> SIMPLE = List.of(
            SimpleType.LONG,
            SimpleType.LONG,
            SimpleType.LONG,
            SimpleType.INTEGER,
            SimpleType.DOUBLE,
            SimpleType.DOUBLE,
            SimpleType.FLOAT,
            SimpleType.SHORT,
            SimpleType.BYTE,
            SimpleType.BIGDECIMAL,
            SimpleType.BIGINTEGER,
            SimpleType.BOOLEAN,
            SimpleType.BOOLEAN,
            SimpleType.STRING,
            SimpleType.STRING,
            SimpleType.STRING,
            SimpleType.DATE,
            SimpleType.CHARACTER,
            SimpleType.OBJECTNAME);

    private final Choices shape;
    private final Choices content;
    private final boolean negatives;

    private enum State {
        PLAIN,
        WITH_BODY {}
    }

    GeneratedValues(long shapeSeed, long contentSeed, boolean negatives) {
        this.shape = new Choices(shapeSeed);
        this.content = new Choices(contentSeed);
        this.negatives = negatives;
    }

    /** Returns a value, or null. An exception is what the getter throws. */
    Object next() {
        try {
            return shape.oneIn(5) ? notOpen() : open(type(0));
        } catch (OpenDataException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a value as text, without the long descriptions of open types. */
    static String describe(Object value) {
        if (value instanceof CompositeData row) {
            return row.getCompositeType().keySet().stream()
                    .map(item -> item + "=" + describe(row.get(item)))
                    .collect(joining(", ", "{", "}"));
        }
        if (value instanceof TabularData table) {
            return table.values().stream()
                    .map(GeneratedValues::describe)
                    .collect(joining(", ", "by " + table.getTabularType().getIndexNames() + " [", "]"));
        }
        return value instanceof Optional<?> optional ? describe(optional.orElse(null)) : String.valueOf(value);
    }

    private Object notOpen() throws OpenDataException {
        return switch (shape.between(0, 12)) {
            case 0 -> new AtomicLong(whole());
            case 1, 2 -> Optional.ofNullable(open(type(0)));
            case 3 -> content.of(List.of(State.values()));
            case 4 -> content.of(List.of(TimeUnit.values()));
            case 5 -> new long[] {whole(), whole()};
            case 6 -> List.of(whole());
            case 7 -> Map.of("used", whole());
            case 8 -> new CompositeData[] {composite(compositeType(1))};
            case 9 -> Duration.ofMillis(whole());
            case 10 -> new Timestamp(content.between(0, 100_000));
            case 11 -> Optional.of(Date.from(Instant.ofEpochMilli(content.between(0, 100_000))));
            default -> content.oneIn(2) ? new IllegalStateException("not now") : (Object) whole();
        };
    }

    private OpenType<?> type(int depth) throws OpenDataException {
        if (depth >= MAX_DEPTH || !shape.oneIn(4)) {
            return shape.of(SIMPLE);
        }
        CompositeType row = compositeType(depth + 1);
        if (shape.oneIn(2)) {
            return row;
        }
        List<String> columns = List.copyOf(row.keySet());
        String[] index =
                shape.some(1, 2, () -> shape.of(columns)).stream().distinct().toArray(String[]::new);
        return new TabularType("Table", "A table", row, index);
    }

    private CompositeType compositeType(int depth) throws OpenDataException {
        String[] items =
                shape.some(2, 4, () -> shape.of(ITEMS)).stream().distinct().toArray(String[]::new);
        OpenType<?>[] types = new OpenType<?>[items.length];
        for (int i = 0; i < items.length; i++) {
            types[i] = type(depth);
        }
        String[] descriptions = Stream.of(items).map(item -> "The item " + item).toArray(String[]::new);
        return new CompositeType("Row", shape.of("A row", "used", "Sizes in \"bytes\""), items, descriptions, types);
    }

    private Object open(OpenType<?> type) throws OpenDataException {
        if (content.oneIn(25)) {
            return null;
        }
        if (type instanceof CompositeType composite) {
            return composite(composite);
        }
        return type instanceof TabularType tabular ? table(tabular) : simple(type);
    }

    private CompositeData composite(CompositeType type) throws OpenDataException {
        String[] items = type.keySet().toArray(String[]::new);
        Object[] values = new Object[items.length];
        for (int i = 0; i < items.length; i++) {
            values[i] = open(type.getType(items[i]));
        }
        return new CompositeDataSupport(type, items, values);
    }

    private TabularData table(TabularType type) throws OpenDataException {
        TabularData table = new TabularDataSupport(type);
        for (int rows = content.between(0, 3); rows > 0; rows--) {
            CompositeData row = composite(type.getRowType());
            Object[] index = table.calculateIndex(row);
            if (!table.containsKey(index) && Stream.of(index).allMatch(GeneratedValues::isSafeIndex)) {
                table.put(row);
            }
        }
        return table;
    }

    /**
     * Returns whether the exporter copes with a part of an index, as the agent does with all. For an item that is null, 0.20
     * loses the rest of the MBean. Open data inside it gives a key so long that some patterns take the exporter minutes.
     */
    private static boolean isSafeIndex(Object index) {
        return index instanceof CompositeData items
                ? items.values().stream()
                        .noneMatch(item -> item == null || item instanceof CompositeData || item instanceof TabularData)
                : !(index instanceof TabularData);
    }

    private Object simple(OpenType<?> type) {
        return switch (type.getClassName()) {
            case "java.lang.Long" -> whole();
            case "java.lang.Integer" -> (int) (whole() % 100_000);
            case "java.lang.Short" -> (short) (whole() % 1_000);
            case "java.lang.Byte" -> (byte) (whole() % 100);
            case "java.lang.Double" -> fraction();
            case "java.lang.Float" -> (float) fraction();
            case "java.math.BigDecimal" -> BigDecimal.valueOf(whole(), content.between(-2, 2));
            case "java.math.BigInteger" -> BigInteger.valueOf(whole()).pow(3);
            case "java.lang.Boolean" -> content.oneIn(2);
            case "java.lang.String" -> content.of(TEXTS);
            case "java.util.Date" -> Date.from(Instant.ofEpochMilli(content.of(List.of(0L, 1_500L, 1700000000123L))));
            case "java.lang.Character" -> '7';
            default -> ObjectName.WILDCARD;
        };
    }

    private long whole() {
        return content.of(LONGS) * sign();
    }

    private double fraction() {
        return content.of(DOUBLES) * sign();
    }

    private int sign() {
        return content.oneIn(4) && negatives ? -1 : 1;
    }
}
