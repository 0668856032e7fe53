package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.ORDERS;
import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.OTHER;
import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredKnownFilesTest {

    @Test
    void aRestoreDropsTheKnowledgeOfItsTablesAtAllLocations(@TempDir Path directory) throws Exception {
        MemoryStore store = new MemoryStore();
        RestoreFixture.backUp(store, directory.resolve("source"), ManifestSigner.NONE);
        RestoreFixture host = new RestoreFixture(store, directory.resolve("host"));
        RestoreContext context = RestoreFixture.context(host.tables, host.plans, 1);
        KnownFiles known = context.knownFiles();
        for (String location : List.of("s3://bucket/one", "s3://bucket/two")) {
            for (TableName table : List.of(ORDERS, OTHER)) {
                known.at(Location.parse(location), new WriterName("node-1"))
                        .beginShard(table, 0, RestoreFixture.ID, Optional.empty());
            }
        }

        RestorePlan plan = new RestorePlanner(context, repository(store), (table, shard) -> true)
                .plan(RESTORE, RestoreFixture.request(RestoreMode.OVERWRITE), DryRunDepth.METADATA);
        host.plans.write(RESTORE, PlanStore.ABSENT, plan.encode());
        new SingleNodeRestore(context, RESTORE, location -> repository(store)).run(JobControl.NONE);

        assertThat(known.tables()).containsExactly(OTHER);
    }
}
