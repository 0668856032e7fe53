package dev.outrigger.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.testing.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Initialises all classes for health while the heap is full. Then it lets a check fail and the monitor stall, and fails itself unless the
 * probes report both.
 */
final class NodeWithoutFurtherClasses {

    private NodeWithoutFurtherClasses() {}

    public static void main(String[] args) throws Exception {
        AtomicReference<HealthResult> engine = new AtomicReference<>(HealthResult.healthy());
        ProbeClient node =
                new ProbeClient(HealthMonitor.builder().check("engine", CheckOptions.readiness(), () -> engine.get()));
        node.monitor.runDueChecks();

        initialiseWithoutMemory(load(Path.of(args[0])));

        engine.set(HealthResult.unhealthy("broken"));
        node.monitor.advanceAndRun(Duration.ofMinutes(1));
        assertThat(node.routes.report().reasons()).containsExactly("check:engine");
        assertThat(node.get("/ready")).startsWith("503").contains("check:engine");
        assertThat(node.get("/ready?verbose")).startsWith("503").contains("broken");
        assertThat(node.get("/health")).startsWith("200").contains("broken");

        node.advance(Duration.ofSeconds(10));
        assertThat(node.get("/ready")).startsWith("503").contains("monitor_stalled");
    }

    /** Loads the classes, since a class that cannot be loaded for lack of memory is loaded later. */
    private static List<Class<?>> load(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.map(file -> Systems.withSlashes(directory.relativize(file)))
                    .filter(name -> name.contains("health") && name.endsWith(".class") && !name.endsWith("-info.class"))
                    .<Class<?>>map(name -> forName(name.replace(".class", "").replace('/', '.'), false))
                    .toList();
        }
    }

    private static void initialiseWithoutMemory(List<Class<?>> classes) {
        Object[] memory = useUpHeap();
        for (int i = 0; i < classes.size(); i++) {
            try {
                forName(classes.get(i).getName(), true);
            } catch (LinkageError | OutOfMemoryError e) {
                // From now on nobody can use this class.
            }
        }
        memory[0] = null;
    }

    private static Object[] useUpHeap() {
        Object[] last = {null};
        for (int size = 1024 * 1024; size > 0; ) {
            try {
                last = new Object[] {last, new byte[size]};
            } catch (OutOfMemoryError e) {
                size /= 2;
            }
        }
        return last;
    }

    private static Class<?> forName(String name, boolean initialise) {
        try {
            return Class.forName(name, initialise, NodeWithoutFurtherClasses.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
