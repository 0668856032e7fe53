package dev.outrigger.backup.internal.operation.replacement;

import java.util.List;

/** Asks the other members of the cluster whether it is new. A member that joins a cluster gets its data from the others, if they have it. */
@FunctionalInterface
public interface NewClusterQuery {

    /** For a node that is on its own. */
    NewClusterQuery NONE = () -> new Answers(false, List.of(), false);

    /** Blocks until each member has answered or failed. */
    Answers ask();

    /**
     * What the other members say.
     *
     * @param established whether a member was upgraded, or knows that the replacement notice has ended
     * @param states of the members that have started with a new state directory
     * @param unknown whether there may be other members but none has answered, or one has another version of the protocol
     */
    record Answers(boolean established, List<ReplacementState> states, boolean unknown) {}
}
