package dev.outrigger.example.kv;

import dev.outrigger.testing.Systems;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A node that is killed and restarted with the same data. */
final class KilledNode implements AutoCloseable {

    private final Path directory;
    private final List<String> machineOptions = new ArrayList<>(List.of("-Xmx128m"));
    private final List<String> nodeOptions;
    private NodeProcess process;

    KilledNode(Path directory, BackupLocation location) {
        this(directory, location, List.of());
    }

    /** @param options of the node, which come before those of the location */
    KilledNode(Path directory, BackupLocation location, List<String> options) {
        this.directory = directory;
        this.nodeOptions =
                Stream.concat(options.stream(), location.nodeOptions().stream()).toList();
        this.machineOptions.addAll(location.machineOptions());
        this.process = start();
    }

    /** Starts the node without waiting until it serves. */
    private NodeProcess start() {
        return NodeProcess.launch(directory, machineOptions, nodeOptions);
    }

    NodeProcess process() {
        return process;
    }

    /** Kills the node after a delay. */
    void killAfter(Duration time) {
        process.killAfter(time);
    }

    /** Restarts the node without waiting until it serves. */
    void startAgain() {
        process = start();
    }

    /** Restarts the node and returns how long it took until it served. */
    Duration startAgainAndServe() {
        long began = System.nanoTime();
        startAgain();
        process.awaitService();
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Returns the files that unfinished work has left in the data directory: snapshots, staged tables, plans and temporary files. */
    List<String> leftovers() {
        List<String> found = new ArrayList<>();
        Path data = directory.resolve("data");
        for (String name : List.of("snapshots", "restore")) {
            found.addAll(below(data, data.resolve(name)));
        }
        below(data, data.resolve("ops")).stream()
                .filter(name -> name.endsWith(".tmp") || name.endsWith(".plan") || name.endsWith(".unreadable"))
                .forEach(found::add);
        return found;
    }

    private static List<String> below(Path data, Path directory) {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> !file.equals(directory))
                    .map(file -> Systems.withSlashes(data.relativize(file)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the progress of a restore when the node was killed, derived from its files. */
    String restoreState() {
        Path data = directory.resolve("data");
        if (!below(data, data.resolve("restore")).isEmpty()) {
            return "tables staged";
        }
        boolean planned = below(data, data.resolve("ops/plans")).stream().anyMatch(name -> name.endsWith(".plan"));
        return planned ? "plan written" : "no plan";
    }

    /** Deletes the native libraries that a killed process leaves. */
    void removeLibraries() {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file :
                    files.filter(name -> name.toString().endsWith(".so")).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
