package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.repository.ManifestBatchReader.Entry;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A known tombstone never stands in for a manifest, and many readers neither block each other nor fill the memory. */
class ManifestBatchReaderTest {

    private static final BackupId ID = new BackupId("b1");

    private final BackupCache known = new BackupCache(Duration.ofMillis(10));
    private TestLocation location;
    private ManifestBatchReader manifests;

    @BeforeEach
    void backUp(@TempDir Path directory) throws Exception {
        location = new TestLocation(directory);
        location.backup("b1");
        manifests = location.repository(location.store).knowing(known).listedManifests();
    }

    private Entry list() throws IOException {
        return manifests.list(List.of(ID)).get(0);
    }

    private void delete() throws IOException {
        location.repository(location.store).commitOf(ID, location.context()).finishDeletion(Optional.empty());
    }

    @Test
    void aManifestThatIsPutBackIsReadEvenIfItWasDeletedBetweenAListingAndARead() throws Exception {
        Entry before = list();
        StoredObject version = before.object().orElseThrow();
        byte[] content = location.content(version.name().value());
        delete();
        manifests.read(before);
        manifests.read(list());
        assertThat(manifests.isKnownTombstone(list())).isTrue();

        location.store.putBack(version.name(), version.version(), content);

        assertThat(manifests.read(list()).map(Manifest::status)).contains(ManifestStatus.COMPLETED);
    }

    @Test
    void aReadThatHangsDoesNotStopAnother() throws Exception {
        delete();
        known.awaitTurn(manifests.version(list().object().orElseThrow(), ""));

        assertThat(manifests.read(list()).map(Manifest::status)).contains(ManifestStatus.DELETED);
    }

    @Test
    void longManifestsAreReadOneAtATime() throws IOException {
        location.store.allowParallelRequests(32);
        Entry large = Entry.of(ID, new StoredObject(new BackupNames(ID).manifest(), 5 << 20, "1"));
        List<Integer> sizes = new ArrayList<>();

        manifests.forEachBatch(
                List.of(large, large, new Entry(ID, Optional.empty())),
                JobControl.NONE,
                batch -> sizes.add(batch.size()));

        assertThat(sizes).containsExactly(1, 1, 1);
    }
}
