package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.simulator.Choices;
import dev.outrigger.backup.simulator.Violation;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.tool.Run;
import dev.outrigger.backup.tool.simulator.KeepSettings.Given;
import dev.outrigger.backup.tool.simulator.Node.Presence;
import dev.outrigger.backup.tool.simulator.RestoreRules.Restore;
import dev.outrigger.http.Method;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** The nodes, locations and backups of one history. */
final class World {

    static final String WRITER = "node-1";

    /** The threads that a check starts, and that end by themselves. */
    private static final Pattern BACKGROUND =
            Pattern.compile("outrigger-(backup-(search|upkeep|location)|replaced-tables).*");

    final ManualClock clock = new ManualClock();
    final List<Site> sites = new ArrayList<>();
    final List<Node> nodes = new ArrayList<>();
    final List<Backup> backups = new ArrayList<>();
    final List<String> history = new ArrayList<>();
    final WaitMode waitMode;
    final KeepSettings keep;
    final boolean isIncremental;
    final boolean isSigned;

    /** The table whose size changes. Some backups have only table {@code a}. */
    final String largeTable;

    /** Whether the host has declared that this table drains by design. */
    final boolean mayShrink;

    /** The restores on all volumes, the oldest first. */
    final List<Restore> restores = new ArrayList<>();

    /** When each backup was requested that had no restore to wait for, by its id. */
    final Map<String, Instant> requests = new HashMap<>();

    /** For each side of a table, the last time at which it did not exist yet. */
    final Map<String, Instant> sides = new HashMap<>();

    /** When the nodes were last seen at rest. */
    Instant observedAt = Instant.EPOCH;

    /** {@link Slips} do not count, since the rules say exactly what they may cause. */
    boolean hadAccident;

    /** Whether two nodes have ever run at once, or a node was reverted to a snapshot, which is a copy of its earlier self. */
    boolean hadCopy;

    /** Whether the first transfer of a node that starts now stalls. */
    boolean isHostBusy;

    /** Whether the restore of a node that starts now stalls. */
    boolean areRestoresStuck;

    /** Whether a node has had other {@code keep} values than the first, or another time zone. */
    boolean hadSlip;

    boolean hadUnmount;

    /** What a node that starts now is told of its schedule. */
    Presence schedule = Presence.GIVEN;

    /** The same for its signing key, if backups are signed. */
    Presence signingKey = Presence.GIVEN;

    private final Path home;
    private int names;

    /** Whether a node that has lost its data waits for a restore. */
    enum WaitMode {
        NEVER,
        ALWAYS,
        DEFAULT
    }

    World(Path home, Choices choices) throws IOException {
        this.home = home;
        waitMode = choices.pick(List.of(WaitMode.NEVER, WaitMode.NEVER, WaitMode.ALWAYS, WaitMode.DEFAULT));
        isIncremental = choices.oneIn(4);
        for (String name : choices.oneIn(3) ? List.of("near", "far") : List.of("near")) {
            sites.add(new Site(home.resolve(name), clock));
        }
        keep = KeepSettings.choose(choices, allowsSettings());
        isSigned = choices.oneIn(2);
        largeTable = choices.pick(List.of("a", "b"));
        mayShrink = choices.oneIn(10);
        log("at " + sites + ", " + keep + (isIncremental ? ", incremental" : "") + ", wait " + waitMode
                + (isSigned ? ", signed" : "") + (mayShrink ? ", table " + largeTable + " may shrink" : ""));
    }

    /** A host with several policies refuses the settings of a policy. */
    boolean allowsSettings() {
        return sites.size() == 1;
    }

    Site site(Location location) {
        return sites.stream()
                .filter(site -> site.url().equals(location.toString()))
                .findFirst()
                .orElseThrow();
    }

    BackupPolicy policy(Site site, Keep inCode) {
        BackupPolicy policy = inCode.addTo(BackupPolicy.at(site.url()));
        if (schedule == Presence.GIVEN) {
            policy = policy.backupAt(inCode.nightlyTime(), Duration.ZERO);
        }
        if (mayShrink) {
            policy = policy.mayShrink(largeTable);
        }
        return isIncremental ? policy.incremental(3) : policy;
    }

    /** A node learns only in its next cleanup what another node has done, or that it sees another volume. */
    boolean mayShowOldFindings() {
        return hadCopy || hadUnmount;
    }

    void log(String event) {
        history.add(event);
    }

    int nextNumber() {
        return ++names;
    }

    Path newPath() {
        return home.resolve("directory-" + nextNumber());
    }

    Volume newVolume() {
        Volume volume = new Volume(newPath());
        volume.becomeNew(clock.instant(), ofWriter());
        return volume;
    }

    /** Returns the existing backups of the writer that the history is about, also those on a volume that is not mounted. */
    List<Backup> ofWriter() {
        return backups.stream()
                .filter(backup -> backup.exists && backup.writer.equals(WRITER))
                .toList();
    }

    /** Returns the visible backups of the writer at a location that are subject to retention. */
    List<Backup> ofRule(Site site) {
        return ofWriter().stream()
                .filter(backup -> backup.isVisible() && backup.site.equals(site) && backup.hasRule)
                .toList();
    }

    List<Backup> visible() {
        return backups.stream().filter(Backup::isVisible).toList();
    }

    Backup find(Site site, String id) {
        return visible().stream()
                .filter(backup -> backup.site.equals(site) && backup.id.equals(id))
                .findFirst()
                .orElseThrow();
    }

    Node start(String writer, Volume volume) throws IOException {
        clock.advance(Duration.ofSeconds(1));
        Node node = new Node(this, nextNumber(), writer, volume);
        nodes.add(node);
        log("  starts as " + node + (node.given == Given.ORIGINAL ? "" : " with " + node.given + " " + node.keep));
        return node;
    }

    Node lastStarted() {
        return nodes.get(nodes.size() - 1);
    }

    void stop(Node node) throws Exception {
        nodes.remove(node);
        node.close();
    }

    Run tool(String... arguments) {
        return Run.in(home, arguments);
    }

    /** Runs the checks of the nodes, as their health monitors do, and waits until nothing runs any more. */
    void comeToRest() throws Exception {
        for (Node node : nodes) {
            node.wakeUp();
            for (int round = 0; round < 2; round++) {
                awaitRest(node);
                node.failing = node.running.failingChecks();
                node.findings = Finding.in(node.running.ask(Method.GET, "/acknowledgements", ""), "findings");
            }
            awaitRest(node);
        }
    }

    private void awaitRest(Node node) {
        long asked = node.stall.asked();
        BooleanSupplier isAtRest = () -> {
            List<Job> jobs = node.running.jobs();
            if (node.waitsForStore(jobs)) {
                clock.advance(Duration.ofSeconds(1));
                node.wakeUp();
                return false;
            }
            return (!node.stall.isActive() || node.stall.asked() > asked + 1)
                    && node.isAtRest(jobs)
                    && !hasBackgroundThread()
                    && jobs.equals(node.running.jobs());
        };
        try {
            if (!isAtRest.getAsBoolean()) {
                Awaitility.await()
                        .pollInSameThread()
                        .pollInterval(Duration.ofMillis(1))
                        .until(isAtRest::getAsBoolean);
            }
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException(
                    node + " is stuck: "
                            + node.running.jobs().stream()
                                    .filter(job -> !job.state().isFinal())
                                    .map(job -> job.type() + " " + job.state() + " "
                                            + job.lastError().orElse(""))
                                    .toList(),
                    e);
        }
    }

    private static boolean hasBackgroundThread() {
        Thread[] threads = new Thread[2 * Thread.activeCount()];
        return Arrays.stream(threads, 0, Thread.enumerate(threads))
                .anyMatch(thread -> BACKGROUND.matcher(thread.getName()).matches());
    }

    /** Reads the locations, and returns the backups that have appeared or disappeared. */
    List<Backup> changedBackups() throws IOException {
        List<Backup> changed = new ArrayList<>();
        for (Site site : sites) {
            Map<String, JsonObject> found = site.backups();
            for (Backup known : visible()) {
                if (known.site.equals(site) && found.remove(known.id) == null) {
                    known.exists = false;
                    changed.add(known);
                }
            }
            for (JsonObject manifest : found.values().stream()
                    .sorted(Comparator.comparingLong(each -> each.longValue("sequence")))
                    .toList()) {
                Backup backup = new Backup(site, manifest, extract(site, manifest.string("backup_id")));
                Files.setLastModifiedTime(site.manifest(backup.id), FileTime.from(backup.storedAt)); // For the tool.
                backups.add(backup);
                changed.add(backup);
            }
        }
        return changed;
    }

    private Map<String, Table> extract(Site site, String id) throws IOException {
        Path target = newPath();
        Run run = tool("extract", site.url(), id, "--to", target.toString());
        if (run.code() != 0) {
            throw new Violation("a completed backup cannot be read", run.err());
        }
        Map<String, Table> tables = new TreeMap<>();
        try (Stream<Path> files = Files.walk(target)) {
            for (Path file : files.filter(each -> each.endsWith(Table.FILE)).toList()) {
                tables.put(target.relativize(file).getName(0).toString(), Table.read(file.getParent()));
            }
        }
        FileTree.delete(target);
        return tables;
    }

    void close() throws Exception {
        for (Node node : nodes) {
            node.close();
        }
        FileTree.delete(home);
    }
}
