package dev.outrigger.internal.text;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Why an operation on a file or a connection has failed, in our words, and what usually helps. Messages use these words instead of the text
 * of the exception, which may contain paths or secrets, and names no remedy.
 *
 * <p>For many errors Java has only the text of the system. In a language other than English, such an error is {@link #UNKNOWN}, except for a
 * full disk.
 */
public enum IoCause {
    DISK_FULL(
            "the disk is full", "Free space on that disk, or enlarge it.", "No space left on device", textOfFullDisk()),
    QUOTA(
            "the disk quota is used up",
            "Free space on that disk, or raise the quota.",
            "quota exceeded",
            "Quota exceeded"),
    DENIED(
            "permission is denied",
            "Check the owner and the permissions, which must give access to the user of this process.",
            "Permission denied",
            "Operation not permitted"),
    READ_ONLY(
            "the file system is read-only",
            "Mount it for writing. If it has become read-only by itself, look for disk errors in the kernel's log.",
            "Read-only file system"),
    MISSING("it does not exist", "Check the path, and that its volume is mounted.", "No such file or directory"),
    NOT_DIRECTORY(
            "a file is where a directory must be", "Correct the path, or move that file away.", "Not a directory"),
    IS_DIRECTORY(
            "a directory is where a file must be", "Correct the path, or move that directory away.", "Is a directory"),
    LINK_LOOP("symbolic links form a loop", "Correct the links.", "Too many levels of symbolic links"),
    NAME_TOO_LONG("the name is too long for the file system", "Use a shorter name.", "File name too long"),
    FILE_TOO_LARGE(
            "the file is larger than the system allows",
            "Raise the limit of the process (ulimit -f), or use a file system that takes larger files.",
            "File too large"),
    OPEN_FILES(
            "too many files are open",
            "Raise the limit of the process (ulimit -n), or find out what keeps them open.",
            "Too many open files"),
    DEVICE(
            "the disk reports an I/O error",
            "Look for disk errors in the kernel's log, and check the disk or the file server.",
            "Input/output error",
            "I/O error"),
    STALE_MOUNT(
            "the network file system has lost the file",
            "Check the file server, and mount the file system again.",
            "Stale file handle",
            "Transport endpoint is not connected"),
    TIMEOUT(
            "there was no answer in time",
            "Check that the server is running and not overloaded, and that no firewall drops the traffic.",
            "timed out"),
    UNREACHABLE(
            "there is no route to the host",
            "Check the address, that the machine is running, and the network between the two.",
            "Network is unreachable",
            "No route to host"),
    REFUSED("the connection is refused", "Check the address, and that the server is running."),
    UNKNOWN_HOST("the host name is unknown", "Check its spelling, and DNS."),
    UNTRUSTED(
            "the certificate of the server is not accepted",
            "It must not have expired, must name that host, and must come from an authority that this process trusts."),
    TLS("the TLS handshake has failed", "Check that the server speaks TLS on that port, and accepts this client."),
    BROKEN(
            "the connection broke off",
            "Check the server, and any proxy in front of it.",
            "Connection reset",
            "Broken pipe"),
    UNKNOWN("the system has reported an error", "The log names that error.");

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private final String clause;
    private final String remedy;

    @SuppressWarnings("ImmutableEnumChecker") // The list is an unmodifiable copy.
    private final List<String> systemTexts;

    IoCause(String clause, String remedy, String... systemTexts) {
        this.clause = clause;
        this.remedy = remedy;
        this.systemTexts = List.of(systemTexts);
    }

    /** Linux has a device that is always full. The C libraries of other systems do not translate this text. */
    private static String textOfFullDisk() {
        String english = "No space left on device";
        try (OutputStream full = Files.newOutputStream(Path.of("/dev/full"), WRITE)) {
            full.write(0);
        } catch (FileSystemException | RuntimeException | OutOfMemoryError e) {
            // There is no such device. After an error, this class would be unusable until the end of the process.
        } catch (IOException e) {
            return Objects.requireNonNullElse(e.getMessage(), english);
        }
        return english;
    }

    /** Returns the cause of a failure. The innermost exception that tells one decides, since it is the most exact. */
    public static IoCause of(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .flatMap(one -> byText(one).or(() -> byType(one)).stream())
                .reduce((outer, inner) -> inner)
                .orElse(UNKNOWN);
    }

    private static Optional<IoCause> byText(Throwable failure) {
        if (!(failure instanceof IOException)) {
            return Optional.empty();
        }
        // Not the path, which may contain any words.
        String text = failure instanceof FileSystemException system
                ? String.valueOf(system.getReason())
                : withoutPath(String.valueOf(failure.getMessage()));
        return Arrays.stream(values())
                .filter(cause -> cause.systemTexts.stream().anyMatch(text::contains))
                .findFirst();
    }

    /** The package {@code java.io} writes "path (reason)". */
    private static String withoutPath(String message) {
        return message.endsWith(")") ? message.substring(message.lastIndexOf('(') + 1) : message;
    }

    private static Optional<IoCause> byType(Throwable e) {
        if (e instanceof AccessDeniedException) {
            return Optional.of(DENIED);
        } else if (e instanceof NoSuchFileException) {
            return Optional.of(MISSING);
        } else if (e instanceof NotDirectoryException) {
            return Optional.of(NOT_DIRECTORY);
        } else if (e instanceof FileSystemLoopException) {
            return Optional.of(LINK_LOOP);
        } else if (e instanceof SocketTimeoutException) {
            return Optional.of(TIMEOUT);
        } else if (e instanceof NoRouteToHostException) {
            return Optional.of(UNREACHABLE);
        } else if (e instanceof ConnectException) {
            return Optional.of(REFUSED);
        } else if (e instanceof UnknownHostException || e instanceof UnresolvedAddressException) {
            return Optional.of(UNKNOWN_HOST);
        } else if (e instanceof CertificateException || e instanceof SSLPeerUnverifiedException) {
            return Optional.of(UNTRUSTED);
        } else if (e instanceof SSLException) {
            return Optional.of(TLS);
        }
        return e instanceof SocketException ? Optional.of(BROKEN) : Optional.empty();
    }

    /** Returns the cause as it follows a colon, such as "the disk is full". */
    public String clause() {
        return clause;
    }

    /** Returns what usually helps, in whole sentences. A caller that knows the setting or the directory can say it better. */
    public String remedy() {
        return remedy;
    }

    /**
     * Returns a whole message, with cause and remedy.
     *
     * @param failure what has failed, such as "Cannot read the token file"
     */
    public String explain(String failure) {
        return failure + ": " + clause + ". " + remedy;
    }
}
