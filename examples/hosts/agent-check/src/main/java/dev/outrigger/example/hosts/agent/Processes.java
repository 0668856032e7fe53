package dev.outrigger.example.hosts.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.Running;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts the processes of a test, and kills them after it. If the test fails, prints the end of their output. Fails the test if a check of
 * the JVM has found a fault at any time.
 */
public final class Processes implements AfterEachCallback {

    private static final int PRINTED_CHARACTERS = 5_000;

    private final Supplier<Path> directory;
    private final List<Running> started = new ArrayList<>();

    /** Takes a supplier, because JUnit creates the temporary directory after the extensions. */
    public Processes(Supplier<Path> directory) {
        this.directory = directory;
    }

    /** Starts a product with the agent, and waits until the agent listens. More options may follow the preset, after a comma. */
    public AgentNode start(String preset, Product product) {
        int port = FreePorts.next();
        String option = "-javaagent:" + agentJar() + "=preset=" + preset + ",port=" + port + ",run-directory="
                + directory().resolve("run-" + port);
        Running process = start(product.with(option).command());
        await("the port of the agent").failFast(() -> !process.isAlive()).until(() -> FreePorts.accepts(port));
        return new AgentNode(process, port, option);
    }

    public Running start(List<String> command) {
        Running process = Running.start(directory(), "process-" + started.size(), command);
        started.add(process);
        return process;
    }

    static Path agentJar() {
        Path jar = ProjectFiles.file("netty-http/agent/target/outrigger-agent.jar");
        assertThat(jar).as("the agent, which 'mvn package' builds").exists();
        return jar;
    }

    Path directory() {
        return directory.get();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        started.forEach(Running::close);
        if (context.getExecutionException().isPresent()) {
            for (Running process : started) {
                String output = process.output();
                System.out.println("Output of process " + started.indexOf(process) + ":");
                System.out.println(output.substring(Math.max(0, output.length() - PRINTED_CHARACTERS)));
            }
        }
        assertThat(started.stream().flatMap(process -> process.output().lines()))
                .noneMatch(line -> line.matches(".*check:outrigger-(deadlock|heap|descriptors|disk) is degraded.*"));
    }
}
