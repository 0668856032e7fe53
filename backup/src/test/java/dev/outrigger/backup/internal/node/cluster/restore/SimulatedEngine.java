package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The engine of one simulated member. The data of a table is the id of the restore that has put it in place. It survives crashes. */
final class SimulatedEngine {

    static final RestoreId ORIGINAL = new RestoreId("original");

    /** What an engine does with the files of one restore. */
    enum Behavior {
        ACCEPTS,
        REFUSES,
        FAILS_ONCE,
        FAILS_FOR_EVER,
        /** Its commit throws, and may take effect at any time before the next commit. */
        SWITCHES_LATE,
        CANNOT_DROP
    }

    final Map<RestoreId, Behavior> behaviors = new HashMap<>();

    /** All that was ever in place. */
    final Set<RestoreTarget.Staging> switched = new HashSet<>();

    final Set<RestoreTarget.Staging> staged = new LinkedHashSet<>();

    /** A real engine could lose the table that the commit is putting in place. */
    boolean hasDroppedDuringCommit;

    private final Map<TableName, RestoreId> data = new HashMap<>();
    private final Map<TableName, RestoreId> lateSwitches = new TreeMap<>();
    private final Path directory;

    SimulatedEngine(Path directory) {
        this.directory = directory;
    }

    RestoreId dataOf(TableName table) {
        return data.getOrDefault(table, ORIGINAL);
    }

    /** Lets the commits that have thrown take effect. */
    void switchLate() {
        lateSwitches.forEach(this::switchTo);
        lateSwitches.clear();
    }

    private void switchTo(TableName table, RestoreId restore) {
        data.put(table, restore);
        switched.add(new RestoreTarget.Staging(restore, table));
    }

    private Behavior behavior(RestoreId restore) {
        return behaviors.getOrDefault(restore, Behavior.ACCEPTS);
    }

    /** @param onCommit called when a commit is about to take effect or to fail */
    RestoreTarget target(StepListener steps, Consumer<StagedTable> onCommit) {
        return new Target(steps, onCommit);
    }

    private final class Target implements RestoreTarget {

        private final Set<TableName> committing = new HashSet<>();
        private final StepListener steps;
        private final Consumer<StagedTable> onCommit;

        private Target(StepListener steps, Consumer<StagedTable> onCommit) {
            this.steps = steps;
            this.onCommit = onCommit;
        }

        @Override
        public boolean exists(TableName table) {
            return true;
        }

        @Override
        public long usableBytes() {
            return Long.MAX_VALUE;
        }

        @Override
        public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
            staged.add(new Staging(restore, table));
            return Files.createDirectories(place(restore, table).resolve(String.valueOf(shard)));
        }

        private Path place(RestoreId restore, TableName table) {
            return directory.resolve(restore.value() + "-" + table);
        }

        @Override
        public void validate(StagedTable table) throws IOException {
            if (behavior(table.restore()) == Behavior.REFUSES) {
                throw new IOException("refused");
            }
        }

        @Override
        public void commit(StagedTable table) throws IOException {
            committing.add(table.table());
            try {
                switchOrFail(table);
            } finally {
                committing.remove(table.table());
            }
        }

        private void switchOrFail(StagedTable table) throws IOException {
            steps.run("commit " + table.restore() + " " + table.table(), () -> {
                onCommit.accept(table);
                lateSwitches.remove(table.table());
                switch (behavior(table.restore())) {
                    case ACCEPTS, CANNOT_DROP -> {
                        switchTo(table.table(), table.restore());
                        return;
                    }
                    case REFUSES -> throw new IllegalStateException("a refused table is committed");
                    case FAILS_ONCE -> behaviors.remove(table.restore());
                    case SWITCHES_LATE -> lateSwitches.put(table.table(), table.restore());
                    case FAILS_FOR_EVER -> {}
                }
                throw new IOException("the engine does not take these files");
            });
        }

        @Override
        public boolean isInPlace(RestoreId restore, TableName table) throws IOException {
            return steps.call("is in place", () -> dataOf(table).equals(restore));
        }

        @Override
        public void drop(RestoreId restore, TableName table) throws IOException {
            hasDroppedDuringCommit |= committing.contains(table);
            abort(restore, table);
        }

        @Override
        public void abort(RestoreId restore, TableName table) throws IOException {
            if (behavior(restore) == Behavior.CANNOT_DROP) {
                throw new IOException("permission denied");
            }
            TestFiles.remove(place(restore, table));
            staged.remove(new Staging(restore, table));
        }

        @Override
        public Set<Staging> staged() {
            return new LinkedHashSet<>(staged);
        }
    }
}
