package dev.outrigger.example.hosts.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Running;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A server or a tool of the product that a module tests. It runs on the JDK of the test, and from the product's own jars
 * unless its arguments name a class path.
 *
 * @param arguments the options of the JVM, the main class and its arguments
 */
public record Product(List<String> arguments) {

    public Product {
        arguments = List.copyOf(arguments);
    }

    public static Product of(String... arguments) {
        return new Product(List.of(arguments));
    }

    /** Returns the jars of the product, as the build has listed them. */
    public static List<String> jars() {
        try {
            List<String> jars =
                    List.of(Files.readString(Path.of("target/class-path.txt")).split(File.pathSeparator));
            assertThat(jars)
                    .map(jar -> Path.of(jar).getFileName().toString())
                    .allMatch(name -> name.endsWith(".jar") && !name.startsWith("outrigger"));
            return jars;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns this program with more options of the JVM, before those that it has. */
    public Product with(String... options) {
        return new Product(Stream.concat(Stream.of(options), arguments.stream()).toList());
    }

    /** Runs a tool with environment variables such as {@code NAME=value}, asserts that it succeeds, and returns its output. */
    public String run(String... environment) {
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(List.of(environment));
        command.addAll(command());
        Running.Outcome outcome = Running.toEnd(command, "");
        assertThat(outcome.code()).as(outcome.output()).isZero();
        return outcome.output();
    }

    List<String> command() {
        Product located = arguments.contains("-cp") ? this : with("-cp", String.join(File.pathSeparator, jars()));
        // Several of these JVMs share two cores, and end before the optimizing compiler pays off.
        return located.with(ChildJvm.java("-Xmx768m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                        .toArray(String[]::new))
                .arguments;
    }
}
