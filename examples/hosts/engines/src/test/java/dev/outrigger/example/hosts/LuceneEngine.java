package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.StoredField;
import org.apache.lucene.index.CheckIndex;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.StoredFields;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.util.BytesRef;

/** Merges in the background, without the lock of the host. */
final class LuceneEngine implements Engine {

    @Override
    public DirectoryTablesBuilder recipe(BusyStore store) {
        return Recipes.lucene(store.tables(), store.lock);
    }

    @Override
    public Table open(Path path) throws IOException {
        Directory directory = FSDirectory.open(path);
        IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig());
        return new Table() {
            @Override
            public void write(long firstId, int count, Runnable beforeCommit) throws IOException {
                for (long id = firstId; id < firstId + count; id++) {
                    writer.addDocument(
                            List.of(new StoredField("id", id), new StoredField("content", Engine.value(id))));
                }
                beforeCommit.run();
                writer.commit();
            }

            @Override
            public void close() throws IOException {
                writer.close();
                directory.close();
            }
        };
    }

    @Override
    public long check(Path path) throws IOException {
        try (Directory directory = FSDirectory.open(path);
                CheckIndex check = new CheckIndex(directory);
                DirectoryReader reader = DirectoryReader.open(directory)) {
            assertThat(check.checkIndex().clean).isTrue();
            StoredFields fields = reader.storedFields();
            BitSet ids = new BitSet();
            for (int i = 0; i < reader.maxDoc(); i++) {
                Document document = fields.document(i);
                int id = document.getField("id").numericValue().intValue();
                assertThat(document.getBinaryValue("content")).isEqualTo(new BytesRef(Engine.value(id)));
                ids.set(id);
            }
            assertThat(ids.nextClearBit(0)).isEqualTo(reader.maxDoc());
            return reader.maxDoc();
        }
    }

    @Override
    public String[] lockedFiles() {
        return new String[] {IndexWriter.WRITE_LOCK_NAME};
    }

    @Override
    public String toString() {
        return "Lucene";
    }
}
