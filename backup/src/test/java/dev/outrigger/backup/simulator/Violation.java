package dev.outrigger.backup.simulator;

/** Thrown if a rule of {@code docs/design/backup-protocol.md} is violated. */
public final class Violation extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final String kind;

    /** @param kind the same text for equal violations */
    public Violation(String kind, Object details) {
        super(kind + ": " + details);
        this.kind = kind;
    }

    public String kind() {
        return kind;
    }
}
