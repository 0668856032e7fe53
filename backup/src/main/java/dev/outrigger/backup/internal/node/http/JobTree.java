package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobSubject;
import dev.outrigger.backup.internal.job.queue.JobSubject.Role;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.json.JsonWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shows the backup or table that each job works on, and finds which jobs are parts of others. A part has the token of its backup, or the id of its test
 * restore, so nothing is stored for this.  Used by one thread, for one request.
 */
final class JobTree {

    static final int MAX_PARTS = 20;

    private final TaskQueue queue;

    /** The jobs that can have parts, by their token. Read at the first use. */
    private @Nullable Map<String, Job> parents;

    /** The parts by the token of their parent, the newest first. Read at the first use. */
    private @Nullable Map<String, List<Job>> parts;

    JobTree(TaskQueue queue) {
        this.queue = queue;
    }

    /** A part of another member's job is in the background, and a routine job comes to the fore when it has trouble. */
    Role role(Job job) {
        Role usual = queue.subjectOf(job).role();
        if (usual == Role.PART) {
            return parent(job).isPresent() ? Role.PART : Role.BACKGROUND;
        }
        boolean hasTrouble = job.state() == TaskState.FAILED
                || (!job.state().isFinal() && job.lastError().isPresent());
        return hasTrouble ? Role.MAIN : usual;
    }

    /** Writes the fields of a job, and those of {@code backup_id, location, table, dry_run, parent_id, part_count, parts} that apply to it. */
    void write(JsonWriter json, Job job) {
        JobJson.write(json, queue, job);
        JobSubject subject = queue.subjectOf(job);
        subject.backup().ifPresent(id -> json.field("backup_id", id.clientId()));
        subject.location().ifPresent(location -> json.field("location", location));
        subject.table().ifPresent(table -> json.field("table", table.value()));
        if (subject.dryRun()) {
            json.field("dry_run", true);
        }
        parent(job).ifPresent(parent -> json.field("parent_id", parent.id().value()));
        List<Job> all = partsOf(job);
        if (!all.isEmpty()) {
            List<Job> first = all.stream()
                    .sorted(Comparator.comparing(part -> part.state() == TaskState.COMPLETED))
                    .limit(MAX_PARTS)
                    .toList();
            json.field("part_count", all.size()).objects("parts", first, this::writePart);
        }
    }

    private void writePart(JsonWriter json, Job part) {
        json.field("id", part.id().value())
                .field(
                        "table",
                        queue.subjectOf(part).table().map(TableName::value).orElse(null))
                .field("state", part.state().label())
                .field("last_error", part.lastError().orElse(null));
    }

    private Optional<Job> parent(Job job) {
        if (!isPart(job)) {
            return Optional.empty();
        }
        if (parents == null) {
            parents = new HashMap<>();
            for (Job task : queue.tasks()) {
                if (!isPart(task)) {
                    parents.putIfAbsent(token(task), task);
                }
            }
        }
        return Optional.ofNullable(parents.get(token(job)));
    }

    private List<Job> partsOf(Job job) {
        if (isPart(job)) {
            return List.of();
        }
        if (parts == null) {
            parts = new HashMap<>();
            for (Job task : queue.tasks()) {
                if (isPart(task)) {
                    parts.computeIfAbsent(token(task), token -> new ArrayList<>())
                            .add(task);
                }
            }
        }
        return parts.getOrDefault(token(job), List.of());
    }

    private boolean isPart(Job job) {
        return queue.subjectOf(job).role() == Role.PART;
    }

    private String token(Job job) {
        return queue.subjectOf(job).token().orElse(job.id().value());
    }
}
