package dev.outrigger.http;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * An HTTP request that passed the access checks, with its complete body.
 *
 * <p>Not thread-safe. On {@link Lane#LOOP} it is valid only during the call of the handler, on other lanes until the response has
 * been written.
 */
public interface Request {

    /** Returns the method that the client sent. The handler of a GET route also gets HEAD, and can then omit the body. */
    Method method();

    /** Returns the decoded path, without the query and without the prefix of the sidecar. */
    String path();

    /**
     * Returns the decoded value of a path parameter.
     *
     * @throws IllegalArgumentException if the path of the route has no such parameter
     */
    String pathParameter(String name);

    /** Returns the decoded query parameters; empty if there is no query. */
    Query query();

    /** Returns the value of the first header field with this name. Upper and lower case are equal. */
    Optional<String> header(String name);

    /** Returns the values of all header fields with this name, in the order sent. Upper and lower case are equal. */
    List<String> headers(String name);

    /**
     * Returns the id of this request in logs and error documents: the client's id if it is valid, otherwise a generated
     * one. A client sends its id in {@code X-Request-Id}, as 1 to 128 ASCII letters, digits or {@code . _ : / + = -}.
     */
    String requestId();

    /** Returns a copy of the body, which the caller may modify. Empty if there is none, at most 64 KiB. */
    byte[] body();

    /**
     * Returns whether the response may contain messages and details that were written for a reader: the caller is authorised, or the sidecar has
     * no authentication. Always false on a connection that began with a PROXY header.
     */
    boolean canSeeDetails();

    /**
     * Returns whether the response may also contain the message and the stack trace of an exception, which can quote a
     * password. The caller {@linkplain #canSeeDetails() can see details}, and is authenticated, has a verified client
     * certificate, or is local. A client is local on a Unix domain socket, 127.0.0.1 or ::1, unless
     * {@code X-Forwarded-For}, {@code Forwarded} or {@code X-Real-IP} names another address.
     */
    default boolean canSeeExceptions() {
        return canSeeDetails();
    }

    /**
     * Returns the authenticated caller. Empty if there is no authentication, on a connection that began with a PROXY header, and during
     * the call of the {@link Authenticator}.
     */
    default Optional<Principal> principal() {
        return Optional.empty();
    }

    /**
     * Returns the client certificate of the TLS handshake. Empty if there is none, or if it is not trusted or not valid now.
     */
    default Optional<X509Certificate> clientCertificate() {
        return Optional.empty();
    }

    /**
     * Returns the address of the client: that of the connection, or the one that trusted proxies forward. Empty if there is none, as with
     * a Unix domain socket or in a test.
     */
    default Optional<InetAddress> clientAddress() {
        return Optional.empty();
    }

    /** Returns the notes that the handler can fill in for the access log and the audit log. */
    default RequestNotes notes() {
        return new RequestNotes();
    }
}
