package dev.outrigger.backup.internal.repository.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupReferences;
import dev.outrigger.backup.internal.repository.retention.BackupTotals.Group;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupTotalsTest {

    private final BackupTotals totals = new BackupTotals();

    private void add(String writer) {
        totals.add(BackupReferences.of(new Manifest(
                new BackupId("b1"),
                TestLocation.START,
                Optional.of(new BackupOrigin(new WriterName(writer), 1, Optional.empty(), Optional.empty())),
                TestLocation.PRODUCT,
                "token",
                ManifestStatus.COMPLETED,
                new StoreCapabilities(true, true),
                TestLocation.LOCATION,
                List.of(),
                Optional.empty(),
                Optional.empty())));
    }

    @Test
    void theNumberOfWritersIsLimited() {
        for (int i = 0; i < 1_000; i++) {
            add("pod-" + i);
        }
        add("pod-0");
        assertThat(totals.get()).hasSize(101);
        assertThat(totals.get().get(new Group("pod-0", "")).backups()).isEqualTo(2);
        assertThat(totals.get().get(new Group("(others)", "(others)")).backups())
                .isEqualTo(900);
    }
}
