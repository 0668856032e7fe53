package dev.outrigger.example.raft.engine;

import static java.util.stream.Collectors.joining;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells clusters apart: the uids of the founders, written as {@code 17-42-93}. A cluster that was founded without an id uses the uids of its
 * members instead. Each of them records the id at its own time, so ids with a common uid mean the same cluster.
 */
record ClusterId(List<Long> uids) {

    ClusterId {
        uids = uids.stream().distinct().sorted().toList();
    }

    /**
     * @throws IllegalArgumentException if the text is malformed
     */
    static ClusterId parse(String text) {
        return new ClusterId(Stream.of(text.split("-", -1)).map(Long::valueOf).toList());
    }

    boolean overlaps(ClusterId other) {
        return !Collections.disjoint(uids, other.uids);
    }

    @Override
    public String toString() {
        return uids.stream().map(String::valueOf).collect(joining("-"));
    }
}
