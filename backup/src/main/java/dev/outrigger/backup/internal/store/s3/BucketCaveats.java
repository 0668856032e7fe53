package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.StoreCaveat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the answers of one bucket have shown. Safe for use by many threads. */
final class BucketCaveats {

    private volatile boolean hidesUploads;
    private volatile boolean listsUnsorted;

    // Guarded by this.
    private boolean keepsVersions;
    private boolean hasDeleted;

    /** Notes whether a deletion has left a delete marker. */
    synchronized void deleted(@Nullable Boolean marker) {
        hasDeleted = true;
        keepsVersions = Boolean.TRUE.equals(marker);
    }

    /** Notes the version of an object. That is all a dry run sees, but it proves less than a deletion: some stores number objects anyway. */
    synchronized void found(@Nullable String versionId) {
        keepsVersions |= !hasDeleted && versionId != null && !versionId.equals("null");
    }

    void listedUploads(boolean allowed) {
        hidesUploads = !allowed;
    }

    void listedUnsorted() {
        listsUnsorted = true;
    }

    boolean hidesUploads() {
        return hidesUploads;
    }

    synchronized List<StoreCaveat> all() {
        return Stream.of(StoreCaveat.values())
                .filter(caveat -> switch (caveat) {
                    case KEEPS_VERSIONS -> keepsVersions;
                    case HIDES_UPLOADS -> hidesUploads;
                    case LISTS_UNSORTED -> listsUnsorted;
                })
                .toList();
    }
}
