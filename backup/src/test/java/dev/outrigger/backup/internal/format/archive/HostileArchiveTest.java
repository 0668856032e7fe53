package dev.outrigger.backup.internal.format.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.testing.NeedsUnix;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Malicious archives with correct hashes. Nothing outside the destination is changed. */
class HostileArchiveTest {

    @TempDir
    private Path outside;

    private Path destination;

    @BeforeEach
    void createDestination() throws Exception {
        destination = Files.createDirectory(outside.resolve("destination"));
        Files.writeString(outside.resolve("bystander"), "as it was");
    }

    @AfterEach
    void nothingOutsideIsTouched() throws Exception {
        try (Stream<Path> there = Files.list(outside)) {
            assertThat(there).containsExactlyInAnyOrder(destination, outside.resolve("bystander"));
        }
        assertThat(outside.resolve("bystander")).hasContent("as it was");
    }

    @Test
    void aValidArchiveOfTheTestBuilderIsRead() throws Exception {
        new TarBuilder().file("a", "one").file("b/c", "two").build().extract(destination);

        assertThat(destination.resolve("a")).hasContent("one");
        assertThat(destination.resolve("b/c")).hasContent("two");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/bystander",
                "../bystander",
                "a/../../bystander",
                "..",
                ".",
                "./a",
                "a/./b",
                "a//b",
                "a/",
                "a/b/..",
                "a\\\\b",
                "..\\\\bystander",
                "a\\u0000b",
                "a\\nb",
                "a\\u0007",
                "a\\u007f",
                "a\\u0085",
                "",
                "__outrigger_metadata__.json",
                "__OUTRIGGER_METADATA__.JSON/x",
                "__outrigger_checksums__.json",
                "__Outrigger_checksums__.json"
            })
    void aNameThatLeadsElsewhereIsRefusedInTheList(String name) throws Exception {
        assertRejected(
                new TarBuilder().list(name, ""),
                "__outrigger_metadata__.json of the archive cannot be used: the path ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/bystander",
                "../bystander",
                "a/../../bystander",
                "..",
                "./a",
                "a/./b",
                "a//b",
                "a\\b",
                "..\\bystander",
                "a\nb",
                "a\u0007",
                "a\u007f"
            })
    void aNameThatLeadsElsewhereIsRefusedInTheTar(String name) throws Exception {
        TarBuilder tar = new TarBuilder().list("a", "harm").block(name, '0', "harm".getBytes(UTF_8));

        assertRejected(tar, "the path ");
    }

    @Test
    void anAbsoluteNameLeadsNowhereElseInAnyHeader() throws Exception {
        byte[] harm = "harm".getBytes(UTF_8);
        byte[] prefixed = TarBuilder.header("bystander", '0', 0);
        TarBuilder.put(prefixed, 345, "/etc");
        String bystander = outside.resolve("bystander").toString();

        assertRejected(new TarBuilder().list("a", "harm").pax("path", bystander).block("a", '0', harm), "");
        assertRejected(
                new TarBuilder()
                        .list("a", "harm")
                        .block("L", 'L', bytes(bystander + "\0"))
                        .block("a", '0', harm),
                "");
        assertRejected(
                new TarBuilder().list("etc/bystander", "").bytes(TarBuilder.withChecksum(prefixed)), "the path ");
    }

    @Test
    void aNameWithDotDotIsRefusedInAPaxHeaderAndInALongName() throws Exception {
        byte[] harm = "harm".getBytes(UTF_8);

        assertRejected(
                new TarBuilder().list("a", "harm").pax("path", "../bystander").block("a", '0', harm), "the path ");
        assertRejected(
                new TarBuilder()
                        .list("a", "harm")
                        .block("L", 'L', "../bystander\0".getBytes(UTF_8))
                        .block("a", '0', harm),
                "the path ");
        assertRejected(new TarBuilder().list("a", "harm").pax("path", "a\0b").block("a", '0', harm), "");
    }

    @Test
    void namesAreLimitedInLength() throws Exception {
        String segment = "x".repeat(255);
        String longest = (segment + "/").repeat(15) + "y".repeat(254) + "/z";

        new TarBuilder()
                .list(segment, "1")
                .pax("path", segment)
                .block("x", '0', bytes("1"))
                .build()
                .extract(destination);
        new TarBuilder()
                .list(longest, "1")
                .pax("path", longest)
                .block("x", '0', bytes("1"))
                .build()
                .verify();
        assertThat(longest).hasSize(4096);
        assertRejected(new TarBuilder().list("x".repeat(256), ""), "a part longer than 255 bytes");
        assertRejected(new TarBuilder().list("é".repeat(128), ""), "a part longer than 255 bytes");
        assertRejected(new TarBuilder().list(longest + "z", ""), "is longer than 4096 bytes");
    }

    @Test
    void aDuplicateFileIsRefused() throws Exception {
        assertRejected(
                new TarBuilder().file("a", "1").block("a", '0', bytes("2")), "the file 'a' twice, or does not list it");
        assertRejected(new TarBuilder().list("a", "1").list("a", "1"), "the path 'a'");
    }

    @Test
    void aNameThatIsBothAFileAndADirectoryIsRefused() throws Exception {
        assertRejected(new TarBuilder().file("a", "1").file("a/b", "2"), "the path 'a/b'");
        assertRejected(new TarBuilder().file("a", "1").file("a-b", "2").file("a/b", "3"), "the path 'a/b'");
    }

    @Test
    void aListThatIsNotSortedIsRefused() throws Exception {
        assertRejected(new TarBuilder().file("b", "1").file("a", "2"), "the path 'a' is there twice, out of order");
    }

    @Test
    @EnabledOnOs(OS.LINUX) // Other systems ignore the case of names.
    void theFileSystemDecidesAboutNamesThatDifferOnlyInCase() throws Exception {
        new TarBuilder()
                .file("A/x", "1")
                .file("B", "2")
                .file("a/x", "3")
                .file("b", "4")
                .build()
                .extract(destination);

        assertThat(destination.resolve("A/x")).hasContent("1");
        assertThat(destination.resolve("a/x")).hasContent("3");
        assertThat(destination.resolve("b")).hasContent("4");
    }

    @ParameterizedTest
    @ValueSource(chars = {'1', '2', 'K'})
    void linksAreRefused(char type) throws Exception {
        byte[] link = TarBuilder.header("a", type, 0);
        TarBuilder.put(link, 157, "../bystander");

        assertRejected(new TarBuilder().list("a", "").bytes(TarBuilder.withChecksum(link)), "the archive has a link");
    }

    @Test
    void aLinkInAPaxHeaderIsRefused() throws Exception {
        assertRejected(
                new TarBuilder().list("a", "1").pax("linkpath", "../bystander").block("a", '0', bytes("1")),
                "the archive has a link");
    }

    @ParameterizedTest
    @ValueSource(chars = {'3', '4', '6', '7', 'S', 'g', 'X', 'D', 'M', 'V', 'N', 'A'})
    void whatIsNoFileIsRefused(char type) throws Exception {
        assertRejected(new TarBuilder().list("a", "").block("a", type, new byte[0]), "the archive has a");
    }

    @Test
    void sparseFilesAreRefusedInEachOfTheirForms() throws Exception {
        byte[] old = TarBuilder.header("a", 'S', 0);
        TarBuilder.put(old, 386, "00000000000\00000000001000\0");
        TarBuilder.put(old, 483, "77777777777\0");

        assertRejected(
                new TarBuilder().list("a", "").bytes(TarBuilder.withChecksum(old)), "the archive has a sparse file");
        assertRejected(
                new TarBuilder()
                        .list("a", "")
                        .pax("GNU.sparse.major", "1", "GNU.sparse.minor", "0", "GNU.sparse.realsize", "1073741824")
                        .block("a", '0', bytes("1\n0\n0\n" + "\0".repeat(506))),
                "the archive has a sparse file");
        assertRejected(
                new TarBuilder()
                        .list("a", "")
                        .pax("GNU.sparse.size", "1073741825", "GNU.sparse.map", "0,1,1073741824,1")
                        .block("a", '0', bytes("12")),
                "the archive has a sparse file");
    }

    @Test
    void aDirectoryIsAcceptedOnceAndOnlyIfItContainsAFile() throws Exception {
        byte[] none = new byte[0];

        new TarBuilder().block("d/", '5', none).file("d/a", "1").build().extract(destination);
        assertThat(destination.resolve("d/a")).hasContent("1");
        assertRejected(new TarBuilder().block("e/", '5', none).file("d/a", "1"), "the archive has the directory 'e'");
        assertRejected(
                new TarBuilder().block("d/", '5', none).block("d", '5', none).file("d/a", "1"),
                "the archive has the directory 'd'");
        assertRejected(new TarBuilder().block("../", '5', none).file("d/a", "1"), "the path '..'");
        assertRejected(
                new TarBuilder()
                        .bytes(TarBuilder.header("d/", '5', 512))
                        .bytes(new byte[512])
                        .file("d/a", "1"),
                "");
    }

    @Test
    void aHeaderOfMoreThanOneMebibyteIsRefusedBeforeItIsReadToItsEnd() throws Exception {
        String message = "a tar header that is longer than the limit";
        byte[] text = bytes("1000000000 comment=" + "x".repeat(2 << 20));

        for (char type : new char[] {'x', 'L'}) {
            assertRejected(
                    new TarBuilder()
                            .list("a", "")
                            .bytes(TarBuilder.header("x", type, 1 << 30))
                            .bytes(text),
                    message);
        }
        assertRejected(
                new TarBuilder()
                        .list("a", "")
                        .pax("GNU.sparse.major", "1", "GNU.sparse.minor", "0", "GNU.sparse.realsize", "1")
                        .block("a", '0', bytes("1000000000\n" + "0\n".repeat(1 << 20))),
                message);
    }

    @Test
    void aHeaderOfAlmostOneMebibyteIsRead() throws Exception {
        new TarBuilder()
                .file("a", "1")
                .pax("comment", "x".repeat((1 << 20) - 20))
                .file("b", "2")
                .build()
                .verify();
    }

    @Test
    void aHeaderWithoutAnEntryIsRefused() throws Exception {
        assertRejected(new TarBuilder().list("a", "").pax("path", "a").last(new byte[0]), "a tar header about nothing");
    }

    @Test
    void aHeaderWithALengthInAnotherFormatIsRefused() throws Exception {
        byte[] binary = TarBuilder.header("x", 'x', 0);
        Arrays.fill(binary, 124, 136, (byte) 0x7f);
        binary[124] = (byte) 0x80;

        assertRejected(
                new TarBuilder().list("a", "").bytes(TarBuilder.withChecksum(binary)), "the archive is malformed");
    }

    @Test
    void manyHeadersForOneEntryAreRefused() throws Exception {
        TarBuilder tar = new TarBuilder().list("a", "");
        for (int i = 0; i < 10_000; i++) {
            tar.pax("comment", "x");
        }

        assertRejected(tar.block("a", '0', new byte[0]), "the archive has several headers for one entry");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "99 path=a\n", "0 a=b\n", "-1 a=b\n", "9999999999 a=b\n", "8 path=a\n", " a=b\n"})
    void aMalformedPaxHeaderIsRefused(String records) throws Exception {
        assertRejected(
                new TarBuilder().list("a", "").block("x", 'x', bytes(records)).block("a", '0', new byte[0]),
                "the archive is malformed");
    }

    @Test
    void aPaxHeaderThatContradictsItselfIsRefused() throws Exception {
        assertRejected(
                new TarBuilder().list("a", "").pax("path", "a", "path", "b").block("a", '0', new byte[0]),
                "the file 'b' twice, or does not list it");
        assertRejected(new TarBuilder().list("a", "").pax("size", "-1").block("a", '0', new byte[0]), "");
        assertRejected(new TarBuilder().list("a", "").pax("size", "many").block("a", '0', new byte[0]), "");
    }

    @Test
    void aLengthInAPaxHeaderIsComparedWithTheList() throws Exception {
        assertRejected(
                new TarBuilder()
                        .list("a", "1")
                        .pax("size", "9223372036854775807")
                        .block("a", '0', bytes("1")),
                "the file 'a' in the archive has 9223372036854775807 bytes instead of 1");
    }

    @Test
    void moreEntriesThanExpectedAreRefused() throws Exception {
        assertRejected(new TarBuilder().file("a", "1").file("b", "2").expectedFiles(1), "lists 2 files instead of 1");
        assertRejected(new TarBuilder().file("a", "1").expectedFiles(2), "lists 1 files instead of 2");
        assertRejected(
                new TarBuilder().file("a", "1").block("b", '0', bytes("2")), "the file 'b' twice, or does not list it");
    }

    @Test
    void aListThatDisagreesWithTheEntriesIsRefused() throws Exception {
        assertRejected(new TarBuilder().file("a", "1").list("b", "2"), "lacks the file 'b'");
        assertRejected(
                new TarBuilder().list("a", "12").block("a", '0', bytes("1")),
                "the file 'a' in the archive has 1 bytes instead of 2");
        assertRejected(
                new TarBuilder()
                        .file("a", "1")
                        .listRaw("{\"path\":\"b\",\"bytes\":1}", "00000000")
                        .block("b", '0', bytes("1")),
                "the file 'b' in the archive does not match its checksum");
    }

    @Test
    void moreRawBytesThanExpectedAreNotWritten() throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "x".repeat(1 << 20));
        TestArchive good = tar.build();
        ArchiveSummary less =
                new ArchiveSummary(good.expected().bytes(), good.expected().sha256(), 4096, 1);

        assertThatThrownBy(() -> new TestArchive(good.bytes(), less).extract(destination))
                .isInstanceOf(CorruptArchiveException.class)
                .hasMessage("the archive unpacks to more bytes than the recorded 4096");
        assertThat(destination.resolve("a")).isEmptyFile();
    }

    @Test
    void moreRawBytesBehindTheLastFileAreRefused() throws Exception {
        TestArchive good = new TarBuilder().file("a", "1").build();
        TestArchive longer =
                new TarBuilder().file("a", "1").end(new byte[1 << 20]).build();
        ArchiveSummary expected = new ArchiveSummary(
                longer.expected().bytes(),
                longer.expected().sha256(),
                good.expected().rawBytes(),
                1);

        assertThatThrownBy(() -> new TestArchive(longer.bytes(), expected).extract(destination))
                .isInstanceOf(CorruptArchiveException.class)
                .hasMessageStartingWith("the archive unpacks to more bytes");
    }

    @Test
    void dataAfterTheEndOfTheTarIsRefused() throws Exception {
        byte[] end = new byte[2048];
        end[1500] = 1;

        assertRejected(new TarBuilder().file("a", "1").end(end), "the archive has data after its end");
        end[1500] = 0;
        end[600] = 1;
        assertRejected(new TarBuilder().file("a", "1").end(end), "the archive has data after its end");
    }

    @Test
    void aTarWithoutItsEndIsRefused() throws Exception {
        assertRejected(new TarBuilder().file("a", "1").end(new byte[0]), "the archive is cut short");
        assertRejected(new TarBuilder().file("a", "1").end(new byte[512]), "the archive is cut short");
        assertRejected(new TarBuilder().file("a", "1").end(new byte[100]), "the archive is cut short");
    }

    @Test
    void aDamagedHeaderIsRefused() throws Exception {
        byte[] header = TarBuilder.header("a", '0', 0);
        header[0] = 'b';

        assertRejected(new TarBuilder().list("b", "").bytes(header), "the archive has a damaged header");
    }

    @Test
    void severalFramesAreRead() throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "1");
        byte[] raw = tar.raw();
        byte[] first = TarBuilder.compress(Arrays.copyOf(raw, 1024));
        byte[] second = TarBuilder.compress(Arrays.copyOfRange(raw, 1024, raw.length));

        tar.build(concat(first, second)).verify();
    }

    @Test
    void otherDataAfterAFrameIsRefused() throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "1");
        byte[] whole = TarBuilder.compress(tar.raw());

        assertRejected(tar, concat(whole, bytes("no frame")), "the archive is malformed or cut short");
        assertRejected(tar, concat(whole, new byte[] {0}), "the archive is malformed or cut short");
        assertRejected(tar, concat(whole, Arrays.copyOf(whole, whole.length - 1)), "the archive unpacks to more bytes");
    }

    /** Older versions of zstd-jni ignore it. It has no content, and the hash of the archive covers it. */
    @Test
    @Tag("newest")
    void theBeginningOfAFrameAfterTheLastOneIsRefused() throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "1");
        byte[] whole = TarBuilder.compress(tar.raw());

        assertRejected(tar, concat(whole, Arrays.copyOf(whole, 4)), "the archive is malformed or cut short");
    }

    /** The limit of the window does not apply to the formats before zstd 0.8, which older versions of zstd-jni still decode. */
    @Test
    @Tag("newest")
    void aFrameOfAnObsoleteFormatIsRefused() throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "1");
        byte[] empty = {0x27, (byte) 0xb5, 0x2f, (byte) 0xfd, 0, (byte) 0x88, (byte) 0xc0, 0, 0};

        assertRejected(tar, concat(empty, TarBuilder.compress(tar.raw())), "the archive is malformed");
    }

    @ParameterizedTest
    @ValueSource(ints = {0x69, 0x88, 0xff})
    void aFrameThatDemandsAHugeWindowIsRefused(int window) throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "1");
        byte[] whole = TarBuilder.compress(tar.raw());
        byte[] empty = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, 0, 0x68, 1, 0, 0}; // With a window of 8 MiB.
        tar.build(concat(empty, whole)).verify();

        empty[5] = (byte) window;
        assertRejected(tar, concat(empty, whole), "the archive is malformed");
    }

    @Test
    void aSingleSegmentFrameThatNeedsTooMuchMemoryIsRefused() throws Exception {
        byte[] frame = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, (byte) 0xa4, 0, 0, 0, 0x40, 1, 0, 0, 0, 0, 0, 0};
        byte[] negative = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, (byte) 0xe4, -1, -1, -1, -1, -1, -1, -1, -1, 1, 0, 0};

        assertRejected(new TarBuilder(), frame, "the archive is malformed");
        assertRejected(new TarBuilder(), negative, "the archive is malformed");
    }

    @Test
    void aFrameWithADictionaryOrOfAnotherKindIsRefused() throws Exception {
        byte[] dictionary = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, 0x05, 0, 1, 1, 0, 0};
        byte[] reserved = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, 0x0c, 0, 1, 1, 0, 0};

        assertRejected(new TarBuilder(), dictionary, "the archive is malformed");
        assertRejected(new TarBuilder(), reserved, "the archive is malformed");
    }

    @Test
    void anArchiveWithoutItsFirstEntryIsRefused() throws Exception {
        assertRejected(new TarBuilder().first(new byte[0]).file("a", "1"), "the archive does not begin with");
        assertRejected(new TarBuilder().first(new byte[0]), "the archive does not begin with");
        assertRejected(
                new TarBuilder().first(TarBuilder.header(HeaderDocument.ENTRY_NAME + "/", '5', 0)),
                "the archive does not begin with");
    }

    @Test
    void aFirstEntryThatIsTooLargeIsRefusedBeforeItIsRead() throws Exception {
        byte[] large = TarBuilder.header(HeaderDocument.ENTRY_NAME, '0', (16 << 20) + 1);
        byte[] largeForSoFewFiles = TarBuilder.header(HeaderDocument.ENTRY_NAME, '0', 2 << 20);

        assertRejected(
                new TarBuilder().first(large).expectedFiles(1 << 20),
                "__outrigger_metadata__.json of the archive has 16777217 bytes");
        assertRejected(
                new TarBuilder().first(largeForSoFewFiles).expectedFiles(1),
                "__outrigger_metadata__.json of the archive has 2097152 bytes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{}",
                "{\"format_version\":2}",
                "{\"format_version\":1,\"compression\":\"none\"}",
                "{\"format_version\":1,\"format_version\":1}"
            })
    void aFirstEntryThatIsNoneIsRefused(String json) throws Exception {
        assertRejected(
                new TarBuilder().first(TarBuilder.document(json)),
                "__outrigger_metadata__.json of the archive cannot be used: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"id\":0|\"id\":-1",
                "\"id\":0|\"id\":2147483648",
                "\"id\":0|\"id\":\"0\"",
                "\"table\":\"t\"|\"table\":\"\"",
                "\"table\":\"t\"|\"range_start\":\"a\",\"table\":\"t\"",
                "\"table\":\"t\"|\"term\":-2,\"table\":\"t\"",
                "2026-11-21|yesterday",
                "\"bytes\":1|\"bytes\":-1",
                "\"bytes\":1|\"size\":1",
                "\"files\":[|\"files\":[1,"
            })
    void aFirstEntryWithWrongValuesIsRefused(String change) throws Exception {
        String[] fromTo = change.split("\\|");
        TarBuilder tar = new TarBuilder().file("a", "1");
        String json = tar.json();
        assertThat(json).contains(fromTo[0]);

        assertRejected(
                tar.first(TarBuilder.document(json.replace(fromTo[0], fromTo[1]))),
                "__outrigger_metadata__.json of the archive cannot be used: ");
    }

    @Test
    void anArchiveWithoutItsLastEntryIsRefused() throws Exception {
        byte[] good = TarBuilder.checksums("{\"crc32c\":[\"90f599e3\"]}");
        byte[] directory = TarBuilder.header(FileListChecksums.ENTRY_NAME + "/", '5', 0);

        assertRejected(new TarBuilder().file("a", "1").last(new byte[0]), "the archive does not end with");
        assertRejected(
                new TarBuilder().file("a", "1").last(directory),
                "the archive has the directory '__outrigger_checksums__.json'");
        assertRejected(new TarBuilder().bytes(good).file("a", "1"), "lacks the file 'a'");
        assertRejected(new TarBuilder().file("a", "1").bytes(good), "the archive does not end with");
        assertRejected(
                new TarBuilder().file("a", "1").bytes(good).last(TarBuilder.header("b", '0', 0)),
                "the archive does not end with");
    }

    @Test
    void aLastEntryThatIsTooLargeIsRefusedBeforeItIsRead() throws Exception {
        byte[] large = TarBuilder.header(FileListChecksums.ENTRY_NAME, '0', 2000);

        assertRejected(
                new TarBuilder().file("a", "1").last(large),
                "__outrigger_checksums__.json of the archive has 2000 bytes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{}",
                "{\"crc32c\":{}}",
                "{\"crc32c\":[]}",
                "{\"crc32c\":[1]}",
                "{\"crc32c\":[\"90f599e\"]}",
                "{\"crc32c\":[\"-0f599e3\"]}",
                "{\"crc32c\":[\"90f599e3\",\"90f599e3\"]}",
                "{\"crc32c\":[\"90f599e3\"],\"crc32c\":[]}"
            })
    void aLastEntryWithoutAChecksumForEachFileIsRefused(String json) throws Exception {
        TarBuilder tar = new TarBuilder().file("a", "1").last(TarBuilder.checksums(json));

        assertRejected(tar, "__outrigger_checksums__.json of the archive cannot be used: ");
    }

    @Test
    void aMessageHasNoControlCharacterAndIsShort() throws Exception {
        TestArchive archive = new TarBuilder()
                .list("\\u001b[31m\\u202e" + "x".repeat(5000), "")
                .build();

        assertThatThrownBy(() -> archive.extract(destination))
                .message()
                .hasSizeLessThan(300)
                .matches("[\\P{C}]*");
    }

    @Test
    @NeedsUnix("symbolic links")
    void aLinkInTheDestinationIsNotFollowed() throws Exception {
        TestArchive archive = new TarBuilder().file("d/a", "1").build();
        Files.createSymbolicLink(destination.resolve("d"), outside);

        assertThatThrownBy(() -> archive.extract(destination)).isNotInstanceOf(CorruptArchiveException.class);
    }

    private void assertRejected(TarBuilder tar, String message) throws Exception {
        assertRejected(tar.build(), message);
    }

    private void assertRejected(TarBuilder tar, byte[] compressed, String message) throws Exception {
        assertRejected(tar.build(compressed), message);
    }

    private void assertRejected(TestArchive archive, String message) throws IOException {
        for (ArchiveDestination into :
                List.of(ArchiveDestination.discarding(), ArchiveDestination.directory(freshDirectory()))) {
            assertThatThrownBy(() -> archive.read(into))
                    .isInstanceOf(CorruptArchiveException.class)
                    .hasMessageContaining(message);
        }
    }

    private Path freshDirectory() throws IOException {
        return Files.createTempDirectory(destination, "fresh");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] concat(byte[] a, byte[] b) {
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.writeBytes(a);
        both.writeBytes(b);
        return both.toByteArray();
    }
}
