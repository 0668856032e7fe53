package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoredManifestsTest {

    private static final BackupId ID = new BackupId("b-c");
    private static final String LOCK = "stat b-c-cluster-inprogress.json";
    private static final String MANIFEST = "read b-c-cluster-metadata.json";

    private final List<String> requests = new ArrayList<>();
    private final ObjectStore emptyStore = (ObjectStore) Proxy.newProxyInstance(
            ObjectStore.class.getClassLoader(), new Class<?>[] {ObjectStore.class}, (store, method, arguments) -> {
                requests.add(method.getName() + " " + arguments[0]);
                return Optional.empty();
            });
    private final StoredManifests manifests = new StoredManifests(emptyStore, ManifestSigner.NONE);

    @Test
    void theLockIsReadBeforeTheManifest() throws Exception {
        assertThat(manifests.readWithLock(ID).isAbsent()).isTrue();
        assertThat(manifests.hasBegun(ID)).isFalse();
        assertThat(manifests.isLockedOrMayExist(ID, false)).isFalse();
        assertThat(requests).containsExactly(LOCK, MANIFEST, LOCK, MANIFEST, LOCK, MANIFEST);
    }

    @Test
    void theLockOfAnotherPossibleOwnerIsReadBeforeItsManifest() throws Exception {
        assertThat(manifests.mayBelongToOther(new ObjectName("shard-0-a-b-c.tar.zst"), new BackupId("c")))
                .isFalse();
        assertThat(requests).containsExactly(LOCK, "stat b-c-cluster-metadata.json");
    }

    @Test
    void aKnownTombstoneIsNotReadAgain() throws Exception {
        assertThat(manifests.isLockedOrMayExist(ID, true)).isFalse();
        assertThat(requests).containsExactly(LOCK);
    }
}
