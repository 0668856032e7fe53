package dev.outrigger.internal.jmx;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Finds out whether the MBeans of a source have changed, mostly without a query. For one thread at a time. */
final class BeanChangeDetector {

    /** Queries are spaced out, because querying the names of thousands of MBeans takes a quarter of a scrape's time. */
    private static final int SCRAPES_UNTIL_QUERY = 4;

    private final Function<MBeanServer, Set<ObjectName>> query;
    private int mbeanCount;
    private int scrapesLeft;

    BeanChangeDetector(Function<MBeanServer, Set<ObjectName>> query) {
        this.query = query;
    }

    /** Returns the names that match now, unless they are the known ones. Called once for each scrape. */
    Optional<Set<ObjectName>> changed(MBeanServer server, Set<ObjectName> known) {
        int count = server.getMBeanCount();
        // A new MBean can replace an unknown one without changing the count. If all are known, any change is noticed.
        boolean recent = count == known.size() || scrapesLeft-- > 0;
        if (count == mbeanCount && recent && areRegistered(server, known)) {
            return Optional.empty();
        }
        Set<ObjectName> names = query.apply(server); // First: if it throws, the next scrape must ask again.
        mbeanCount = count;
        scrapesLeft = SCRAPES_UNTIL_QUERY - 1;
        return names.equals(known) ? Optional.empty() : Optional.of(names);
    }

    private static boolean areRegistered(MBeanServer server, Set<ObjectName> names) {
        for (ObjectName name : names) {
            if (!server.isRegistered(name)) {
                return false;
            }
        }
        return true;
    }
}
