package dev.outrigger.example.deploy;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.PageCommands;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/** The directory and the shell of somebody who follows a tutorial. Only the port and Maven's repository differ from the page. */
record Tutorial(Path directory, PageCommands shell) implements AutoCloseable {

    private static final Pattern SAVED_FILE = Pattern.compile("(?ms) as `([^`]+)`:\n\n```\\w+\n(.*?)^```$");

    /** Saves the files of a page in an empty directory. */
    static Tutorial begin(String page, Path directory) throws IOException {
        String repository = requireNonNull(
                System.getProperty("tutorial.repository"),
                "tutorial.repository: not set (expected: a test that examples/testing/packaging/tutorials.sh starts)");
        for (Map.Entry<String, String> file : files(page).entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        int port = FreePorts.next();
        PageCommands shell = PageCommands.of(page, directory);
        shell.set("MAVEN_OPTS", "-Dmaven.repo.local=" + repository);
        shell.set("OUTRIGGER_PORT", port);
        shell.set("NODE", "http://127.0.0.1:" + port);
        return new Tutorial(directory, shell);
    }

    /** Returns the files that a page tells its reader to save, by their paths. */
    static Map<String, String> files(String page) throws IOException {
        return SAVED_FILE
                .matcher(Files.readString(ProjectFiles.file(page)))
                .results()
                .collect(toMap(file -> file.group(1), file -> file.group(2)));
    }

    void followAllSteps() {
        shell.remaining().forEach(shell::follow);
    }

    /** Ends the programs that the commands have left in the background, and prints their logs. */
    @Override
    public void close() throws IOException {
        try (DirectoryStream<Path> pids = Files.newDirectoryStream(directory, "*.pid")) {
            for (Path pid : pids) {
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                        .ifPresent(ProcessHandle::destroyForcibly);
                System.out.print(Files.readString(
                        pid.resolveSibling(pid.getFileName().toString().replace(".pid", ".log"))));
            }
        }
    }
}
