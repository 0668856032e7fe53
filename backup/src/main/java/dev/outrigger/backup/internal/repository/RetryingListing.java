package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Retries.Tries;
import dev.outrigger.backup.internal.store.ObjectStore.Visitor;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Begins a listing again after an outage, and passes on only what the visitor has not seen. It does not continue after the last name, which
 * would hide a store that sends its pages in a wrong order. Used by one thread, once.
 */
final class RetryingListing implements Visitor {

    private final RetryingRequests requests;
    private final Tries tries;
    private final Visitor visitor;

    private String greatest = "";

    /** The visited names that are prefixes of {@code greatest}. Other prefixes of it may still come, since a bucket may list them late. */
    private final List<String> beginnings = new ArrayList<>();

    private boolean isRepeated;
    private boolean isVisiting;

    /** Lists objects, ascending by name. */
    @FunctionalInterface
    interface Listing {

        void forEach(Visitor visitor) throws IOException;
    }

    private RetryingListing(RetryingRequests requests, Tries tries, Visitor visitor) {
        this.requests = requests;
        this.tries = tries;
        this.visitor = visitor;
    }

    static void run(RetryingRequests requests, String prefix, Listing listing, Visitor visitor) throws IOException {
        try (Tries tries = requests.begin("list " + prefix)) {
            new RetryingListing(requests, tries, visitor).run(listing);
            tries.succeeded();
        }
    }

    private void run(Listing listing) throws IOException {
        while (true) {
            try {
                requests.runOnce(() -> {
                    if (requests.mayBeUnmounted(isRepeated)) {
                        requests.requireWitness();
                    }
                    listing.forEach(this);
                });
                return;
            } catch (StoreException e) {
                if (isVisiting) { // The requests of the visitor have had their own retries.
                    throw e;
                }
                requests.await(tries, true, e);
                isRepeated = true;
            }
        }
    }

    @Override
    public void visit(StoredObject object) throws IOException {
        String name = object.name().value();
        if (name.compareTo(greatest) > 0) {
            greatest = name;
            beginnings.removeIf(earlier -> !name.startsWith(earlier));
        } else if (isRepeated && (!greatest.startsWith(name) || beginnings.contains(name))) {
            return;
        }
        beginnings.add(name);
        tries.advanced();
        isVisiting = true;
        requests.waits().callBack(() -> {
            visitor.visit(object);
            return true;
        });
        isVisiting = false;
    }
}
