package dev.outrigger.ops.health;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.internal.HealthMonitor;
import dev.outrigger.health.internal.ManualExecutor;
import dev.outrigger.health.internal.ManualMonitor;
import dev.outrigger.ops.ManualScheduler;
import dev.outrigger.testing.Systems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Initialises all classes for health while the heap is full, and then lets a check fail. Fails itself if that is not reported. */
final class NodeWithoutFurtherClasses {

    private NodeWithoutFurtherClasses() {}

    public static void main(String[] args) throws Exception {
        AtomicReference<HealthResult> engine = new AtomicReference<>(HealthResult.healthy());
        ManualMonitor monitor = new ManualMonitor(
                HealthMonitor.builder().check("engine", CheckOptions.readiness(), () -> engine.get()));
        monitor.runDueChecks();
        HealthRoutes routes = HealthRoutes.of(
                "node0",
                monitor.healthMonitor,
                new ManualExecutor(),
                new ManualScheduler(monitor.clock),
                monitor.clock);
        routes.warmUp();

        initialiseWithoutMemory(load(Path.of(args[0])));

        engine.set(HealthResult.unhealthy("broken"));
        monitor.advanceAndRun(Duration.ofMinutes(1));
        List<String> reasons = routes.report().reasons();
        if (!reasons.equals(List.of("check:engine"))) {
            throw new IllegalStateException("reasons: " + reasons + " (expected: check:engine)");
        }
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
