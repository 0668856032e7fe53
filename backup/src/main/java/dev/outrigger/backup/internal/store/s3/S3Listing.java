package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.ListRequest;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * The objects of a listing, ascending by name and each once. Fails if the pages of the store are in another order.
 *
 * <p>A page is passed on only after the next one has been read, so a caller that stops early learns of a wrong order too. Only the names
 * of objects are compared. They are ASCII, for which Java's order is the UTF-8 order of S3. Other keys and common prefixes may be anywhere.
 *
 * <p>In a bucket with versions, SeaweedFS sorts an object as if its name ended in {@code .versions}. So a name may follow those that begin
 * with it, even on a later page. Used by one thread.
 */
final class S3Listing {

    private final S3Bucket bucket;
    private final ListRequest request;
    private final S3Pages pages;

    private NavigableMap<ObjectName, S3Object> unsent = new TreeMap<>();
    private Set<ObjectName> lastPage = Set.of();
    private String greatest;

    S3Listing(S3Bucket bucket, ListRequest request) {
        this.bucket = bucket;
        this.request = request;
        this.pages = new S3Pages(bucket, request);
        this.greatest = request.after();
    }

    boolean hasNext() {
        return pages.hasNext() || !unsent.isEmpty();
    }

    /**
     * Returns the next objects, which may be none. Sends at most one request.
     *
     * @throws StoreException also if a name belongs on an earlier page
     */
    SortedMap<ObjectName, S3Object> next() throws IOException {
        NavigableMap<ObjectName, S3Object> ready = unsent;
        unsent = new TreeMap<>();
        if (!pages.hasNext()) {
            return ready;
        }
        Map<ObjectName, S3Object> page = readPage();
        String before = greatest;
        for (Map.Entry<ObjectName, S3Object> object : page.entrySet()) {
            String name = object.getKey().value();
            if (lastPage.contains(object.getKey()) || name.equals(before)) {
                continue; // A store may begin a page with the end of the last one.
            }
            if (!mayFollow(name, before)) {
                throw wrongOrder(name, before);
            }
            if (request.match(name).isPresent()) {
                (name.compareTo(before) < 0 ? ready : unsent).put(object.getKey(), object.getValue());
            }
            greatest = greater(greatest, name);
        }
        lastPage = page.isEmpty() ? lastPage : page.keySet();
        return ready;
    }

    /** Returns the objects of the next page in the order of the store. */
    private Map<ObjectName, S3Object> readPage() throws IOException {
        Map<ObjectName, S3Object> page = new LinkedHashMap<>();
        String before = "";
        for (S3Object object : pages.next()) {
            String name = bucket.nameOf(object.key());
            // S3Proxy lists a running upload as NAME-UUID. Any other object without an ETag must fail the listing, or
            // it would be overlooked.
            boolean uploading =
                    S3Bucket.version(object.eTag()).isEmpty() && name.matches(".+-\\w{8}(-\\w{4}){3}-\\w{12}");
            if (name.startsWith(request.prefix()) && ObjectName.isValid(name) && !uploading) {
                if (!mayFollow(name, before)) {
                    bucket.caveats().listedUnsorted();
                    if (pages.continuesByName()) { // That would skip the smaller names that are not on this page.
                        throw wrongOrder(name, before);
                    }
                }
                before = greater(before, name);
                page.put(new ObjectName(name), object);
            }
        }
        return page;
    }

    private static boolean mayFollow(String name, String before) {
        return name.compareTo(before) > 0 || before.startsWith(name);
    }

    private static String greater(String one, String other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    /** Returns the failure for an unsorted listing. Only the log shows the names, which may be those of other people's objects. */
    private StoreException wrongOrder(String name, String before) {
        bucket.caveats().listedUnsorted();
        return new StoreException(
                Kind.DAMAGED,
                new Diagnosis(
                        "For " + bucket.location() + ", " + bucket.connection().name()
                                + " sends the pages of a listing out of order, so backups could be overlooked.",
                        StoreCaveat.SORT_REMEDY),
                "'" + name + "' follows '" + before + "'",
                null);
    }
}
