package dev.outrigger.example.kv;

import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of a command line, {@code --name value} or {@code --name=value}. Each method returns an option and removes it. Used by one
 * thread.
 *
 * <p>Every method throws a {@link UsageException} that names the option if its value is invalid.
 */
public final class CommandLine {

    private static final Pattern OPTION_NAME = Pattern.compile("--[a-z0-9-]{1,40}(?![^= ])");
    private static final Pattern PRIVATE_KEY = Pattern.compile("(?i)AGE-SECRET-KEY-(PQ-)?1|PRIVATE KEY-----");

    private final Map<String, List<String>> values = new LinkedHashMap<>();

    private CommandLine() {}

    /** Reads a command line. */
    public static CommandLine parse(String... arguments) throws UsageException {
        refusePrivateKeys(arguments);
        CommandLine line = new CommandLine();
        for (int i = 0; i < arguments.length; i++) {
            String argument = arguments[i];
            if (!argument.startsWith("--")) {
                throw new UsageException("'" + argument + "': not an option (--help lists them)");
            }
            int equals = argument.indexOf('=');
            if (equals > 0) {
                line.put(argument.substring(0, equals), argument.substring(equals + 1));
            } else if (i + 1 < arguments.length && !arguments[i + 1].startsWith("--")) {
                i++;
                line.put(argument, arguments[i]);
            } else {
                line.put(argument, ""); // a flag; for another option the missing value is reported later
            }
        }
        return line;
    }

    /** Comes first, since other errors and the log repeat arguments. */
    private static void refusePrivateKeys(String... arguments) throws UsageException {
        String option = "an argument";
        for (String argument : arguments) {
            Matcher name = OPTION_NAME.matcher(argument);
            option = name.lookingAt() ? name.group() : option;
            if (PRIVATE_KEY.matcher(argument).find()) {
                throw new UsageException(
                        option + ": a private key (expected: its public key age1... for --backup-recipient,"
                                + " which age-keygen -y prints, or the name of its file for --backup-identity-file)");
            }
        }
    }

    /** Returns an option that may be given once. */
    public Optional<String> string(String name) throws UsageException {
        List<String> all = strings(name);
        if (all.size() > 1) {
            throw new UsageException(name + ": given twice");
        }
        return all.stream().findFirst();
    }

    /** Returns the values of an option that may be given several times. */
    public List<String> strings(String name) throws UsageException {
        List<String> all = values.remove(name);
        if (all == null) {
            return List.of();
        }
        if (all.stream().anyMatch(String::isBlank)) {
            throw new UsageException(name + ": the value is missing");
        }
        return all;
    }

    /** Returns whether an option without a value was given. */
    public boolean flag(String name) throws UsageException {
        List<String> all = values.remove(name);
        if (all == null) {
            return false;
        }
        if (all.size() > 1) {
            throw new UsageException(name + ": given twice");
        }
        if (!all.get(0).isEmpty()) {
            throw new UsageException(name + ": '" + all.get(0) + "' (expected: no value)");
        }
        return true;
    }

    /** Returns an option whose value is a path. */
    public Optional<Path> path(String name) throws UsageException {
        Optional<String> value = string(name);
        return value.isPresent() ? Optional.of(toPath(name, value.get())) : Optional.empty();
    }

    /**
     * Returns the value of an option as a path. Java replaces what the locale cannot decode in an argument or in the working
     * directory, and would then use another directory.
     */
    static Path toPath(String name, String value) throws UsageException {
        String whole = value.startsWith("/") ? value : System.getProperty("user.dir") + "/" + value;
        if (whole.indexOf('\uFFFD') >= 0) {
            throw new UsageException(name + ": '" + whole + "' (expected: a path in the locale of the process;"
                    + " start it with LC_ALL=C.UTF-8)");
        }
        try {
            return Path.of(value);
        } catch (InvalidPathException e) {
            throw new UsageException(name + ": '" + value + "' (expected: a path)");
        }
    }

    /** Returns an option whose value is a path, or its default. */
    public Path path(String name, Path defaultValue) throws UsageException {
        return toPath(name, string(name).orElse(defaultValue.toString()));
    }

    /** Returns an option whose value is an IP address or a host name that can be resolved. */
    public Optional<String> host(String name) throws UsageException {
        Optional<String> value = string(name);
        if (value.isPresent() && new InetSocketAddress(value.get(), 0).isUnresolved()) {
            throw new UsageException(name + ": '" + value.get() + "' (expected: an address of this machine)");
        }
        return value;
    }

    /**
     * Returns an option whose value is a number from 0 to {@code highest}.
     *
     * @param defaultValue the result if the option was not given
     */
    public int number(String name, int defaultValue, int highest) throws UsageException {
        return numberBetween(name, 0, highest).orElse(defaultValue);
    }

    /** Returns an option whose value is a number from {@code lowest} to {@code highest}. */
    public OptionalInt numberBetween(String name, int lowest, int highest) throws UsageException {
        Optional<String> value = string(name);
        if (value.isEmpty()) {
            return OptionalInt.empty();
        }
        try {
            int number = Integer.parseInt(value.get());
            if (number >= lowest && number <= highest) {
                return OptionalInt.of(number);
            }
        } catch (NumberFormatException e) {
            // reported below, like a number out of range
        }
        throw new UsageException(name + ": '" + value.get() + "' (expected: " + lowest + " to " + highest + ")");
    }

    /**
     * Returns an option whose value is a duration of whole units: a number of them, or a text such as {@code 30s}, {@code 2h} or {@code PT30S}.
     * Zero if the option was not given.
     */
    public Duration duration(String name, ChronoUnit unit, int highest) throws UsageException {
        String text = string(name).orElse("0").strip();
        try {
            Duration time = text.matches("\\+?\\d+")
                    ? Duration.of(Long.parseLong(text), unit)
                    : Duration.parse(text.replaceFirst("^\\d+[smhSH]$", "PT$0").replaceFirst("^\\d+[dD]$", "P$0"));
            if (!time.isNegative()
                    && time.equals(time.truncatedTo(unit))
                    && time.dividedBy(unit.getDuration()) <= highest) {
                return time;
            }
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            // reported below, like a duration out of range
        }
        throw new UsageException(name + ": '" + text + "' (expected: 0 to " + highest + " whole "
                + unit.name().toLowerCase(Locale.ROOT) + ", such as 30, 30m or PT30M)");
    }

    /** Splits a value at its commas, and ignores one at the end. Other empty items stay, so the list is never empty. */
    public static List<String> items(String value) {
        return List.of(value.strip().replaceFirst("\\s*,$", "").split("\\s*,\\s*", -1));
    }

    /** Throws an exception if an option is left that no method has returned: it is unknown. */
    public void rejectUnknownOptions() throws UsageException {
        if (!values.isEmpty()) {
            throw new UsageException(values.keySet().iterator().next() + ": unknown option (--help lists them)");
        }
    }

    private void put(String name, String value) {
        values.computeIfAbsent(name, n -> new ArrayList<>()).add(value);
    }
}
