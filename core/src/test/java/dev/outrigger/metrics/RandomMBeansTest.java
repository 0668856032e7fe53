package dev.outrigger.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.internal.metrics.FailedFamily;
import dev.outrigger.internal.metrics.MetricsCollector;
import dev.outrigger.internal.metrics.MetricsRenderer;
import dev.outrigger.internal.metrics.PrometheusTools;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.CompositeDataSupport;
import javax.management.openmbean.CompositeType;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;
import javax.management.openmbean.TabularData;
import javax.management.openmbean.TabularDataSupport;
import javax.management.openmbean.TabularType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Generates MBeans with odd names, types and values. No two numbers are equal, so the value of a series tells where it came from.
 * {@code -Dmbeans.seed=…} generates others.
 */
class RandomMBeansTest {

    private static final String PARSER = """
            import sys, io
            from prometheus_client%s.parser import text_fd_to_metric_families
            for family in text_fd_to_metric_families(io.TextIOWrapper(sys.stdin.buffer, encoding='utf-8', newline='\\n')):
                for s in family.samples:
                    print(int(s.value), s.name, *[k + '=' + v.encode().hex() for k, v in sorted(s.labels.items()) if v])
            """;

    private static final List<String> DOMAINS = List.of("a", "a.b", "a-b", "A", "1", "日本", "中国", "a\"\\ b");
    private static final List<String> NAMES = List.of(
            "b",
            "B",
            "b.c",
            "bC",
            "b-c",
            "c",
            "key",
            "key_2",
            "row_key",
            "index",
            "value",
            "le",
            "quantile",
            "total",
            "b_total",
            "created",
            "__name__",
            "_",
            "1",
            "größe",
            "日",
            "本",
            "a\\b");
    private static final List<String> TEXTS = List.of(
            "", "x", "null", "0", "a\"b", "\"x\"", "\"x\",", "\\", "a\nb", "a,b=c", "} #", "😀", "\uD800", "\uD801");

    private final Random random = new Random(Long.getLong("mbeans.seed", 1));
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    /** Where each number is. Its value is its position. */
    private final List<Place> numbers = new ArrayList<>();

    /** Where something throws. */
    private final List<Place> faults = new ArrayList<>();

    /** The name that a number must have, apart from case and punctuation, and the values of its labels. */
    private record Place(ObjectName bean, String attribute, String name, List<String> labels) {

        Place item(String key) {
            return new Place(bean, attribute, name + key, labels);
        }

        Place row(Object key) {
            return new Place(
                    bean,
                    attribute,
                    name,
                    Stream.concat(labels.stream(), Stream.of("" + key)).toList());
        }

        String letters() {
            return RandomMBeansTest.letters(name);
        }

        List<String> labelsInHex() {
            return labels.stream()
                    .filter(value -> !value.isEmpty())
                    .map(value -> HexFormat.of()
                            .formatHex(value.replaceAll("\\p{Cs}", "\uFFFD").getBytes(UTF_8)))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TEXT_0_0_4", "OPENMETRICS_1_0_0"})
    void eachNumberIsServedOnceOrCounted(ExpositionFormat format) throws Exception {
        for (int i = 0; i < 300; i++) {
            registerOne();
        }
        JmxSource source = JmxSource.of(server, "*:t=*,*");
        String first = render(source.collect(), format);
        List<MetricFamily> families = source.collect();
        String text = render(families, format);
        assertThat(text.lines().sorted())
                .as("the second scrape")
                .isEqualTo(first.lines().sorted().toList());
        List<String> losses = families.stream()
                .filter(FailedFamily.class::isInstance)
                .map(MetricFamily::name)
                .toList();
        assertThat(losses).doesNotHaveDuplicates();
        assertThat(text).contains("x_scrape_errors_total{source=\"jmx\"} " + losses.size() + "\n");

        Set<Integer> served = check(PrometheusTools.python(
                PARSER.formatted(format == ExpositionFormat.TEXT_0_0_4 ? "" : ".openmetrics"), text.getBytes(UTF_8)));
        assertThat(served).hasSizeBetween(numbers.size() * 3 / 4, numbers.size() - 1);
        checkLosses(served, losses);
    }

    /** Checks each parsed line against the place of its number, and returns the numbers. */
    private Set<Integer> check(String parsed) {
        assertThat(parsed).doesNotContain("Traceback");
        Set<Integer> served = new HashSet<>();
        Set<List<String>> series = new HashSet<>();
        parsed.lines().filter(line -> !line.contains(" x_scrape_errors")).forEach(line -> {
            List<String> words = List.of(line.split(" "));
            int number = Integer.parseInt(words.get(0));
            assertThat(served.add(number) && series.add(words.subList(1, words.size())))
                    .as("once: %s", line)
                    .isTrue();
            assertThat(letters(words.get(1))).isEqualTo(numbers.get(number).letters());
            assertThat(words.stream().skip(2).map(label -> label.split("=")[1]).sorted())
                    .as("labels of %s", numbers.get(number))
                    .isEqualTo(numbers.get(number).labelsInHex());
        });
        return served;
    }

    /** Each fault and each missing number is reported, nothing else is, and a number is only missing for the sake of a twin. */
    private void checkLosses(Set<Integer> served, List<String> losses) {
        Set<Object> twins = new HashSet<>();
        served.forEach(each ->
                twins.add(List.of(numbers.get(each).letters(), numbers.get(each).labelsInHex())));
        Set<String> explained = new HashSet<>();
        for (Place fault : faults) {
            assertThat(losses).containsAnyOf(fault.bean + " " + fault.attribute, fault.bean.toString());
            explained.add(fault.bean + " " + fault.attribute);
        }
        for (int number = 0; number < numbers.size(); number++) {
            Place place = numbers.get(number);
            if (!served.contains(number) && !losses.contains(place.bean.toString())) {
                String prefix = place.bean + " ";
                List<String> reports = losses.stream()
                        .filter(loss -> loss.startsWith(prefix)
                                && letters(loss.substring(prefix.length())).equals(place.letters()))
                        .toList();
                assertThat(reports).as("reports of %s", place).isNotEmpty();
                assertThat(twins.contains(List.of(place.letters(), place.labelsInHex())))
                        .as("twin of %s", place)
                        .isTrue();
                explained.addAll(reports);
            }
        }
        Set<ObjectName> beans = server.queryNames(null, null);
        beans.stream()
                .filter(bean -> beans.stream().anyMatch(other -> !other.equals(bean) && mayBeTwins(bean, other)))
                .forEach(bean -> explained.add(bean.toString()));
        assertThat(losses).isSubsetOf(explained);
    }

    private static boolean mayBeTwins(ObjectName one, ObjectName other) {
        return one.getDomain().length() == other.getDomain().length()
                && Objects.equals(one.getKeyProperty("t"), other.getKeyProperty("t"));
    }

    /** The digit 2 is left out too, since it tells equal names apart. */
    private static String letters(String name) {
        return name.replaceAll("[^A-Za-z013-9]", "").toLowerCase(Locale.ROOT);
    }

    private static String render(List<MetricFamily> families, ExpositionFormat format) {
        return MetricsRenderer.render(
                MetricsCollector.of("x", List.of(MetricsSource.of("jmx", families)))
                        .collect(),
                format);
    }

    private void registerOne() throws JMException {
        Map<String, String> keys = new HashMap<>(Map.of("t", "" + random.nextInt(20)));
        List<String> labels = new ArrayList<>(keys.values());
        for (String key : some(NAMES, 3)) {
            String value = pick(TEXTS);
            boolean quote = random.nextBoolean() || value.startsWith("\"") || !isValid(value);
            keys.put(key, quote ? ObjectName.quote(value) : value);
            labels.add(value);
        }
        ObjectName name = new ObjectName(pick(DOMAINS), new Hashtable<>(keys));
        if (!server.isRegistered(name)) {
            MapMBean bean = new MapMBean();
            for (String attribute : some(NAMES, 6)) {
                bean.values.put(attribute, attribute(new Place(name, attribute, name.getDomain() + attribute, labels)));
            }
            server.registerMBean(bean, name);
        }
    }

    private static boolean isValid(String unquoted) {
        try {
            return !new ObjectName("a", "k", unquoted).isPattern();
        } catch (MalformedObjectNameException e) {
            return false;
        }
    }

    private Object attribute(Place place) throws JMException {
        if (random.nextInt(20) > 0) {
            return value(place, random.nextInt(5));
        }
        faults.add(place);
        return (Supplier<Object>) () -> {
            throw new IllegalStateException();
        };
    }

    private Object value(Place place, int depth) throws JMException {
        return switch (random.nextInt(depth == 0 ? 5 : 12)) {
            case 0 -> number(place);
            case 1 -> pick(Arrays.asList(null, "text", Double.NaN, new byte[1], Thread.State.NEW, Optional.empty()));
            case 2 -> new AtomicLong(number(place));
            case 3 -> Optional.of(BigDecimal.valueOf(number(place)));
            case 4 -> new double[] {number(place.row(0)), Double.NaN, number(place.row(2))};
            case 5 -> {
                faults.add(place);
                yield new MapMBean.BrokenNumber();
            }
            case 6 -> Arrays.asList(value(place.row(0), depth - 1), value(place.row(1), depth - 1));
            case 7 -> new Object[] {value(place.row(0), depth - 1)};
            case 8, 9 -> map(place, depth);
            default -> open(place, openType(depth));
        };
    }

    private Map<String, Object> map(Place place, int depth) throws JMException {
        Map<String, Object> map = new LinkedHashMap<>();
        for (String key : keys()) {
            map.put(key, value(place.item("value").row(key), depth - 1));
        }
        return map;
    }

    private OpenType<?> openType(int depth) throws JMException {
        if (depth == 0) {
            return SimpleType.LONG;
        }
        String index = pick(NAMES);
        Map<String, OpenType<?>> items = new LinkedHashMap<>(Map.of(index, SimpleType.STRING));
        for (String item : some(NAMES, 3)) {
            items.putIfAbsent(item, openType(random.nextInt(depth)));
        }
        String[] names = items.keySet().toArray(new String[0]);
        CompositeType row =
                new CompositeType("c", "c", names, names, items.values().toArray(new OpenType<?>[0]));
        return random.nextBoolean() ? row : new TabularType("t", "t", row, new String[] {index});
    }

    private Object open(Place place, OpenType<?> type) throws JMException {
        if (type instanceof TabularType tabular) {
            TabularData table = new TabularDataSupport(tabular);
            for (String key : keys()) {
                table.put(composite(place.row(key), tabular.getRowType(), key));
            }
            return table;
        }
        return type instanceof CompositeType composite ? composite(place, composite, "text") : number(place);
    }

    private CompositeData composite(Place place, CompositeType type, String text) throws JMException {
        Map<String, Object> items = new HashMap<>();
        for (String key : type.keySet()) {
            items.put(
                    key, type.getType(key).equals(SimpleType.STRING) ? text : open(place.item(key), type.getType(key)));
        }
        return new CompositeDataSupport(type, items);
    }

    private long number(Place place) {
        numbers.add(place);
        return numbers.size() - 1;
    }

    private Set<String> keys() {
        Set<String> keys = some(TEXTS, 4);
        if (random.nextInt(4) == 0) {
            keys.add(null);
        }
        return keys;
    }

    private Set<String> some(List<String> all, int most) {
        return new HashSet<>(
                Stream.generate(() -> pick(all)).limit(random.nextInt(most + 1)).toList());
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
