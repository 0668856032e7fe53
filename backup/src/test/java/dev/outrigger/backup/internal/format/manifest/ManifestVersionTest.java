package dev.outrigger.backup.internal.format.manifest;

import static dev.outrigger.backup.internal.format.manifest.SampleDocuments.ID;
import static dev.outrigger.backup.internal.format.manifest.SampleDocuments.SIGNER;
import static dev.outrigger.backup.internal.format.manifest.SampleDocuments.USERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestKey;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.json.JsonReader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A manifest has the lowest version that describes its layout. */
class ManifestVersionTest {

    private static final Recipients RECIPIENTS = TestKey.ONLINE.recipients();

    @ParameterizedTest
    @EnumSource(names = {"COMPLETED", "PARTIAL", "DELETING"})
    void aManifestThatNamesEncryptedFilesHasVersion2(ManifestStatus status) {
        assertThat(minReaderVersion(status, List.of(encryptedTable()))).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETED", "ABORTED"})
    void aTombstoneWithoutFilesHasVersion1(ManifestStatus status) {
        assertThat(minReaderVersion(status, List.of())).isEqualTo(1);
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
}
