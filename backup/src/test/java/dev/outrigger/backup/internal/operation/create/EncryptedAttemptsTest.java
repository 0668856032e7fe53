package dev.outrigger.backup.internal.operation.create;

import static dev.outrigger.backup.TestKey.ONLINE;
import static dev.outrigger.backup.TestKey.OTHER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.TestKey;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.format.encryption.EncryptionKeys;
import dev.outrigger.backup.internal.format.encryption.Identities;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attempts at a backup by a node that has no private key, and cannot read what an earlier attempt has written. */
class EncryptedAttemptsTest {

    private static final EncryptionKeys PUBLIC = EncryptionKeys.of(ONLINE.recipients(), Identities.NONE);

    private TestLocation location;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        location = new TestLocation(directory).withKeys(PUBLIC);
    }

    @Test
    void theNextAttemptRemovesArchivesThatOnlyTheMetadataLists() throws Exception {
        location.crashAfter("COMMIT shard-1-users-b1.tar.zst.age", TestLocation.NODE, "b1");
        assertThat(new String(location.content(TestLocation.lockName("b1")), UTF_8))
                .contains("{\"name\":\"users\",\"shards\":[],");

        location.attempt(location.store, TestLocation.NODE, "b1").run();

        assertThatOnlyTheBackupIsLeft(ONLINE);
    }

    @Test
    void anAbortFindsTheArchivesOfAllTablesWithOneListing() throws Exception {
        location.tables.put("words", Map.of("0/a", "a", "7/b", "b"));
        location.crashAfter("COMMIT shard-7-words-b1.tar.zst.age", TestLocation.NODE, "b1");
        AtomicInteger listings = new AtomicInteger();
        MemoryStore counting = location.store.newClient();
        counting.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                listings.addAndGet(operation == MemoryStore.Operation.LIST && name.equals("shard-") ? 1 : 0);
            }
        });

        location.attempt(counting, TestLocation.NODE, "b1").abort();

        assertThat(location.names()).containsExactly(TestLocation.manifestName("b1"));
        assertThat(listings).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAttemptWithOtherRecipientsKeepsNoTable(boolean wasEncrypted) throws Exception {
        location.withKeys(wasEncrypted ? PUBLIC : EncryptionKeys.NONE)
                .crashAfter("COMMIT shard-1-users-b1.tar.zst" + (wasEncrypted ? ".age" : ""), TestLocation.NODE, "b1");
        assertThat(new String(location.content(TestLocation.lockName("b1")), UTF_8))
                .contains("\"written\":[{\"name\":\"empty\"");

        location.withKeys(EncryptionKeys.of(OTHER.recipients(), Identities.NONE))
                .attempt(location.store, TestLocation.NODE, "b1")
                .run();

        assertThatOnlyTheBackupIsLeft(OTHER);
    }

    private void assertThatOnlyTheBackupIsLeft(TestKey key) throws Exception {
        assertThat(location.names())
                .hasSize(6)
                .filteredOn(name -> name.endsWith(".age"))
                .hasSize(5);
        VerificationResult result = location.withKeys(EncryptionKeys.of(Recipients.NONE, key.identities()))
                .verify("b1");
        assertThat(result.decrypted()).isTrue();
        assertThat(result.fine()).isEqualTo(5);
    }
}
