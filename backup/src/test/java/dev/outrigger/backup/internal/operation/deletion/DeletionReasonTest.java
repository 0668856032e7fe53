package dev.outrigger.backup.internal.operation.deletion;

import static dev.outrigger.backup.TestLocation.manifestName;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestCodec;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletionReasonTest {

    private static final BackupId B1 = new BackupId("b1");
    private static final String WHEN = "at 2026-01-01 00:00:00 UTC on node node-1 by ";
    private static final String REQUEST = "an operator's request for this backup";
    private static final RetentionRule KEEP_ONE =
            new RetentionRule(TestLocation.RULE, 1, 0, Optional.of(Duration.ZERO), Optional.empty(), Optional.empty());

    private TestLocation location;
    private BackupRepository repository;
    private LogCapture log;

    @BeforeEach
    void twoBackups(@TempDir Path directory) throws Exception {
        location = new TestLocation(directory);
        repository = location.repository(location.store);
        location.backup("b1");
        location.backup("b2");
        log = LogCapture.of("outrigger.backup", Level.INFO);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void aRuleIsNamedWithItsValues() throws Exception {
        expiration(repository).run(Optional.of(KEEP_ONE));

        assertDeletedBy("retention rule default (backup-keep-last=1, backup-keep-for=0s)");
    }

    @Test
    void aRequestForOneBackupIsNamed() throws Exception {
        deletion(repository).begin(B1, false);
        deletion(repository).begin(B1, false);

        assertDeletedBy(REQUEST);
    }

    @Test
    void aRequestForManyIsNamedWithItsSelection() throws Exception {
        expiration(repository)
                .run(new BackupSelection(
                        new WriterName("node-1"), Optional.of(TestLocation.RULE), Optional.empty(), false));

        assertDeletedBy("an operator's request for the backups of writer node-1 and rule default");
    }

    @Test
    void aBackupWithoutAReadableManifestHasAReasonToo() throws Exception {
        location.write(manifestName("b1"), new byte[] {'{'});
        deletion(repository).begin(B1, true);

        assertDeletedBy(REQUEST + " with last=true");
    }

    @Test
    void theCleanupThatCompletesADeletionKnowsItsReason() throws Exception {
        MemoryStore failing = location.store.newClient();
        failing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.REPLACE && name.equals(manifestName("b1"))) {
                    throw new IOException("no answer");
                }
            }
        });
        assertThatThrownBy(() -> deletion(location.repository(failing)).begin(B1, false))
                .isInstanceOf(IOException.class);
        assertThat(lines()).isEmpty();
        new MarkerCleanup(location.context(), repository, any -> true, JobControl.NONE).run();

        assertDeletedBy(REQUEST);
    }

    @Test
    void anAbortedBackupIsLoggedWithWhoAbortedIt() throws Exception {
        location.crashAfter("PUT_IF_ABSENT " + TestLocation.lockName("own"), TestLocation.NODE, "own");
        location.crashAfter("PUT_IF_ABSENT " + TestLocation.lockName("other"), "node-2", "other");
        location.giveUp(new BackupId("other"));

        String aborted = " was never finished, and was aborted " + WHEN;
        assertThat(lines())
                .contains(
                        "Backup own at s3://bucket/backups" + aborted + "a cleanup, because its job had ended",
                        "Backup other at s3://bucket/backups" + aborted + "an operator's request with unfinished=true");
        assertThatThrownBy(() -> location.verify("other")).hasMessageContaining(aborted + "an operator's request");
    }

    @Test
    void aDryRunLogsNoDeletion() throws Exception {
        location.crashAfter("PUT_IF_ABSENT " + TestLocation.lockName("own"), TestLocation.NODE, "own");
        deletion(repository.dryRun()).begin(B1, false);
        List<BackupId> expired = expiration(repository.dryRun()).run(Optional.of(KEEP_ONE));
        CleanupResult result = location.dryCollection().run(Optional.empty(), expired, SweepReadPolicy.ALWAYS);

        assertThat(result.deleted()).containsExactly(B1);
        assertThat(result.givenUp()).hasSize(1);
        assertThat(lines()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\"deletion\":7,",
                "\"deletion\":{\"at\":\"never\",\"node\":\"n\"},",
                "\"deletion\":{\"at\":\"2026-01-01T00:00:00Z\",\"node\":\"\\u001b[2J\"},"
            })
    void aTombstoneWithoutAUsableReasonSaysWhatItKnows(String field) throws Exception {
        String tombstone = location.manifest("b1").replaceFirst("\"completed\"", "\"deleting\"");
        location.write(manifestName("b1"), ("{" + field + tombstone.substring(1)).getBytes(UTF_8));
        assertRejection("was deleted; the time and the reason were not recorded");

        location.cleanUp();
        assertRejection(
                "was deleted, and its files were removed at 2026-01-01 00:00:00 UTC; the reason was not recorded");
    }

    @Test
    void aReasonThatWouldMakeTheTombstoneTooLargeIsLeftOut() throws Exception {
        Manifest backup = repository.manifests().requireBackup(B1);
        repository
                .commitOf(B1, location.context())
                .delete(
                        backup,
                        new TombstoneDetails(
                                TestLocation.START, "n", Optional.of("x".repeat(ManifestCodec.MAX_BYTES))));

        assertThat(repository.manifests().read(B1)).contains(backup.withStatus(ManifestStatus.DELETING));
    }

    /** Checks the log and the answer to a request, before and after the files are removed. */
    private void assertDeletedBy(String reason) throws IOException {
        String deleted = "was deleted " + WHEN + reason;
        assertRejection(deleted);
        location.cleanUp();
        assertRejection(deleted);
        assertThat(lines())
                .containsExactly(
                        "Backup b1 at s3://bucket/backups " + deleted,
                        "Finished the deletion of backup b1 at s3://bucket/backups, which " + deleted);
    }

    private void assertRejection(String words) {
        assertThatThrownBy(() -> location.verify("b1"))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessage("Backup 'b1' " + words + ". Choose another one from the list of backups.");
    }

    private List<String> lines() {
        return log.events().stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    private BackupDeletion deletion(BackupRepository at) {
        return new BackupDeletion(location.context(), at);
    }

    private BackupExpiration expiration(BackupRepository at) {
        return new BackupExpiration(location.context(), at, JobControl.NONE);
    }
}
