package dev.outrigger.backup.internal.job.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class RunClaimTest {

    /** The entry has no version number. A member of 0.7.0 takes one without the last field for a success, and tells that to all others. */
    @Test
    void aClaimHasTheLayoutOfTheLastRelease() {
        RunClaim claim = new RunClaim(Instant.parse("2026-11-21T02:00:00Z"), "n1", "j1", false);

        assertThat(new String(claim.encode(), UTF_8)).isEqualTo("""
                {"last_begun_at":"2026-11-21T02:00:00.000Z","member":"n1","task":"j1","left_out":false,"shares_success":true}""");
        assertThat(RunClaim.decode(claim.encode())).contains(claim);
    }
}
