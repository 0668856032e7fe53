package dev.outrigger.backup.internal.format.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.manifest.SampleDocuments.Malformed;
import dev.outrigger.backup.internal.format.names.BackupNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ManifestCodecTest {

    private static final ManifestCodec CODEC = new ManifestCodec(ManifestSigner.NONE);
    private static final ManifestCodec SIGNING = new ManifestCodec(SampleDocuments.SIGNER);
    private static final String UNSIGNED = "This node has a signing key, but backup b1 is not signed.";
    private static final String WRONG = "The signature of backup b1 does not fit this node's key";

    private static String text(byte[] document) {
        return new String(document, UTF_8);
    }

    private static void assertRefused(ManifestCodec codec, byte[] document, String message) {
        assertThatThrownBy(() -> codec.decode(document, SampleDocuments.ID))
                .isInstanceOf(BadManifestException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aManifestIsEncodedByteForByte() {
        assertThat(text(CODEC.encode(SampleDocuments.manifest()))).isEqualTo(SampleDocuments.MANIFEST);
    }

    @Test
    void theShardsNeedAtLeastTheAnnouncedLength() {
        Manifest manifest = SampleDocuments.manifest();
        BackupNames names = new BackupNames(SampleDocuments.ID);
        for (ManifestTable table : manifest.tables()) {
            ManifestTable without =
                    new ManifestTable(table.name(), table.error(), table.metadata(), List.of(), table.snapshotAt());
            int needed = CODEC.encode(with(manifest, table)).length - CODEC.encode(with(manifest, without)).length;
            assertThat(ManifestCodec.minBytes(
                            names, table.name(), table.shards().size()))
                    .isLessThanOrEqualTo(needed);
        }
    }

    private static Manifest with(Manifest manifest, ManifestTable table) {
        return new Manifest(
                manifest.id(),
                manifest.timestamp(),
                manifest.origin(),
                manifest.product(),
                manifest.token(),
                manifest.status(),
                manifest.capabilities(),
                manifest.location(),
                List.of(table),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aSignatureIsTheLastMemberOverTheBytesBeforeIt() {
        String unsigned = SampleDocuments.MANIFEST.substring(0, SampleDocuments.MANIFEST.length() - 1);
        assertThat(text(SIGNING.encode(SampleDocuments.manifest())))
                .isEqualTo(unsigned + ",\"signature\":"
                        + "\"c270cfa1c8bb02ae83c8b5ef10c19263b9f9aed1c8188b31ffccba0af5993763\"}");
    }

    @Test
    void anEncodedManifestCanBeDecoded() throws Exception {
        for (ManifestStatus status : ManifestStatus.values()) {
            Manifest manifest = SampleDocuments.manifest().withStatus(status);
            assertThat(CODEC.decode(CODEC.encode(manifest), SampleDocuments.ID)).isEqualTo(manifest);
            assertThat(SIGNING.decode(SIGNING.encode(manifest), SampleDocuments.ID))
                    .isEqualTo(manifest);
        }
    }

    @Test
    void fieldsOfALaterVersionAreIgnored() throws Exception {
        String later = SampleDocuments.MANIFEST
                .replace("\"format_version\":1", "\"format_version\":2,\"more\":{\"x\":[]}")
                .replace("\"node\":", "\"more\":1,\"node\":");
        assertThat(CODEC.decode(later.getBytes(UTF_8), SampleDocuments.ID)).isEqualTo(SampleDocuments.manifest());
    }

    @Test
    void aManifestOfAnEarlierVersionHasNoWriter() throws Exception {
        String earlier = SampleDocuments.MANIFEST.replace("\"writer\":\"n1\",\"sequence\":3,\"rule\":\"default\",", "");
        assertThat(CODEC.decode(earlier.getBytes(UTF_8), SampleDocuments.ID).origin())
                .isEmpty();
    }

    static Stream<Malformed> malformed() {
        String twice = "{\"name\":\"lost\",\"backup_location\":\"\",\"status\":\"failed\",\"error\":\"why\","
                + "\"shard_count\":0,\"metadata\":null,\"shards\":[]},";
        return Stream.concat(
                SampleDocuments.malformedTables(),
                Stream.of(
                        new Malformed(
                                "\"min_reader_version\":1",
                                "\"min_reader_version\":4",
                                "Backup b1 was made by a later version of Outrigger, in format 4. This version reads formats up to 3."),
                        new Malformed("\"min_reader_version\":1,", "", "min_reader_version: missing"),
                        new Malformed("\"backup_id\":\"b1\"", "\"backup_id\":\"b2\"", "it names another backup"),
                        new Malformed("\"sequence\":3,", "", "sequence: missing"),
                        new Malformed("\"sequence\":3", "\"sequence\":0", "sequence: 0; it must be 1 to"),
                        new Malformed("\"tables\":[", "\"tables\":[" + twice, "a table is there twice"),
                        new Malformed(
                                "\"tables\":[", "\"tabels\":[", "tables: missing; it must be an array of objects"),
                        new Malformed(
                                "\"status\":\"partial\"", "\"status\":\"odd\"", "status: unknown to this version"),
                        new Malformed("\"status\":\"partial\"", "\"status\":\"Partial\"", "status: unknown"),
                        new Malformed(
                                "2026-11-01T02", "2026-11-31T02", "of backup b1 is damaged (a time is malformed)"),
                        new Malformed("\"product\":\"kv-node\"", "\"product\":\"KV\"", "product: 'KV'"),
                        new Malformed("\"kv_node_version\"", "\"version\"", "kv_node_version: missing"),
                        new Malformed("\"token\":\"t0\"", "\"token\":0", "token: a number; it must be a text"),
                        new Malformed(
                                "\"token\":\"t0\"", "\"token\":\"t0\",\"token\":\"t1\"", "a field is there twice"),
                        new Malformed("\"storage\":{", "\"x\":{", "storage: missing; it must be an object"),
                        new Malformed(
                                "\"raw_bytes\":2048",
                                "\"raw_bytes\":" + Long.MAX_VALUE,
                                "a number is malformed or too large"),
                        new Malformed(
                                "\"bytes\":20", "\"bytes\":" + Long.MAX_VALUE, "a number is malformed or too large"),
                        new Malformed("]}]}", "]}]} {}", "something follows the object"),
                        new Malformed("]}]}", "]}]", "malformed at line"),
                        new Malformed(SampleDocuments.MANIFEST, "", "JSON: empty"),
                        new Malformed(SampleDocuments.MANIFEST, "[]", "JSON: an array in place of an object")));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void whatIsMalformedIsRefused(Malformed malformed) {
        assertRefused(CODEC, malformed.of(SampleDocuments.MANIFEST), malformed.message());
    }

    @Test
    void aDocumentThatIsTooLargeIsRefused() {
        byte[] large = (SampleDocuments.MANIFEST + " ".repeat(ManifestCodec.MAX_BYTES)).getBytes(UTF_8);
        assertRefused(CODEC, large, "more than the limit of " + ManifestCodec.MAX_BYTES);
    }

    @Test
    void aHostWithAKeyRefusesManifestsThatAreNotSignedWithIt() {
        assertRefused(SIGNING, CODEC.encode(SampleDocuments.manifest()), UNSIGNED);
        assertRefused(
                SIGNING, new ManifestCodec(SampleDocuments.OTHER_SIGNER).encode(SampleDocuments.manifest()), WRONG);
    }

    @Test
    void aMisplacedOrIncompleteSignatureIsRefused() {
        String signed = text(SIGNING.encode(SampleDocuments.manifest()));
        String member = signed.substring(signed.lastIndexOf(",\"signature\""), signed.length() - 1);
        String rest = signed.replace(member, "");
        List<String> misplaced = List.of(
                "{" + member.substring(1) + "," + rest.substring(1),
                signed + "\n",
                signed.replace(member, member + ",\"x\":1"),
                signed.replace(member, member.replace("\":\"", "\": \"")),
                signed.replace(member, member.substring(0, member.length() - 2) + "\""),
                signed.replace(member, ",\"signature\":\"\""));
        for (String document : misplaced) {
            assertRefused(SIGNING, document.getBytes(UTF_8), WRONG);
        }
        assertRefused(SIGNING, signed.replace(member, ",\"signature\":null").getBytes(UTF_8), UNSIGNED);
        assertRefused(SIGNING, signed.replace("\"t0\"", "\"t1\"").getBytes(UTF_8), WRONG);
        assertRefused(
                SIGNING, signed.replace(",\"signature\"", " ,\"signature\"").getBytes(UTF_8), WRONG);
    }

    @Test
    void aWrongSignatureIsRefusedEvenIfUnsignedManifestsAreAccepted() throws Exception {
        ManifestCodec lenient = new ManifestCodec(SampleDocuments.SIGNER.acceptingUnsigned());
        assertThat(lenient.decode(CODEC.encode(SampleDocuments.manifest()), SampleDocuments.ID))
                .isEqualTo(SampleDocuments.manifest());
        assertThat(lenient.decode(SIGNING.encode(SampleDocuments.manifest()), SampleDocuments.ID))
                .isEqualTo(SampleDocuments.manifest());
        assertRefused(
                lenient, new ManifestCodec(SampleDocuments.OTHER_SIGNER).encode(SampleDocuments.manifest()), WRONG);
        byte[] first = SampleDocuments.MANIFEST
                .replace("{\"format", "{\"signature\":\"x\",\"format")
                .getBytes(UTF_8);
        assertRefused(lenient, first, WRONG);
    }

    @Test
    void aHostWithoutAKeyNeedsNoSignature() throws Exception {
        assertThat(CODEC.decode(SIGNING.encode(SampleDocuments.manifest()), SampleDocuments.ID))
                .isEqualTo(SampleDocuments.manifest());
    }

    @Test
    void aKeyHasAMinimumLengthAndIsNeverShown() {
        assertThatThrownBy(() -> SigningKey.of(new byte[15]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("signing key: 15 bytes (expected: >= 16)");
        assertThat(SigningKey.of("sixteen bytes...".getBytes(UTF_8)).toString()).doesNotContain("sixteen");
    }
}
