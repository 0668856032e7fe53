package dev.outrigger.backup.internal.format.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.manifest.SampleDocuments.Malformed;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LockCodecTest {

    private static final LockCodec CODEC = new LockCodec(ManifestSigner.NONE);
    private static final LockCodec SIGNING = new LockCodec(SampleDocuments.SIGNER);

    @Test
    void aLockIsEncodedByteForByte() {
        assertThat(new String(CODEC.encode(SampleDocuments.lock()), UTF_8)).isEqualTo(SampleDocuments.LOCK);
        assertThat(new String(SIGNING.encode(SampleDocuments.lock()), UTF_8))
                .startsWith(SampleDocuments.LOCK.substring(0, SampleDocuments.LOCK.length() - 1) + ",\"signature\":\"");
    }

    @Test
    void anEncodedLockCanBeDecoded() throws Exception {
        assertThat(CODEC.decode(CODEC.encode(SampleDocuments.lock()), SampleDocuments.NAMES))
                .isEqualTo(SampleDocuments.lock());
        assertThat(SIGNING.decode(SIGNING.encode(SampleDocuments.lock()), SampleDocuments.NAMES))
                .isEqualTo(SampleDocuments.lock());
    }

    @Test
    void aLockOfAVersionWithoutSequenceNumbersHasTheFirstOne() throws Exception {
        String old = SampleDocuments.LOCK.replaceFirst("\"sequence\":\\d+,", "");
        assertThat(old).doesNotContain("sequence");
        assertThat(CODEC.decode(old.getBytes(UTF_8), SampleDocuments.NAMES).sequence())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tables", "tables_v2"})
    void aLockWithoutAVersionNumberIsRead(String tables) throws Exception {
        String old =
                SampleDocuments.LOCK.replace("\"format_version\":3,", "").replace("\"tables\":", "\"" + tables + "\":");
        assertThat(old).doesNotContain("format_version").contains(tables);
        assertThat(CODEC.decode(old.getBytes(UTF_8), SampleDocuments.NAMES)).isEqualTo(SampleDocuments.lock());
    }

    @Test
    void aLockNamesEveryFileThatMayExist() {
        assertThat(SampleDocuments.lock().tables().stream().flatMap(LockCodecTest::files))
                .containsExactly(
                        "shard-0-users%2F2-b1.tar.zst",
                        "shard-7-users%2F2-b1.tar.zst",
                        "users%2F2-b1-metadata.json",
                        "shard-1-lost-b1.tar.zst",
                        "lost-b1-metadata.json");
    }

    @Test
    void aFurtherAttemptAtATableHasOtherFiles() {
        assertThat(files(new LockedTable(SampleDocuments.USERS, List.of(3), "~k3x9q1", false, false)))
                .containsExactly("shard-3-users%2F2-b1~k3x9q1.tar.zst", "users%2F2-b1~k3x9q1-metadata.json");
    }

    private static Stream<String> files(LockedTable entry) {
        return BackupLockRecord.files(SampleDocuments.NAMES.id(), entry).map(ObjectName::value);
    }

    static Stream<Malformed> malformed() {
        return Stream.concat(
                SampleDocuments.malformedTables(),
                Stream.of(
                        new Malformed("\"format_version\":3", "\"format_version\":4", "has a later format"),
                        new Malformed("\"token\":\"t0\",", "", "token: missing"),
                        new Malformed("\"tables\":[", "\"tabels\":[", "tables: missing"),
                        new Malformed("\"written\":[", "\"wirtten\":[", "written: missing"),
                        new Malformed("\"shards\":[0,7]", "\"shards\":[0,\"7\"]", "shards: holds a text"),
                        new Malformed(
                                "\"shards\":[0,7]", "\"shards\":[4294967296]", "a number is malformed or too large"),
                        new Malformed("2026-11-01T02", "yesterday", "is damaged (a time is malformed)")));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void whatIsMalformedIsRefused(Malformed malformed) {
        assertThatThrownBy(() -> CODEC.decode(malformed.of(SampleDocuments.LOCK), SampleDocuments.NAMES))
                .isInstanceOf(BadManifestException.class)
                .hasMessageContaining(malformed.message());
    }

    @Test
    void aHostWithAKeyRejectsALockThatIsNotSignedWithIt() {
        assertThatThrownBy(() -> SIGNING.decode(CODEC.encode(SampleDocuments.lock()), SampleDocuments.NAMES))
                .isInstanceOf(BadManifestException.class);
    }
}
