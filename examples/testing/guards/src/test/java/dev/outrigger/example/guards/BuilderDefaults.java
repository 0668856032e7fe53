package dev.outrigger.example.guards;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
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
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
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
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Finds the defaults of builders, most of which have no getters. It calls a setter with a sample, and compares all fields before and after: the
 * default is the value that the call has replaced. So it needs neither the name nor the place of a field.
 */
final class BuilderDefaults {

    /** The defaults that say that a feature is not used. */
    static final List<Object> OBVIOUS = List.of("none", "system", "off");

    private static final Path UNUSED = Path.of("unused");

    /** These setters only call other setters. */
    private static final Set<String> WITHOUT_DEFAULT = Set.of("settings", "install", "installDiscovered");

    private static final List<Object> SAMPLES = samples();

    private BuilderDefaults() {}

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
                .filter(method -> method.getReturnType() == type && !Modifier.isStatic(method.getModifiers()));
    }

    static String nameOf(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    /** Returns the value that a setter replaces. The builder is changed if it is mutable. A setter without parameters switches something on. */
    static Object of(Object builder, String name) throws ReflectiveOperationException {
        if (WITHOUT_DEFAULT.contains(name)) {
            return "none";
        }
        List<Method> overloads = setters(builder.getClass())
                .filter(setter -> setter.getName().equals(name))
                .sorted(Comparator.comparingInt(Method::getParameterCount).thenComparing(Method::toString))
                .toList();
        for (Method setter : overloads) {
            for (List<Object> arguments : argumentsFor(setter)) {
                List<Object> replaced = replacedBy(setter, arguments, builder);
                if (!replaced.isEmpty()) {
                    return arguments.isEmpty() ? "off" : single(replaced);
                }
            }
        }
        throw new NoSuchMethodException(nameOf(builder.getClass()) + "." + name
                + " (expected: a setter that changes something with one of the samples in BuilderDefaults)");
    }

    /** Returns arguments for the setters. The first text is an address, so that no setter looks up a host name. */
    private static List<Object> samples() {
        try {
            return List.of(
                    true,
                    false,
                    7,
                    7.0,
                    Duration.ofMinutes(7),
                    Instant.EPOCH,
                    ZoneId.of("Europe/Berlin"),
                    UNUSED,
                    "127.0.0.1",
                    "a",
                    "/a",
                    "a:b=c",
                    "03:00",
                    "file:///unused",
                    "AES256",
                    "STANDARD_IA",
                    "TLSv1.3",
                    "TLS_AES_128_GCM_SHA256",
                    "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p",
                    new byte[32],
                    List.of(),
                    List.of("a"),
                    Map.of(),
                    URI.create("http://127.0.0.1:1"),
                    SSLContext.getInstance("TLS"),
                    (Predicate<String>) file -> true,
                    Listener.on("127.0.0.1", 0),
                    Tls.pem(UNUSED, UNUSED),
                    PeerCredentials.none().tls(SSLContext.getInstance("TLS")),
                    PeerAccess.of(PeerCredentials.none()),
                    CheckOptions.readiness(),
                    ReadinessGate.opened("a"),
                    ConnectivityProbe.of("a", HealthResult::healthy),
                    Operation.of("a"),
                    Route.get("/a").handledBy(request -> Response.empty(204)),
                    JmxRule.builder().build(),
                    TaskOptions.defaults(),
                    BackupPolicy.at("file:///unused").keepLast(1),
                    S3Settings.builder()
                            .endpoint(URI.create("http://127.0.0.1:1"))
                            .build());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns all combinations of the samples that fit the parameters. */
    private static List<List<Object>> argumentsFor(Method setter) {
        Stream<List<Object>> combinations = Stream.of(List.of());
        for (Class<?> type : MethodType.methodType(void.class, setter.getParameterTypes())
                .wrap()
                .parameterList()) {
            combinations = combinations.flatMap(first -> samplesOf(type)
                    .map(next -> Stream.<Object>concat(first.stream(), Stream.of(next))
                            .toList()));
        }
        return combinations.toList();
    }

    private static Stream<?> samplesOf(Class<?> type) {
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants());
        } else if (type == String[].class) {
            return samplesOf(String.class).map(text -> new String[] {(String) text});
        } else if (type.isInterface() && SAMPLES.stream().noneMatch(type::isInstance)) {
            return Stream.of(LibrarySources.stub(type));
        }
        return SAMPLES.stream().filter(type::isInstance);
    }

    /** Returns the old values of the fields that a call changes. There are none if the setter refuses the arguments. */
    private static List<Object> replacedBy(Method setter, List<Object> arguments, Object builder)
            throws IllegalAccessException {
        Map<String, Object> before = fields(builder, "");
        try {
            before.entrySet()
                    .removeAll(fields(setter.invoke(builder, arguments.toArray()), "")
                            .entrySet());
            return List.copyOf(before.values());
        } catch (InvocationTargetException refused) {
            return List.of();
        }
    }

    /** Picks the default if a setter changes several fields. The others hold a flag, a function, or a delay that is not used. */
    private static Object single(List<Object> replaced) {
        List<Object> values = replaced.stream()
                .filter(value -> !OBVIOUS.contains(value) && !isFunction(value) && !value.equals(Duration.ZERO))
                .distinct()
                .toList();
        return switch (values.size()) {
            case 0 -> OBVIOUS.stream().filter(replaced::contains).findFirst().orElse(replaced.get(0));
            case 1 -> values.get(0);
            default -> values;
        };
    }

    private static boolean isFunction(Object value) {
        return value.getClass().isSynthetic();
    }

    /** Returns the values in an object, and in the library's objects that it refers to, by their paths. */
    private static Map<String, Object> fields(Object owner, String path) throws IllegalAccessException {
        Map<String, Object> values = new LinkedHashMap<>();
        for (Field field : owner.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                field.setAccessible(true);
                Object value = field.get(owner);
                String place = path + "." + field.getName();
                values.putAll(hasParts(value) ? fields(value, place) : Map.of(place, comparable(value)));
            }
        }
        return values;
    }

    private static boolean hasParts(Object value) {
        return !isNone(value)
                && !(value instanceof Enum)
                && !isFunction(value)
                && value.getClass().getName().startsWith("dev.outrigger.");
    }

    /** Converts a value of the code to what {@link LibraryValues#parsed} returns for its text. */
    private static Object comparable(Object value) {
        if (isNone(value)) {
            return "none";
        } else if (value instanceof Boolean on) {
            return on ? "on" : "off";
        } else if (value instanceof Number number) {
            return number.longValue();
        } else if (value instanceof InetSocketAddress address) {
            return address.getAddress().getHostAddress() + ":" + address.getPort();
        } else if (value.equals(InstantSource.system()) || value.equals(Clock.systemUTC())) {
            return "system";
        }
        return value instanceof Duration || isFunction(value) ? value : value.toString();
    }

    @SuppressWarnings("unchecked") // The predicates of the builders take names of files.
    private static boolean isNone(Object value) {
        return value == null
                || Stream.of(Optional.empty(), OptionalInt.empty(), "", Map.of())
                        .anyMatch(empty -> empty.equals(value))
                || Stream.of(Throttle.NONE, PeerCredentials.none(), Operation.UNDESCRIBED)
                        .anyMatch(none -> none.equals(value))
                || (value instanceof Collection<?> elements && elements.isEmpty())
                || (value instanceof Predicate<?> files && !((Predicate<String>) files).test("file"));
    }
}
