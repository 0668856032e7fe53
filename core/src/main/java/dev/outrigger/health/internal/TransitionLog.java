package dev.outrigger.health.internal;

import dev.outrigger.log.Log;
import dev.outrigger.log.LogEntry;
import java.util.List;

/** Logs status changes. */
final class TransitionLog {

    private static final Log LOG = Log.of("outrigger.health");

    private final String member;

    /**
     * @param member the name of this node
     */
    TransitionLog(String member) {
        this.member = member;
    }

    void write(List<Transition> transitions) {
        try {
            transitions.forEach(this::write);
        } catch (OutOfMemoryError e) {
            // It matters more that the report is published.
        }
    }

    private void write(Transition change) {
        LogEntry.at(LOG, change.level())
                .with("member", member)
                .with("subject", change.subject())
                .with("from", change.from())
                .with("to", change.to())
                .with("reason", change.explanation())
                .log(message(member, change));
    }

    /** Returns a text such as {@code node-1: check:disk is unhealthy: read-only} or {@code node-1: the node is ready}. */
    static String message(String member, Transition change) {
        String subject = change.subject().startsWith("check:") ? change.subject() : "the node";
        String message = member + ": " + subject + " is " + change.to().replace('_', ' ');
        return change.explanation().isEmpty() ? message : message + ": " + change.explanation();
    }
}
