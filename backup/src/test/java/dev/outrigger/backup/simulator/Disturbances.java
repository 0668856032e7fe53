package dev.outrigger.backup.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The faults that occur between two turns. Used by one thread at a time. */
final class Disturbances {

    private static final byte[] GARBAGE = "damaged".getBytes(UTF_8);

    private final Choices choices;
    private final Simulation simulation;
    private final MemoryStore place;
    private final Checks checks;
    private final SimulatedClock storeClock;
    private final StoreFaults storeFaults;
    private int unreachableFor;

    Disturbances(
            Choices choices,
            Simulation simulation,
            MemoryStore place,
            Checks checks,
            SimulatedClock storeClock,
            StoreFaults storeFaults) {
        this.choices = choices;
        this.simulation = simulation;
        this.place = place;
        this.checks = checks;
        this.storeClock = storeClock;
        this.storeFaults = storeFaults;
    }

    /** Sometimes lets a fault occur. Called once for each step. */
    void beforeTurn(List<SimulatedNode> nodes) throws IOException {
        storeFaults.setUnreachable(unreachableFor-- > 0);
        if (choices.oneIn(8)) {
            fault(choices.pick(nodes));
            checks.check(Deleter.OF_OTHERS);
        }
        if (simulation.hasIncrements() && choices.oneIn(9)) {
            faultOfIncrements(choices.pick(nodes));
            checks.check(Deleter.OF_OTHERS);
        }
        checks.damage().unreadable.nextStep();
        if (!checks.backups().isEmpty() && choices.oneIn(30)) {
            makeUnreadable(choices.pick(checks.backups()), choices.pick(nodes));
        }
    }

    /** Often a verification has passed the backup before, and often one finds the file at once. */
    private void makeUnreadable(Manifest backup, SimulatedNode node) throws IOException {
        if (choices.oneIn(3)) {
            simulation.verifyAtOnce(node, backup.id());
        }
        List<Piece> pieces = checks.damage().piecesOf(backup);
        List<ObjectName> files = Checks.filesAtLocation(backup);
        String name = choosesFile(files, pieces)
                ? choices.pick(files).value()
                : choices.pick(pieces).toString();
        simulation.occur(Fault.UNREADABLE_FILE, checks.damage().unreadable.add(name, choices));
        if (choices.oneIn(2)) {
            simulation.verifyAtOnce(node, backup.id());
        }
    }

    /** Chooses between the files and the pieces of a backup. It has at least one of either at the location. */
    private boolean choosesFile(List<ObjectName> files, List<Piece> pieces) {
        return pieces.isEmpty() || (!files.isEmpty() && choices.oneIn(4));
    }

    private void fault(SimulatedNode node) throws IOException {
        switch (choices.next(simulation.keys().areUsed() ? 10 : 7)) {
            case 0 -> turn(choices.oneIn(2) ? storeClock : node.clock);
            case 1 -> damage(checks.files(), Fault.DAMAGED_FILE);
            case 2 -> simulation.copy(node);
            case 3 -> simulation.replace(node);
            case 4 -> {
                simulation.occur(Fault.UNREACHABLE_STORE, "");
                unreachableFor = 1 + choices.next(10);
            }
            case 5 -> simulation.cancelOne();
            case 6 -> storeFaults.runLateWrites();
            default -> changeKeys(node);
        }
    }

    private void faultOfIncrements(SimulatedNode node) throws IOException {
        switch (choices.next(12)) {
            case 0, 1, 2 ->
                damagePiece(
                        checks.backups().isEmpty() || choices.oneIn(4)
                                ? checks.pieces().undamaged()
                                : checks.damage().piecesOf(choices.pick(checks.backups())));
            case 3 -> changePolicy(node);
            case 4 -> freeName();
            case 8, 9 -> loseList();
            case 10, 11 -> {
                boolean declaresImmutable = !choices.oneIn(2);
                node.restart(declaresImmutable);
                simulation.occur(Fault.RESTARTED_NODE, node + (declaresImmutable ? "" : " without immutable files"));
            }
            default -> {
                if (node.writer.isCluster()) {
                    node.writer.tables().electOtherLeaders();
                    simulation.occur(Fault.CHANGED_LEADERS, node.writer.name());
                }
            }
        }
    }

    /** Often lets the next process of a node start with other keys, or another policy. */
    void mayChangeSettings(SimulatedNode node) {
        if (simulation.keys().areUsed() && choices.oneIn(2)) {
            changeKeys(node);
        }
        if (simulation.hasIncrements() && choices.oneIn(node.increments.seriesLength() == 0 ? 2 : 5)) {
            changePolicy(node);
        }
    }

    /** Changes the keys of a node, and mostly those of the other nodes of its writer with them. */
    private void changeKeys(SimulatedNode node) {
        if (simulation.lostRecipients().mayRestart(node)) {
            return;
        }
        List<SimulatedNode> changed = withOthers(node);
        simulation.keys().change(changed);
        simulation.occur(Fault.CHANGED_KEYS, changed + " " + changed.get(0).keys);
    }

    private void changePolicy(SimulatedNode node) {
        List<SimulatedNode> changed = withOthers(node);
        Increments increments = node.increments.change(choices);
        changed.forEach(each -> each.increments = increments);
        simulation.occur(Fault.CHANGED_POLICY, changed + " " + increments);
    }

    private List<SimulatedNode> withOthers(SimulatedNode node) {
        return choices.oneIn(3) ? List.of(node) : simulation.members(node.writer);
    }

    /** Sets the clock of a node or of the store to 1970, or turns it by hours, days or decades. */
    void setWrongClock(SimulatedNode node) {
        SimulatedClock clock = choices.oneIn(2) ? storeClock : node.clock;
        switch (choices.next(4)) {
            case 0 -> turn(clock, Duration.ofHours(choices.next(96) - 48L));
            case 1 -> turn(clock, Duration.between(clock.instant(), Instant.EPOCH));
            case 2 -> turn(clock, Duration.ofDays(365L * 30));
            default -> turn(clock);
        }
    }

    private void turn(SimulatedClock clock) {
        turn(clock, Duration.ofDays(choices.next(800) - 400L));
    }

    private void turn(SimulatedClock clock, Duration by) {
        clock.turn(by);
        simulation.occur(Fault.CLOCK_JUMP, clock == storeClock ? "store " + clock : clock);
    }

    /** Damages a file or a piece of a backup on which a deletion relies. */
    void damage(Manifest backup) throws IOException {
        List<Piece> pieces = checks.damage().piecesOf(backup);
        List<ObjectName> files = Checks.filesAtLocation(backup);
        if (choosesFile(files, pieces)) {
            damage(files, Fault.FOUND_DAMAGE);
        } else {
            damagePiece(pieces);
        }
    }

    /** Often lets the next write of a change record fail. */
    void mayFailRecord() {
        if (choices.oneIn(3)) {
            storeFaults.planAtRecord(choices.pick(List.of(Fault.FULL_STORE, Fault.FAILED_OPERATION, Fault.LOST_REPLY)));
        }
    }

    /** Removes a list, drops its first line, or puts another one in its place. */
    void loseList() throws IOException {
        List<ObjectName> lists = checks.files().stream()
                .filter(file -> Piece.isList(file) && !checks.damage().isChanged(file))
                .toList();
        if (lists.isEmpty()) {
            return;
        }
        ObjectName list = choices.pick(lists);
        String own = text(list);
        String other = choices.oneIn(2) ? own : text(choices.pick(lists));
        checks.damage().add(list);
        if (choices.oneIn(3)) {
            place.delete(list);
        } else {
            place.replace(list, (other.equals(own) ? own.substring(own.indexOf('\n') + 1) : other).getBytes(UTF_8));
        }
        simulation.occur(Fault.LOST_LIST, list);
    }

    private String text(ObjectName file) throws IOException {
        return new String(place.read(file, Integer.MAX_VALUE).orElseThrow(), UTF_8);
    }

    private void damage(List<ObjectName> all, Fault fault) throws IOException {
        List<ObjectName> files =
                all.stream().filter(file -> !checks.damage().isChanged(file)).toList();
        if (!files.isEmpty()) {
            ObjectName file = choices.pick(files);
            checks.damage().add(file);
            // Without a private key, only the hash shows a changed byte.
            boolean oneByte = (simulation.keys().areUsed() || Piece.isList(file)) && choices.oneIn(2);
            place.replace(file, oneByte ? withOtherByte(place, file) : GARBAGE);
            simulation.occur(fault, file);
        }
    }

    /** Replaces a piece of a large file by one of the same length, so that only its version shows the damage. */
    void replacePiece(Manifest backup) throws IOException {
        List<Piece> ofFiles = checks.damage().piecesOf(backup).stream()
                .filter(piece ->
                        checks.pieces().isOfOneFile(piece) && !checks.damage().isChanged(piece))
                .toList();
        if (!ofFiles.isEmpty()) {
            Piece piece = choices.pick(ofFiles);
            checks.damage().add(piece, true);
            place.pieces().replace(piece.file(), withOtherByte(place.pieces(), piece.file()));
            simulation.occur(Fault.REPLACED_PIECE, piece);
        }
    }

    /** Prefers a piece that several backups have. */
    private void damagePiece(List<Piece> pieces) throws IOException {
        List<Piece> undamaged = pieces.stream()
                .filter(piece -> !checks.damage().isChanged(piece))
                .toList();
        List<Piece> shared =
                undamaged.stream().filter(checks.pieces()::isShared).toList();
        if (undamaged.isEmpty()) {
            return;
        }
        Piece piece = choices.pick(shared.isEmpty() || choices.oneIn(4) ? undamaged : shared);
        Fault fault = choices.pick(
                List.of(Fault.ROTTEN_PIECE, Fault.ROTTEN_PIECE, Fault.REPLACED_PIECE, Fault.MISSING_PIECE));
        checks.damage().add(piece, fault != Fault.ROTTEN_PIECE);
        MemoryStore store = place.pieces();
        switch (fault) {
            case ROTTEN_PIECE -> store.changeUnnoticed(piece.file(), withOtherByte(store, piece.file()));
            case REPLACED_PIECE ->
                store.replace(piece.file(), choices.oneIn(2) ? GARBAGE : withOtherByte(store, piece.file()));
            default -> store.delete(piece.file());
        }
        simulation.occur(fault, piece);
    }

    private static byte[] withOtherByte(MemoryStore store, ObjectName file) throws IOException {
        byte[] content = store.read(file, Integer.MAX_VALUE).orElseThrow().clone();
        content[content.length - 1]++;
        return content;
    }

    /** Removes a manifest by hand. That is safe only while nobody writes or restores the backup, and if nobody uses its id again. */
    private void freeName() throws IOException {
        List<BackupId> idle = new ArrayList<>();
        for (Manifest backup : checks.incrementalBackups()) {
            if (!simulation.isWritten(backup.id())
                    && !checks.isRestored(backup.id())
                    && place.stat(new BackupNames(backup.id()).lock()).isEmpty()) {
                idle.add(backup.id());
            }
        }
        if (!idle.isEmpty() && !storeFaults.hasLateWrites()) {
            BackupId id = choices.pick(idle);
            checks.allowFreeName(id);
            place.delete(new BackupNames(id).manifest());
            simulation.occur(Fault.FREED_NAME, id);
        }
    }
}
