package dev.outrigger.backup.internal.operation.create;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.host.BackupWarning;
import org.junit.jupiter.api.Test;

class CrossAttemptStateTest {

    @Test
    void aWarningAboutTheDataComesBeforeThoseOfManyMembersAndNoneIsLost() {
        try (CrossAttemptState state = new CrossAttemptState()) {
            for (int member = 0; member < 60; member++) {
                state.addMemberWarning(BackupWarning.of("Member " + member % 30 + " has a leftover."));
            }
            BackupWarning aboutData = BackupWarning.of("A file was left out.");
            state.addWarning(aboutData);

            assertThat(state.warnings()).startsWith(aboutData).hasSize(31);
        }
    }
}
