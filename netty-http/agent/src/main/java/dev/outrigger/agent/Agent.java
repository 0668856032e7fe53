package dev.outrigger.agent;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.netty.SidecarStartException;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Runs the sidecar until the process ends.
 *
 * <p>Under a security manager, the agent also runs without these permissions, but loses something:
 * <ul>
 *   <li>Without reading {@code /proc/sys/kernel/hostname}, the node may be named {@code localhost}, unless
 *       {@code node-id} is set.
 *   <li>Without reading {@code /proc/self/status}, all {@code process_*} series are missing.
 *   <li>Without {@code accessClassInPackage.com.sun.management.internal}, the {@code process_*} series of CPU time and
 *       file descriptors are missing.
 *   <li>Without {@code ManagementPermission "monitor"}, the series of thread states, deadlocks and native memory are
 *       missing, and so is the check for deadlocks.
 *   <li>Without reading, writing and deleting in {@code run-directory}, no evidence is stored.
 *   <li>Without {@code shutdownHooks}, the node stays ready while the JVM shuts down.
 *   <li>Without {@code getStackTrace}, a check or an MBean that hangs is reported without its stack.
 * </ul>
 */
final class Agent {

    static final Logger LOG = new StandardErrorLogger("outrigger.agent");

    private static final long LAST_LINE_MILLIS = 200;

    /** How long to wait for the previous process to free the port. A command-line tool that waited longer could take it from a restarting server. */
    private static final Duration PATIENCE_OF_EXPORTER = Duration.ofMinutes(1);

    private final Settings settings;
    private final boolean exporterArgument;
    private final Optional<RunDirectory> runDirectory;
    private final CompletableFuture<OpsSidecar> sidecar = new CompletableFuture<>();

    Agent(Settings settings, boolean exporterArgument) {
        this.settings = settings;
        this.exporterArgument = exporterArgument;
        this.runDirectory = AgentSettings.withRemedy(() -> RunDirectory.of(settings));
    }

    /** Checks the settings, and throws if one is wrong. The sidecar then starts beside the host, as soon as its port is free. */
    static void start(Arguments arguments) {
        if (ModuleLayer.boot().findModule("java.management").isEmpty()) {
            throw new IllegalStateException(
                    "The agent needs the module java.management, which this process lacks. Add it with"
                            + " --add-modules, or use a Java runtime that has it.");
        }
        if (arguments.areOfExporter() && arguments.value("port").isEmpty()) {
            String file = arguments.value("exporter-config").orElseThrow();
            // jmx_exporter uses a file without a port for openTelemetry. The check refuses that with a specific error.
            ConfiguredExporter.check(file, System.getenv(), line -> {});
            throw new IllegalArgumentException(
                    "The agent's option names a file, but no port. Write [host:]port:file, as in 9404:" + file + ".");
        }
        configureNetty();
        new Agent(AgentSettings.read(arguments, System.getenv()), arguments.areOfExporter()).start();
    }

    /** Sets up a part that the agent can do without. If a security manager refuses it, logs the loss and the missing permission. */
    static void ifPermitted(Runnable part, String loss) {
        try {
            part.run();
        } catch (SecurityException e) {
            LOG.warn(
                    "{}, because the security manager refuses the agent: {}. Grant that permission to the agent's jar.",
                    loss,
                    e.getMessage());
        }
    }

    /** Sets the system properties of Netty. The build relocates their names with the shaded Netty, so they do not affect the host's Netty. */
    private static void configureNetty() {
        // Throws if a security manager forbids reflection. Netty would fail later, with an error that hides this cause.
        AccessibleObject.setAccessible(new AccessibleObject[0], true);
        // From version 24 on, the JVM warns of native code and of sun.misc.Unsafe.
        System.setProperty("io.netty.transport.noNative", "true");
        if (Runtime.version().feature() >= 24) {
            System.setProperty("io.netty.noUnsafe", "true");
        }
        System.setProperty("io.netty.jfr.enabled", "false");
        // Only channel ids use this MAC address. Netty would search for a real one, and warn if it finds none.
        System.setProperty("io.netty.machineId", "02:00:00:00:00:01");
    }

    private void start() {
        Optional<ConfiguredExporter> exporter =
                AgentSettings.withRemedy(() -> ConfiguredSidecar.exporter(settings, System.getenv()));
        OpsSidecarBuilder builder = AgentSettings.withRemedy(() -> ConfiguredSidecar.builder(settings, exporter));
        InetSocketAddress address = ConfiguredSidecar.address(settings);
        Optional<String> bindError = bindError(address);
        if (bindError.isPresent()) {
            requirePortInUse(address, bindError.get());
        }
        // Only a start detects a bad certificate. Without TLS, all settings are checked, so the host need not wait.
        if (settings.value(Setting.CERTIFICATE_FILE).isPresent()
                || (exporter.isPresent() && exporter.get().hasTls())) {
            startUnlessPortInUse(builder);
        }
        daemon("outrigger-agent-start", () -> startWhenFree(builder, address, System::nanoTime))
                .start();
        // The hook only drains. The host's hooks run at the same time, and the node must stay live until they end.
        Thread hook = daemon("outrigger-agent-drain", () -> sidecar.thenAccept(Agent::drain));
        ifPermitted(() -> Runtime.getRuntime().addShutdownHook(hook), "The node will stay ready while it shuts down");
        if (settings.value(Setting.DRAIN_SECONDS).isPresent()) {
            LOG.warn("drain-seconds has no effect, since the agent never delays the end of the process. Remove it.");
        }
    }

    /** Throws unless the bind has failed because the port is in use. Waiting does not help with any other error. */
    private static void requirePortInUse(InetSocketAddress address, String error) {
        Optional<String> inUse = errorOfPortInUse(address.getAddress());
        if (!inUse.equals(Optional.of(error))) {
            throw new IllegalArgumentException("Cannot listen on port " + address.getPort() + " of "
                    + address.getHostString() + ": " + error + ". "
                    + (inUse.isEmpty() // No other port of this address can be opened either.
                            ? "Set address to an address of this machine."
                            : "Set a port that this user may open, such as 9180."));
        }
    }

    private static void drain(OpsSidecar running) {
        running.drain();
        // The JVM waits for this hook, so the hook must not write to a standard error that may be blocked.
        Thread writer =
                daemon("outrigger-agent-end", () -> LOG.info("The process ends, and the sidecar closes with it"));
        writer.start();
        try {
            writer.join(LAST_LINE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Binds a free port twice to learn this system's message for a port in use. Only that message, which is localised, distinguishes a port
     * in use from a forbidden port or an address of another machine.
     */
    private static Optional<String> errorOfPortInUse(InetAddress address) {
        try (ServerSocket taken = new ServerSocket(0, 1, address)) {
            return bindError(taken.getLocalSocketAddress());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> bindError(SocketAddress address) {
        try (ServerSocketChannel channel = ServerSocketChannel.open()) {
            channel.bind(address);
            return Optional.empty();
        } catch (IOException | UnsupportedAddressTypeException e) {
            return Optional.of(e instanceof IOException ? String.valueOf(e.getMessage()) : "this JVM has no IPv6");
        }
    }

    private void startUnlessPortInUse(OpsSidecarBuilder builder) {
        runDirectory.ifPresent(directory -> ifPermitted(() -> directory.prepare(builder), "No evidence is stored"));
        try {
            OpsSidecar started = builder.start();
            try {
                runDirectory.ifPresent(directory -> ifPermitted(directory::started, "Each end will count as a kill"));
            } finally {
                sidecar.complete(started);
            }
        } catch (SidecarStartException e) {
            if (!(e.getCause() instanceof BindException)) {
                throw e;
            }
        }
    }

    /** Returns when the sidecar runs, or when the agent has given up. */
    void startWhenFree(OpsSidecarBuilder builder, InetSocketAddress address, LongSupplier nanos) {
        long start = nanos.getAsLong();
        String logged = "";
        while (!sidecar.isDone()) {
            String obstacle = "Port " + address.getPort() + " of " + address.getHostString()
                    + " is in use. Stop what listens there, or give the agent another port. If this process is a"
                    + " command-line tool, give the -javaagent option only to the server.";
            try {
                if (bindError(address).isEmpty()) { // Much cheaper than a start that fails.
                    startUnlessPortInUse(builder);
                }
            } catch (RuntimeException | Error e) { // The host's handler for uncaught exceptions may end the process.
                obstacle = Launcher.describe(e);
            }
            if (sidecar.isDone()) {
                return;
            } else if (exporterArgument && nanos.getAsLong() - start >= PATIENCE_OF_EXPORTER.toNanos()) {
                LOG.warn("{} The agent has tried for a minute, and stays off until the process restarts.", obstacle);
                return;
            } else if (!obstacle.equals(logged)) {
                LOG.warn(
                        "{} The process runs without probes and metrics, and the agent tries again each second{}.",
                        obstacle,
                        exporterArgument ? " for a minute" : "");
                logged = obstacle;
            }
            try {
                TimeUnit.SECONDS.sleep(1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
