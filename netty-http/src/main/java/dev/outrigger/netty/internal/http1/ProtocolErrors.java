package dev.outrigger.netty.internal.http1;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;

/** The errors of requests that violate HTTP or the server's limits. The server finds them before it looks for a route. */
public final class ProtocolErrors {

    private ProtocolErrors() {}

    static ProblemException malformed(String what) {
        return Problem.badRequest("The request is malformed: " + what + ".").asException();
    }

    static ProblemException targetTooLong(int limitBytes) {
        return Problem.of(414, "Shorten the path and query to at most " + limitBytes + " bytes.")
                .asException();
    }

    static ProblemException headerTooLarge(String limit) {
        return Problem.of(431, "Shorten the request header to at most " + limit + ".")
                .asException();
    }

    static ProblemException bodyTooLarge(int limitBytes) {
        return Problem.of(413, "Shorten the request body to at most " + limitBytes + " bytes.")
                .asException();
    }

    public static ProblemException requestTimeout() {
        return Problem.of(408, "The request was not complete in time. Send it again, without pauses.")
                .asException();
    }

    static ProblemException unknownExpectation() {
        return Problem.of(417, "Send no Expect header, or only Expect: 100-continue.")
                .asException();
    }

    static ProblemException unknownMethod() {
        return Problem.of(501, "The method is unknown. Use a standard one in capitals, such as GET.")
                .asException();
    }

    static ProblemException unknownTransferCoding() {
        return Problem.of(501, "Send the body with Content-Length, or with only Transfer-Encoding: chunked.")
                .asException();
    }

    static ProblemException unknownVersion() {
        return Problem.of(505, "Use HTTP/1.1 or HTTP/1.0, since this server speaks no other version.")
                .asException();
    }
}
