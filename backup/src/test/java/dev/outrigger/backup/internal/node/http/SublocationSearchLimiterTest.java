package dev.outrigger.backup.internal.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.SublocationsWithBackups;
import dev.outrigger.backup.internal.repository.TimedStoreCalls;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.file.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each directory takes a second. */
class SublocationSearchLimiterTest {

    @TempDir
    Path directory;

    private Duration time = Duration.ZERO;
    private final List<Runnable> begun = new ArrayList<>();
    private final SublocationSearchLimiter searches = new SublocationSearchLimiter(
            new RepositoryFactory(
                    this::open,
                    ManifestSigner.NONE,
                    EncryptionKeys.NONE,
                    any -> {},
                    "n1",
                    false,
                    new TimedStoreCalls(System::nanoTime),
                    1),
            () -> time.toNanos(),
            begun::add);

    private ObjectStore open(Location location) {
        time = time.plusSeconds(1);
        return new DirectoryStore((FileLocation) location, AllowedLocations.of(List.of(root())));
    }

    private Location root() {
        return Location.parse(directory.toString());
    }

    private SublocationsWithBackups recent() throws IOException {
        return searches.recent(List.of(root()), false, System.nanoTime());
    }

    @Test
    void theStatusPageAcceptsAResultForTenMinutes() throws IOException {
        recent();
        begun.remove(0).run();
        time = time.plusMinutes(9);
        searches.recent(List.of(root()), true, System.nanoTime());
        assertThat(begun).isEmpty();

        time = time.plusMinutes(1);
        searches.recent(List.of(root()), true, System.nanoTime());
        assertThat(begun).hasSize(1);
    }

    @Test
    void aSlowSearchEndsAndIsIncomplete() throws IOException {
        Files.createDirectories(directory.resolve("a/b/c/d/e/f/g"));
        assertThat(searches.now(root())).isEqualTo(SublocationsWithBackups.UNKNOWN);
        assertThat(time).hasSeconds(5);
    }

    @Test
    void aSearchThatHangsIsNotBegunAgain() throws IOException {
        recent();
        time = time.plusHours(1);
        assertThat(recent()).isEqualTo(SublocationsWithBackups.UNKNOWN);
        assertThat(begun).hasSize(1);
    }

    @Test
    void aResultCountsForAMinuteAndDuringTheNextSearch() throws IOException {
        recent();
        begun.remove(0).run();
        assertThat(recent()).isEqualTo(SublocationsWithBackups.NONE);
        assertThat(begun).isEmpty();
        time = time.plusMinutes(1);
        assertThat(recent()).isEqualTo(SublocationsWithBackups.NONE);
        assertThat(begun).hasSize(1);
    }
}
