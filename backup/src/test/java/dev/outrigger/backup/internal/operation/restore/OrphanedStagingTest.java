package dev.outrigger.backup.internal.operation.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.RestoreId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Staged files that no plan contains any more. */
class OrphanedStagingTest {

    @TempDir
    Path directory;

    private final MemoryStore place = new MemoryStore();

    @Test
    void onlyTheStagedFilesOfDeadRestoresAreRemoved() throws Exception {
        var backup = RestoreFixture.backUp(place, directory.resolve("source"), ManifestSigner.NONE);
        FaultInjector counting = FaultInjector.none();
        new RestoreFixture(place, directory.resolve("count")).run(counting);
        for (int after = 1; after < counting.startedSteps().size(); after++) {
            RestoreFixture fixture = new RestoreFixture(place, directory.resolve("after-" + after));
            int dead = after;
            assertThatThrownBy(() -> fixture.run(FaultInjector.crashAfter(dead)))
                    .isInstanceOf(FaultInjector.SimulatedCrash.class);
            fixture.clearFaults();
            fixture.tables.stage(new RestoreId("older"), RestoreFixture.OTHER, 0);
            var before = fixture.tables.contents();
            fixture.plans.remove(RestoreFixture.RESTORE);
            OrphanedStaging.remove(RestoreFixture.context(fixture.tables), restore -> false);
            assertThat(fixture.tables.staged()).as("after %d", after).isEmpty();
            assertThat(fixture.tables.contents()).isEqualTo(before);
            fixture.assertOldOrNew("after " + after, backup);
        }
    }

    @Test
    void aTableThatWasNeverPutInPlaceIsOnlyAborted() throws Exception {
        RestoreFixture fixture = new RestoreFixture(place, directory.resolve("host"));
        fixture.tables.stage(new RestoreId("rehearsal"), RestoreFixture.OTHER, 0);
        List<String> steps = new ArrayList<>();
        fixture.tables.setListener(new StepListener() {
            @Override
            public void before(String step) {
                steps.add(step);
            }
        });
        OrphanedStaging.remove(RestoreFixture.context(fixture.tables), restore -> false);
        assertThat(steps).contains("abort").doesNotContain("drop");
    }

    @Test
    void nothingIsRemovedIfTheHostCannotTellWhetherATableIsInPlace() throws Exception {
        RestoreFixture fixture = new RestoreFixture(place, directory.resolve("host"));
        fixture.tables.stage(RestoreFixture.RESTORE, RestoreFixture.ORDERS, 0);
        fixture.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("is in place")) {
                    throw new IOException("unknown");
                }
            }
        });
        OrphanedStaging.remove(RestoreFixture.context(fixture.tables), restore -> false);
        assertThat(fixture.tables.staged()).hasSize(1);
    }

    @Test
    void stagedFilesOfAPlanAreKept() throws Exception {
        RestoreFixture.backUp(place, directory.resolve("source"), ManifestSigner.NONE);
        RestoreFixture fixture = new RestoreFixture(place, directory.resolve("host"));
        assertThatThrownBy(() -> fixture.run(FaultInjector.crashAfter(20)))
                .isInstanceOf(FaultInjector.SimulatedCrash.class);
        fixture.clearFaults();
        var staged = fixture.tables.staged();
        assertThat(staged).isNotEmpty();
        OrphanedStaging.remove(RestoreFixture.context(fixture.tables), RestoreFixture.RESTORE::equals);
        assertThat(fixture.tables.staged()).isEqualTo(staged);
    }
}
