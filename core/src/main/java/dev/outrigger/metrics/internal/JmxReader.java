package dev.outrigger.metrics.internal;

import dev.outrigger.metrics.internal.JmxBean.Numbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.management.MBeanServer;

/**
 * Reads MBeans one after the other on a thread of its own, so that one that hangs holds up only itself: after a second the thread is
 * left to it, and another thread goes on with the next MBean.
 */
public final class JmxReader {

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_MILLIS = 50;

    private final MBeanServer server;
    private final List<JmxBean> beans;
    private final Thread thread;

    /** One result for each MBean before {@link #current}. This and all below is guarded by this object. */
    private final Numbers[] results;

    private int current;
    private long startedNanos = System.nanoTime();
    private boolean abandoned;

    private JmxReader(MBeanServer server, List<JmxBean> beans) {
        this.server = server;
        this.beans = beans;
        this.results = new Numbers[beans.size()];
        this.thread = new Thread(this::run, "outrigger-jmx");
        thread.setDaemon(true);
    }

    /** Reads all MBeans. Takes as long as they do, and a second for each that hangs and did not hang before. */
    public static List<Numbers> read(MBeanServer server, List<JmxBean> beans) throws InterruptedException {
        List<Numbers> all = new ArrayList<>(beans.size());
        while (all.size() < beans.size()) {
            List<JmxBean> rest = beans.subList(all.size(), beans.size());
            JmxReader reader = new JmxReader(server, rest);
            reader.thread.start();
            List<Numbers> read = reader.awaitResults();
            all.addAll(read);
            if (read.size() < rest.size()) {
                all.add(hung(rest.get(read.size())));
            }
        }
        return all;
    }

    private static Numbers hung(JmxBean bean) {
        return bean.failed(new TimeoutException("no answer within 1 s"));
    }

    /** Waits until all MBeans are read, or one hangs, and returns the results of those before it. */
    private List<Numbers> awaitResults() throws InterruptedException {
        do {
            thread.join(POLL_MILLIS);
        } while (thread.isAlive() && !abandonIfStuck());
        synchronized (this) {
            return Arrays.asList(results).subList(0, current);
        }
    }

    private synchronized boolean abandonIfStuck() {
        abandoned = current < results.length && System.nanoTime() - startedNanos > TIMEOUT_NANOS;
        return abandoned;
    }

    private void run() {
        for (JmxBean bean : beans) {
            if (!record(readOne(bean))) {
                return;
            }
        }
    }

    /** Returns whether this thread is to go on. */
    private synchronized boolean record(Numbers result) {
        if (!abandoned) {
            results[current++] = result;
            startedNanos = System.nanoTime();
        }
        return !abandoned;
    }

    private Numbers readOne(JmxBean bean) {
        if (bean.busy) {
            return hung(bean);
        }
        bean.busy = true;
        Numbers numbers = bean.read(server);
        bean.busy = false;
        return numbers;
    }
}
