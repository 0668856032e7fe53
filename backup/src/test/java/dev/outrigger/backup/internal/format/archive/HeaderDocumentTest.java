package dev.outrigger.backup.internal.format.archive;

import static dev.outrigger.backup.internal.format.archive.TestArchive.HEADER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.archive.tar.EntryName;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeaderDocumentTest {

    private static final HeaderDocument DOCUMENT = new HeaderDocument(
            HEADER,
            List.of(new ArchivedFile(new EntryName("a"), 0), new ArchivedFile(new EntryName("b/c"), 1L << 40)),
            false);

    @Test
    void aDocumentCanBeDecoded() throws Exception {
        assertThat(HeaderDocument.decode(DOCUMENT.encode())).isEqualTo(DOCUMENT);
        HeaderDocument continued = new HeaderDocument(HEADER, DOCUMENT.files(), true);
        assertThat(HeaderDocument.decode(continued.encode())).isEqualTo(continued);
    }

    @Test
    void aMalformedFileIsRefused() {
        assertRefused("\"b/c\"", "\"../c\"", "the path '../c' has a part that is empty, '.' or '..'");
        assertRefused("\"bytes\":0", "\"length\":0", "bytes: missing");
        assertRefused("\"files\":[", "\"files\":[7,", "files: holds a number");
        assertRefused("\"files\":", "\"others\":", "the list of files is missing");
    }

    @Test
    void aLaterVersionIsDistinguishedFromADamagedDocument() {
        String later =
                text().replace("\"format_version\":1", "\"format_version\":4").replace("\"b/c\"", "\"../c\"");

        assertThatThrownBy(() -> HeaderDocument.decode(later.getBytes(UTF_8)))
                .isInstanceOf(CorruptArchiveException.class)
                .hasMessageContaining("format_version 4, which only a later version can read");
    }

    private static String text() {
        return new String(DOCUMENT.encode(), UTF_8);
    }

    private static void assertRefused(String part, String instead, String message) {
        assertThat(text()).contains(part);
        assertThatThrownBy(() ->
                        HeaderDocument.decode(text().replace(part, instead).getBytes(UTF_8)))
                .isInstanceOf(CorruptArchiveException.class)
                .hasMessageContaining(message);
    }
}
