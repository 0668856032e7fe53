package dev.outrigger.backup.internal.repository.pieces;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.PieceSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendWindowTest {

    private static final int PIECE = PieceSettings.MAX_PIECE_BYTES + 100;
    private static final long QUICK = Duration.ofSeconds(7).toNanos();
    private static final long SLOW = Duration.ofSeconds(8).toNanos();

    private final SendWindow window = new SendWindow(Duration.ofMinutes(1));

    @Test
    void quickPiecesOpenTheWindowAndSlowOnesCloseIt() throws Exception {
        List<Integer> rounds = new ArrayList<>();
        for (long nanos : new long[] {QUICK, QUICK, QUICK, QUICK, SLOW, SLOW}) {
            rounds.add(sendAllThatFit(nanos));
        }

        assertThat(rounds).containsExactly(1, 1, 2, 3, 4, 1);
    }

    @Test
    void manyQuickTinyPiecesOpenNoWindowForLargeOnes() throws Exception {
        for (int i = 0; i < 100_000; i++) {
            window.acquire(1_000);
            window.release(1_000, 1);
        }

        assertThat(sendAllThatFit(QUICK)).isOne();
    }

    /** With the interrupt, the first piece that would wait ends the round. */
    private int sendAllThatFit(long nanos) {
        int count = 0;
        Thread.currentThread().interrupt();
        try {
            while (true) {
                window.acquire(PIECE);
                count++;
            }
        } catch (InterruptedException e) {
            for (int i = 0; i < count; i++) {
                window.release(PIECE, nanos);
            }
            return count;
        }
    }
}
