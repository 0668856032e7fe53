package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.simulator.Violation;
import dev.outrigger.backup.tool.simulator.World.WaitMode;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the rules of {@code docs/design/backup-protocol.md} after each step. Reads neither a stamp nor a state directory. */
record Rules(World world) {

    /** Longer than the pause between two searches of a node. */
    private static final Duration SEARCH = Duration.ofMinutes(11);

    private static final Duration DAY = Duration.ofDays(1);

    private static final int MAX_CLEANUPS = 3;

    /** Lets the nodes finish the step and look around, and checks what they have done and what they show. */
    void check() throws Exception {
        observe();
        do {
            world.clock.advance(SEARCH);
        } while (observe());
        for (Node node : world.nodes) {
            if (node.writer.equals(World.WRITER)) {
                checkNotice(node);
                checkWait(node);
                checkOverdue(node);
                new FindingRules(world).check(node);
                if (node.volume.restores.isEmpty()) {
                    node.volume.setAside.checkRemoved(world);
                }
            }
            if (!world.hadAccident) {
                new FindingRules(world).checkCalm(node);
            }
        }
    }

    /** Returns whether a backup has appeared or disappeared. */
    boolean observe() throws Exception {
        OrderRules order = new OrderRules(world);
        RetentionRules retention = new RetentionRules(world);
        List<Backup> before = world.ofWriter();
        world.comeToRest();
        world.hadCopy |= world.nodes.size() > 1;
        for (Node node : world.nodes) {
            node.restoreStall.disarm();
            if (!node.restoreStall.isActive()) { // The stall is for the backup that passes the restore.
                node.stall.disarm();
            }
            node.mayHaveShownNotice |= !node.volume.owned.containsAll(before) || node.showsNotice();
            noteRestores(node);
            order.noteSides(node);
            noteLocations(node);
            new RestoreRules(world).note(node);
            node.volume.setAside.check(world, node.volume);
        }
        List<Backup> changed = world.changedBackups();
        List<Backup> made = changed.stream().filter(backup -> backup.exists).toList();
        made.forEach(backup -> Stream.of(maker(backup).volume)
                .flatMap(volume -> Stream.of(volume.owned, volume.mayOwn, volume.made, volume.madeSinceAdoption))
                .forEach(known -> known.add(backup)));
        made.forEach(backup -> backup.attempt = new Backup.Attempt(maker(backup).process, backup.id));
        world.nodes.forEach(this::noteAttempts);
        world.nodes.forEach(node -> new Adoptions(world).reconsider(node.volume));
        made.forEach(this::checkMade);
        made.forEach(backup -> new ShrinkRules(world).noteMade(maker(backup), backup, before));
        changed.stream().filter(backup -> !backup.exists).forEach(backup -> retention.checkDeleted(backup, before));
        for (Node node : world.nodes) {
            noteRule(node, made);
            node.isStarting = false;
            node.wasBackingUp = !node.unfinishedBackups().isEmpty();
            node.mayHaveShownNotice = node.showsNotice() || (node.mayHaveShownNotice && node.wasBackingUp);
        }
        world.observedAt = world.clock.instant();
        for (Backup backup : made) {
            if (backup.writer.equals(World.WRITER)) {
                checkNothingIsHoarded(maker(backup), backup.site);
            }
        }
        return !changed.isEmpty();
    }

    private void noteLocations(Node node) {
        if (node.writer.equals(World.WRITER)) {
            new StricterRuleRules(world).noteRunning(node);
        }
        for (Site site : world.sites) {
            node.volume.lastBackups(site).noteRest();
            if (node.isStarting) {
                node.volume.lastBackups(site).noteLook();
            }
        }
    }

    /** A node applies its rule at its start, and after each backup of the rule. */
    private void noteRule(Node node, List<Backup> made) {
        for (Site site : world.sites) {
            boolean hasMade = made.stream()
                    .anyMatch(backup -> backup.site.equals(site)
                            && backup.hasRule
                            && maker(backup).equals(node));
            if (node.writer.equals(World.WRITER) && (node.isStarting || hasMade)) {
                new StricterRuleRules(world).noteApplied(node, site);
            }
        }
    }

    private void noteAttempts(Node node) {
        node.unfinishedBackups().stream()
                .filter(job -> job.state() == TaskState.RUNNING)
                .map(job -> new Backup.Attempt(
                        node.process, BackupRequest.decode(job.payload()).id().value()))
                .forEach(node.volume.begun::add);
        world.backups.stream()
                .filter(backup -> node.volume.begun.contains(backup.attempt))
                .forEach(node.volume.mayOwn::add);
    }

    private void noteRestores(Node node) throws IOException {
        for (Job job : node.running.jobs()) {
            Backup backup =
                    job.state().isFinal() ? node.volume.restores.remove(job.id().value()) : null;
            if (backup != null && job.state() == TaskState.COMPLETED) {
                List<JsonObject> completed = job.result().object().orElseThrow().objects("tables").stream()
                        .filter(table -> table.string("status").equals("completed"))
                        .toList();
                for (JsonObject table : completed) {
                    node.volume.setAside.checkResult(node.volume, table);
                }
                Set<String> tables =
                        completed.stream().map(table -> table.string("name")).collect(Collectors.toSet());
                world.log("  " + node + " has restored " + tables + " from " + backup);
                restored(node.volume, backup, tables);
            }
        }
    }

    void restored(Volume volume, Backup backup, Set<String> tables) throws IOException {
        for (String table : tables) {
            require(
                    Table.read(volume.data().resolve(table))
                            .rows()
                            .equals(backup.tables.get(table).rows()),
                    "a restored table lacks the rows of its backup",
                    table);
        }
        new Adoptions(world).restored(volume, backup, tables);
    }

    private Node maker(Backup backup) {
        return world.nodes.stream()
                // A process that has continued a backup may have added no table to it.
                .filter(node -> backup.isPartial ? node.hasCompleted(backup) : node.process == backup.process())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no running process has made " + backup));
    }

    private void checkMade(Backup backup) {
        Node node = maker(backup);
        world.log("  " + node + " has made " + backup);
        backup.withoutNotice = !node.mayHaveShownNotice && node.volume.owned.containsAll(world.ofWriter());
        if (!node.wasBackingUp) {
            world.ofWriter().stream()
                    .filter(other -> other.isBeside(backup)
                            && other.sequence <= backup.sequence
                            && !node.volume.mayOwn.contains(other))
                    .forEach(backup.rivals::add);
            backup.lastBeforeLoss = backup.rivals.stream()
                    .filter(node.volume.beforeLoss::contains)
                    .mapToLong(rival -> rival.sequence)
                    .max()
                    .orElse(0);
        }
        node.volume.lastBackups(backup.site).noteMade(backup);
        new OrderRules(world).checkContent(node, backup);
        new OrderRules(world).checkDate(backup);
    }

    /**
     * Checks that every protection ends. That may take further cleanups: a backup stays while it is being restored, and the holds of several
     * losses expire one after the other.
     */
    void checkNothingIsHoarded(Node node, Site site) throws Exception {
        RetentionRules retention = new RetentionRules(world);
        for (int i = 0; i < MAX_CLEANUPS && retention.findHoarded(node, site).isPresent(); i++) {
            world.log("  " + node + " cleans up " + site);
            node.running.send(Method.POST, "/gc", "{\"location\":\"" + site.url() + "\"}");
            observe();
        }
        Optional<Violation> hoarded = retention.findHoarded(node, site);
        if (hoarded.isPresent()) {
            throw hoarded.get();
        }
    }

    private void checkNotice(Node node) {
        List<Backup> foreign = world.ofWriter().stream()
                .filter(backup -> backup.isVisible() && !node.volume.mayOwn.contains(backup))
                .toList();
        require(
                foreign.isEmpty() || node.showsNotice(),
                "backups of other data raise no notice",
                node + ": " + foreign);
        // Nobody can see that a backup on a missing volume was deleted.
        boolean ownsAll = world.backups.stream()
                .filter(backup -> backup.writer.equals(World.WRITER)
                        && (backup.exists || backup.onVolume != backup.site.isMounted))
                .allMatch(node.volume.owned::contains);
        require(!ownsAll || !node.showsNotice(), "the notice has no cause", node + ": " + node.failing);
    }

    private void checkWait(Node node) {
        Volume volume = node.volume;
        List<Backup> older = world.backups.stream()
                .filter(backup -> backup.writer.equals(World.WRITER) && !backup.time.isAfter(volume.waitsForUntil))
                .toList();
        if (node.running.waitsForRestore()) {
            volume.pausedAt = world.clock.instant();
            require(!older.isEmpty(), "a node waits although it has its data", node);
            require(node.showsNotice(), "a node waits without a notice", node);
            require(
                    world.waitMode == WaitMode.ALWAYS || (world.waitMode == WaitMode.DEFAULT && !node.wasReady),
                    "a node is held back against its setting",
                    node);
            return;
        }
        boolean mustWait = world.waitMode == WaitMode.ALWAYS
                || (world.waitMode == WaitMode.DEFAULT && node.hasStartedEmpty && !node.wasReady);
        if (mustWait && volume.needsRestore) {
            require(older.stream().noneMatch(Backup::isVisible), "a node is ready without its data", node);
        }
        node.wasReady = true;
    }

    private void checkOverdue(Node node) {
        for (Job job : node.unfinishedBackups()) {
            if (node.restoreStall.isActive() && Node.isRequested(job)) {
                continue; // Scheduled backups may pass it.
            }
            // No backup has succeeded at the next planned time. Only the first start after it grants another day.
            Instant planned = Collections.max(List.of(job.createdAt(), node.volume.pausedAt))
                    .plus(DAY);
            Instant since =
                    Optional.ofNullable(node.volume.starts.higher(planned)).orElse(planned);
            require(
                    node.running.waitsForRestore()
                            || since.plus(DAY).plus(SEARCH).isAfter(world.clock.instant())
                            || node.failing.containsKey("backup-latest"),
                    "backups stand still, and their check passes",
                    node);
        }
    }

    /** Checks that the first start after a success grants a job its time again. */
    void checkGrace(Node node, Node before) {
        boolean hadSucceeded = world.sites.stream()
                .allMatch(site -> world.backups.stream()
                        .anyMatch(backup -> backup.site.equals(site)
                                && backup.process() == before.process
                                && backup.tables.size() > 1
                                && !backup.isPartial));
        require(
                !hadSucceeded || !node.failing.containsKey("backup-latest"),
                "downtime makes a backup overdue",
                node.failing);
    }

    /** Checks that each node has made its scheduled backups since a moment. */
    void checkNight(List<Node> able, Instant since) {
        for (Node node : able) {
            for (Site site : world.sites) {
                require(
                        node.stall.isActive()
                                || world.backups.stream()
                                        .anyMatch(backup -> backup.site.equals(site)
                                                && backup.process() == node.process
                                                && backup.time.isAfter(since)),
                        "a node has not made its nightly backup",
                        node + " at " + site + ": " + node.failing);
            }
        }
    }

    /** Checks what the tool has said when it was asked for the newest backup of the writer. */
    void checkChoice(Site site, Optional<Backup> chosen, JsonObject answer) {
        chosen.ifPresent(backup -> require(
                backup.rivals.stream().noneMatch(rival -> rival.exists),
                "the tool has chosen between different data",
                backup + " beside " + backup.rivals));
        for (JsonObject candidate : answer.optionalObjects("candidates").orElse(List.of())) {
            Backup backup = world.find(site, candidate.string("backup_id"));
            require(
                    !backup.withoutNotice
                            || !backup.hasStamp
                            || !candidate.optionalString("doubt").equals(Optional.of("may be empty")),
                    "the tool doubts a backup that was begun without a notice",
                    backup);
        }
        Optional<Backup> newest = world.ofWriter().stream()
                .filter(backup -> backup.site.equals(site))
                .max(Comparator.comparingLong(backup -> backup.sequence));
        if (!world.hadAccident
                && newest.filter(backup -> backup.tables.size() > 1).isPresent()) {
            require(chosen.equals(newest), "the tool refuses the newest backup without an accident", newest);
        }
    }

    static void require(boolean holds, String otherwise, Object details) {
        if (!holds) {
            throw new Violation(otherwise, details);
        }
    }
}
