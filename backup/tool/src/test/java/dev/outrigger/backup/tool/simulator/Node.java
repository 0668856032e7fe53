package dev.outrigger.backup.tool.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.RunningBackups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.tool.simulator.KeepSettings.Given;
import dev.outrigger.backup.tool.simulator.World.WaitMode;
import dev.outrigger.json.JsonObject;
import dev.outrigger.settings.Settings;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One process of a host with {@link DirectoryTables}. Like a real engine, it creates its missing tables when it starts. */
final class Node {

    static final String UPKEEP = "backup-upkeep";

    private static final String WAKE_UP = "wake-up";
    private static final String SIGNING_KEY = "the key of the simulator";

    final int process;
    final String writer;
    final Volume volume;
    final Given given;
    final Keep keep;
    final boolean hasStartedEmpty;
    final Stall stall = new Stall();

    /** Is armed only while the next transfer is that of a restore. */
    final Stall restoreStall = new Stall();

    final RunningBackups running;

    /** What the checks said when the node last came to rest. */
    Map<String, String> failing = Map.of();

    /** What it asked to acknowledge then. */
    List<Finding> findings = List.of();

    /** Whether it has not come to rest yet. */
    boolean isStarting = true;

    /** Whether it was ever seen ready. */
    boolean wasReady;

    /** Whether the notice may have shown since the node last had no unfinished backup. */
    boolean mayHaveShownNotice;

    /** Whether a backup may have begun in an earlier step. */
    boolean wasBackingUp;

    /** Whether a job may be pausing after a failed attempt. */
    boolean mayPause;

    private final DirectoryTables tables;
    private final ManualClock clock;

    /** What a node is told of something that it has had before. */
    enum Presence {
        GIVEN,
        FORGOTTEN,
        NONE
    }

    Node(World world, int process, String writer, Volume volume) throws IOException {
        this.process = process;
        this.writer = writer;
        this.volume = volume;
        this.given = volume.given;
        this.keep = world.keep.values(given);
        this.clock = world.clock;
        volume.starts.add(clock.instant());
        if (world.isHostBusy) {
            stall.after(0);
        }
        if (world.areRestoresStuck) {
            restoreStall.after(0);
        }
        hasStartedEmpty = volume.tables.stream()
                .noneMatch(table -> Files.exists(volume.data().resolve(table)));
        tables = DirectoryTables.builder(volume.data(), table -> {}, table -> open(table.value()))
                .excluded(Table.NOTES::equals)
                .open();
        for (String table : volume.tables) {
            open(table);
        }
        volume.setAside.noteLive(volume);
        BackupsBuilder builder = Backups.builder(writer, "store", "1.0", tables, tables, volume.state())
                .throttle(restoreStall.and(stall))
                .task(WAKE_UP, TaskOptions.defaults(), task -> TaskResult.none());
        world.sites.forEach(site -> builder.root(site.url()).policy(world.policy(site, world.keep.code(given))));
        if (world.isSigned && world.signingKey == Presence.GIVEN) {
            builder.signingKey(SIGNING_KEY.getBytes(UTF_8)).acceptUnsigned(); // Some were made without the key.
        }
        builder.settings(Settings.of(settings(world)));
        running = new RunningBackups(
                world.waitMode == WaitMode.ALWAYS ? builder.waitForRestore() : builder,
                clock,
                (location, store) -> world.site(location).withClock(store));
    }

    private Map<String, String> settings(World world) {
        Map<String, String> settings = world.keep.settings(given);
        if (world.schedule == Presence.FORGOTTEN) {
            settings.remove("backup-at");
        } else if (world.schedule == Presence.NONE) {
            settings.put("backup-at", "none");
        }
        if (world.signingKey == Presence.NONE) {
            settings.put("backup-signing-key-file", "none");
        }
        if (world.waitMode == WaitMode.NEVER) {
            settings.put("backup-wait-for-restore", "false");
        }
        return settings;
    }

    private void open(String table) throws IOException {
        Path directory = volume.data().resolve(table);
        Path marker = directory.resolve(ToolRestore.FILE);
        Table found = Files.exists(directory) ? Table.read(directory) : Table.createdBy(process);
        Table opened = new Table(
                process,
                Files.exists(marker) ? ToolRestore.restoreIn(Files.readString(marker)) : found.side(),
                found.rows(),
                found.bulk());
        if (!opened.equals(found)) {
            opened.write(directory);
        }
    }

    /** Makes the queue look at the clock. */
    void wakeUp() {
        running.backups().enqueue(TaskRequest.of(WAKE_UP, ""));
    }

    /** Tells whether no job can go on without a step of the history. */
    boolean isAtRest(List<Job> jobs) {
        long runningBackups = jobs.stream()
                .filter(job -> isBackup(job) && job.state() == TaskState.RUNNING)
                .count();
        boolean isStalled = stall.isActive() && runningBackups == 1;
        boolean holdsBackRestores = isStalled
                && jobs.stream().anyMatch(job -> isBackup(job) && !job.state().isFinal() && !job.cancelRequested());
        return jobs.stream()
                .allMatch(job -> job.state().isFinal()
                        || (restoreStall.isActive() && waitsWithRestore(job))
                        || (isStalled
                                && isBackup(job)
                                && (!job.cancelRequested() || (stall.hangs() && job.state() == TaskState.RUNNING)))
                        || (job.state() == TaskState.PENDING
                                && job.due().isAfter(clock.instant())
                                && (holdsBackRestores || mayPause || job.type().equals("schedule"))));
    }

    private boolean waitsWithRestore(Job job) {
        return job.type().equals("restore")
                || (isBackup(job)
                        && job.state() == TaskState.PENDING
                        && job.due().isAfter(clock.instant()));
    }

    /** Tells whether a job pauses after a failed request, as when a copy of the node has removed its files. Only time ends that. */
    boolean waitsForStore(List<Job> jobs) {
        return !stall.isActive()
                && jobs.stream()
                        .anyMatch(job -> job.state() == TaskState.PENDING
                                ? job.due().isAfter(clock.instant())
                                        && job.storeFault().isOutage()
                                : running.isStalled(job));
    }

    private static boolean isBackup(Job job) {
        return job.type().equals("backup");
    }

    List<Job> unfinishedBackups() {
        return running.jobs().stream()
                .filter(job -> isBackup(job) && !job.state().isFinal())
                .sorted(Comparator.comparing(Job::id))
                .toList();
    }

    boolean hasUnfinishedJobs() {
        return !unfinishedBackups().isEmpty() || !volume.restores.isEmpty();
    }

    boolean hasRequestedBackup() {
        return unfinishedBackups().stream().anyMatch(Node::isRequested);
    }

    static boolean isRequested(Job backup) {
        return BackupRequest.decode(backup.payload()).requester() != BackupRequest.Requester.SCHEDULE;
    }

    boolean showsNotice() {
        return failing.containsKey("backup-replacement");
    }

    /** Tells whether the check of the upkeep fails, and names a finding that the operator can acknowledge. */
    boolean reports(Finding.Reason reason, Site site) {
        return findings.stream()
                .filter(finding -> finding.is(reason, site))
                .anyMatch(finding -> failing.getOrDefault(UPKEEP, "").contains(finding.message()));
    }

    boolean hasCompleted(Backup backup) {
        return resultsOf(backup).findAny().isPresent();
    }

    List<String> warningsOf(Backup backup) {
        return resultsOf(backup)
                .flatMap(result -> result.optionalStrings("warnings").orElse(List.of()).stream())
                .toList();
    }

    private Stream<JsonObject> resultsOf(Backup backup) {
        return running.jobs().stream()
                .filter(Node::isBackup)
                .flatMap(job -> job.result().object().stream())
                .filter(result -> result.string("backup_id").equals(backup.id));
    }

    boolean hasExpired(Backup backup) {
        return running.jobs().stream()
                .filter(job -> job.type().equals("gc"))
                .flatMap(job -> job.result().object().stream())
                .flatMap(result -> result.optionalObjects("expired").orElse(List.of()).stream())
                .anyMatch(expired -> expired.string("backup_id").equals(backup.id));
    }

    void close() throws Exception {
        stall.endHang();
        restoreStall.endHang();
        running.close();
        tables.close();
    }

    @Override
    public String toString() {
        return "process " + process;
    }
}
