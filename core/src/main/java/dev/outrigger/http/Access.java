package dev.outrigger.http;

/** Who may call a route. */
public enum Access {

    /**
     * Open to every client that can reach the port, such as load balancers and kubelets. No other route answers after a
     * PROXY header. The caller of such a connection is anonymous and sees no details, whatever its credentials, and its
     * {@code X-Forwarded-For} is ignored. A protected probe still requires credentials. {@code GET /} and the files of
     * the status page have this access, but are not served on such a connection.
     */
    PROBE("P"),

    /** Reads data. Requires {@link Permission#READ} if the sidecar has authentication. */
    READ("R"),

    /** Changes data. Requires {@link Permission#WRITE} if the sidecar has authentication. */
    WRITE("W");

    private final String letter;

    Access(String letter) {
        this.letter = letter;
    }

    /** Returns the letter that the route list and the documentation show: {@code P}, {@code R} or {@code W}. */
    public String letter() {
        return letter;
    }
}
