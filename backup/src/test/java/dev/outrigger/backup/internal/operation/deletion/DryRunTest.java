package dev.outrigger.backup.internal.operation.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DryRunTest {

    private static final BackupId B1 = new BackupId("b1");

    private TestLocation location;
    private BackupRepository repository;

    /** The writer of b1 dies between its commit and the release of its lock. */
    @BeforeEach
    void threeBackups(@TempDir Path directory) throws Exception {
        location = new TestLocation(directory);
        repository = location.repository(location.store);
        location.crashAfter("PUT_IF_ABSENT " + TestLocation.manifestName("b1"), TestLocation.NODE, "b1");
        location.backup("b2");
        location.backup("b3");
        assertThat(location.names()).contains(TestLocation.lockName("b1"));
    }

    @Test
    void theDryRunOfADeletionChangesNothingAndCountsEachFileOnce() throws Exception {
        List<Object> before = everything();
        BackupDeletion dry = new BackupDeletion(location.context(), repository.dryRun());
        dry.begin(B1, false);
        CleanupResult counted = dry.dryRun(B1, JobControl.NONE);
        assertThat(everything()).isEqualTo(before);

        BackupDeletion real = new BackupDeletion(location.context(), repository);
        real.begin(B1, false);
        assertThat(counted)
                .isEqualTo(real.finish(List.of(B1), Optional.empty(), SweepReadPolicy.ALWAYS, JobControl.NONE));
        assertThat(counted.files()).isEqualTo(5);
    }

    @Test
    void theDryRunOfACollectionChangesNothingAndCountsLikeTheRealOne() throws Exception {
        location.crashAfter("COMMIT shard-0-users-dead.tar.zst", TestLocation.NODE, "dead");
        List<Object> before = everything();
        CleanupResult counted = collect(repository.dryRun());
        assertThat(everything()).isEqualTo(before);

        assertThat(counted).isEqualTo(collect(repository));
        assertThat(counted.deleted()).containsExactly(B1, new BackupId("b2"));
        assertThat(counted.givenUp()).containsExactly(new BackupId("dead"));
    }

    private CleanupResult collect(BackupRepository at) throws IOException {
        List<BackupId> expired = new BackupExpiration(location.context(), at, JobControl.NONE)
                .run(Optional.of(new RetentionRule(
                        TestLocation.RULE, 1, 0, Optional.empty(), Optional.empty(), Optional.empty())));
        return new LocationCleanup(location.context(), at, TestLocation.jobs(), JobControl.NONE)
                .run(Optional.empty(), expired, SweepReadPolicy.ALWAYS);
    }

    private List<Object> everything() throws IOException {
        return List.of(location.store.list("", "", 1_000), location.store.unfinished());
    }
}
