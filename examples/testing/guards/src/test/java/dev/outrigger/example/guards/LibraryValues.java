package dev.outrigger.example.guards;

import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskStore;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the constants and defaults that the manual cites, in a form that can be compared with the text of a page. It refuses a private constant, so
 * that whoever renames a private member need not look beyond its file.
 */
final class LibraryValues {

    /** A number, and its unit if that is one of time or size. */
    static final Pattern FIGURE = Pattern.compile(
            "(\\d+(?:,\\d{3})*)(?:\\s+(ms|s|min|h|seconds?|minutes?|hours?|days?|KiB|MiB|GiB|bytes|characters))?");

    private static final Path AGENT = LibrarySources.ROOT.resolve("netty-http/agent/src/main/java/dev/outrigger/agent");
    private static final String NOT_PRIVATE = " (expected: a constant that is not private)";

    private LibraryValues() {}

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

    /** Evaluates {@code Class.CONSTANT}, {@code Builder.setter}, or a duration times a factor. A pattern stands for the longest name that it matches. */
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
        return value instanceof Number number ? number.longValue() : value;
    }

    /** A third part of a reference is a setter of the constant, or a key of a map of the agent. */
    private static Object valueOf(String reference) throws IOException, ReflectiveOperationException {
        String[] parts = reference.split("\\.(?!Builder\\.)", 3);
        Path agentSource = AGENT.resolve(parts[0] + ".java");
        if (Files.exists(agentSource)) {
            return literal(agentSource, parts[1] + (parts.length == 2 ? " = " : " =[^;]*\"" + parts[2] + "\", \""));
        } else if (Character.isLowerCase(parts[1].charAt(0))) {
            return BuilderDefaults.of(builder(parts[0]), parts[1]);
        }
        Object value = read(parts[0], parts[1]);
        return parts.length == 2 ? value : BuilderDefaults.of(value, parts[2]);
    }

    /** Finds the number in the declaration of a constant, because the agent is not on the class path. */
    private static long literal(Path source, String beforeNumber) throws IOException, NoSuchFieldException {
        Matcher literal = Pattern.compile("(?<!private )static final [^=]* " + beforeNumber + "([\\d_]+)[;\"]")
                .matcher(Files.readString(source));
        if (!literal.find()) {
            throw new NoSuchFieldException(source.getFileName() + NOT_PRIVATE);
        }
        return Long.parseLong(literal.group(1).replace("_", ""));
    }

    private static Object builder(String name) throws ClassNotFoundException {
        Map<String, Object> builders = BuilderDefaults.fresh();
        builders.put("TaskQueueBuilder", TaskQueue.builder(LibrarySources.stub(TaskStore.class)));
        return Optional.ofNullable(builders.get(name))
                .orElseThrow(() -> new ClassNotFoundException(name + " (expected: one of " + builders.keySet() + ")"));
    }

    /** Reads a constant of the class with this name, or of a class that is nested in it. */
    private static Object read(String owner, String name) throws ReflectiveOperationException {
        Field constant = LibrarySources.typesNamed(owner).stream()
                .flatMap(type -> Stream.concat(Stream.of(type), Arrays.stream(type.getDeclaredClasses())))
                .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
                .filter(field -> field.getName().equals(name) && !Modifier.isPrivate(field.getModifiers()))
                .findFirst()
                .orElseThrow(() -> new NoSuchFieldException(owner + "." + name + NOT_PRIVATE));
        constant.setAccessible(true); // It may be package-private.
        return constant.get(null);
    }
}
