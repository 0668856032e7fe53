package dev.outrigger.example.kv;

import static java.util.Map.entry;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskStore;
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
import dev.outrigger.metrics.JmxRule;
import dev.outrigger.metrics.JmxRules;
import dev.outrigger.netty.Listener;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.Tls;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.secrets.KeystorePassword;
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
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the library's constants and its builders' defaults, in a form that can be compared with the text of a page. */
final class LibraryValues {

    /** A number, and its unit if that is one of time or size. */
    static final Pattern FIGURE = Pattern.compile(
            "(\\d+(?:,\\d{3})*)(?:\\s+(ms|s|min|h|seconds?|minutes?|hours?|days?|KiB|MiB|GiB|bytes|characters))?");

    private static final Path AGENT = LibrarySources.ROOT.resolve("netty-http/agent/src/main/java/dev/outrigger/agent");
    private static final Path UNUSED = Path.of("unused");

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
            entry("OpsSidecarBuilder.editRoutes", "routeEditors"),
            entry("Listener.allow", "allowed"),
            entry("Tls.protocols", "algorithms.protocols"),
            entry("Tls.cipherSuites", "algorithms.cipherSuites"),
            entry("Tls.trustClients", "trust"),
            entry("Tls.requireClientCertificate", "certificateRequired"),
            entry("Route.Builder.describedBy", "operation"),
            entry("JmxRule.Builder.label", "labels"),
            entry("JmxRules.Builder.rule", "rules"),
            entry("JmxRules.Builder.includeObjectNames", "included"),
            entry("JmxRules.Builder.excludeObjectNames", "excluded"),
            entry("JmxRules.Builder.includeObjectNameAttributes", "includedAttributes"),
            entry("JmxRules.Builder.excludeObjectNameAttributes", "excludedAttributes"),
            entry("JmxRules.Builder.autoExcludeObjectNameAttributes", "autoExclude"),
            entry("JmxRules.Builder.lowercaseOutputName", "lowercaseNames"),
            entry("JmxRules.Builder.lowercaseOutputLabelNames", "lowercaseLabelNames"),
            entry("JmxRules.Builder.inferCounterTypeFromName", "inferCounters"),
            entry("JmxRules.Builder.metricCustomizer", "customizers"),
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

    private LibraryValues() {}

    /** Returns a new instance of each type with settings, as a host gets it. */
    static Map<String, Object> fresh() {
        Map<String, Object> byName = new LinkedHashMap<>();
        Stream.of(
                        OpsSidecar.builder("n"),
                        Listener.on("127.0.0.1", 0),
                        Tls.pem(UNUSED, UNUSED),
                        PeerCredentials.none(),
                        Route.get("/a"),
                        JmxRule.builder(),
                        JmxRules.builder(),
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

    static Stream<Method> setters(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getReturnType() == type && !Modifier.isStatic(method.getModifiers()))
                .filter(method -> !method.isAnnotationPresent(Deprecated.class));
    }

    static String nameOf(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    static Object defaultOf(Object instance, String setter) throws ReflectiveOperationException {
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
    static Object parsed(String printed) {
        Matcher figure = FIGURE.matcher(printed);
        if (!figure.matches()) {
            return printed.replace("`", "");
        }
        long number = Long.parseLong(figure.group(1).replace(",", ""));
        return switch (String.valueOf(figure.group(2))) {
            case "ms" -> Duration.ofMillis(number);
            case "s", "second", "seconds" -> Duration.ofSeconds(number);
            case "min", "minute", "minutes" -> Duration.ofMinutes(number);
            case "h", "hour", "hours" -> Duration.ofHours(number);
            case "day", "days" -> Duration.ofDays(number);
            case "KiB" -> number << 10;
            case "MiB" -> number << 20;
            case "GiB" -> number << 30;
            default -> number;
        };
    }

    /** Evaluates {@code Class.field}, or a duration times a factor. A pattern stands for the longest name that it matches. */
    static Object constant(String reference, boolean isTime) throws IOException, ReflectiveOperationException {
        String[] factors = reference.split("\\*", 2);
        if (factors.length > 1) {
            Object factor = factors[1].matches("\\d+") ? parsed(factors[1]) : constant(factors[1], false);
            return ((Duration) constant(factors[0], true)).multipliedBy((Long) factor);
        }
        Object value = valueOf(reference);
        if (value instanceof Pattern || value instanceof String) {
            Pattern name = Pattern.compile(value.toString());
            return Stream.iterate("a", text -> text + "a")
                    .limit(1_000)
                    .takeWhile(name.asMatchPredicate())
                    .count();
        } else if (isTime && value instanceof Number number) {
            return switch (reference.substring(reference.lastIndexOf('_') + 1)) {
                case "SECONDS" -> Duration.ofSeconds(number.longValue());
                case "MILLIS" -> Duration.ofMillis(number.longValue());
                default -> Duration.ofNanos(number.longValue());
            };
        }
        return comparable(value);
    }

    private static Object valueOf(String reference) throws IOException, ReflectiveOperationException {
        String[] parts = reference.split("\\.(?!Builder\\.)", 2);
        Path agentSource = AGENT.resolve(parts[0] + ".java");
        if (Files.exists(agentSource)) {
            return literal(agentSource, parts[1].substring(parts[1].lastIndexOf('.') + 1));
        }
        return read(owner(parts[0], parts[1].replaceFirst("\\..*", "")), FIELDS.getOrDefault(reference, parts[1]));
    }

    /** Finds the number of a constant or of a map's key in a source file, because the agent is not on the class path. */
    private static long literal(Path source, String name) throws IOException, NoSuchFieldException {
        Matcher literal =
                Pattern.compile("\\b" + name + "(?: = |\", \")(\\d+)[;\"]").matcher(Files.readString(source));
        if (!literal.find()) {
            throw new NoSuchFieldException(name);
        }
        return Long.parseLong(literal.group(1));
    }

    /** Returns a new builder with this name, or else the class with this name or the one nested in it that has the field. */
    private static Object owner(String name, String field) throws NoSuchFieldException {
        if (Character.isLowerCase(field.charAt(0))) {
            Map<String, Object> builders = fresh();
            builders.put("TaskQueueBuilder", TaskQueue.builder(LibrarySources.stub(TaskStore.class)));
            return Optional.ofNullable(builders.get(name))
                    .orElseThrow(
                            () -> new NoSuchFieldException(name + " (expected: one of " + builders.keySet() + ")"));
        }
        return LibrarySources.typesNamed(name).stream()
                .flatMap(type -> Stream.concat(Stream.of(type), Arrays.stream(type.getDeclaredClasses())))
                .filter(type -> field(type, field).isPresent())
                .findFirst()
                .orElseThrow(() -> new NoSuchFieldException(name + "." + field));
    }

    /** Follows a path of fields from an object, or from a class to its constant. The builder of a sidecar keeps its fields in three objects. */
    private static Object read(Object start, String path) throws ReflectiveOperationException {
        if (start.getClass().getSimpleName().equals("OpsSidecarBuilder") && !path.startsWith("config")) {
            for (String holder : List.of("config", "config.access", "config.health", "config.limits")) {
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
}
