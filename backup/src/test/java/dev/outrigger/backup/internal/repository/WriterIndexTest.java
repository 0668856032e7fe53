package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.file.TestDirectoryStore;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriterIndexTest {

    private static final WriterName WRITER = new WriterName("eu/1~a");
    private static final WriterName OTHER = new WriterName("eu/1");

    private final MemoryStore store = new MemoryStore();
    private final WriterIndex index = new WriterIndex(store);

    private void add(WriterName writer, String id) throws Exception {
        index.add(writer, index.next(writer), new BackupId(id));
    }

    @Test
    void aWriterSeesItsOwnBackupsInOrder() throws Exception {
        add(WRITER, "z");
        add(OTHER, "other");
        add(WRITER, "a~2");
        assertThat(index.entries(WRITER).stream().map(WriterIndexEntry::id))
                .containsExactly(new BackupId("z"), new BackupId("a~2"));
        assertThat(index.entries(OTHER)).containsExactly(new WriterIndexEntry("eu%2F1", 1, new BackupId("other")));
        assertThat(store.list("", "", 10).stream().map(object -> object.name().value()))
                .containsExactly(
                        "eu%2F1%7Ea~000000000001~z.index",
                        "eu%2F1%7Ea~000000000002~a~2.index", "eu%2F1~000000000001~other.index");
    }

    @Test
    void numbersGrowOverSeveralPagesAndGaps() throws Exception {
        for (int i = 1; i <= 2_001; i++) {
            index.add(WRITER, i, new BackupId("b" + i));
        }
        index.remove(index.entries(WRITER).get(7));
        assertThat(index.next(WRITER)).isEqualTo(2_002);
        assertThat(index.entries(WRITER)).hasSize(2_000);
    }

    /** A page of a listing costs a whole pass over a directory, however many files it has. */
    @Test
    void aDirectoryIsNotReadInPages(@TempDir Path root) throws Exception {
        ObjectStore directory = TestDirectoryStore.open(root.toRealPath());
        ObjectStore withoutPages = (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isNotEqualTo("list");
                    return method.invoke(directory, arguments);
                });
        WriterIndex ofDirectory = new WriterIndex(withoutPages);
        ofDirectory.add(WRITER, 7, new BackupId("b7"));
        assertThat(ofDirectory.next(WRITER)).isEqualTo(8);
    }

    @Test
    void otherFilesAreNoEntries() {
        for (String name :
                List.of("a~1~b.index", "a~000000000001~b.json", "000000000001~b.index", "a~000000000001~.index")) {
            assertThat(WriterIndexEntry.parse(new ObjectName(name))).isEmpty();
        }
    }
}
