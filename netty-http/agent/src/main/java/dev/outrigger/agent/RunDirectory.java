package dev.outrigger.agent;

import dev.outrigger.internal.probe.PreviousRun;
import dev.outrigger.internal.probe.RunFile;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The directory of the run file and the evidence. Used by one thread at a time.
 *
 * <p>The agent never closes its sidecar, which must answer until the host's shutdown hooks have ended. So the run file always says that
 * the process was killed. The JVM deletes a marker file after the last hook, and the next process corrects the run file if it is gone.
 */
final class RunDirectory {

    private final Path directory;
    private final Path marker;
    private boolean marked;

    private RunDirectory(String path) {
        directory = Path.of(path);
        marker = directory.resolve("outrigger-agent.running");
    }

    static Optional<RunDirectory> of(Settings settings) {
        return settings.read("run-directory", "the path of a directory", RunDirectory::new);
    }

    /** Call this right before each attempt to start, since the previous process may have run until now. */
    void prepare(OpsSidecarBuilder sidecar) {
        try (RunFile file = RunFile.open(directory)) {
            if (Files.notExists(marker)) {
                Optional<Instant> lastSeen = file.previous().flatMap(PreviousRun::at);
                if (lastSeen.isPresent()) {
                    file.end(lastSeen.get());
                }
                Files.createFile(marker);
            }
            marked = true;
        } catch (IOException e) {
            marked = false; // The sidecar meets the same error, and logs it.
        }
        sidecar.runFile(directory);
    }

    /** Call this when the sidecar has started. Until then, the marker tells how an earlier process ended. */
    void started() {
        if (marked) {
            marker.toFile().deleteOnExit();
        }
    }
}
