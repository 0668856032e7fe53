package dev.outrigger.backup.internal.repository.retention;

import static dev.outrigger.backup.internal.repository.retention.DatedBackups.POLICY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.operation.deletion.BackupExpiration;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.spi.BackupPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two members of one writer have different settings, and one of them pauses. */
class KeepRecordTest {

    private static final BackupPolicy NONE = POLICY.keepLast(1);
    private static final BackupPolicy LAST = NONE.keepLast(3);
    private static final BackupPolicy MONTHLY = NONE.keepMonthly(2);

    private TestLocation location;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        location = new TestLocation(directory);
    }

    @Test
    void theLoserOfARaceAddsItsValueToThatOfTheWinner() throws Exception {
        expire(MONTHLY, pausedBefore(Operation.PUT_IF_ABSENT, "~keep~", () -> expire(LAST, location.store)));

        assertThat(KeepRecord.read(
                                location.repository(location.store),
                                location.context().writer(),
                                NONE)
                        .widest()
                        .map(RetentionRule::describeSettings))
                .contains("backup-keep-last=3, backup-keep-monthly=2");
    }

    @Test
    void aPausedMemberObeysWhatWasRecordedBeforeItReadTheBackups() throws Exception {
        expire(NONE, pausedBefore(Operation.LIST, "~dropped~", () -> {
            location.backup("b1");
            location.backup("b2");
            return expire(LAST, location.store);
        }));

        assertThat(location.listedIds()).containsExactlyInAnyOrder("b1", "b2");
    }

    @Test
    void aPausedMemberObeysACalendarThatWasRecordedMeanwhile() throws Exception {
        expire(NONE, pausedBefore(Operation.LIST, "~dropped~", () -> {
            location.backup("oldest");
            location.backup("newest");
            return expire(MONTHLY, location.store);
        }));

        assertThat(location.listedIds()).containsExactlyInAnyOrder("oldest", "newest");
    }

    @Test
    void aDryRunRecordsNothing() throws Exception {
        new BackupExpiration(
                        location.context(), location.repository(location.store).dryRun(), new RecordingControl())
                .run(LAST);

        assertThat(location.names()).isEmpty();
    }

    private Object expire(BackupPolicy policy, MemoryStore store) throws IOException {
        return new BackupExpiration(location.context(), location.repository(store), new RecordingControl()).run(policy);
    }

    /** Returns a store that lets others act before the first such operation. */
    private MemoryStore pausedBefore(Operation paused, String part, Callable<?> others) {
        AtomicBoolean acted = new AtomicBoolean();
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) {
                if (operation == paused && name.contains(part) && !acted.getAndSet(true)) {
                    try {
                        others.call();
                    } catch (Exception e) {
                        throw new AssertionError(e);
                    }
                }
            }
        });
        return store;
    }
}
