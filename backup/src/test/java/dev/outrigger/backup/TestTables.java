package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.StagedTable.StagedShard;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.testing.Systems;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A test host whose tables are plain files.
 *
 * <pre>
 *   tables/{table}/current                       the name of the current generation
 *   tables/{table}/{generation}/about/…          its descriptions
 *   tables/{table}/{generation}/shards/{n}/…     its files
 *   staging/{restore}/{table}/…                  a staged generation
 *   snapshots/{n}/…                              hard links of an open snapshot
 * </pre>
 */
public final class TestTables implements BackupSource, RestoreTarget {

    private static final String CURRENT = "current";
    private static final String USER_GENERATION = "by-hand";

    private final Path root;
    private volatile StepListener listener = StepListener.NONE;
    private volatile long usableBytes = Long.MAX_VALUE;
    private volatile boolean rehearsing;
    private volatile Consumer<StagedTable> validator = staged -> {};

    /** Stores the tables below a directory, which may contain tables already. */
    public TestTables(Path root) {
        this.root = root;
    }

    /** Notifies a listener of each later call, and of the steps within. */
    public void setListener(StepListener steps) {
        this.listener = steps;
    }

    /** Shows staged tables to a validator, which refuses them by throwing. */
    public void setValidator(Consumer<StagedTable> check) {
        this.validator = check;
    }

    /** Sets the available space. */
    public void usableBytes(long bytes) {
        this.usableBytes = bytes;
    }

    /** Lets the host open staged tables beside the live ones. Later snapshots have fingerprints. */
    public void allowTestRestores() {
        this.rehearsing = true;
    }

    /**
     * Creates or replaces a table, like its user would.
     *
     * @param contents by shard and path, such as {@code 0/data/a}
     */
    public void put(TableName table, TableDescription description, Map<String, String> contents) throws IOException {
        Path generation = tableOf(table).resolve(USER_GENERATION);
        TestFiles.remove(tableOf(table));
        DescriptionFiles.write(generation, description);
        for (Map.Entry<String, String> file : contents.entrySet()) {
            TestFiles.write(generation.resolve("shards").resolve(file.getKey()), file.getValue());
        }
        TestFiles.replace(tableOf(table).resolve(CURRENT), USER_GENERATION);
    }

    /** Creates or replaces a table without a description. */
    public void put(String table, Map<String, String> contents) throws IOException {
        put(new TableName(table), TableDescription.NONE, contents);
    }

    /** Drops a table, like its user would. */
    public void remove(TableName table) throws IOException {
        TestFiles.remove(tableOf(table));
    }

    /** Returns all files of a table, including its descriptions, by path; empty if it does not exist. */
    public Optional<Map<String, String>> contents(TableName table) throws IOException {
        Optional<Path> generation = generation(table);
        return generation.isPresent() ? Optional.of(TestFiles.contents(generation.get())) : Optional.empty();
    }

    /** Returns all files of all tables, by name. */
    public Map<TableName, Map<String, String>> contents() throws IOException {
        Map<TableName, Map<String, String>> all = new TreeMap<>();
        for (Path directory : TestFiles.list(root.resolve("tables"))) {
            TableName table = nameOf(directory);
            Optional<Map<String, String>> contents = contents(table);
            contents.ifPresent(found -> all.put(table, found));
        }
        return all;
    }

    /** Returns the paths of staged files, old generations and snapshots. Without a running job there should be none. */
    public List<String> leftovers() throws IOException {
        List<String> left =
                new ArrayList<>(TestFiles.contents(root.resolve("staging")).keySet());
        left.addAll(TestFiles.contents(root.resolve("snapshots")).keySet());
        for (Path directory : TestFiles.list(root.resolve("tables"))) {
            String current = current(nameOf(directory)).orElse("");
            for (Path generation : TestFiles.list(directory)) {
                String name = generation.getFileName().toString();
                if (!name.equals(current) && !name.equals(CURRENT)) {
                    left.add(Systems.withSlashes(root.relativize(generation)));
                }
            }
        }
        return left;
    }

    @Override
    public List<TableName> tables() throws IOException {
        return listener.call("list tables", () -> List.copyOf(contents().keySet()));
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) throws IOException {
        return listener.call("snapshot", () -> {
            Optional<Path> generation = generation(table);
            if (generation.isEmpty()) {
                return Optional.empty();
            }
            Path links = Files.createTempDirectory(Files.createDirectories(root.resolve("snapshots")), "s");
            TestFiles.link(generation.get(), links);
            return Optional.of(new TestSnapshot(links, listener, rehearsing));
        });
    }

    @Override
    public boolean exists(TableName table) throws IOException {
        return listener.call("exists", () -> generation(table).isPresent());
    }

    @Override
    public long usableBytes() throws IOException {
        return listener.call("usable bytes", () -> usableBytes);
    }

    @Override
    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        return listener.call(
                "stage",
                () -> Files.createDirectories(
                        staging(restore, table).resolve("shards").resolve(String.valueOf(shard))));
    }

    @Override
    public Optional<Map<Integer, String>> rehearse(StagedTable staged) throws IOException {
        return listener.call("rehearse", () -> {
            Map<Integer, String> fingerprints = new TreeMap<>();
            for (StagedShard shard : staged.shards()) {
                fingerprints.put(shard.description().id(), TestSnapshot.fingerprint(shard.directory()));
            }
            return rehearsing ? Optional.of(fingerprints) : Optional.empty();
        });
    }

    @Override
    public void validate(StagedTable staged) {
        validator.accept(staged);
    }

    @Override
    public void commit(StagedTable staged) throws Exception {
        listener.before("commit");
        put(staged);
        listener.after("commit");
    }

    private void put(StagedTable staged) throws IOException, TableExistsException {
        String generation = staged.restore().value();
        Optional<String> current = current(staged.table());
        if (current.equals(Optional.of(generation))) {
            return;
        }
        if (current.isPresent() && !staged.replaces()) {
            throw new TableExistsException(staged.table());
        }
        Path place = tableOf(staged.table()).resolve(generation);
        if (!Files.exists(place)) { // Otherwise a process that died here has moved it.
            Path from = staging(staged.restore(), staged.table());
            DescriptionFiles.write(from, staged.description());
            for (StagedShard shard : staged.shards()) {
                DescriptionFiles.write(from, shard.description());
            }
            listener.run("  move", () -> {
                Files.createDirectories(place.getParent());
                Files.move(from, place, StandardCopyOption.ATOMIC_MOVE);
            });
        }
        listener.run("  switch", () -> TestFiles.replace(place.resolveSibling(CURRENT), generation));
    }

    @Override
    public boolean isInPlace(RestoreId restore, TableName table) throws IOException {
        return listener.call("is in place", () -> current(table).equals(Optional.of(restore.value())));
    }

    @Override
    public void drop(RestoreId restore, TableName table) throws IOException {
        listener.run("drop", () -> {
            if (!current(table).equals(Optional.of(restore.value()))) {
                throw new IllegalStateException("drop of " + table + ", which " + restore + " did not put here");
            }
            for (Path generation : TestFiles.list(tableOf(table))) {
                String name = generation.getFileName().toString();
                if (!name.equals(restore.value()) && !name.equals(CURRENT)) {
                    TestFiles.remove(generation);
                }
            }
            TestFiles.remove(staging(restore, table));
        });
    }

    @Override
    public void abort(RestoreId restore, TableName table) throws IOException {
        listener.run("abort", () -> {
            TestFiles.remove(staging(restore, table));
            if (!current(table).equals(Optional.of(restore.value()))) {
                TestFiles.remove(tableOf(table).resolve(restore.value()));
            }
        });
    }

    @Override
    public Set<Staging> staged() throws IOException {
        return listener.call("staged", () -> {
            Set<Staging> staged = new HashSet<>();
            for (Path restore : TestFiles.list(root.resolve("staging"))) {
                for (Path table : TestFiles.list(restore)) {
                    staged.add(new Staging(new RestoreId(restore.getFileName().toString()), nameOf(table)));
                }
            }
            for (Path table : TestFiles.list(root.resolve("tables"))) {
                for (Path generation : TestFiles.list(table)) {
                    String name = generation.getFileName().toString();
                    if (!name.equals(CURRENT)
                            && !name.equals(USER_GENERATION)
                            && !name.equals(current(nameOf(table)).orElse(""))) {
                        staged.add(new Staging(new RestoreId(name), nameOf(table)));
                    }
                }
            }
            return staged;
        });
    }

    private Optional<Path> generation(TableName table) throws IOException {
        return current(table).map(generation -> tableOf(table).resolve(generation));
    }

    private Optional<String> current(TableName table) throws IOException {
        Path current = tableOf(table).resolve(CURRENT);
        return Files.exists(current) ? Optional.of(Files.readString(current)) : Optional.empty();
    }

    private Path tableOf(TableName table) {
        return root.resolve("tables").resolve(table.encoded());
    }

    private Path staging(RestoreId restore, TableName table) {
        return root.resolve("staging").resolve(restore.value()).resolve(table.encoded());
    }

    private static TableName nameOf(Path directory) {
        String encoded = directory.getFileName().toString().replace("+", "%2B");
        return new TableName(URLDecoder.decode(encoded, UTF_8));
    }
}
