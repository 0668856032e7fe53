package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerificationHistoryTest {

    /** Returns results that are one second apart, from the epoch on. */
    private static VerificationHistory history(Outcome... outcomes) {
        List<VerificationRecordName> names = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            names.add(
                    new VerificationRecordName(new BackupId("b1"), outcome, Instant.ofEpochSecond(names.size()), "0"));
        }
        return new VerificationHistory(names);
    }

    @Test
    void damageOutweighsLaterGoodResults() {
        VerificationHistory history = history(Outcome.DAMAGED, Outcome.VERIFIED, Outcome.VERIFIED_BY_RESTORE);
        assertThat(history.isDamaged()).isTrue();
        assertThat(history.hasPassed()).isTrue();
        assertThat(history.isVerified()).isFalse();
        assertThat(history.readAt()).isEmpty();
        assertThat(history.provenAt()).isEmpty();
    }

    @Test
    void anUnreadableManifestSaysNothingAboutTheFiles() {
        assertThat(history(Outcome.UNREADABLE).valid()).isEmpty();
        assertThat(history(Outcome.UNREADABLE).hasBadResult()).isTrue();
        assertThat(history(Outcome.VERIFIED, Outcome.UNREADABLE).isVerified()).isTrue();
    }

    @Test
    void aCheckOfHashesKeepsTheTimesOfDeeperChecks() {
        VerificationHistory history = history(Outcome.VERIFIED_BY_RESTORE, Outcome.VERIFIED, Outcome.VERIFIED_STORED);
        assertThat(history.storedOnly()).isTrue();
        assertThat(history.provenAt()).contains(Instant.EPOCH);
        assertThat(history.readAt()).contains(Instant.ofEpochSecond(1));
    }
}
