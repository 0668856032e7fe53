package dev.outrigger.backup.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.Damage.Kind;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.ObjectName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The literal reasons are those that released versions store and parse. */
class DamageTest {

    private static final ObjectName FILE = new ObjectName("a.tar.zst");
    private static final String PATH = "pieces/aaaaaaaaaaaa~b1~bbbbbbbbbbbb-0.zst";
    private static final PieceName PIECE = PieceName.parsePath(PATH).orElseThrow();

    @Test
    void missingAndChangedFilesKeepTheirReleasedReasons() {
        String changed = " has changed since it was written: its checksum is wrong";
        assertThat(Damage.decode(Kind.MISSING, "file: a.tar.zst is missing")).isEqualTo(Damage.missing(FILE));
        assertThat(Damage.decode(Kind.MISSING, "piece: " + PATH + " is missing"))
                .isEqualTo(Damage.missing(PIECE));
        assertThat(Damage.decode(Kind.CORRUPT, "file: a.tar.zst" + changed)).isEqualTo(Damage.differs(FILE));
        assertThat(Damage.decode(Kind.CORRUPT, "piece: " + PATH + changed)).isEqualTo(Damage.differs(PIECE));
    }

    @Test
    void aFailedReadIsRecognizedAlthoughItIsStoredAsCorrupt() {
        assertThat(Damage.decode(Kind.CORRUPT, "file: a.tar.zst cannot be read: Input/output error"))
                .isEqualTo(Damage.unread(FILE, Optional.empty(), "Input/output error"));
        assertThat(Damage.decode(Kind.CORRUPT, "piece: " + PATH + " cannot be read: a key is missing"))
                .isEqualTo(Damage.unread(PIECE.file(), Optional.of(PIECE), "a key is missing"));
    }

    @Test
    void theSameWordsElsewhereInAReasonMeanNothing() {
        for (String reason :
                List.of("", "the archive lacks 'file: x cannot be read: y'", "file: a names b cannot be read: c")) {
            assertThat(Damage.decode(Kind.CORRUPT, reason)).isEqualTo(Damage.of(Kind.CORRUPT, reason));
        }
    }

    @Test
    void aSentenceHasNoLabel() {
        assertThat(Damage.missing(PIECE).sentence()).isEqualTo("File " + PATH + " is missing.");
        assertThat(Damage.of(Kind.CORRUPT, "the archive is cut short").sentence())
                .isEqualTo("The archive is cut short.");
    }
}
