package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.http.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A node in a process of its own, which can have any user and umask. Writes the outcome of each step into the file {@code answers}. */
record NodeOfUser(TestSidecar sidecar, String location) {

    /** @param arguments the root, the data directory, and the steps. The directory {@code one} is a single table */
    public static void main(String[] arguments) throws Exception {
        Path data = Path.of(arguments[1]).toAbsolutePath();
        String location = "file://" + arguments[0] + "/site/kv";
        List<String> answers = new ArrayList<>();
        try (DirectoryTables tables = (data.endsWith("one")
                        ? DirectoryTables.oneTable(data, table -> {}, table -> {})
                        : DirectoryTables.builder(data, table -> {}, table -> {}))
                .open()) {
            TestSidecar sidecar = new TestSidecar();
            Backups.builder(
                            "node-1",
                            "store",
                            "1.0",
                            tables,
                            tables,
                            Path.of("ops").toAbsolutePath())
                    .root(arguments[0])
                    .policy(BackupPolicy.at(location).incremental(5))
                    .open()
                    .install(sidecar);
            sidecar.start();
            try {
                for (String step : List.of(arguments).subList(2, arguments.length)) {
                    answers.add(new NodeOfUser(sidecar, location).run(step).replace('\n', ' '));
                }
            } finally {
                sidecar.close();
            }
        }
        Files.write(Path.of("answers"), answers);
    }

    private String run(String step) throws Exception {
        String[] words = step.split(" ", -1);
        return switch (words[0]) {
            case "list" -> send(Method.GET, "/backups?location=" + location, "");
            case "check" -> {
                sidecar.checks.get("backup-tables").check();
                yield sidecar.checks.get("backup-upkeep").check().message().orElse("well");
            }
            case "backup" -> job("/backup?wait=0", ",\"rule\":\"default\",\"backup_id\":\"" + words[1] + "\"");
            case "restore" -> job("/restore", ",\"backup_id\":\"" + words[1] + "\",\"restore_mode\":\"overwrite\"");
            default -> job(step, "");
        };
    }

    private String job(String path, String fields) {
        String accepted = send(Method.POST, path, "{\"location\":\"" + location + "\"" + fields + "}");
        return !accepted.startsWith("202")
                ? accepted
                : await().pollInterval(Duration.ofMillis(20))
                        .until(
                                () -> send(Method.GET, "/jobs/" + jobIdOf(accepted), ""),
                                job -> json(job).string("state").matches("completed|failed"));
    }

    private String send(Method method, String path, String body) {
        return awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
    }
}
