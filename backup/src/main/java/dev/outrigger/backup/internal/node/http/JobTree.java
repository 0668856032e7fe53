package dev.outrigger.backup.internal.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.DroppedTableService;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the backup or table that each job works on, and which jobs are parts of others. A part has the token of its backup, or the id of its test
 * restore, so nothing is stored for this. The payloads of the host's jobs are never read. Used by one thread, for one request.
 */
public final class JobTree {

    /** The type of the jobs that write shards of a cluster's backup. */
    public static final String BACKUP_PART = "backup-shards";

    /** The type of the jobs that test the restore of shards. */
    public static final String TEST_RESTORE_PART = "prove-shards";

    static final int MAX_PARTS = 20;

    private static final Set<String> PARTS = Set.of(BACKUP_PART, TEST_RESTORE_PART);
    private static final Set<String> PARENTS = Set.of(BackupTask.TYPE, TestRestoreTask.TYPE);
    private static final Set<String> MAINTENANCE = Set.of(VerifyTask.TYPE, CleanupTask.TYPE);
    private static final JsonObject NOTHING = JsonReader.object("{}".getBytes(UTF_8));

    private final TaskQueue queue;

    /** The jobs that can have parts, by their token. Read at the first use. */
    private @Nullable Map<String, Task> parents;

    /** The parts by the token of their parent, the newest first. Read at the first use. */
    private @Nullable Map<String, List<Task>> parts;

    JobTree(TaskQueue queue) {
        this.queue = queue;
    }

    /** How the list of jobs classifies a job for operators. */
    enum Role {

        /** Somebody has started it, or would look for it. */
        MAIN,

        /** It is a part of another job of this node. */
        PART,

        /** It is a routine job that has not failed, or a part of another member's job. */
        BACKGROUND
    }

    Role role(Task job) {
        if (PARTS.contains(job.type())) {
            return parent(job).isPresent() ? Role.PART : Role.BACKGROUND;
        }
        boolean isRoutine = job.type().equals(BackupScheduler.TYPE)
                || job.type().equals(DroppedTableService.TYPE)
                || (job.type().equals(CleanupTask.TYPE) && flag(payload(job), "after_backup"));
        boolean hasTrouble = job.state() == TaskState.FAILED
                || (!job.state().isFinal() && job.lastError().isPresent());
        return isRoutine && !hasTrouble ? Role.BACKGROUND : Role.MAIN;
    }

    /** Writes the fields of a job, and those of {@code backup_id, location, table, dry_run, parent_id, part_count, parts} that apply to it. */
    void write(JsonWriter json, Task job) {
        JobJson.write(json, queue, job);
        JsonObject payload = payload(job);
        payload.optionalString("backup_id").ifPresent(id -> json.field("backup_id", new BackupId(id).clientId()));
        payload.optionalString("location").ifPresent(location -> json.field("location", location));
        payload.optionalString("table").ifPresent(table -> json.field("table", table));
        if (flag(payload, "dry_run")) {
            json.field("dry_run", true);
        }
        parent(job).ifPresent(parent -> json.field("parent_id", parent.id().value()));
        List<Task> all = partsOf(job);
        if (!all.isEmpty()) {
            List<Task> first = all.stream()
                    .sorted(Comparator.comparing(part -> part.state() == TaskState.COMPLETED))
                    .limit(MAX_PARTS)
                    .toList();
            json.field("part_count", all.size()).objects("parts", first, JobTree::writePart);
        }
    }

    private static void writePart(JsonWriter json, Task part) {
        json.field("id", part.id().value())
                .field("table", payload(part).optionalString("table").orElse(null))
                .field("state", part.state().label())
                .field("last_error", part.lastError().orElse(null));
    }

    private Optional<Task> parent(Task job) {
        if (!PARTS.contains(job.type())) {
            return Optional.empty();
        }
        if (parents == null) {
            parents = new HashMap<>();
            for (Task task : queue.tasks()) {
                if (PARENTS.contains(task.type())) {
                    parents.putIfAbsent(token(task), task);
                }
            }
        }
        return Optional.ofNullable(parents.get(token(job)));
    }

    private List<Task> partsOf(Task job) {
        if (!PARENTS.contains(job.type())) {
            return List.of();
        }
        if (parts == null) {
            parts = new HashMap<>();
            for (Task task : queue.tasks()) {
                if (PARTS.contains(task.type())) {
                    parts.computeIfAbsent(token(task), token -> new ArrayList<>())
                            .add(task);
                }
            }
        }
        return parts.getOrDefault(token(job), List.of());
    }

    /** Returns the token that links a job with its parts. A test restore has no token in its payload, so its id is used. */
    private static String token(Task job) {
        return payload(job).optionalString("token").orElse(job.id().value());
    }

    private static boolean flag(JsonObject payload, String name) {
        return payload.optionalBoolean(name).orElse(false);
    }

    private static JsonObject payload(Task job) {
        String type = job.type();
        if (!PARTS.contains(type) && !PARENTS.contains(type) && !MAINTENANCE.contains(type)) {
            return NOTHING;
        }
        try {
            return JsonReader.object(job.payload().getBytes(UTF_8));
        } catch (JsonFormatException e) {
            return NOTHING; // The job fails and says so. The list must still work.
        }
    }
}
