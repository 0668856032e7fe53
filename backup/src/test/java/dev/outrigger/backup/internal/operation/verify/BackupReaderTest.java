package dev.outrigger.backup.internal.operation.verify;

import static dev.outrigger.backup.RecordingThrottle.reportingTo;
import static dev.outrigger.backup.TestLocation.manifestName;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.DamagedFileState;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupReaderTest {

    private static final String ARCHIVE = "shard-0-users-b1.tar.zst";
    private static final String METADATA = "users-b1-metadata.json";

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void makeABackup() throws Exception {
        location = new TestLocation(directory, ManifestSigner.with(SigningKey.of("0123456789abcdef".getBytes(UTF_8))));
        location.backup("b1");
    }

    @Test
    void anUnchangedBackupIsFine() throws Exception {
        List<StoredObject> before = location.allObjects();
        RecordingControl control = new RecordingControl();
        VerificationResult result = verification(location.store, control).run(new BackupId("b1"));
        assertThat(result.isFine()).isTrue();
        assertThat(result.fine()).isEqualTo(5);
        assertThat(result.findings()).isEmpty();
        assertThat(control.shards()).isEqualTo(3);
        assertThat(control.messages()).containsExactly("verifying b1: " + control.bytes() + " bytes, 3 shards");
        assertThat(location.allObjects()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {ARCHIVE, METADATA})
    void anyFlippedBitIsFound(String file) throws Exception {
        byte[] content = location.content(file);
        for (int i = 0; i < content.length; i++) {
            byte[] flipped = content.clone();
            flipped[i] ^= (byte) (1 << i % 8);
            location.write(file, flipped);
            assertOnly(DamagedFileState.CORRUPT, file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ARCHIVE, METADATA})
    void aShorterOrLongerFileIsFound(String file) throws Exception {
        byte[] content = location.content(file);
        for (int length = 0; length <= content.length + 3; length++) {
            if (length != content.length) {
                location.write(file, Arrays.copyOf(content, length));
                assertOnly(DamagedFileState.CORRUPT, file);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ARCHIVE, METADATA})
    void aMissingFileIsFound(String file) throws Exception {
        location.store.delete(new ObjectName(file));
        assertOnly(DamagedFileState.MISSING, file);
    }

    @Test
    void anArchiveOfAnotherShardIsFound() throws Exception {
        location.write(ARCHIVE, location.content("shard-1-users-b1.tar.zst"));
        assertOnly(DamagedFileState.CORRUPT, ARCHIVE);
    }

    @Test
    void everyDamagedFileIsFoundInTheOrderOfTheManifest() throws Exception {
        location.write("shard-1-users-b1.tar.zst", new byte[3]);
        location.store.delete(new ObjectName(METADATA));
        location.store.delete(new ObjectName("shard-0-empty-b1.tar.zst"));
        VerificationResult result = location.verify("b1");
        assertThat(result.findings())
                .extracting(finding -> finding.file().value())
                .containsExactly("shard-0-empty-b1.tar.zst", METADATA, "shard-1-users-b1.tar.zst");
        assertThat(result.findings())
                .extracting(DamagedFile::shardName)
                .containsExactly(Optional.of("part-0"), Optional.empty(), Optional.of("part-1"));
        assertThat(result)
                .extracting(VerificationResult::fine, VerificationResult::missing, VerificationResult::corrupt)
                .containsExactly(2, 2, 1);
        assertThat(result.token()).contains("token-0");
    }

    @Test
    void anyFlippedBitInASignedManifestIsFound() throws Exception {
        byte[] content = location.content(manifestName("b1"));
        for (int i = 0; i < content.length; i += 7) {
            byte[] flipped = content.clone();
            flipped[i] ^= 1;
            location.write(manifestName("b1"), flipped);
            VerificationResult result = location.verify("b1");
            assertThat(result.token()).isEqualTo(Optional.empty());
            assertOnly(DamagedFileState.CORRUPT, manifestName("b1"));
        }
    }

    @Test
    void aMissingBackupIsNotVerified() {
        assertThatThrownBy(() -> location.verify("none"))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.NOT_FOUND));
    }

    @Test
    void aBackupThatIsDeletedMeanwhileIsNotDamaged() {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void after(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.READ && name.equals(manifestName("b1"))) {
                    delete("b1");
                }
            }
        });
        assertThatThrownBy(() -> verification(store, new RecordingControl()).run(new BackupId("b1")))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.NOT_FOUND));
    }

    @ParameterizedTest
    @ValueSource(strings = {ARCHIVE, METADATA, "b1-cluster-metadata.json"})
    void aFailedStoreIsNotDamage(String file) {
        MemoryStore store = location.store.newClient();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.READ && name.equals(file)) {
                    throw new IOException("no answer");
                }
            }
        });
        assertThatThrownBy(() -> verification(store, new RecordingControl()).run(new BackupId("b1")))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("no answer");
    }

    @Test
    void aStoppedVerificationEndsAtItsNextCheck() {
        RecordingControl counting = new RecordingControl();
        assertThat(runs(counting)).isTrue();
        for (int check = 1; check <= counting.checks(); check++) {
            assertThat(runs(new RecordingControl(check, JobStoppedException.Reason.CANCELED)))
                    .isFalse();
        }
    }

    @Test
    void theThrottleIsAskedForEveryByte() throws Exception {
        AtomicLong asked = new AtomicLong();
        RecordingControl control = new RecordingControl();
        new BackupReader(location.context(reportingTo(asked::addAndGet)), location.repository(location.store), control)
                .run(new BackupId("b1"));
        assertThat(asked.get()).isGreaterThan("alphabetagamma".length());
    }

    @Test
    void anInterruptIsNotDamage() {
        BackupContext context = location.context(bytes -> {
            Thread.currentThread().interrupt(); // The host closes.
            return Duration.ofHours(1);
        });
        assertThatThrownBy(() -> new BackupReader(context, location.repository(location.store), new RecordingControl())
                        .run(new BackupId("b1")))
                .isInstanceOf(InterruptedIOException.class);
    }

    private void assertOnly(DamagedFileState state, String file) throws Exception {
        VerificationResult result = location.verify("b1");
        assertThat(result.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.file().value()).isEqualTo(file);
            assertThat(finding.state()).isEqualTo(state);
            assertThat(finding.reason()).isNotBlank();
        });
        assertThat(result.missing() + result.corrupt()).isEqualTo(1);
    }

    private BackupReader verification(MemoryStore store, JobControl control) {
        return new BackupReader(location.context(), location.repository(store), control);
    }

    private boolean runs(JobControl control) {
        try {
            return verification(location.store, control).run(new BackupId("b1")).isFine();
        } catch (JobStoppedException e) {
            return false;
        } catch (IOException | RejectedRequestException e) {
            throw new AssertionError(e);
        }
    }

    private void delete(String id) throws IOException {
        try {
            BackupDeletion removal = new BackupDeletion(location.context(), location.repository(location.store));
            removal.begin(new BackupId(id), true);
            removal.finish(List.of(new BackupId(id)), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        } catch (RejectedRequestException e) {
            assertThat(e.reason()).isEqualTo(Reason.NOT_FOUND); // The first check found it deleted.
        }
    }
}
