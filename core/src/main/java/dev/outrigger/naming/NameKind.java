package dev.outrigger.naming;

/** What has a name in a sidecar. Two things of different kinds may have the same name. */
public enum NameKind {
    CHECK("check"),
    GATE("gate"),
    /** Its name is its method and its path without the prefix of the sidecar, such as {@code GET /api/v1/status}. */
    ROUTE("route"),
    /** A line of {@code GET /?verbose}. */
    LINE("line");

    private final String label;

    NameKind(String label) {
        this.label = label;
    }

    /** Returns the word for it in the status and in the log. */
    public String label() {
        return label;
    }
}
