package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.internal.runtime.ExpectedFailure;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.net.URI;

/** Thrown if a member gives no usable answer. Clients read the message, after a sentence that names the member. */
sealed class PeerException extends IOException implements ExpectedFailure {

    static final String CHECK_ADDRESS =
            "Check that the member is running, the address of its sidecar, and any proxy between the members.";

    private static final long serialVersionUID = 1L;

    PeerException(String message) {
        super(message);
    }

    PeerException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Thrown if a member has another {@linkplain MemberProtocol version of the protocol}, or none. To repeat the request does not help. */
    static final class OtherVersion extends PeerException {

        private static final long serialVersionUID = 1L;

        OtherVersion(String message) {
            super(message);
        }
    }

    /** Explains why a request has failed. Names the address without the credentials that it may have. */
    static PeerException unreachable(URI sidecar, IOException failure) {
        if (failure instanceof PeerException explained) {
            return explained;
        }
        String what = "Cannot reach its sidecar at " + sidecar.getScheme() + "://"
                + String.valueOf(sidecar.getRawAuthority()).replaceFirst(".*@", "");
        IoCause cause = IoCause.of(failure);
        if (cause == IoCause.UNKNOWN) {
            return new PeerException(what + ". " + CHECK_ADDRESS, failure);
        }
        return new PeerException(
                cause == IoCause.REFUSED ? what + ": " + cause.clause() + ". " + CHECK_ADDRESS : cause.explain(what),
                failure);
    }
}
