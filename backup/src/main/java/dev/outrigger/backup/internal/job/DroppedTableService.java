package dev.outrigger.backup.internal.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.JobHandler;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.JobSubject.Role;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.DroppedTables;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.List;

/**
 * Declares that tables were dropped on purpose, so that their last copies do not have to stay. An operator asks for it by a request, and the
 * host by a task. Safe for use by many threads.
 */
public final class DroppedTableService implements JobHandler {

    /** Declares a table of this node dropped. */
    public static final JobType<Dropped> JOB = new JobType<>(
            "dropped-table",
            "dropped-table",
            JobType.Start.AT_ONCE,
            Dropped.class,
            Dropped::encode,
            Dropped::decode,
            _ -> JobSubject.of(Role.BACKGROUND));

    private static final Log LOG = Log.of("outrigger.backup");

    private final JobServices services;

    public DroppedTableService(JobServices services) {
        this.services = services;
    }

    /** A dropped table, and the location that is to learn of it. */
    public record Dropped(TableName table, Location location) {

        private String encode() {
            return new String(
                    JsonWriter.object(
                            json -> json.field("table", table.value()).field("location", location.toString())),
                    UTF_8);
        }

        private static Dropped decode(String payload) {
            JsonObject json = JsonReader.object(payload.getBytes(UTF_8));
            return new Dropped(new TableName(json.string("table")), Location.parse(json.string("location")));
        }
    }

    /** Returns a task that declares a table of this node dropped. */
    public static TaskRequest request(TableName table, Location location) {
        return JOB.request(new Dropped(table, location));
    }

    public WriterName writer() {
        return services.backup().writer();
    }

    /**
     * Declares that a table was dropped.
     *
     * @return the backups of the writer that have a copy
     * @throws RejectedRequestException with {@code NOT_FOUND} if none has one, {@code CONFLICT} if the table exists, {@code UNUSABLE} if that
     *     is unknown or a manifest of the writer is unreadable
     */
    public List<BackupId> add(TableName table, WriterName writer, Location location)
            throws IOException, RejectedRequestException {
        return services.repositories().ask(location, repository -> add(table, writer, repository));
    }

    private List<BackupId> add(TableName table, WriterName writer, BackupRepository repository)
            throws IOException, RejectedRequestException {
        return DroppedTables.add(services.backup(), repository, writer, table, () -> {
            if (writer.equals(services.backup().writer())) {
                requireDropped(table);
                services.filledTables().dropped(table);
            }
        });
    }

    private void requireDropped(TableName table) throws IOException, RejectedRequestException {
        boolean exists;
        try {
            exists = services.restore().target().exists(table);
        } catch (Exception e) {
            Interrupts.throwIfInterrupted(e);
            LOG.warn("The host cannot tell whether table {} exists", table, e);
            throw new RejectedRequestException(
                    Reason.UNUSABLE,
                    "The host cannot tell whether table '" + table + "' still exists, so it is not marked as dropped."
                            + " Look up the host's error in the log, and try again.");
        }
        if (exists) {
            throw new RejectedRequestException(
                    Reason.CONFLICT,
                    "Table '" + table + "' still exists, so it cannot be marked as dropped."
                            + " Check the name, or send the request after the table has been dropped.");
        }
    }

    /**
     * Withdraws the declaration.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if there is none
     */
    public void remove(TableName table, WriterName writer, Location location)
            throws IOException, RejectedRequestException {
        if (!services.repositories()
                .ask(location, repository -> DroppedTables.remove(repository, writer, List.of(table)))) {
            throw new RejectedRequestException(
                    Reason.NOT_FOUND,
                    "Table '" + table + "' is not marked as dropped for the writer '" + writer + "' at " + location
                            + ", so there is nothing to undo. Check the name, the writer and the location.");
        }
    }

    @Override
    public TaskResult run(JobContext task) throws IOException, TaskFailure {
        Dropped request = JOB.inputOf(task.task());
        TableName table = request.table();
        try (BackupRepository repository = services.repositories().open(request.location())) {
            List<BackupId> copies = add(table, services.backup().writer(), repository);
            services.metrics().at(request.location()).recordChange();
            task.log("retention rules may delete the copies of table " + table + " in " + copies.size() + " backups");
        } catch (RejectedRequestException e) {
            if (e.reason() == Reason.UNUSABLE) {
                throw TaskFailure.retryable(String.valueOf(e.getMessage()), e);
            }
            task.log(String.valueOf(e.getMessage())); // It has no copies, or exists again.
        }
        return TaskResult.none();
    }
}
