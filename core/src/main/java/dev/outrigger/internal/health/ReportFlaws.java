package dev.outrigger.internal.health;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the flaws of one report of the host, each with the first item that has it. Used by one thread at a time. */
public final class ReportFlaws {

    /** Not an {@code EnumMap}, which would load the enum at each start. */
    private final Map<ReportFlaw, String> items = new TreeMap<>();

    private final Map<ReportFlaw, Exception> causes = new TreeMap<>();

    /**
     * Records a flaw.
     *
     * @param item what the log names, such as {@code shard 7}; never the odd value itself, which may be a secret
     */
    public void add(ReportFlaw flaw, String item) {
        items.putIfAbsent(flaw, item);
    }

    /** Records a flaw that an exception of the host has caused. */
    public void add(ReportFlaw flaw, String item, Exception cause) {
        add(flaw, item);
        causes.putIfAbsent(flaw, cause);
    }

    Optional<Exception> causeOf(ReportFlaw flaw) {
        return Optional.ofNullable(causes.get(flaw));
    }

    /** Returns the first item of each flaw. */
    public Map<ReportFlaw, String> items() {
        return items;
    }
}
