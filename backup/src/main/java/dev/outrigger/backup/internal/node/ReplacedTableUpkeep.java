package dev.outrigger.backup.internal.node;

import dev.outrigger.backup.internal.context.Acknowledgement;
import dev.outrigger.backup.internal.context.AcknowledgementReason;
import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.context.Finding;
import dev.outrigger.backup.internal.context.FindingSource;
import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.internal.host.ReplacedTables.Copy;
import dev.outrigger.backup.internal.store.ExplainedException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Removes the copies of replaced tables between jobs: when they expire, when space gets short, and when an operator acknowledges them. Safe
 * for use by many threads.
 */
public final class ReplacedTableUpkeep implements FindingSource, AutoCloseable {

    /** How long a check or a request waits for the deletion. A large table takes minutes, and a check has one second. */
    private static final Duration WAIT = Duration.ofMillis(200);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final SetAsideTables tables;
    private final BackgroundCall<Boolean> deletion = new BackgroundCall<>("outrigger-replaced-tables", true);

    public ReplacedTableUpkeep(SetAsideTables tables) {
        this.tables = tables;
    }

    /** Returns a check that does the upkeep first. It is no job, since a full disk must not prevent it. */
    public HealthCheck before(HealthCheck check) {
        return () -> {
            run();
            return check.check();
        };
    }

    private void run() {
        if (deletion.isClosed()) {
            return;
        }
        List<ReplacedTables> due =
                tables.directories().stream().filter(ReplacedTables::expire).toList();
        if (!due.isEmpty() && deletion.tryStart(() -> free(due))) {
            BackgroundCall.join(List.of(deletion), WAIT);
        }
    }

    private static boolean free(List<ReplacedTables> directories) {
        directories.forEach(ReplacedTables::free);
        return true;
    }

    @Override
    public List<Finding> findings() {
        return tables.directories().stream()
                .flatMap(directory -> byTable(directory).values().stream())
                .map(ReplacedTableUpkeep::finding)
                .toList();
    }

    private static Map<TableName, List<Copy>> byTable(ReplacedTables directory) {
        return directory.copies().stream()
                .collect(Collectors.groupingBy(Copy::table, TreeMap::new, Collectors.toList()));
    }

    private static Finding finding(List<Copy> copies) {
        TableName table = copies.get(0).table();
        String places = copies.stream()
                .map(copy -> "in " + copy.directory() + " until "
                        + ReadableUnits.time(copy.time().plus(ReplacedTables.MAX_AGE)))
                .collect(Collectors.joining(", and "));
        return new Finding(
                AcknowledgementReason.REPLACED_TABLE,
                Optional.empty(),
                Optional.of(table),
                "A restore has replaced table " + table + ". The node keeps the old files " + places
                        + ". An acknowledgement deletes them now.");
    }

    @Override
    public List<Finding> accept(Acknowledgement request, boolean dryRun) throws IOException {
        List<Finding> accepted = new ArrayList<>();
        List<Copy> left = new ArrayList<>();
        for (ReplacedTables directory : tables.directories()) {
            for (List<Copy> copies : byTable(directory).values()) {
                Finding finding = finding(copies);
                if (request.covers(finding)) {
                    accepted.add(finding);
                    copies.stream()
                            .filter(copy -> !dryRun && !directory.discard(copy))
                            .forEach(left::add);
                }
            }
        }
        if (!dryRun) {
            run();
        }
        if (!left.isEmpty()) {
            throw new ExplainedException("The replaced table in " + left.get(0).directory()
                    + " cannot be removed. Repair the cause that the node's log names, or delete that directory.");
        }
        return accepted;
    }

    /** Ends a running deletion. The next start finishes it. */
    @Override
    public void close() {
        deletion.cancel();
        BackgroundCall.join(List.of(deletion), STOP_TIMEOUT);
    }
}
