package dev.outrigger.example.hosts.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Starts and closes the sidecar 20 times in a host that keeps running. Each time all routes must answer, and afterwards nothing of the
 * sidecar may be left: no thread, no descriptor, no class loader and no memory.
 */
public final class HostCheck {

    private static final int ROUNDS = 20;
    private static final int WARM_ROUNDS = 2;
    private static final long HEAP_TOLERANCE_BYTES = 1024 * 1024;

    private HostCheck() {}

    /**
     * Runs the check.
     *
     * @param program a class with the method {@code static OpsSidecarBuilder sidecar(…)}, which takes the host
     * @param host the running host, or an array of its parts if the method takes several; no type is of the package {@code dev.outrigger}
     * @param metric the name of a metric that the host has
     */
    public static void run(Class<?> program, Object host, String metric) throws ReflectiveOperationException {
        // Loaded by the host's class loader: the JDK keeps who has first used its Flight Recorder, as Netty 4.2 does
        // when it is loaded.
        new SidecarRun(program.getName()).accept(host, address -> RouteCheck.check(address, metric));
        long descriptors = ProcessState.descriptors();
        List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
        long heap = Long.MAX_VALUE;
        for (int round = 1; round <= ROUNDS; round++) {
            loaders.add(runOnce(program, host, address -> RouteCheck.check(address, metric)));
            if (round == WARM_ROUNDS) {
                heap = ProcessState.heapAfterCollection();
            }
        }
        // The JDK (java.lang.runtime.ObjectMethods) keeps the type of the last record that was compared, and so the
        // last class loader.
        runOnce(program, host, address -> RouteCheck.check(address, metric));
        long allowed = heap + HEAP_TOLERANCE_BYTES;
        await().untilAsserted(() -> {
            assertThat(ProcessState.heapAfterCollection()).as("heap").isLessThanOrEqualTo(allowed);
            assertThat(loaders).as("class loaders").allMatch(loader -> loader.refersTo(null));
            assertThat(ProcessState.sidecarThreads()).as("threads").isEmpty();
            assertThat(ProcessState.descriptors()).as("descriptors").isLessThanOrEqualTo(descriptors);
        });
    }

    @SuppressWarnings("unchecked")
    private static WeakReference<ClassLoader> runOnce(Class<?> program, Object host, Consumer<URI> check)
            throws ReflectiveOperationException {
        ClassLoader loader = new SidecarLoader(program.getClassLoader());
        var constructor = loader.loadClass(SidecarRun.class.getName()).getDeclaredConstructor(String.class);
        constructor.setAccessible(true);
        ((BiConsumer<Object, Consumer<URI>>) constructor.newInstance(program.getName())).accept(host, check);
        return new WeakReference<>(loader);
    }
}
