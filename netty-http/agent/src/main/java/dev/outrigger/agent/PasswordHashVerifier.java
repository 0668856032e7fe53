package dev.outrigger.agent;

import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks passwords against a slow hash, on one thread that exists only while there is work. Safe for any thread.
 *
 * <p>There is only one right password, so nothing is hashed once it has been seen. Until then the clients take turns, so that one with many wrong
 * passwords delays another by one hash. The limit of connections also limits the checks that wait.
 */
final class PasswordHashVerifier {

    private static final int MAX_WRONG = 64;

    private final Predicate<String> isRight;

    /** The checks of each client. The first client is next. This and all other state is guarded by this object. */
    private final Map<Object, Deque<Check>> waiting = new LinkedHashMap<>();

    /** The digests of the latest wrong passwords: a scraper with an old password sends it again and again. */
    private final Deque<byte[]> wrong = new ArrayDeque<>();

    private byte @Nullable [] right;
    private boolean working;

    private record Check(Object client, String password, CompletableFuture<Boolean> result) {}

    PasswordHashVerifier(Predicate<String> isRight) {
        this.isRight = isRight;
    }

    /**
     * Tells whether a password is right. The result is complete at once if it is known. Cancel it if nobody needs it any more.
     *
     * @param client is equal for all requests of one client
     */
    CompletableFuture<Boolean> check(Object client, String password) {
        Check check = new Check(client, password, new CompletableFuture<>());
        byte[] digest = digest(password);
        synchronized (this) {
            Optional<Boolean> known = known(digest);
            if (known.isPresent()) {
                return CompletableFuture.completedFuture(known.get());
            }
            if (!working) {
                Thread thread = new Thread(this::work, "outrigger-agent-password");
                thread.setDaemon(true);
                thread.start();
                working = true;
            }
            waiting.computeIfAbsent(client, any -> new ArrayDeque<>()).add(check);
        }
        check.result.whenComplete((result, failure) -> remove(check));
        return check.result;
    }

    private static byte[] digest(String password) {
        return ExporterPassword.digest("SHA-256", password);
    }

    private synchronized Optional<Boolean> known(byte[] digest) {
        if (right != null) {
            return Optional.of(MessageDigest.isEqual(right, digest));
        }
        return wrong.stream().anyMatch(other -> MessageDigest.isEqual(other, digest))
                ? Optional.of(false)
                : Optional.empty();
    }

    private void work() {
        for (Optional<Check> next = next(); next.isPresent(); next = next()) {
            Check check = next.get();
            try {
                byte[] digest = digest(check.password);
                boolean result = known(digest).orElseGet(() -> remember(digest, isRight.test(check.password)));
                check.result.complete(result);
            } catch (RuntimeException | Error e) { // The host's handler for uncaught exceptions may end the process.
                check.result.completeExceptionally(e);
            }
            remove(check);
            moveToEnd(check.client);
        }
    }

    private synchronized Optional<Check> next() {
        working = !waiting.isEmpty();
        return waiting.values().stream().findFirst().map(Deque::getFirst);
    }

    private synchronized boolean remember(byte[] digest, boolean result) {
        if (result) {
            right = digest;
        } else {
            wrong.addFirst(digest);
            if (wrong.size() > MAX_WRONG) {
                wrong.removeLast();
            }
        }
        return result;
    }

    private synchronized void remove(Check check) {
        Deque<Check> checks = waiting.get(check.client);
        if (checks != null && checks.remove(check) && checks.isEmpty()) {
            waiting.remove(check.client);
        }
    }

    private synchronized void moveToEnd(Object client) {
        Deque<Check> checks = waiting.remove(client);
        if (checks != null) {
            waiting.put(client, checks);
        }
    }
}
