package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.simulator.Choices;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.tool.Run;
import dev.outrigger.http.Method;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What operators and their machines do to a node. */
final class Actions {

    /** The table that the host sometimes drops on purpose. */
    static final String DROPPABLE = "c";

    /** The field of a request that subjects the backup to retention. */
    static final String WITH_RULE = ",\"rule\":\"default\"";

    final World world;
    final Choices choices;
    final Rules rules;

    private final OrderRules order;
    private final List<Volume> snapshots = new ArrayList<>();

    Actions(World world, Choices choices) {
        this.world = world;
        this.choices = choices;
        this.rules = new Rules(world);
        this.order = new OrderRules(world);
    }

    /** Removes all that 0.5.0 did not store, adds the holds that it did, and starts the node on the result. */
    void upgrade(Node node) throws Exception {
        world.log("upgrade from 0.5.0");
        world.stop(node);
        Matcher newData = Pattern.compile("\"new_data\":\\{\"state\":(\\{.*}),\"last_older\".*\"facts\":\\[([^]]*)]")
                .matcher(Files.readString(node.volume.state().resolve(".lineage.json")));
        if (newData.find()) {
            Files.writeString(node.volume.state().resolve("replacement.json"), newData.group(1));
            if (newData.group(2).contains("SEARCHED")) {
                // It has the version and the time, which are all that this file needs.
                Files.writeString(node.volume.state().resolve("restore-wait.json"), newData.group(1));
            }
        }
        for (Path file : FileTree.list(node.volume.state())) {
            if (!Set.of("tasks", "plans", "parts", "replacement.json", "restore-wait.json")
                    .contains(file.getFileName().toString())) {
                FileTree.delete(file);
            }
        }
        for (Backup backup : world.visible()) {
            Path manifest = backup.site.manifest(backup.id);
            Files.writeString(manifest, Files.readString(manifest).replaceFirst("\"stamp\":\\{[^}]*},", ""));
            Files.setLastModifiedTime(manifest, FileTime.from(backup.storedAt));
            backup.hasStamp = false;
        }
        for (Site site : world.sites) {
            node.volume.lastBackups(site).doubt();
            OptionalLong lastLost = node.volume.beforeLoss.stream()
                    .filter(backup -> backup.site.equals(site))
                    .mapToLong(backup -> backup.sequence)
                    .max();
            if (lastLost.isPresent()) {
                site.addHold(lastLost.getAsLong());
            }
        }
        world.start(World.WRITER, node.volume);
        rules.check();
    }

    void write(Node node) throws IOException {
        for (Map.Entry<String, Table> table : node.volume.read().entrySet()) {
            Table before = table.getValue();
            new Table(node.process, before.side(), before.rows() + world.nextNumber() + ",", before.bulk())
                    .write(node.volume.data().resolve(table.getKey()));
        }
        node.volume.setAside.noteLive(node.volume);
    }

    void resize(Node node, long bulk) throws IOException {
        world.log("resize table " + world.largeTable + " of " + node + " to " + bulk);
        Table before = node.volume.read().get(world.largeTable);
        new Table(node.process, before.side(), before.rows(), bulk)
                .write(node.volume.data().resolve(world.largeTable));
        node.volume.setAside.noteLive(node.volume);
    }

    void backUpSeveralTimes(Node node) throws Exception {
        backUpTimes(node, 1 + choices.next(3));
    }

    /** Makes backups that count for retention, unless a job is in the way. */
    void backUpTimes(Node node, int times) throws Exception {
        for (int backups = times; backups > 0 && !node.hasUnfinishedJobs(); backups--) {
            write(node);
            if (choices.oneIn(2)) {
                night(node);
            } else {
                requestBackup(node, WITH_RULE);
                rules.check();
            }
        }
    }

    void night(Node any) throws Exception {
        Instant now = world.clock.instant();
        List<Node> able = world.nodes.stream()
                .filter(node -> !node.running.waitsForRestore()
                        && node.unfinishedBackups().isEmpty())
                .toList();
        beginNight();
        rules.check();
        rules.checkNight(able, now);
    }

    /** Advances the clock to the scheduled time of the next day. */
    void beginNight() {
        world.log("night");
        Instant now = world.clock.instant();
        world.clock.advance(
                Duration.between(now, now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(26))));
    }

    void fourNights(Node node) throws Exception {
        boolean restarts = choices.oneIn(2);
        Node current = node;
        for (int nights = 0; nights < 4; nights++) {
            night(current);
            if (restarts && current.stall.isActive() && current.volume.restores.isEmpty()) {
                world.log("restart " + current + ", whose host stays busy");
                world.isHostBusy = true;
                current = world.start(World.WRITER, end(current));
                world.isHostBusy = false;
                rules.check();
            }
        }
    }

    void backUp(Node node) throws IOException {
        requestBackup(node, (choices.oneIn(3) ? ",\"table_names\":[\"a\"]" : "") + (choices.oneIn(3) ? "" : WITH_RULE));
    }

    void requestBackup(Node node, String fields) throws IOException {
        Site site = choices.pick(world.sites);
        String id = "b" + world.nextNumber();
        world.log("back up " + node + " to " + site + fields);
        if (node.volume.restores.isEmpty()) {
            node.volume.promised.put(id, node.volume.read());
            world.requests.put(id, world.clock.instant());
        }
        node.running.send(Method.POST, "/backup?wait=0", request(site, id, fields));
    }

    static String request(Site site, String id, String fields) {
        return "{\"backup_id\":\"" + id + "\",\"location\":\"" + site.url() + "\"" + fields + "}";
    }

    /** Lets another writer make a backup at the location. */
    void runReplica(Node any) throws Exception {
        if (world.backups.stream().allMatch(backup -> backup.writer.equals(World.WRITER))) {
            world.log("run a replica");
            Node replica = world.start("replica", world.newVolume());
            write(replica);
            requestBackup(replica, "");
            rules.check();
            world.stop(replica);
        }
    }

    void restart(Node node) throws Exception {
        world.log("restart " + node);
        world.start(World.WRITER, end(node));
    }

    void stayDown(Node node) throws Exception {
        if (node.unfinishedBackups().isEmpty() && node.failing.isEmpty()) {
            Volume volume = end(node);
            world.clock.advance(Duration.ofDays(3));
            boolean isBusy = world.hadAccident && choices.oneIn(2);
            world.log("leave " + node + " down for three days" + (isBusy ? ", and let its host be busy" : ""));
            world.isHostBusy = isBusy;
            Node next = world.start(World.WRITER, volume);
            world.isHostBusy = false;
            rules.check();
            rules.checkGrace(next, node);
        }
    }

    /** Stops or kills a node, and returns what is left on its volume. */
    Volume end(Node node) throws Exception {
        Volume left = choices.oneIn(2) ? node.volume.copyTo(world.newPath()) : node.volume;
        world.stop(node);
        return left;
    }

    void restore(Node node) throws Exception {
        if (!world.visible().isEmpty() && node.volume.restores.isEmpty()) {
            Backup backup = choices.pick(world.visible());
            restore(
                    node,
                    backup,
                    choices.oneIn(3)
                            ? ",\"table_names\":[\"" + choices.pick(List.copyOf(backup.tables.keySet())) + "\"]"
                            : "");
        }
    }

    void restore(Node node, Backup backup, String tables) throws Exception {
        List<TaskId> awaited = node.unfinishedBackups().stream()
                .filter(job -> {
                    BackupRequest request = BackupRequest.decode(job.payload());
                    return request.tables().isEmpty()
                            && node.volume.promised.containsKey(request.id().value());
                })
                .map(Job::id)
                .toList();
        Map<String, Table> before = node.volume.read();
        world.log("restore " + backup + " on " + node + tables);
        node.running
                .send(
                        Method.POST,
                        "/restore",
                        request(backup.site, backup.id, ",\"restore_mode\":\"overwrite\"" + tables))
                .ifPresent(job -> node.volume.restores.put(job, backup));
        if (!awaited.isEmpty()) {
            rules.observe();
            order.checkRestoreWaits(node, before, awaited);
        }
    }

    void dismiss(Node node) {
        world.log("dismiss on " + node);
        node.running.send(Method.DELETE, "/replacement", "");
        new Adoptions(world).dismissed(node.volume);
    }

    void dropTable(Node node) throws IOException {
        if (node.unfinishedBackups().isEmpty() && node.volume.tables.remove(DROPPABLE)) {
            world.log("drop a table on " + node);
            FileTree.delete(node.volume.data().resolve(DROPPABLE));
            node.running.backups().tableDropped(new TableName(DROPPABLE));
        }
    }

    void askTool(Node any) throws IOException {
        world.log("ask the tool");
        runTool(world.newVolume(), false);
    }

    void restoreWithTool(Node node) throws Exception {
        world.log("stop " + node + " for the tool");
        Volume volume = end(node);
        runTool(volume, choices.oneIn(2));
        world.start(World.WRITER, volume);
    }

    private void runTool(Volume volume, boolean byId) throws IOException {
        runTool(
                volume,
                byId && !world.visible().isEmpty() ? Optional.of(choices.pick(world.visible())) : Optional.empty());
    }

    /** @param named empty to let the tool choose */
    void runTool(Volume volume, Optional<Backup> named) throws IOException {
        Site site = named.map(backup -> backup.site).orElseGet(() -> choices.pick(world.sites));
        Run run = world.tool(
                "restore",
                site.url(),
                named.map(backup -> backup.id).orElse("--writer=" + World.WRITER),
                "--to",
                volume.data().toString(),
                "--replace",
                "--json");
        Optional<Backup> restored =
                run.code() == 0 ? Optional.of(world.find(site, run.json().string("backup_id"))) : Optional.empty();
        world.log("  the tool "
                + restored.map(backup -> (named.isPresent() ? "restores " : "chooses ") + backup)
                        .orElse("ends with " + run.code()));
        if (named.isEmpty()) {
            rules.checkChoice(site, restored, run.json());
        }
        if (restored.isPresent()) {
            for (String table : restored.get().tables.keySet()) {
                Path marker = volume.data().resolve(table).resolve(ToolRestore.FILE); // The tool has the real clock.
                Files.writeString(
                        marker,
                        Files.readString(marker)
                                .replaceFirst(
                                        "(?<=\"time\":\")[^\"]+",
                                        world.clock.instant().toString()));
            }
            volume.restores.clear();
            rules.restored(volume, restored.get(), restored.get().tables.keySet());
        }
    }

    void lose(Node node) throws Exception {
        Volume volume = end(node);
        String lost = choices.pick(List.of("disk", "tables", "data directory", "state directory"));
        world.log("lose the " + lost + " of " + node);
        List<Path> paths = switch (lost) {
            case "disk" -> List.of(volume.directory);
            case "tables" -> volume.tables.stream().map(volume.data()::resolve).toList();
            case "data directory" -> List.of(volume.data());
            default -> List.of(volume.state());
        };
        for (Path path : paths) {
            FileTree.delete(path);
        }
        volume.becomeNew(world.clock.instant(), world.ofWriter());
        if (choices.oneIn(3)) {
            runTool(volume, choices.oneIn(2));
        }
        world.start(World.WRITER, volume);
    }

    void takeSnapshot(Node node) throws IOException {
        world.log("take snapshot " + snapshots.size() + " of " + node);
        snapshots.add(node.volume.copyTo(world.newPath()));
    }

    void revert(Node node) throws Exception {
        int snapshot = choices.next(snapshots.size());
        world.log("revert " + node + " to snapshot " + snapshot);
        world.hadCopy = true;
        world.stop(node);
        Volume volume = snapshots.get(snapshot).copyTo(world.newPath());
        volume.noteLoss(world.ofWriter());
        world.start(World.WRITER, volume);
    }

    /** Starts a second node under the same name, or stops one of the two. */
    void copy(Node node) throws Exception {
        if (world.nodes.size() > 1) {
            world.log("remove " + node);
            world.stop(node);
        } else if (choices.oneIn(2)) {
            world.log("clone the volume of " + node);
            world.start(World.WRITER, node.volume.copyTo(world.newPath()));
        } else {
            world.log("start a copy with an init container");
            Volume volume = world.newVolume();
            runTool(volume, false);
            world.start(World.WRITER, volume);
        }
    }

    /** A volume with open files cannot be unmounted. */
    void toggleMount(Node any) throws IOException {
        if (world.nodes.stream().noneMatch(node -> node.stall.isActive())) {
            Site site = choices.pick(world.sites);
            world.log((site.isMounted ? "unmount " : "mount ") + site);
            world.hadUnmount = true;
            site.toggleMount();
        }
    }

    void stall(Node node) throws Exception {
        if (!node.stall.isActive()) {
            int transfers = choices.next(3);
            world.log("stall " + node + " after " + transfers + " transfers");
            node.stall.after(transfers);
            if (choices.oneIn(2)) {
                night(node);
            } else {
                requestBackup(node, WITH_RULE);
            }
        }
    }

    void release(Node node) {
        world.log("release " + node);
        node.stall.release();
    }

    void fail(Node node) throws Exception {
        world.log("fail the transfer of " + node);
        Map<String, Table> before = node.volume.read();
        int known = world.backups.size();
        node.stall.fail();
        node.mayPause = true;
        do {
            rules.check();
        } while (!node.unfinishedBackups().isEmpty());
        node.mayPause = false;
        order.checkUnsavedTables(node, before, world.backups.subList(known, world.backups.size()));
    }

    void cancel(Node node) throws Exception {
        boolean hangs = choices.oneIn(2);
        world.log("cancel the backups of " + node + (hangs ? ", which hang" : ""));
        if (hangs) {
            node.stall.hang();
            rules.check();
        }
        Map<String, Backup> waiting = Map.copyOf(node.volume.restores);
        List<Job> newestFirst = new ArrayList<>(node.unfinishedBackups());
        Collections.reverse(newestFirst); // Otherwise the next one could begin.
        newestFirst.forEach(job -> node.running.send(Method.POST, "/jobs/" + job.id() + "/cancel", "{}"));
        rules.check();
        order.checkReleased(node, waiting);
        node.stall.endHang();
    }
}
