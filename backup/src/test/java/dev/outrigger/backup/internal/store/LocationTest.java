package dev.outrigger.backup.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocationTest {

    private static final String SECRET = "hunter2";

    @ParameterizedTest
    @CsvSource({
        "file:///var/backups, file:///var/backups",
        "file:///var/backups/, file:///var/backups",
        "file:///a, file:///a",
        "file:///srv/My-backups_2/.hidden/a:b@c, file:///srv/My-backups_2/.hidden/a:b@c",
        "file:///a+b&c=d;e/[f]{g}|~$^, file:///a+b&c=d;e/[f]{g}|~$^",
        "/var/backups/, file:///var/backups",
        "file:/var/backups/, file:///var/backups",
        "FILE:///var/Backups, file:///var/Backups",
        "file://localhost/var/backups, file:///var/backups",
        "' file:///var/backups ', file:///var/backups",
        "file:///%76ar/a%2Cb%2B, 'file:///var/a,b+'",
        "/My Projects/jürgen, file:///My%20Projects/j%C3%BCrgen",
        "file:/My%20Projects/jürgen/, file:///My%20Projects/j%C3%BCrgen",
        "file:///My Projects/j%c3%bcrgen, file:///My%20Projects/j%C3%BCrgen",
        "/ju\u0308rgen, file:///ju%CC%88rgen",
        "file:///j%FCrgen, file:///j%FCrgen",
        "/a\u202eb, file:///a%E2%80%AEb",
        "file:///C#/why?, file:///C%23/why%3F",
        "file:///100%, file:///100%25",
        "/a%20b, file:///a%2520b",
        "/%2e%2e/b, file:///%252e%252e/b",
        "'/a /', file:///a%20",
        "' S3://backups/P ', s3://backups/P",
        "s3://backups, s3://backups",
        "s3://backups/, s3://backups",
        "s3://my.backups-2/a/b, s3://my.backups-2/a/b",
        "s3://backups/a/b/, s3://backups/a/b",
    })
    @NeedsUnix("any character in a file name")
    void aLocationHasOneSpelling(String text, String canonical) {
        assertThat(Location.parse(text)).hasToString(canonical);
        assertThat(Location.parse(canonical)).isEqualTo(Location.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/",
                "x",
                "../x",
                "a/../../b",
                "file:",
                "file://",
                "file:///",
                "file:////",
                "file:////etc",
                "file://relative",
                "file://relative/path",
                "file://user:hunter2@host/etc",
                "file:///a/../b",
                "file:///..",
                "file:///a/..",
                "file:///a/./b",
                "file:///a//b",
                "file:///a//",
                "file:///a?password=hunter2",
                "file:///a\\b",
                "file:///a\\..\\b",
                "file:///%2e%2e/etc",
                "file:///a/%2E%2E/b",
                "file:///a%2fb",
                "file:///a%00",
                "file:///a%0Ab",
                "file:///a%5C..%5Cb",
                "file:///a/.%2e",
                "file:///a%2F..%2Fb",
                "file:///100%/a%20b",
                "file:///a\ud800",
                "file:///j\ufffd\ufffdrgen",
                "file:relative",
                "file://localhost",
                "file://localhost.example/a",
                "/a/../b",
                "//host/a",
                "/a?dry_run=true",
                "~/backups",
                "file:///a\0b",
                "file:///a\nb",
                "file:///a\u007f",
                "s3:",
                "s3:/backups/p",
                "s3://",
                "s3:///",
                "s3:///p",
                "s3a://backups/p",
                "s3://ab/p",
                "s3://-backups/p",
                "s3://back..ups/p",
                "s3://../p",
                "s3://backups:9000/p",
                "s3://user@backups/p",
                "s3://user:hunter2@backups/p",
                "s3://AKIA:hunter2@b/p",
                "s3://backups?versionId=1",
                "s3://backups/p?versionId=hunter2",
                "s3://b/p#f",
                "s3://backups/p#f",
                "s3://backups//",
                "s3://backups//p",
                "s3://backups/p//",
                "s3://backups/a//b",
                "s3://backups/a/../b",
                "s3://backups/..",
                "s3://backups/.",
                "s3://backups/%2e%2e/b",
                "s3://backups/a%2Fb",
                "s3://backups/a\0",
                "s3://backups/a\rb",
                "s3://backups/a\u00e9",
                "s3://[::1]/p",
                "ftp://h/p",
                "ftp://user:hunter2@h/p",
                "http://127.0.0.1/p",
                "https://s3.amazonaws.com/backups/p",
                "gs://backups/p",
                "jar:file:///a!/b",
                "javascript:hunter2",
            })
    void anythingElseIsRefusedAndNotRepeated(String text) {
        assertThatThrownBy(() -> Location.parse(text))
                .isInstanceOf(LocationFormatException.class)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("location: ")
                .hasMessageEndingWith(" (expected: file:///absolute/path or s3://bucket/prefix)")
                .hasMessageNotContainingAny(SECRET, "AKIA", "user");
    }

    @ParameterizedTest
    @ValueSource(strings = {"My%20Projects/j%C3%BCrgen", "j%FCrgen", "a%2520b", "C%23%3Fx=1", "%5Ba%5D%20%7B%7C%22$1"})
    @NeedsUnix("any character in a file name")
    void theUriOfAPathLeadsBackToItInAnyLocale(String name) {
        Path path = Path.of(URI.create("file:///nowhere/" + name));

        assertThat(((FileLocation) Location.parse(path.toUri().toString())).directory())
                .isEqualTo(path);
    }

    @Test
    @Tag("documents")
    void theTablesOfTheManualAreTrue() throws IOException {
        String page = Files.readString(ProjectFiles.file("docs/reference/locations.md"));
        Pattern firstCells = Pattern.compile("(?m)^\\| `([^`]+)` \\| `?([^`|]+)");
        String[] sections = page.split("\n## ", -1);

        assertThat(firstCells.matcher(sections[1]).results())
                .isNotEmpty()
                .allSatisfy(row -> assertThat(Location.parse(row.group(1))).hasToString(row.group(2)));
        assertThat(firstCells.matcher(sections[2]).results())
                .isNotEmpty()
                .allSatisfy(row -> anythingElseIsRefusedAndNotRepeated(row.group(1)));
    }

    @Test
    void lengthsCountBytesAndTheCanonicalForm() {
        assertThatThrownBy(() -> Location.parse("/" + "ü".repeat(128))).hasMessageContaining("longer than 255 bytes");
        assertThatThrownBy(() -> Location.parse("/ü".repeat(200))).hasMessageContaining("when it is percent-encoded");
    }

    @Test
    void aLongTextIsRefusedBeforeItIsRead() {
        assertThatThrownBy(() -> Location.parse("file:///" + "a/".repeat(1_000_000)))
                .hasMessage(
                        "location: longer than 1024 characters (expected: file:///absolute/path or s3://bucket/prefix)");
    }

    @Test
    void aSegmentIsNoLongerThanAFileName() {
        assertThat(Location.parse("file:///" + "a".repeat(255))).isInstanceOf(FileLocation.class);
        assertThatThrownBy(() -> Location.parse("file:///" + "a".repeat(256)))
                .isInstanceOf(LocationFormatException.class);
    }

    @Test
    void aPrefixLeavesRoomForTheNamesOfObjects() {
        String segment = "a".repeat(127) + "/";
        assertThat(Location.parse("s3://backups/" + segment.repeat(6))).isInstanceOf(S3Location.class);
        assertThatThrownBy(() -> Location.parse("s3://backups/" + segment.repeat(6) + "b"))
                .hasMessageContaining("prefix is longer than 768 bytes");
    }

    @Test
    void theSlashBoundsAPrefix() {
        assertThat(new S3Location("backups", "a").keyPrefix()).isEqualTo("a/");
        assertThat(new S3Location("backups", "").keyPrefix()).isEmpty();
        assertThat(new FileLocation("/a/b").directory()).isEqualTo(Path.of("/a/b"));
    }

    @ParameterizedTest
    @CsvSource({
        "s3://backups/a, s3://backups/a, true",
        "s3://backups/a, s3://backups/a/b, true",
        "s3://backups/a, s3://backups/ab, false",
        "s3://backups/a, s3://backups, false",
        "s3://backups/a, s3://others/a, false",
        "s3://backups, s3://backups/a, true",
        "s3://backups, s3://backups2, false",
        "s3://backups/a, file:///backups/a, false",
        "file:///a, file:///a, true",
        "file:///a, file:///a/b/c, true",
        "file:///a, file:///ab, false",
        "file:///a/b, file:///a, false",
        "file:///a, s3://aaa/b, false",
    })
    void oneLocationContainsAnotherByWholeSegments(String outer, String inner, boolean contains) {
        assertThat(Location.parse(outer).contains(Location.parse(inner))).isEqualTo(contains);
    }
}
