package dev.outrigger.internal.cluster;

import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.net.ProtocolException;

/**
 * Why a peer does not answer, or does not tell its health. The texts do not name the peer, so that the status page can show the same fault of
 * several peers once. Immutable.
 *
 * @param cause a clause that can follow "because"
 * @param action what to do, in whole sentences
 * @param isRejection whether one side does not accept the other's certificate or credentials, which no start explains
 */
public record PeerFault(String cause, String action, boolean isRejection) {

    private static final String ADDRESS = "the member's address in /health/cluster";

    static final PeerFault NOT_ASKED = new PeerFault("not asked yet", "Wait a few seconds for its first answer.");

    static final PeerFault OLD_ANSWER =
            new PeerFault("its last answer is out of date", "Wait a few seconds for its next answer.");

    static final PeerFault NO_TOKEN = new PeerFault(
            "its health is unknown, because this node has no token for other members",
            "Check that this node can read its token for other members, and that the token has only visible ASCII characters.");

    static final PeerFault UNREADABLE = new PeerFault(
            "its health is unknown, because this node cannot read its answer",
            "Check that " + ADDRESS
                    + " leads to its sidecar, and that no proxy changes the answer of /cluster/summary.");

    static final PeerFault TIMEOUT = new PeerFault(
            "the request times out",
            "Check that the member's machine is running, that its process is not frozen or overloaded, and that no firewall"
                    + " drops the traffic to its sidecar's port.");

    public PeerFault(String cause, String action) {
        this(cause, action, false);
    }

    private static PeerFault rejection(String cause, String action) {
        return new PeerFault(cause, action, true);
    }

    /** Returns the fault of a peer that has given no complete HTTP answer. */
    static PeerFault of(IOException failure) {
        if (failure instanceof ProtocolException) {
            return new PeerFault(
                    "its port sends no complete HTTP answer",
                    // A proxy or a forwarded port accepts connections for a member that is down, and closes them.
                    "Start the member. If it is already running, check " + ADDRESS
                            + ". It must have the sidecar's port, and https if the sidecar uses TLS.");
        }
        IoCause cause = IoCause.of(failure);
        return switch (cause) {
            case TIMEOUT -> TIMEOUT;
            case REFUSED ->
                new PeerFault(
                        cause.clause(),
                        "Start the member. If it is already running, check its address and port in /health/cluster.");
            case UNKNOWN_HOST -> new PeerFault(cause.clause(), "Check " + ADDRESS + ", and DNS.");
            case UNTRUSTED ->
                rejection(
                        "this node does not accept its certificate",
                        "Check the certificate of the member's sidecar. " + cause.remedy());
            case TLS ->
                rejection(
                        cause.clause(),
                        "Check that the member's sidecar uses TLS, and that it accepts this node's client certificate.");
            case UNKNOWN ->
                new PeerFault(
                        "the connection fails",
                        "Check that the member is running. At the level DEBUG, the outrigger.cluster log names the error.");
            case DENIED ->
                new PeerFault(
                        "the system of this node forbids the connection",
                        "Check that the member is running, and that the firewall and the network policy of this node allow"
                                + " traffic to its sidecar's port.");
            case OPEN_FILES -> new PeerFault("too many files are open on this node", cause.remedy());
            default -> new PeerFault(cause.clause(), cause.remedy());
        };
    }

    /** Returns the fault of a peer that answers with an error. */
    static PeerFault ofStatus(int status) {
        return switch (status) {
            case 401 ->
                rejection(
                        "its health is unknown, because it does not accept this node's credentials (401)",
                        "Give this node a token or a client certificate for other members that this member accepts.");
            case 403 ->
                rejection(
                        "its health is unknown, because it denies this node access (403)",
                        "On that member, give this node's credentials read permission, and allow this node's IP address.");
            case 404 ->
                new PeerFault(
                        "its health is unknown, because it has no route /cluster/summary (404)",
                        "Check the port and the path prefix of " + ADDRESS
                                + ". If they are right, upgrade the member.");
            default ->
                new PeerFault(
                        "the request for its health fails with status " + status,
                        "Look in the member's log for overload, lack of memory or stalled health checks. If a proxy is in"
                                + " front of it, check that too.");
        };
    }

    /** Returns "does not answer" with the cause. The caller puts the peer's name before it. */
    String asSilence() {
        return "does not answer, because " + cause;
    }

    /** Returns the whole message about a peer that does not answer. */
    String explainSilence() {
        return "The member " + asSilence() + ". " + action;
    }
}
