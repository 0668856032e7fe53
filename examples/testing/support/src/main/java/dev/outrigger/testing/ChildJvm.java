package dev.outrigger.testing;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the command of a JVM that a test starts. Not thread-safe.
 *
 * <p>Most of these JVMs end before the optimizing JIT compiler pays off. So if the JVM of the test runs without that compiler, the child does
 * too. The child does not inherit the garbage collector, because tests of small heaps must pass with the one that hosts have.
 */
public final class ChildJvm {

    private static final List<String> INHERITED_OPTIONS =
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(option -> option.startsWith("-XX:TieredStopAtLevel="))
                    .toList();

    private final Class<?> main;
    private final List<String> arguments;
    private final List<String> options = new ArrayList<>();
    private String classPath = System.getProperty("java.class.path");

    private ChildJvm(Class<?> main, List<String> arguments) {
        this.main = main;
        this.arguments = arguments;
    }

    /** Describes a JVM that calls the main method of a class with the text of each argument. It has the class path of the test. */
    public static ChildJvm of(Class<?> main, Object... arguments) {
        return new ChildJvm(main, Stream.of(arguments).map(Object::toString).toList());
    }

    /** Returns a modifiable command with any arguments of {@code java}, such as {@code -jar}. It has no class path. */
    public static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Jdk.program("java"));
        command.addAll(INHERITED_OPTIONS);
        command.addAll(List.of(arguments));
        return command;
    }

    /** Adds options of the JVM. They override inherited and earlier ones. */
    public ChildJvm options(String... more) {
        return options(List.of(more));
    }

    /** Adds options of the JVM. They override inherited and earlier ones. */
    public ChildJvm options(List<String> more) {
        options.addAll(more);
        return this;
    }

    /** Turns the optimizing compiler on, for a program that computes a lot or reports its speed. */
    public ChildJvm optimizing() {
        return options("-XX:TieredStopAtLevel=4");
    }

    /** Replaces the class path. */
    public ChildJvm classPath(String entries) {
        classPath = entries;
        return this;
    }

    /** Returns the command, to which the caller may add arguments. */
    public List<String> command() {
        List<String> command = java("-cp", classPath);
        command.addAll(options);
        command.add(main.getName());
        command.addAll(arguments);
        return command;
    }

    public ProcessBuilder processBuilder() {
        return new ProcessBuilder(command());
    }
}
