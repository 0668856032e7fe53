package dev.outrigger.backup.internal.node.cluster;

import static dev.outrigger.backup.TestRepository.repository;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.ManualTicker;
import dev.outrigger.backup.PlainNames;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StoredBackup;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.archive.tar.Compression;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.create.AttemptGuards;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.testing.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/**
 * Three members that have all shards of two tables. Each member has applied a different log index, so a shard with files of two members is
 * detected.
 */
final class ClusterBackupFixture {

    static final NodeAddress N1 = new NodeAddress("n1");
    static final NodeAddress N2 = new NodeAddress("n2");
    static final NodeAddress N3 = new NodeAddress("n3");
    static final TableName LOWER = new TableName("lower");
    static final TableName UPPER = new TableName("upper");
    static final Map<TableName, Set<Integer>> SHARDS = Map.of(LOWER, Set.of(0, 1), UPPER, Set.of(2, 3));

    private static final BackupId ID = new BackupId("b1");
    private static final Instant TIME = Instant.parse("2026-11-01T02:03:04.567Z");

    final MemoryStore sharedStore = new MemoryStore();
    final StoredBackup backup = new StoredBackup(sharedStore, ID);
    final Map<Integer, NodeAddress> leaders = new TreeMap<>(Map.of(0, N1, 1, N2, 2, N3, 3, N2));
    final FakeMemberClient members = new FakeMemberClient(this);
    final RecordingControl control = new RecordingControl();
    private final AtomicInteger openSnapshots = new AtomicInteger();

    /** The backup is incremental if it has a rule. */
    Optional<RuleName> rule = Optional.empty();

    /** The tables to back up; none for all. */
    List<TableName> tables = List.of();

    int embeddedBytes = ManifestCodec.MAX_EMBEDDED_BYTES;

    /** Changes the source of each member. */
    UnaryOperator<BackupSource> sources = source -> source;

    /** Returns the context of a member. */
    BackupContext context(NodeAddress member) {
        return context(member, new Source(member, leaders), 1);
    }

    private BackupContext context(NodeAddress member, BackupSource source, int parallelShards) {
        return new BackupContext(
                member.value(),
                new WriterName("cluster"),
                "boot",
                new HostProduct("kv-node", "1.2.3"),
                sources.apply(source),
                Throttle.NONE,
                parallelShards,
                Compression.DEFAULT,
                InstantSource.system(),
                ManualTicker.slowTables(),
                Seeds.newRandom(),
                new PieceSettings(
                        (location, rule) -> 5,
                        PieceSettings.MAX_PIECE_BYTES,
                        Path.of("unused"),
                        BasePieceMemoryLimit::new,
                        embeddedBytes),
                AdminApi::withoutPrefix,
                new KnownFiles(),
                BackupOwnership.OF_ALL);
    }

    /** Returns the context of a member that still assumes that it leads the requested shards. */
    BackupContext staleContext(NodeAddress member) {
        Map<Integer, NodeAddress> before = new TreeMap<>(leaders);
        return context(member, new Source(member, before), 1);
    }

    static BackupRequest request() {
        return request(ID, TIME, List.of(), Optional.empty());
    }

    /** Makes a backup that b1 follows. */
    void backUpEarlier() throws Exception {
        coordinator(sharedStore, 1, request(new BackupId("b0"), TIME.minusSeconds(60), List.of(), rule))
                .run();
    }

    private static BackupRequest request(BackupId id, Instant time, List<TableName> tables, Optional<RuleName> rule) {
        return new BackupRequest(
                id,
                TestRepository.MEMORY,
                tables,
                "token-of-" + id.value(),
                time,
                rule,
                BackupRequest.Requester.OPERATOR);
    }

    /** Starts the first member as the coordinator, in a process of its own. */
    BackupAttempt coordinator(FaultInjector faults) {
        return coordinator(faults, control);
    }

    BackupAttempt coordinator(FaultInjector faults, RecordingControl control) {
        MemoryStore store = sharedStore.newClient();
        store.setHook(new MemoryStore.Hook() {

            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                members.runStepHook();
                faults.before(operation, name);
            }

            @Override
            public void after(MemoryStore.Operation operation, String name) throws IOException {
                faults.after(operation, name);
            }
        });
        members.coordinator(faults);
        return coordinator(store, 1);
    }

    BackupAttempt coordinator(ObjectStore store, int parallelShards) {
        return coordinator(store, parallelShards, request(ID, TIME, tables, rule));
    }

    private BackupAttempt coordinator(ObjectStore store, int parallelShards, BackupRequest request) {
        return new BackupAttempt(
                context(N1, new Source(N1, leaders), parallelShards),
                ClusterTableBackup.writer(members),
                request,
                repository(store),
                new StoreCapabilities(true, true),
                "job-1",
                control,
                AttemptGuards.NONE);
    }

    /** Returns the log index that a member has applied. Its files contain it. */
    static long appliedIndex(NodeAddress member) {
        return 100 + member.value().charAt(1);
    }

    private static List<ShardFile> files(TableName table, int shard, NodeAddress member) {
        return List.of(file("log", member), file("data/" + table + shard, member));
    }

    private static ShardFile file(String path, NodeAddress member) {
        byte[] content = (path + " at " + appliedIndex(member)).getBytes(UTF_8);
        return new ShardFile(path, content.length, () -> new ByteArrayInputStream(content));
    }

    /** Contains the shards that one member leads. */
    private final class Source implements BackupSource {

        private final NodeAddress self;
        private final Map<Integer, NodeAddress> knownLeaders;

        private Source(NodeAddress self, Map<Integer, NodeAddress> known) {
            this.self = self;
            this.knownLeaders = known;
        }

        @Override
        public List<TableName> tables() {
            throw new UnsupportedOperationException("the cluster's tables are the placement's to tell");
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            openSnapshots.incrementAndGet();
            List<ShardSnapshot> shards = new ArrayList<>();
            for (int shard : SHARDS.get(table)) {
                if (self.equals(knownLeaders.get(shard))) {
                    shards.add(new Shard(table, shard, self));
                }
            }
            return Optional.of(new Snapshot(shards));
        }
    }

    private record Shard(TableName table, int id, NodeAddress member) implements ShardSnapshot {

        @Override
        public ShardDescription description() {
            return new ShardDescription(id, Optional.empty(), appliedIndex(member), 7).withName("part-" + id);
        }

        @Override
        public List<ShardFile> files() {
            return ClusterBackupFixture.files(table, id, member);
        }
    }

    private final class Snapshot implements TableSnapshot {

        private final List<ShardSnapshot> shards;

        private Snapshot(List<ShardSnapshot> shards) {
            this.shards = shards;
        }

        @Override
        public TableDescription description() {
            return new TableDescription("of the cluster", "{}", "null", "null");
        }

        @Override
        public List<ShardSnapshot> shards() {
            return shards;
        }

        @Override
        public void close() {
            openSnapshots.decrementAndGet();
        }
    }

    void assertEmpty(String when) throws Exception {
        assertThat(backup.namesWithoutTombstone()).as(when).isEmpty();
        assertThat(backup.unfinished()).as(when).isZero();
    }

    /** Checks that exactly these tables are backed up, that each shard comes from one member, and that nothing else exists. */
    void assertCompleteWithoutLeftovers(String when, TableName... tables) throws Exception {
        Manifest manifest = backup.manifest().orElseThrow(() -> new AssertionError("no backup " + when));
        Set<String> names = new TreeSet<>(Set.of("b1-cluster-metadata.json"));
        Set<TableName> there = new TreeSet<>();
        String extension = rule.isPresent() ? ".pieces" : ".tar.zst";
        for (ManifestTable table : manifest.tables()) {
            if (table.status() == TableStatus.COMPLETED) {
                there.add(table.name());
                names.add(table.name() + "-b1-metadata.json");
                assertThat(table.shards())
                        .as(when)
                        .extracting(ManifestShard::id)
                        .containsExactlyElementsOf(new TreeSet<>(SHARDS.get(table.name())));
                table.shards()
                        .forEach(shard -> names.add("shard-" + shard.id() + "-" + table.name() + "-b1" + extension));
            }
        }
        manifest.files()
                .filter(BackupFile::isEmbedded)
                .forEach(file -> names.remove(PlainNames.of(file.name().value())));
        assertThat(there).as(when).containsExactlyInAnyOrder(tables);
        assertThat(backup.names()).as(when).isEqualTo(names);
        assertThat(backup.unfinished()).as(when).isZero();
        assertConsistentShards(when);
    }

    /** Checks that every listed backup can be restored, with each shard as one member had it. */
    void assertConsistentShards(String when) throws Exception {
        Map<TableName, Map<String, String>> contents = backup.contents();
        for (ManifestTable table : backup.manifest().orElseThrow().tables()) {
            if (table.status() != TableStatus.COMPLETED) {
                continue;
            }
            List<ShardDescription> described = TestRepository.repository(sharedStore)
                    .files()
                    .metadata(table)
                    .shards();
            for (ManifestShard shard : table.shards()) {
                long applied = appliedIndex(new NodeAddress(shard.node()));
                Map<String, String> files = new TreeMap<>(contents.get(table.name()));
                files.keySet().removeIf(path -> !path.startsWith(shard.id() + "/"));
                assertThat(files).as(when).hasSize(2);
                assertThat(files.values()).as(when).allMatch(content -> content.endsWith(" at " + applied));
                assertThat(described)
                        .as(when)
                        .contains(new ShardDescription(
                                shard.id(), shard.name(), Optional.empty(), applied, 7, Optional.empty()));
            }
        }
    }

    void assertNoSnapshotIsOpen(String when) {
        assertThat(openSnapshots.get()).as(when).isZero();
    }
}
