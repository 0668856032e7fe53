package dev.outrigger.backup.internal.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestKey;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the record of a changed file is stored. */
class ChangeRecordsTest {

    private static final WriterName WRITER = new WriterName(TestLocation.NODE);
    private static final TableName USERS = new TableName("users");

    /** Version 1, as it was first written. Never change these two. */
    private static final String SAMPLE_NAME = "node-1~changed~users~000000000001~000000000002~0123456789ab.json";

    private static final String SAMPLE =
            "{\"format_version\":1,\"table\":\"users\",\"shard\":0,\"earlier_backup\":\"b1\","
                    + "\"found_by\":\"b2\",\"node\":\"node-1\",\"time\":\"2026-01-01T00:00:00.000Z\",\"count\":1,\"files\":[\"data/a\"]}";

    private final Random random = new Random(1);
    private TestLocation location;

    @BeforeEach
    void twoBackups(@TempDir Path directory) throws Exception {
        location = new TestLocation(directory);
        location.backup("b1");
        location.backup("b2");
    }

    private ChangeRecords changes() {
        return location.repository(location.store).changes();
    }

    private static ChangedFiles files(List<String> paths) {
        return new ChangedFiles(
                WRITER, USERS, 0, paths, new BackupId("b1"), new BackupId("b2"), "node-1", TestLocation.START);
    }

    private ChangeRecordName only() throws IOException {
        assertThat(changes().list(WRITER)).hasSize(1);
        return changes().list(WRITER).get(0);
    }

    private Optional<ChangeRecord> read() throws IOException {
        return changes().read(WRITER, only());
    }

    private String stored() throws IOException {
        return new String(location.content(only().file().value()), UTF_8);
    }

    @Test
    void theSampleOfVersion1Opens() throws Exception {
        location.write(SAMPLE_NAME, SAMPLE.getBytes(UTF_8));

        assertThat(only()).isEqualTo(new ChangeRecordName("node-1", "users", 1, 2, "0123456789ab"));
        assertThat(read()).contains(new ChangeRecord(files(List.of("data/a")), 1));
    }

    @Test
    void aRecordIsWrittenLikeTheSample() throws Exception {
        changes().add(files(List.of("data/a")), random);

        assertThat(only().file().value()).isEqualTo(SAMPLE_NAME.replace("0123456789ab", only().random()));
        assertThat(stored()).isEqualTo(SAMPLE);
    }

    @Test
    void aRecordConcernsOnlyItsWriterAndTable() throws Exception {
        changes().add(files(List.of("data/a")), random);

        assertThat(changes().tables(WRITER).test(USERS)).isTrue();
        assertThat(changes().tables(WRITER).test(new TableName("user"))).isFalse();
        assertThat(changes().tables(new WriterName("node")).test(USERS)).isFalse();
    }

    @Test
    void aSecondChangeOfTheSameFileReplacesNoRecord() throws Exception {
        changes().add(files(List.of("data/a")), random);
        changes().add(files(List.of("data/a")), random);

        assertThat(changes().list(WRITER)).hasSize(2);
    }

    @Test
    void theLongestNamesFit() {
        WriterName writer = new WriterName("w".repeat(96));
        for (int length = 80; length <= 96; length++) {
            TableName table = new TableName("t".repeat(length));
            long last = BackupOrigin.MAX_SEQUENCE;
            ChangeRecordName name = ChangeRecordName.create(writer, table, last, last, random);

            assertThat(RepositoryFileName.parse(name.file())).contains(name);
            assertThat(name.file().value())
                    .startsWith(ChangeRecordName.prefix(writer, table))
                    .startsWith(ChangeRecordName.prefix(writer, new TableName(name.table())))
                    .doesNotStartWith(ChangeRecordName.prefix(writer, new TableName("t".repeat(length - 1))));
        }
    }

    @Test
    void aHundredThousandFilesOfAShardNeedOneSmallRecord() throws Exception {
        changes()
                .add(files(IntStream.range(0, 100_000).mapToObj(i -> i + ".sst").toList()), random);

        assertThat(read().orElseThrow().count()).isEqualTo(100_000);
        assertThat(read().orElseThrow().files().paths()).startsWith("0.sst").hasSizeGreaterThan(1_000);
        assertThat(stored()).hasSizeLessThan(100_000);
    }

    @Test
    void onlyAPrivateKeyRevealsThePathsOfAnEncryptedRecord() throws Exception {
        location = location.withKeys(EncryptionKeys.of(TestKey.ONLINE.recipients(), Identities.NONE));
        changes().add(files(List.of("data/secret")), random);

        assertThat(stored()).doesNotContain("secret").contains("\"encrypted_files\":\"");
        assertThat(read()).contains(new ChangeRecord(files(List.of()), 1));
        location = location.withKeys(EncryptionKeys.of(TestKey.ONLINE.recipients(), TestKey.ONLINE.identities()));
        assertThat(read()).contains(new ChangeRecord(files(List.of("data/secret")), 1));
    }

    @Test
    void aRecordThatIsMalformedRefusedOrOfALaterVersionIsUnreadable() throws Exception {
        for (String content : List.of("", "{", SAMPLE.replace("version\":1", "version\":2"))) {
            location.write(SAMPLE_NAME, content.getBytes(UTF_8));
            assertThat(read()).isEmpty();
        }
        location.write(SAMPLE_NAME, SAMPLE.getBytes(UTF_8));
        assertThat(location.repository(location.refusingToRead(SAMPLE_NAME))
                        .changes()
                        .read(WRITER, only()))
                .isEmpty();
    }

    @Test
    void aCleanupLeavesTheRecordAndCountsNoOrphan() throws Exception {
        location.write(SAMPLE_NAME, SAMPLE.getBytes(UTF_8));

        assertThat(location.cleanUp().orphans()).isZero();
        assertThat(location.names()).contains(SAMPLE_NAME);
    }
}
