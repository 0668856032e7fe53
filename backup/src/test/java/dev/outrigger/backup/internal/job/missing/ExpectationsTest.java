package dev.outrigger.backup.internal.job.missing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.missing.Expectation.Backup;
import dev.outrigger.backup.internal.job.missing.Expectations.State;
import dev.outrigger.backup.internal.store.Location;
import org.junit.jupiter.api.Test;

class ExpectationsTest {

    private static final Location LOCATION = Location.parse("s3://bucket/backups");

    private static Backup backup(int order) {
        return new Backup(LOCATION, new WriterName("n1"), new BackupId("b" + order), "token" + order, order);
    }

    @Test
    void withoutALossOnlyTheLastBackupIsRemembered() {
        Expectations known = Expectations.NONE.with(backup(1), State.PRESENT).with(backup(2), State.PRESENT);

        assertThat(known.all(Backup.class)).containsExactly(backup(2));
    }

    @Test
    void aLocationThatIsEmptiedEveryNightNeedsBoundedMemory() throws Exception {
        Expectations known = Expectations.NONE;
        for (int night = 1; night <= 100; night++) {
            known = known.with(backup(night), State.PRESENT).with(backup(night), State.MISSING);
        }

        assertThat(known.marks()).hasSize(Expectations.MAX_EARLIER).containsKey(backup(100));
        assertThat(Expectations.decode(known.encode())).isEqualTo(known);
    }

    @Test
    void aReturnReachesAMemberThatStillMissesTheBackup() {
        Expectations stale = Expectations.NONE
                .with(backup(1), State.PRESENT)
                .with(backup(1), State.MISSING)
                .with(backup(2), State.PRESENT);
        Expectations returned = stale.with(backup(1), State.PRESENT);

        assertThat(stale.merge(returned)).isEqualTo(returned.merge(stale));
        assertThat(stale.merge(returned).is(backup(1), State.PRESENT)).isTrue();
    }

    @Test
    void anAcknowledgementCoversTheEarlierBackupsThatOtherMembersMiss() {
        Expectations stale = Expectations.NONE.with(backup(1), State.MISSING);
        Expectations accepted = Expectations.NONE.with(backup(2), State.ACCEPTED);

        assertThat(stale.merge(accepted)).isEqualTo(accepted).isEqualTo(accepted.merge(stale));
    }
}
