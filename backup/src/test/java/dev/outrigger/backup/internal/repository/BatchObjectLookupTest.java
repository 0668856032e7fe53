package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A hundred names, of which a page has only two. */
class BatchObjectLookupTest {

    private final MemoryStore store = new MemoryStore();
    private final List<ObjectName> sparse = new ArrayList<>();
    private final List<MemoryStore.Operation> requests = new ArrayList<>();

    @BeforeEach
    void fill() throws IOException {
        for (int i = 100_000; i < 150_000; i++) {
            ObjectName name = new ObjectName(i + "-file");
            store.replace(name, new byte[0]);
            if (i % 500 == 0) {
                sparse.add(name);
            }
        }
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                requests.add(operation);
            }
        });
    }

    @Test
    void theSearchForDataFilesEndsAfterThreePages() throws IOException {
        assertThat(BatchObjectLookup.findDataFiles(store, sparse)).hasSize(6);
        assertThat(requests).hasSize(3);
    }

    @Test
    void eachManifestGetsItsVersion() throws IOException {
        assertThat(BatchObjectLookup.findManifests(store, sparse)).containsOnlyKeys(sparse);
        assertThat(requests).hasSizeLessThan(sparse.size());
    }
}
