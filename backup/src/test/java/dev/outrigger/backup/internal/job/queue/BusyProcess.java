package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.nio.file.Path;

/** A process with one task that saves texts until the test kills the process. */
final class BusyProcess {

    private BusyProcess() {}

    public static void main(String[] arguments) throws InterruptedException {
        TaskQueue queue = TaskQueue.builder(FileTaskStore.open(Path.of(arguments[0])))
                .type("busy", TaskOptions.defaults(), BusyProcess::work)
                .build();
        queue.start();
        Job task = queue.enqueue(TaskRequest.of("busy", ""));
        queue.whenEnded(task.id()).join();
    }

    @SuppressWarnings("SystemOut")
    private static TaskResult work(JobContext context) {
        for (int count = 1; !context.isStopping(); count++) {
            context.save(Integer.toString(count));
            print("saved " + count);
        }
        return TaskResult.none();
    }

    private static void print(String line) {
        new java.io.PrintStream(new java.io.FileOutputStream(java.io.FileDescriptor.out), true).println(line);
    }
}
