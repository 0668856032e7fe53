package dev.outrigger.backup.internal.format.manifest;

import static dev.outrigger.backup.internal.format.manifest.SampleDocuments.ID;
import static dev.outrigger.backup.internal.format.manifest.SampleDocuments.SIGNER;
import static dev.outrigger.backup.internal.format.manifest.SampleDocuments.USERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestKey;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Why 136167b and 07925c29 never take an encrypted backup for one of theirs. They ignore fields that they do not know, such as {@code
 * recipients}. But they refuse a manifest whose {@code min_reader_version} is not 1 and a lock without {@code tables}, and they ignore files with
 * other names than these.
 */
class EarlierReleasesTest {

    private static final Pattern THEIR_DATA_FILES = Pattern.compile("shard-[0-9]+-.+\\.tar\\.zst|.+-metadata\\.json");
    private static final Pattern THEIR_RESULTS =
            Pattern.compile(".+-cluster-(unreadable|verified|verified_by_restore|damaged)-.+\\.json");

    private static final Recipients RECIPIENTS = TestKey.ONLINE.recipients();

    @ParameterizedTest
    @EnumSource(names = {"COMPLETED", "PARTIAL", "DELETING"})
    void theyRefuseEachManifestThatNamesEncryptedFiles(ManifestStatus status) {
        assertThat(minReaderVersion(status, List.of(encryptedTable()))).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETED", "ABORTED"})
    void theyReadATombstoneWithoutFiles(ManifestStatus status) {
        assertThat(minReaderVersion(status, List.of())).isEqualTo(1);
    }

    /** A member writes only what a lock names that it can read. */
    @Test
    void theyRefuseTheLockOfAnEncryptedBackupFromItsFirstWrite() {
        assertThat(hasTables(lock(RECIPIENTS))).isFalse();
        assertThat(hasTables(SampleDocuments.lock().takenOverBy(lock(RECIPIENTS))))
                .isFalse();
    }

    /** They would take the names for those of clear files, which may belong to another backup. */
    @Test
    void theyRefuseALockThatStillNamesEncryptedFilesAfterEncryptionIsSwitchedOff() {
        BackupLockRecord encrypted = lock(RECIPIENTS)
                .with(List.of(new LockedTable(USERS, List.of(0), "", true, false)), List.of(encryptedTable()));

        assertThat(hasTables(encrypted.takenOverBy(lock(Recipients.NONE)))).isFalse();
        assertThat(hasTables(SampleDocuments.lock())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "~k3x9q1"})
    void theyIgnoreEncryptedFiles(String suffix) {
        for (boolean encrypted : List.of(false, true)) {
            BackupNames names = new BackupNames(ID, suffix, encrypted, false);

            assertThat(List.of(names.shard(USERS, 0), names.metadata(USERS)))
                    .allMatch(name -> THEIR_DATA_FILES.matcher(name.value()).matches() != encrypted);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theyIgnoreOnlyTheResultOfAVerificationWithoutTheKey(Outcome outcome) {
        String name = new VerificationRecordName(ID, outcome, Instant.EPOCH, "0".repeat(16))
                .file()
                .value();

        assertThat(THEIR_RESULTS.matcher(name).matches()).isEqualTo(outcome != Outcome.VERIFIED_STORED);
    }

    private static ManifestTable encryptedTable() {
        BackupNames names = new BackupNames(ID, RECIPIENTS, Optional.empty());
        Sha256 hash = Sha256.of(new byte[0]);
        BackupFile archive = new BackupFile(names.shard(USERS, 0), 20, hash, RECIPIENTS);
        return new ManifestTable(
                USERS,
                Optional.empty(),
                Optional.of(new BackupFile(names.metadata(USERS), 10, hash, RECIPIENTS)),
                List.of(new ManifestShard(0, Optional.empty(), archive, 2048, 1, "n1", Optional.empty())),
                Optional.empty());
    }

    private static long minReaderVersion(ManifestStatus status, List<ManifestTable> tables) {
        Manifest sample = SampleDocuments.manifest();
        Manifest manifest = new Manifest(
                ID,
                sample.timestamp(),
                sample.origin(),
                sample.product(),
                sample.token(),
                status,
                sample.capabilities(),
                sample.location(),
                tables,
                Optional.empty(),
                Optional.empty());
        return JsonReader.object(SIGNER.codec().encode(manifest)).longValue("min_reader_version");
    }

    private static BackupLockRecord lock(Recipients recipients) {
        return BackupLockRecord.of("t0", "n1", "another boot", "j1", Instant.EPOCH, 3, recipients);
    }

    private static boolean hasTables(BackupLockRecord lock) {
        JsonObject document = JsonReader.object(new LockCodec(SIGNER).encode(lock));
        return document.has("tables");
    }
}
