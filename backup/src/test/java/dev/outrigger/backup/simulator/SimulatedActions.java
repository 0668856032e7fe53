package dev.outrigger.backup.simulator;

import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.BackupPage;
import dev.outrigger.backup.internal.operation.catalog.EntryStatus;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.operation.deletion.BackupExpiration;
import dev.outrigger.backup.internal.operation.deletion.BackupSelection;
import dev.outrigger.backup.internal.operation.deletion.LocationCleanup;
import dev.outrigger.backup.internal.operation.deletion.MarkerCleanup;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.retention.DroppedTables;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** What nodes do in a history. Used by one thread. */
final class SimulatedActions {

    /** A shard of table {@code t1} in backup {@code t2-b1} could have the name of one of table {@code t1-t2} in backup {@code b1}. */
    static final List<TableName> TABLES = List.of(new TableName("t1"), new TableName("t2"), new TableName("t1-t2"));

    private final Choices choices;
    private final MemoryStore place;
    private final Checks checks;
    private final Simulation simulation;

    /** Who has requested a backup with each id. */
    private final Map<BackupId, SimulatedWriter> writers = new TreeMap<>();

    private int names;
    private int requests;

    SimulatedActions(Choices choices, MemoryStore place, Checks checks, Simulation simulation) {
        this.choices = choices;
        this.place = place;
        this.checks = checks;
        this.simulation = simulation;
    }

    /** A node begins something. */
    void begin(SimulatedNode node) throws IOException {
        switch (choices.next(simulation.hasIncrements() ? 33 : 19)) {
            case 0, 1, 2, 3, 4 -> backUp(node);
            case 5, 6, 7 -> collect(node);
            case 8 -> collectMarkers(node);
            case 9 -> deleteSelected(node);
            case 10, 11 -> changeTables(node);
            case 12 -> list(node);
            case 13 -> declareDropped(node);
            case 14 -> withdraw(node);
            case 19, 20, 21 -> backUpForRule(node);
            case 22, 23, 24, 25 -> useIncrementalBackup(node);
            case 26, 27, 28 -> verifyAll(node);
            case 29, 30 -> rot(node);
            case 31, 32 -> removeChangeRecord();
            default -> useBackup(node);
        }
    }

    /** Checks the list of backups, and sometimes restores a backup of this writer to the end. */
    private void list(SimulatedNode node) throws IOException {
        requireListed(
                new BackupCatalog(
                        node.newProcess(),
                        Optional.of(node.writer.rule()),
                        node.keys.repository(place).knowing(node.cache)),
                node.keys);
        List<Manifest> own = checks.backupsOf(node.writer.name());
        if (choices.oneIn(simulation.keys().areUsed() ? 10 : 50) && !own.isEmpty()) {
            Manifest backup = choices.pick(own);
            List<TableName> undamaged = checks.undamagedTables(backup);
            if (!undamaged.isEmpty()) {
                NodeKeys keys = node.keys.canRead(backup)
                        ? node.keys
                        : simulation.keys().all();
                CompleteRestore.check(backup, undamaged, checks.contents(), keys.repository(place));
            }
        }
    }

    /** Checks that a list has exactly the backups that exist. */
    private void requireListed(BackupCatalog catalog, NodeKeys keys) throws IOException {
        Knowledge known = checks.knowledge();
        Map<BackupId, Boolean> damaged = new TreeMap<>();
        checks.backups().forEach(backup -> damaged.put(backup.id(), known.isDamaged(backup.id())));
        Map<BackupId, Boolean> listed = new TreeMap<>();
        try {
            BackupPage page = catalog.list(BackupCatalog.MAX_LIMIT, Optional.empty());
            page.backups().forEach(entry -> listed.put(entry.id(), entry.status() == EntryStatus.DAMAGED));
            if (checks.backups().stream()
                    .anyMatch(backup -> page.keyMissing().contains(backup.id()) == keys.canRead(backup))) {
                throw new Violation("the list is wrong about missing keys", page.keyMissing() + " " + keys);
            }
        } catch (RejectedRequestException e) {
            throw new IllegalStateException(e);
        }
        if (!listed.equals(damaged)) {
            throw new Violation("the list of backups is wrong", listed + " (expected: " + damaged + ")");
        }
    }

    private void useBackup(SimulatedNode node) throws IOException {
        List<Manifest> backups = checks.backups();
        if (!backups.isEmpty()) {
            Manifest backup = choices.pick(backups);
            BackupId id = backup.id();
            switch (choices.next(7)) {
                case 0, 1 -> verify(node, id);
                case 2 -> delete(node, id, choices.oneIn(8));
                case 3 -> restore(new TestRestoreJob(node, id, node.newProcess().newToken(), simulation, checks));
                case 4 -> overwrite(new OverwriteJob(node, backup, choices.next(3), simulation));
                default -> restore(new RestoreJob(node, id, node.newProcess().newToken()));
            }
        }
    }

    private void useIncrementalBackup(SimulatedNode node) {
        List<Manifest> backups = checks.incrementalBackups();
        if (backups.isEmpty()) {
            return;
        }
        BackupId id = choices.pick(backups).id();
        if (choices.next(8) < 4) {
            verify(node, id);
        } else {
            delete(node, id, choices.oneIn(2));
        }
    }

    /** Changes a little of a table, which gets its first large files that way. */
    void changeFiles(SimulatedNode node, TableName table) {
        node.writer
                .tables()
                .change(table, files -> files.change(choices, node.increments.maxPieceBytes(), simulation.hasRot()));
    }

    /** Changes a file of a table, and keeps its inode, length and time. */
    void rot(SimulatedNode node) {
        if (!simulation.hasRot()) {
            return;
        }
        TableName table = choices.pick(node.writer.tables().tables());
        node.writer.tables().change(table, files -> files.byPath().isEmpty() ? files : files.rot(choices));
        simulation.occur(Fault.ROTTEN_FILE, table + " of " + node.writer.name());
    }

    /** Changes all files of a node, and begins a whole backup, which reads them. */
    void findChanges(SimulatedNode node) {
        rotAll(node);
        simulation.disturbances().mayFailRecord();
        backUpWhole(node);
    }

    void rotAll(SimulatedNode node) {
        for (TableName table : node.writer.tables().tables()) {
            node.writer.tables().change(table, files -> files.rotAll(choices));
        }
        simulation.occur(Fault.ROTTEN_FILE, "all of " + node.writer.name());
    }

    void removeChangeRecord() throws IOException {
        List<String> records = checks.changedFiles().records();
        if (!records.isEmpty()) {
            String name = choices.pick(records);
            checks.changedFiles().removeAllLike(name);
            simulation.note("an operator removes " + name);
        }
    }

    void verifyAll(SimulatedNode node) {
        simulation.attempt(new VerifyAllJob(node, simulation, checks));
    }

    private void changeTables(SimulatedNode node) {
        List<TableName> existing = node.writer.tables().tables();
        if (choices.oneIn(3)) {
            node.writer.tables().drop(choices.pick(TABLES));
        } else {
            // Often one that was dropped, perhaps with a declaration.
            List<TableName> missing =
                    TABLES.stream().filter(table -> !existing.contains(table)).toList();
            TableName table = choices.pick(missing.isEmpty() || choices.oneIn(2) ? TABLES : missing);
            node.writer.tables().put(table, table + ", " + ++names);
            if (simulation.keys().areUsed() && choices.oneIn(4)) { // The error must not reach the location.
                node.writer.tables().makeUnreadable(table);
            }
        }
    }

    /** Drops a table and says so. */
    private void declareDropped(SimulatedNode node) {
        TableName table = choices.pick(TABLES);
        SimulatedTables tables = node.writer.tables();
        tables.drop(table);
        BackupContext context = node.newProcess();
        simulation.start(node, "declare " + table + " dropped", Deleter.OF_OTHERS, repository -> {
            AtomicInteger number = new AtomicInteger();
            List<BackupId> copies = DroppedTables.add(
                    context, repository, node.writer.name(), table, () -> number.set(tables.requireDropped(table)));
            checks.requireDropped(table, copies, number.get());
        });
    }

    private void withdraw(SimulatedNode node) {
        TableName table = choices.pick(TABLES);
        Set<ObjectName> declarations = checks.dropped().declarations(node.writer.name(), table);
        simulation.start(node, "withdraw that " + table + " was dropped", Deleter.OF_OTHERS, repository -> {
            DroppedTables.remove(repository, node.writer.name(), List.of(table));
            for (ObjectName declaration : declarations) {
                if (place.stat(declaration).isPresent()) {
                    throw new Violation("a table still counts as dropped", declaration);
                }
            }
        });
    }

    void backUp(SimulatedNode node) {
        List<TableName> tables = choices.oneIn(4) ? List.of(choices.pick(TABLES)) : List.of();
        Optional<RuleName> rule = choices.oneIn(4)
                ? Optional.empty()
                : Optional.of(node.writer.rule().name());
        backUp(node, tables, rule);
    }

    /** Backs up all tables for the rule of a node. */
    void backUpForRule(SimulatedNode node) {
        backUp(node, List.of(), Optional.of(node.writer.rule().name()));
    }

    /** Backs up one table for the rule of a node, and changes nothing. */
    void backUpForRule(SimulatedNode node, TableName table) {
        backUp(
                node,
                new BackupId("b" + ++names),
                List.of(table),
                Optional.of(node.writer.rule().name()));
    }

    /** Backs up all tables without pieces, and changes nothing. */
    BackupJob backUpWhole(SimulatedNode node) {
        return backUp(node, new BackupId("b" + ++names), List.of(), Optional.empty());
    }

    private void backUp(SimulatedNode node, List<TableName> tables, Optional<RuleName> rule) {
        BackupId id = new BackupId(choices.oneIn(4) ? "t2-b" + names : "b" + ++names);
        if (simulation.hasIncrements()) {
            id = mayUseAgain(id, node.writer);
            if (choices.oneIn(2)) {
                changeFiles(node, choices.pick(node.writer.tables().tables()));
            }
        }
        backUp(node, id, tables, rule);
    }

    private BackupJob backUp(SimulatedNode node, BackupId id, List<TableName> tables, Optional<RuleName> rule) {
        writers.put(id, node.writer);
        BackupRequest request = new BackupRequest(
                id,
                TestRepository.MEMORY,
                tables,
                node.newProcess().newToken(),
                // Time stands still between steps, but no two real requests have the same millisecond.
                node.clock.instant().plusMillis(++requests),
                rule,
                BackupRequest.Requester.OPERATOR);
        checks.series().addRequest(request);
        BackupJob job = new BackupJob(node, request, simulation, checks.embedding());
        simulation.attempt(job);
        return job;
    }

    /** Often returns the next use of an id of the writer that has a tombstone. Returns no id whose name somebody has freed by hand. */
    private BackupId mayUseAgain(BackupId proposed, SimulatedWriter writer) {
        List<BackupId> next = writers.keySet().stream()
                .filter(id -> writers.get(id) == writer && checks.hasTombstone(id))
                .map(id -> id.withUse(id.use() + 1))
                .filter(id -> !writers.containsKey(id))
                .toList();
        if (!next.isEmpty() && !choices.oneIn(3)) {
            return choices.pick(next);
        }
        return writers.containsKey(proposed) ? new BackupId("b" + ++names) : proposed;
    }

    /** Deletes what the rule of the node does not keep, and collects garbage. */
    void collect(SimulatedNode node) {
        BackupContext context = node.newProcess();
        Optional<ForgottenSettings.Start> start =
                simulation.forgottenSettings().map(operator -> operator.start(node.writer));
        Deleter deleter = start.map(chosen -> chosen.deleter).orElseGet(() -> Deleter.rule(node.writer, checks));
        simulation.start(node, "collect garbage", deleter, repository -> {
            BackupExpiration expiration = new BackupExpiration(context, repository, logging());
            if (start.isEmpty()) {
                expiration.run(Optional.of(node.writer.rule()));
            } else {
                expiration.run(start.get().settings);
                if (expiration.skipped().isEmpty()) {
                    start.get().finish();
                }
            }
            countKept(node.writer);
            collect(node, context, repository, Optional.empty());
        });
    }

    private void countKept(SimulatedWriter writer) {
        List<Manifest> own = checks.backupsOf(writer.name());
        for (Manifest backup : own) {
            List<Manifest> newer =
                    own.stream().filter(other -> Checks.isNewer(other, backup)).toList();
            if (newer.size() >= writer.rule().newerBackups()
                    && checks.changedFiles().protectedSince(backup.id(), newer).isPresent()) {
                simulation.coverage().add(Coverage.Event.BACKUPS_KEPT_FOR_A_RECORD, 1);
            }
        }
    }

    /** Returns a control that adds the log of a job to the history. */
    private JobControl logging() {
        return new JobControl() {
            @Override
            public void log(String line) {
                simulation.note(line);
            }
        };
    }

    /** An operator declares a writer dead. */
    void abort(SimulatedNode node, BackupId unfinished) {
        BackupContext context = node.newProcess();
        simulation.start(
                node,
                "abort " + unfinished,
                Deleter.OF_OTHERS,
                repository -> collect(node, context, repository, Optional.of(unfinished)));
    }

    private static void collect(
            SimulatedNode node, BackupContext context, BackupRepository repository, Optional<BackupId> unfinished)
            throws IOException {
        new LocationCleanup(context, repository.knowing(node.cache), node::stateOf, JobControl.NONE)
                .run(unfinished, List.of(), SweepReadPolicy.ALWAYS);
    }

    /** Completes deletions, whoever has begun them. */
    void collectMarkers(SimulatedNode node) {
        BackupContext context = node.newProcess();
        simulation.start(
                node,
                "collect markers",
                Deleter.OF_OTHERS,
                repository -> new MarkerCleanup(context, repository, node::hasEnded, JobControl.NONE).run());
    }

    private void restore(RestoreJob job) {
        checks.addRestore(job);
        simulation.attempt(job);
    }

    private void overwrite(OverwriteJob job) throws IOException {
        if (job.submit(place)) {
            simulation.attempt(job);
        }
    }

    void verify(SimulatedNode node, BackupId id) {
        BackupContext context = node.newProcess();
        NodeKeys keys = node.keys;
        Set<ObjectName> damaged = checks.damagedFiles(id);
        List<Manifest> before = checks.backups();
        simulation.start(node, "verify " + id, Deleter.OF_OTHERS, repository -> {
            BackupVerifier.Verified verified;
            try {
                verified = new BackupVerifier(
                                context, node.boot().retrying(repository, JobControl.NONE), JobControl.NONE)
                        .verify(id);
            } catch (StoreException e) {
                if (!simulation.hadFault()
                        && checks.exists(id)
                        && checks.damage().unreadable.areAllForEver()) {
                    throw new Violation("an unreadable file keeps a verification from its result", id + ": " + e);
                }
                throw e;
            }
            checks.requireResult(verified.result(), damaged, keys);
            if (verified.stored()) {
                checks.requireShared(verified.result(), before);
            }
        });
    }

    /** Stores the damage that a restore has found, as its node does. */
    void recordDamage(SimulatedNode node, BackupId id, DamagedFile found) {
        BackupContext context = node.newProcess();
        List<Manifest> before = checks.backups();
        simulation.start(node, "record damage of " + found.file(), Deleter.OF_OTHERS, repository -> {
            List<VerificationResult> results = new BackupVerifier(context, repository, JobControl.NONE)
                    .recordDamage(id, found.file(), found.damage());
            if (!results.isEmpty() && !simulation.hadFault()) { // It does not tell whether the result is stored.
                checks.requireShared(results.get(results.size() - 1), before); // Its own is the last.
            }
        });
    }

    /** @param last whether the backup is deleted even if it has the last copy of a table */
    SimulatedProcess delete(SimulatedNode node, BackupId id, boolean last) {
        BackupContext context = node.newProcess();
        if (last) {
            checks.allowDeletion(id);
        }
        return simulation.start(
                node,
                "delete " + id + (last ? " in any case" : ""),
                Deleter.operator(checks.knowledge()),
                repository -> {
                    BackupDeletion deletion = new BackupDeletion(context, repository);
                    deletion.begin(id, last);
                    deletion.finish(List.of(id), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE);
                });
    }

    /** Deletes the backups of another writer, except the last copies of its tables. */
    private void deleteSelected(SimulatedNode node) {
        BackupContext context = node.newProcess();
        checks.backups().stream()
                .map(backup -> backup.origin().orElseThrow().writer())
                .filter(writer -> !writer.equals(node.writer.name()))
                .findFirst()
                .ifPresent(writer -> simulation.start(
                        node,
                        "delete backups of " + writer,
                        Deleter.operator(checks.knowledge()),
                        repository -> new BackupExpiration(context, repository, logging())
                                .run(new BackupSelection(writer, Optional.empty(), Optional.empty(), false))));
    }
}
