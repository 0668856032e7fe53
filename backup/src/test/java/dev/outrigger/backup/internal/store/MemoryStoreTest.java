package dev.outrigger.backup.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.CrashHook.SimulatedCrash;
import org.junit.jupiter.api.Test;

class MemoryStoreTest extends ObjectStoreContract {

    private static final ObjectName NAME = new ObjectName("b1-cluster-metadata.json");
    private static final byte[] HELLO = "hello".getBytes(UTF_8);

    private final MemoryStore sharedStore = new MemoryStore();

    @Override
    protected ObjectStore open() {
        return sharedStore.newClient();
    }

    @Test
    void aProcessDiesRightAfterAnOperationAndCleansUpNothing() throws Exception {
        for (int life = 0; life <= 3; life++) {
            MemoryStore dying = new MemoryStore();
            MemoryStore survivor = dying.newClient();
            dying.setHook(new CrashHook(life));
            assertThatThrownBy(() -> {
                        try (ObjectSink sink = dying.create(NAME, MAX_BYTES)) {
                            sink.write(HELLO);
                            sink.commit();
                        }
                    })
                    .isInstanceOf(SimulatedCrash.class);
            assertThat(survivor.stat(NAME).isPresent()).isEqualTo(life == 3);
            assertThat(survivor.removeUnfinished("", false)).isEqualTo(life == 1 || life == 2 ? 1 : 0);
        }
    }

    @Test
    void aProcessWithFewerOperationsThanItsLimitDoesNotDie() throws Exception {
        CrashHook process = new CrashHook(4);
        MemoryStore store = new MemoryStore();
        store.setHook(process);
        try (ObjectSink sink = store.create(NAME, MAX_BYTES)) {
            sink.write(HELLO);
            sink.commit();
        }
        assertThat(process.operations()).isEqualTo(3);
    }
}
