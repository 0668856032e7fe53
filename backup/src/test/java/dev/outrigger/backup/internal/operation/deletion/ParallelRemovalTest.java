package dev.outrigger.backup.internal.operation.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.RequestRounds;
import dev.outrigger.backup.internal.store.RequestRounds.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of deleted backups go at once, with one request for each. */
class ParallelRemovalTest {

    private static final BackupId ID = new BackupId("b1");
    private static final int SHARDS = 64;

    private TestLocation location;
    private BackupDeletion deletion;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        location = new TestLocation(directory);
        deletion = new BackupDeletion(location.context(), location.repository(location.store));
    }

    private void backUpAndDelete(BackupId id, String table) throws Exception {
        location.backup(id.value(), table);
        deletion.begin(id, true);
    }

    @Test
    void eachFileTakesOneRequestAndMetadataGoesAfterItsArchives() throws Exception {
        location.tables.put(
                "wide",
                IntStream.range(0, SHARDS).boxed().collect(Collectors.toMap(shard -> shard + "/a", shard -> "x")));
        backUpAndDelete(ID, "wide");

        try (RequestRounds recorded = RequestRounds.at(location.store)) {
            assertThat(deletion.finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE)
                            .files())
                    .isEqualTo(SHARDS + 1);
            Request metadata = new Request(Operation.DELETE, "wide-b1-metadata.json");
            assertThat(recorded.requests())
                    .filteredOn(request -> request.operation() != Operation.LIST
                            && request.name().contains("wide"))
                    .hasSize(SHARDS + 1)
                    .endsWith(metadata);
            assertThat(recorded.rounds()).contains(List.of(metadata)).hasSizeLessThan(40);
        }
    }

    @Test
    void backupsDoNotWaitForEachOther() throws Exception {
        List<BackupId> ids = IntStream.range(0, 16)
                .mapToObj(number -> new BackupId("b" + number))
                .toList();
        for (BackupId id : ids) {
            backUpAndDelete(id, "users");
        }

        try (RequestRounds recorded = RequestRounds.at(location.store)) {
            assertThat(deletion.finish(ids, Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE)
                            .deleted())
                    .isEqualTo(ids);
            assertThat(recorded.rounds()).hasSizeLessThan(4 * ids.size());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_500, 5_000})
    void whatTheStoreHadIsCountedAmongAnyNumberOfOtherFiles(int others) throws Exception {
        backUpAndDelete(ID, "users");
        location.store.delete(new ObjectName("shard-0-users-b1.tar.zst"));
        location.write("shard-1-users-b1.tar.zst", new byte[7]);
        for (int i = 0; i < others; i++) {
            location.write("shard-1-users-b1.tar.zs" + i, new byte[0]);
        }
        long bytes = 7L + location.content("users-b1-metadata.json").length;

        CleanupResult removed = deletion.finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE);

        assertThat(removed.files()).isEqualTo(2);
        assertThat(removed.bytes()).isEqualTo(bytes);
    }
}
