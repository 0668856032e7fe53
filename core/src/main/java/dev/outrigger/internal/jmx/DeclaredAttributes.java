package dev.outrigger.internal.jmx;

import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;
import javax.management.modelmbean.ModelMBeanInfo;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a reader must refresh what it knows about the attributes of one MBean. For one thread at a time, unless a method says otherwise.
 *
 * <p>Kafka logs a stack trace for each attribute that it is asked for and no longer has, and a rebalance removes many. So the names are
 * compared before each read, unless the MBean declares them as fixed. A listener for registrations would also notice Kafka's changes.
 * But it would run on the threads of the host, need a further permission, and outlive its source, which nobody closes.
 */
final class DeclaredAttributes {

    /** How often a reader refreshes although the names are the same, since a type or a description can change too. */
    static final int SCRAPES_UNTIL_REFRESH = 4;

    /** The interval for an MBean that declares its attributes as fixed. They change only if another MBean of the same name replaces it. */
    static final int SCRAPES_UNTIL_REFRESH_OF_FIXED = 64;

    private static final int ATTEMPTS = 3;

    private final ObjectName bean;
    private final AtomicInteger scrapesLeft = new AtomicInteger();

    /** The names at the latest refresh; null if they are not compared. */
    private @Nullable String @Nullable [] names;

    DeclaredAttributes(ObjectName bean) {
        this.bean = bean;
    }

    /** Counts a scrape, and returns whether it is time to refresh. For any thread. */
    boolean isRefreshDue() {
        return scrapesLeft.getAndDecrement() <= 0;
    }

    /** Makes the next scrape refresh. */
    void expire() {
        scrapesLeft.set(0);
    }

    /** Counts a scrape, and returns the description of the MBean if the reader must refresh. */
    Optional<MBeanInfo> ifOutdated(MBeanServer server) throws JMException {
        boolean due = isRefreshDue();
        if (!due && names == null) {
            return Optional.empty();
        }
        MBeanInfo info = describe(server);
        return due || !hasSameNames(info.getAttributes()) ? Optional.of(info) : Optional.empty();
    }

    /** Returns the description of the MBean. Kafka makes it from a map without a lock, which fails while an attribute is added or removed. */
    MBeanInfo describe(MBeanServer server) throws JMException {
        for (int attempt = 1; ; attempt++) {
            try {
                return server.getMBeanInfo(bean);
            } catch (RuntimeMBeanException e) {
                boolean changing = e.getCause() instanceof ConcurrentModificationException
                        || e.getCause() instanceof ArrayIndexOutOfBoundsException;
                if (!changing || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Notes that the reader has refreshed with this description. */
    void refreshed(MBeanInfo info) {
        boolean fixed = "true".equals(info.getDescriptor().getFieldValue(JMX.IMMUTABLE_INFO_FIELD));
        // A model MBean, such as those of Spring, copies all its descriptors for each description.
        names = fixed || info instanceof ModelMBeanInfo
                ? null
                : Arrays.stream(info.getAttributes())
                        .map(DeclaredAttributes::nameOf)
                        .toArray(String[]::new);
        scrapesLeft.set((fixed ? SCRAPES_UNTIL_REFRESH_OF_FIXED : SCRAPES_UNTIL_REFRESH) - 1);
    }

    private boolean hasSameNames(MBeanAttributeInfo[] attributes) {
        if (names == null || names.length != attributes.length) {
            return false;
        }
        for (int i = 0; i < attributes.length; i++) {
            if (!Objects.equals(names[i], nameOf(attributes[i]))) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable String nameOf(@Nullable MBeanAttributeInfo attribute) {
        return attribute == null ? null : attribute.getName();
    }
}
