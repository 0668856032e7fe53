package dev.outrigger.backup.internal.operation.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogListingTest {

    private final AtomicInteger listedNames = new AtomicInteger();

    private TestLocation location;
    private BackupRepository repository;
    private long now;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        location = new TestLocation(directory);
        MemoryStore counting = location.store.newClient();
        counting.setHook(new MemoryStore.Hook() {
            @Override
            public <T> T run(MemoryStore.Operation operation, String name, MemoryStore.Step<T> step)
                    throws IOException {
                T result = step.run();
                listedNames.addAndGet(result instanceof List<?> page ? page.size() : 0);
                return result;
            }
        });
        repository = location.repository(counting);
    }

    private void add(String id, int tables) throws IOException {
        location.write(TestLocation.manifestName(id), new byte[0]);
        for (int table = 0; table < tables; table++) {
            location.write("shard-0-t" + table + "-" + id + ".tar.zst", new byte[0]);
            location.write("t" + table + "-" + id + "-metadata.json", new byte[0]);
        }
    }

    private void addIndexed(String writer, String id, int tables) throws IOException {
        location.write(writer + "~000000000001~" + id + ".index", new byte[0]);
        add(id, tables);
    }

    private List<String> list() throws IOException {
        listedNames.set(0);
        List<String> ids = new ArrayList<>();
        new CatalogListing(repository, new WriterName("own"), () -> now).forEach((file, object) -> {
            if (file instanceof ManifestName manifest) {
                ids.add(manifest.id().value());
            }
        });
        return ids;
    }

    @Test
    void aRepeatedListDownloadsNoFileOfATable() throws IOException {
        addIndexed("own", "b1", 80);
        addIndexed("other", "auto-1", 80);
        add("unindexed", 80);
        add("auto", 0);
        List<String> all = list();

        assertThat(list()).isEqualTo(all).containsExactly("auto-1", "auto", "b1", "unindexed");
        assertThat(listedNames).hasValue(6);
    }

    @Test
    void onlyAChosenIdOfAnUnknownWriterWaitsForTheNextListingOfAllNames() throws IOException {
        addIndexed("other", "b1", 80);
        list();

        addIndexed("own", "c", 1);
        addIndexed("other", "d", 1);
        addIndexed("new", "auto-1", 1);
        addIndexed("new", "manual-1", 1);
        addIndexed("new", "e", 1);

        assertThat(list()).containsExactly("auto-1", "b1", "c", "d", "manual-1");
        now += CatalogListing.MAX_AGE.toNanos();
        assertThat(list()).containsExactly("auto-1", "b1", "c", "d", "e", "manual-1");
    }

    @Test
    void aSmallLocationIsAlwaysListedWhole() throws IOException {
        addIndexed("own", "b1", 4);
        list();

        add("copied", 4);

        assertThat(list()).containsExactly("b1", "copied");
    }
}
