package dev.outrigger.internal.metrics;

/** The labels of a sample, in the order in which they are written. Names are valid and differ, and no value is null. */
public interface LabelSet {

    int size();

    String name(int index);

    /** Returns a name as the host wrote it, which may have any character. */
    default String hostName(int index) {
        return name(index);
    }

    /** Returns whether a {@link #hostName} may differ from its {@link #name}. */
    default boolean hasHostNames() {
        return false;
    }

    String value(int index);

    /**
     * Writes {@code a="1",b="2"}, as both text formats have it. This is not left to the writers, since most sources keep
     * the text from scrape to scrape: to encode the labels would take longer than all the rest of a line.
     */
    void writeTo(Utf8Buffer out);
}
