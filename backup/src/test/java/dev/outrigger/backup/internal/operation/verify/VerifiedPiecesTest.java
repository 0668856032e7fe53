package dev.outrigger.backup.internal.operation.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifiedPiecesTest {

    /** More than the table keeps in memory. */
    private static final int MANY = 30_000;

    private static final Sha256 HASH = Sha256.of(new byte[0]);
    private static final PieceName FIRST =
            new PieceName(new SeriesId("s".repeat(12)), new BackupId("b1"), new PieceGroupId("r".repeat(12)), 0, false);

    @TempDir
    Path directory;

    private final RecordingControl control = new RecordingControl();

    @Test
    void aPieceCountsForOthersOnlyAfterItsReadingHasPassed() {
        try (VerifiedPieces pieces = new VerifiedPieces(directory, control)) {
            VerifiedPieces.Reading failed = pieces.begin();
            assertThat(failed.claim(piece(0))).isTrue();
            assertThat(failed.claim(piece(0))).isFalse();

            VerifiedPieces.Reading second = pieces.begin();
            assertThat(second.claim(piece(0))).isTrue();
            second.pass();

            assertThat(pieces.begin().claim(piece(0))).isFalse();
            assertThat(pieces.begin().claim(piece(0))).isFalse();
        }
    }

    @Test
    void theSameNameWithAnotherHashOrLengthIsReadAgain() {
        try (VerifiedPieces pieces = new VerifiedPieces(directory, control)) {
            pass(pieces, 1);

            assertThat(pieces.begin().claim(new Piece(FIRST, 1, Sha256.of(new byte[1]), 1, HASH, "v")))
                    .isTrue();
            assertThat(pieces.begin().claim(new Piece(FIRST, 2, HASH, 1, HASH, "v")))
                    .isTrue();
        }
    }

    @Test
    void manyPiecesAreRememberedExactlyAndLeaveNoFile() {
        Path spool = directory.resolve("spool");

        assertThatExactlyTheReadOnesAreKnown(spool, MANY);

        assertThat(spool).isEmptyDirectory();
    }

    @Test
    void aStateDirectoryThatCannotBeWrittenCostsOnlyFurtherReads() throws IOException {
        try (VerifiedPieces pieces = new VerifiedPieces(Files.createFile(directory.resolve("spool")), control)) {
            pass(pieces, MANY);

            assertThat(pieces.begin().claim(piece(0))).isTrue();
            assertThat(control.messages()).singleElement().asString().contains("reads shared files again");
        }
    }

    static void assertThatExactlyTheReadOnesAreKnown(Path spool, int count) {
        try (VerifiedPieces pieces = new VerifiedPieces(spool, new RecordingControl())) {
            pass(pieces, count);
            VerifiedPieces.Reading next = pieces.begin();
            assertThat(IntStream.range(0, count + count / 10).filter(i -> next.claim(piece(i)) == (i < count)))
                    .isEmpty();
        }
    }

    private static void pass(VerifiedPieces pieces, int count) {
        VerifiedPieces.Reading reading = pieces.begin();
        assertThat(IntStream.range(0, count).filter(i -> !reading.claim(piece(i))))
                .isEmpty();
        reading.pass();
    }

    private static Piece piece(int number) {
        return new Piece(FIRST.withNumber(number), 1, HASH, 1, HASH, "v");
    }
}
