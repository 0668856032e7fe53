package dev.outrigger.task;

/** A durable task, as its handler sees it. Immutable. {@code GET /jobs/{id}} shows its state, progress and result. */
public interface Task {

    /** Returns the id, which stays the same in all attempts. */
    TaskId id();

    /** Returns the type, which selects the handler. */
    String type();

    /** Returns the text that the {@linkplain TaskRequest request} has for the handler. */
    String payload();

    /** Returns the number of started attempts, without those that ended because the queue closed or the task had to wait. */
    int attempts();
}
