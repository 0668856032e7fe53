import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

class GarbageCollection {

    static BackupsBuilder addTo(BackupsBuilder builder, Path trash) {
        return builder.task("collect-garbage", TaskOptions.defaults(), context -> collect(context, trash));
    }

    /** Call this after you have moved the segments of a table to the trash. When it returns, the job is on disk. */
    static TaskId collectLater(Backups backups, String table) {
        return backups.enqueue(TaskRequest.of("collect-garbage", table));
    }

    private static TaskResult collect(TaskContext context, Path trash) throws IOException {
        Path segments = trash.resolve(context.task().payload());
        if (Files.exists(segments)) { // An earlier attempt may have finished just before a crash.
            try (DirectoryStream<Path> files = Files.newDirectoryStream(segments)) {
                for (Path file : files) {
                    context.throwIfStopping();
                    Files.delete(file);
                }
            }
            Files.delete(segments);
        }
        return TaskResult.none();
    }
}
