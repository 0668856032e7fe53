package dev.outrigger.example.kv;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.task.TaskQueue;
import dev.outrigger.backup.internal.task.TaskStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Route;
import dev.outrigger.netty.Listener;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.Tls;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.secrets.KeystorePassword;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares {@code docs/reference/settings.md} and {@code limits.md} with the builders and constants. This class has no default or limit itself. */
@Tag("documents")
class SettingsReferenceTest {

    private static final Path SETTINGS = LibrarySources.ROOT.resolve("docs/reference/settings.md");
    private static final Path LIMITS = LibrarySources.ROOT.resolve("docs/reference/limits.md");
    private static final Path UNUSED = Path.of("unused");

    private static final Pattern FIGURE = Pattern.compile("(\\d[\\d,]*)(?: (ms|s|min|h|day|KiB|MiB))?");
    private static final Pattern LIMIT = Pattern.compile("(?:1/)?(" + FIGURE + ")<!--([\\w.*]+)-->");
    private static final Pattern RANGE = Pattern.compile("(\\d+) to (\\d[\\d,]*\\d|\\d)");

    private static final Map<String, Duration> TIME_UNITS = Map.of(
            "ms", Duration.ofMillis(1),
            "s", Duration.ofSeconds(1),
            "min", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "day", Duration.ofDays(1));

    /** The field that a setter changes, where the names differ. After {@code !} it is the opposite of a switch. */
    private static final Map<String, String> FIELDS = Map.ofEntries(
            entry("OpsSidecarBuilder.listen", "address"),
            entry("OpsSidecarBuilder.listener", "listeners"),
            entry("BackupPolicy.incremental", "seriesLength"),
            entry("OpsSidecarBuilder.auth", "authenticator"),
            entry("OpsSidecarBuilder.anonymous", "anonymousPaths"),
            entry("OpsSidecarBuilder.allow", "allowed"),
            entry("OpsSidecarBuilder.check", "config.health.checks.entries"),
            entry("OpsSidecarBuilder.gate", "config.health.gates.entries"),
            entry("OpsSidecarBuilder.connectivity", "probes"),
            entry("OpsSidecarBuilder.shards", "provider"),
            entry("OpsSidecarBuilder.onVerdict", "verdictListeners"),
            entry("OpsSidecarBuilder.prefixedMetrics", "metricsFactories"),
            entry("OpsSidecarBuilder.metricsFeature", "metricsFeatures"),
            entry("OpsSidecarBuilder.route", "routes"),
            entry("OpsSidecarBuilder.routes", "routeFactories"),
            entry("OpsSidecarBuilder.enable", "enabledRoutes"),
            entry("OpsSidecarBuilder.statusLine", "config.statusLines.lines.entries"),
            entry("OpsSidecarBuilder.withoutStatusPage", "!statusPageEnabled"),
            entry("OpsSidecarBuilder.withoutClientStats", "!clientStatsEnabled"),
            entry("OpsSidecarBuilder.whenStarted", "startHooks"),
            entry("OpsSidecarBuilder.whenDrained", "shutdownHooks"),
            entry("OpsSidecarBuilder.runFile", "runFileDirectory"),
            entry("OpsSidecarBuilder.checkExecutor", "executor"),
            entry("OpsSidecarBuilder.clocks", "wallClock"),
            entry("Listener.allow", "allowed"),
            entry("Tls.trustClients", "trust"),
            entry("Tls.requireClientCertificate", "certificateRequired"),
            entry("Route.Builder.describedBy", "operation"),
            entry("CheckOptions.nonCritical", "!critical"),
            entry("CheckOptions.interruptAtTimeout", "interrupts"),
            entry("ConnectivityProbe.asRequired", "required"),
            entry("KeystoreBuilder.environment", "registered"),
            entry("KeystoreBuilder.clocks", "wallClock"),
            entry("BackupsBuilder.root", "roots"),
            entry("BackupsBuilder.policy", "policies.policies"),
            entry("BackupsBuilder.signingKey", "keySources.signingKey"),
            entry("BackupsBuilder.signingKeyFile", "keySources.signingKey"),
            entry("BackupsBuilder.acceptSigningKey", "keySources.alsoAccepted"),
            entry("BackupsBuilder.acceptSigningKeyFile", "keySources.alsoAccepted"),
            entry("BackupsBuilder.allowClear", "keySources.clearAllowed"),
            entry("BackupsBuilder.acceptUnsigned", "keySources.unsignedAccepted"),
            entry("BackupsBuilder.encryptTo", "keySources.recipients"),
            entry("BackupsBuilder.recipientsFile", "keySources.recipients"),
            entry("BackupsBuilder.decryptWith", "keySources.identities"),
            entry("BackupsBuilder.identityFile", "keySources.identities"),
            entry("BackupsBuilder.compressionLevel", "compression.level"),
            entry("BackupsBuilder.maxWait", "taskOptions.maxWait"),
            entry("BackupsBuilder.s3", "s3.endpoint"),
            entry("BackupsBuilder.allowUnconditionalStore", "unconditionalAllowed"),
            entry("BackupsBuilder.cluster", "placement"),
            entry("BackupsBuilder.task", "hostTasks"),
            entry("BackupPolicy.backupEvery", "backupInterval"),
            entry("BackupPolicy.backupAt", "times.backups"),
            entry("BackupPolicy.verifyAt", "times.verifications"),
            entry("BackupPolicy.proveAt", "times.rehearsals"),
            entry("BackupPolicy.timeZone", "times.zone"),
            entry("BackupPolicy.latestDelay", "times.latestDelay"),
            entry("BackupPolicy.keepDaily", "keepPeriods.daily"),
            entry("BackupPolicy.keepWeekly", "keepPeriods.weekly"),
            entry("BackupPolicy.keepMonthly", "keepPeriods.monthly"),
            entry("BackupPolicy.keepYearly", "keepPeriods.yearly"),
            entry("TaskOptions.withCleanupOnCancel", "cleanupOnCancel"),
            entry("S3Settings.Builder.allowUnconditionalStore", "unconditionalAllowed"));

    /** These call other setters, and have no field. */
    private static final List<String> WITHOUT_FIELD = List.of("settings", "install", "installDiscovered");

    /** Returns a new instance of each type with settings, as a host gets it. */
    private static Map<String, Object> fresh() {
        Map<String, Object> byName = new LinkedHashMap<>();
        Stream.of(
                        OpsSidecar.builder("n"),
                        Listener.on("127.0.0.1", 0),
                        Tls.pem(UNUSED, UNUSED),
                        PeerCredentials.none(),
                        Route.get("/a"),
                        CheckOptions.readiness(),
                        ConnectivityProbe.of("a", HealthResult::healthy),
                        Keystore.builder(UNUSED, KeystorePassword.fromFile(UNUSED)),
                        Backups.builder(
                                "n",
                                "p",
                                "1",
                                LibrarySources.stub(BackupSource.class),
                                LibrarySources.stub(RestoreTarget.class),
                                UNUSED),
                        BackupPolicy.at("file:///unused"),
                        DirectoryTables.builder(UNUSED, table -> {}, table -> {}),
                        PeerAccess.of(PeerCredentials.none()),
                        TaskOptions.defaults(),
                        TaskRequest.of("a", ""),
                        S3Settings.builder())
                .forEach(instance -> byName.put(nameOf(instance.getClass()), instance));
        return byName;
    }

    static Collection<String> types() {
        return fresh().keySet();
    }

    @Test
    void eachPublicBuilderHasASection() throws IOException {
        List<String> builders = LibrarySources.exportedTypes().stream()
                .flatMap(type -> Stream.concat(Stream.of(type), Arrays.stream(type.getClasses())))
                .filter(type -> type.getSimpleName().matches(".*(Builder|Options)"))
                .map(SettingsReferenceTest::nameOf)
                .toList();
        List<String> sections = Files.readAllLines(SETTINGS).stream()
                .filter(line -> line.startsWith("### `"))
                .map(line -> unquoted(line.substring("### ".length())))
                .toList();
        assertThat(builders).isNotEmpty();
        assertThat(sections).containsAll(builders).containsExactlyInAnyOrderElementsOf(types());
    }

    @ParameterizedTest
    @MethodSource("types")
    void eachSetterHasARowAndEachRowASetter(String type) throws IOException {
        assertThat(rowsOf(type))
                .map(row -> unquoted(row.get(0)))
                .containsExactlyInAnyOrderElementsOf(setters(fresh().get(type).getClass())
                        .map(Method::getName)
                        .collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @MethodSource("types")
    void eachPrintedDefaultIsThatOfANewInstance(String type) throws Exception {
        Object instance = fresh().get(type);
        for (List<String> row : rowsOf(type)) {
            String setter = unquoted(row.get(0));
            Object printed = parsed(row.get(1).replaceFirst(" \\(.*\\)$", "").replaceFirst("^unset$", "none"));
            if (setter.equals("parallelShards")) {
                assertThat(constant("BackupsBuilder.MAX_DEFAULT_PARALLEL_SHARDS", false))
                        .isEqualTo(printed);
                printed = Math.min((Long) printed, Runtime.getRuntime().availableProcessors());
            }
            assertThat(printed)
                    .as("the default of %s.%s in settings.md", type, setter)
                    .isEqualTo(defaultOf(instance, setter));
        }
    }

    @ParameterizedTest
    @MethodSource("types")
    void eachPrintedRangeIsWhatTheSetterAccepts(String type) throws Exception {
        Object instance = fresh().get(type);
        for (List<String> row : rowsOf(type)) {
            Matcher range = RANGE.matcher(row.get(2));
            if (range.find()) {
                Method setter = instance.getClass().getMethod(unquoted(row.get(0)), int.class);
                int min = Integer.parseInt(range.group(1));
                int max = Integer.parseInt(range.group(2).replace(",", ""));
                setter.invoke(instance, min);
                setter.invoke(instance, max);
                for (int outside : List.of(min - 1, max + 1)) {
                    assertThatThrownBy(() -> setter.invoke(instance, outside), "%s with %d", setter, outside)
                            .hasCauseInstanceOf(IllegalArgumentException.class);
                }
            }
        }
    }

    @Test
    void theOperatorSettingsAreThoseThatTheLibraryKnows() throws IOException {
        List<List<String>> rows = rows(SETTINGS.resolveSibling("operator-settings.md"), "# Operator settings");
        assertThat(rows).map(row -> named(row.get(0), Settings::of)).containsExactlyInAnyOrder(Setting.values());
        assertThat(rows)
                .allSatisfy(row -> assertThat(named(row.get(1), Settings::fromEnvironment))
                        .isEqualTo(named(row.get(0), Settings::of)));
    }

    @Test
    void eachLimitIsItsConstant() throws Exception {
        List<List<String>> rows = rows(LIMITS, "# Limits");
        assertThat(rows).isNotEmpty();
        for (List<String> row : rows) {
            List<MatchResult> limits = LIMIT.matcher(row.get(1)).results().toList();
            assertThat(limits).as("constants in %s", row).isNotEmpty();
            assertThat(LIMIT.matcher(row.get(1)).replaceAll(""))
                    .as("figures without a constant in %s", row)
                    .doesNotContainPattern("\\d");
            for (MatchResult limit : limits) {
                Object printed = parsed(limit.group(1));
                assertThat(printed)
                        .as("%s in limits.md", limit.group(4))
                        .isEqualTo(constant(limit.group(4), printed instanceof Duration));
            }
        }
    }

    @Test
    void theLowestVersionsAreThoseThatAreTested() throws IOException {
        String script = Files.readString(LibrarySources.ROOT.resolve(".ci/run"));
        Map<String, String> tested = Pattern.compile("-D([\\w.-]+)=(\\S+)")
                .matcher(script.replaceFirst("(?s).*?\nlowest_versions=\\(([^)]*)\\).*", "$1"))
                .results()
                .filter(version -> !version.group(1).equals("logback.version")) // Only tests use it.
                .collect(Collectors.toMap(version -> version.group(1), version -> version.group(2)));
        Map<String, String> printed = rows(SETTINGS, "## Lowest versions").stream()
                .map(row -> row.get(1).split("<!--|-->", -1))
                .collect(Collectors.toMap(cell -> cell[1], cell -> cell[0]));
        assertThat(printed).isNotEmpty().isEqualTo(tested);
    }

    private static Setting named(String cell, Function<Map<String, String>, Settings> source) {
        Settings settings = source.apply(Map.of(unquoted(cell), "1"));
        return Arrays.stream(Setting.values())
                .filter(setting -> settings.value(setting).isPresent())
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Method> setters(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getReturnType() == type && !Modifier.isStatic(method.getModifiers()))
                .filter(method -> !method.isAnnotationPresent(Deprecated.class));
    }

    private static String nameOf(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    private static Object defaultOf(Object instance, String setter) throws ReflectiveOperationException {
        if (WITHOUT_FIELD.contains(setter)) {
            return "none";
        }
        String path = FIELDS.getOrDefault(nameOf(instance.getClass()) + "." + setter, setter);
        Object value = read(instance, path.replace("!", ""));
        return comparable(path.startsWith("!") ? Boolean.valueOf(value.equals(false)) : value);
    }

    /** Converts a value of the code to what {@link #parsed} returns for its text. */
    private static Object comparable(Object value) {
        if (isNone(value)) {
            return "none";
        } else if (value instanceof Boolean on) {
            return on ? "on" : "off";
        } else if (value instanceof Number number) {
            return number.longValue();
        } else if (value instanceof InetSocketAddress address) {
            return address.getAddress().getHostAddress() + ":" + address.getPort();
        } else if (value.equals(InstantSource.system())) {
            return "system";
        }
        return value instanceof Duration ? value : value.toString();
    }

    @SuppressWarnings("unchecked") // The predicates of the builders take names of files.
    private static boolean isNone(Object value) {
        return Stream.of(Optional.empty(), OptionalInt.empty(), "", Map.of()).anyMatch(empty -> empty.equals(value))
                || Stream.of(Throttle.NONE, PeerCredentials.none(), Operation.UNDESCRIBED)
                        .anyMatch(none -> none.equals(value))
                || (value instanceof Collection<?> elements && elements.isEmpty())
                || (value instanceof Predicate<?> files && !((Predicate<String>) files).test("file"));
    }

    /** Returns a duration, a number, or else the text. */
    private static Object parsed(String printed) {
        Matcher figure = FIGURE.matcher(printed);
        if (!figure.matches()) {
            return unquoted(printed);
        }
        long number = Long.parseLong(figure.group(1).replace(",", ""));
        return switch (String.valueOf(figure.group(2))) {
            case "null" -> number;
            case "KiB" -> number << 10;
            case "MiB" -> number << 20;
            default -> TIME_UNITS.get(figure.group(2)).multipliedBy(number);
        };
    }

    /** Evaluates {@code Class.field}, or a duration times a factor. A pattern stands for the longest name that it matches. */
    private static Object constant(String reference, boolean isTime) throws Exception {
        String[] factors = reference.split("\\*", 2);
        if (factors.length > 1) {
            Object factor = factors[1].matches("\\d+") ? parsed(factors[1]) : constant(factors[1], false);
            return ((Duration) constant(factors[0], true)).multipliedBy((Long) factor);
        }
        String[] parts = reference.split("\\.", 2);
        Object value = read(owner(parts[0], parts[1].replaceFirst("\\..*", "")), parts[1]);
        if (value instanceof Pattern || value instanceof String) {
            Pattern name = Pattern.compile(value.toString());
            return Stream.iterate("a", text -> text + "a")
                    .limit(1_000)
                    .takeWhile(name.asMatchPredicate())
                    .count();
        } else if (isTime && value instanceof Number number) {
            return reference.endsWith("SECONDS")
                    ? Duration.ofSeconds(number.longValue())
                    : Duration.ofNanos(number.longValue());
        }
        return comparable(value);
    }

    /** Returns a new builder with this name, or else the class with this name or the one nested in it that has the field. */
    private static Object owner(String name, String field) {
        if (name.equals("TaskQueueBuilder")) {
            return TaskQueue.builder(LibrarySources.stub(TaskStore.class));
        } else if (Character.isLowerCase(field.charAt(0))) {
            return fresh().get(name);
        }
        return LibrarySources.typesNamed(name).stream()
                .flatMap(type -> Stream.concat(Stream.of(type), Arrays.stream(type.getDeclaredClasses())))
                .filter(type -> field(type, field).isPresent())
                .findFirst()
                .orElseThrow(() -> new AssertionError("no constant " + name + "." + field));
    }

    /** Follows a path of fields from an object, or from a class to its constant. The builder of a sidecar keeps its fields in three objects. */
    private static Object read(Object start, String path) throws ReflectiveOperationException {
        if (start.getClass().getSimpleName().equals("OpsSidecarBuilder") && !path.startsWith("config")) {
            for (String holder : List.of("config", "config.access", "config.health")) {
                if (field(read(start, holder).getClass(), path).isPresent()) {
                    return read(start, holder + "." + path);
                }
            }
        }
        Object value = start;
        for (String name : path.split("\\.", -1)) {
            Field field = field(value instanceof Class<?> type ? type : value.getClass(), name)
                    .orElseThrow(() -> new NoSuchFieldException(path + " (expected: a field, or an entry in FIELDS)"));
            field.setAccessible(true);
            value = field.get(value);
        }
        return value == null ? Optional.empty() : value;
    }

    private static Optional<Field> field(Class<?> type, String name) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> field.getName().equals(name))
                .findFirst();
    }

    private static List<List<String>> rowsOf(String type) throws IOException {
        return rows(SETTINGS, "### `" + type + "`");
    }

    /** Returns the cells of all tables below a heading, without their header rows. */
    private static List<List<String>> rows(Path page, String heading) throws IOException {
        List<String> lines = Files.readAllLines(page);
        assertThat(lines).contains(heading);
        String sameOrHigher = "#{1," + heading.indexOf(' ') + "} .*";
        List<List<String>> rows = new ArrayList<>();
        for (String line : lines.subList(lines.indexOf(heading) + 1, lines.size())) {
            if (line.matches(sameOrHigher)) {
                break;
            } else if (line.startsWith("|---")) {
                rows.remove(rows.size() - 1);
            } else if (line.startsWith("| ")) {
                rows.add(List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)));
            }
        }
        return rows;
    }

    private static String unquoted(String cell) {
        return cell.replace("`", "");
    }
}
