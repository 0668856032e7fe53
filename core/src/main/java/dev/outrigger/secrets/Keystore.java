package dev.outrigger.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.internal.runtime.RepeatingThread;
import dev.outrigger.secrets.KeystoreContent.StoredSecret;
import dev.outrigger.secrets.SecretStoreException.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A secret store in an encrypted file. Secrets that the file does not contain can come from environment variables.
 *
 * <pre>{@code
 * try (Keystore secrets = Keystore.builder(Path.of("data/secrets.keystore"), KeystorePassword.fromFile(passwordFile))
 *         .environment("s3.access_key", "s3.secret_key")
 *         .open()) {
 *     String accessKey = secrets.value(new SecretKey("s3.access_key")).orElseThrow().reveal();
 * }
 * }</pre>
 *
 * <p>The file is encrypted with AES-256-GCM. The key is derived from a password. Only the owner of the file can read and write
 * it, and each change replaces the whole file atomically. In memory, values stay encrypted until {@link #value} returns them.
 *
 * <p>Several processes can share a file. Each change is applied to the current content of the file, under a lock that all
 * processes of one machine respect. Each process reads changes of the others every 5 s. If the file becomes unreadable
 * (missing, damaged, or encrypted with another password), the last valid content stays in use, the store is
 * {@linkplain #isStale() stale}, and nothing overwrites the file until it is readable again.
 *
 * <p>Safe for use by any thread. Has one daemon thread, {@code outrigger-keystore}, which ends at {@link #close()}.
 */
public final class Keystore implements SecretStore, AutoCloseable {

    private static final Log LOG = Log.of("outrigger.secrets");
    static final int MAX_VALUE_BYTES = 64 * 1024;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** Deriving a key is slow, so content that could not be decoded is tried again only after this time. */
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final KeystoreFile file;
    private final KeystorePassword password;
    /** The secrets that may come from the environment. */
    private final Set<SecretKey> registered;

    private final Function<String, @Nullable String> variables;
    private final LongSupplier nanoTime;
    private final InstantSource wallClock;
    private final RepeatingThread refreshThread;

    /** Held while the file is compared or written. */
    private final ReentrantLock lock = new ReentrantLock();

    private volatile KeystoreContent content; // written under the lock
    private volatile boolean stale; // written under the lock
    private @Nullable FailedRead lastFailure; // guarded by the lock
    private boolean closed; // guarded by the lock

    Keystore(KeystoreBuilder settings, KeystoreContent content) {
        this.file = settings.file;
        this.password = settings.password;
        this.registered = Set.copyOf(settings.registered);
        this.variables = settings.environment;
        this.nanoTime = settings.nanoTime;
        this.wallClock = settings.wallClock;
        this.refreshThread = RepeatingThread.withInterval("outrigger-keystore", LOG, settings.interval, this::refresh);
        this.content = content;
    }

    /** Returns a builder for the keystore in a file. Opening it creates the file if it does not exist. */
    public static KeystoreBuilder builder(Path file, KeystorePassword password) {
        return new KeystoreBuilder(file, password);
    }

    /** Returns the file of this keystore. */
    public Path file() {
        return file.path();
    }

    void start() {
        refreshThread.start();
    }

    @Override
    public Optional<SecretValue> value(SecretKey key) {
        return content.value(key).or(() -> fromEnvironment(key));
    }

    private Optional<SecretValue> fromEnvironment(SecretKey key) {
        if (!registered.contains(key)) {
            return Optional.empty(); // Otherwise a secret named "path" would always exist.
        }
        return Optional.ofNullable(variables.apply(key.environmentName()))
                .filter(text -> !text.isEmpty())
                .map(SecretValue::of);
    }

    @Override
    public List<SecretEntry> entries() {
        KeystoreContent now = content;
        Set<SecretKey> keys = new TreeSet<>(now.secrets().keySet());
        registered.stream().filter(key -> fromEnvironment(key).isPresent()).forEach(keys::add);
        return keys.stream().map(key -> entry(key, now)).toList();
    }

    private SecretEntry entry(SecretKey key, KeystoreContent now) {
        Optional<StoredSecret> stored = now.secret(key);
        boolean inEnvironment = fromEnvironment(key).isPresent();
        SecretStatus storedStatus = inEnvironment ? SecretStatus.BOTH : SecretStatus.KEYSTORE;
        return new SecretEntry(
                key,
                stored.isPresent() ? storedStatus : SecretStatus.ENVIRONMENT,
                stored.map(StoredSecret::createdAt),
                stored.map(StoredSecret::updatedAt));
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException if the value is larger than 64 KiB in UTF-8
     */
    @Override
    public SecretEntry put(SecretKey key, SecretValue value) {
        int length = value.reveal().getBytes(UTF_8).length;
        if (length > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("value: " + length + " bytes (expected: <= " + MAX_VALUE_BYTES + ")");
        }
        return update(() -> {
            save(readLatest().with(key, value, wallClock.instant().truncatedTo(ChronoUnit.MILLIS)));
            return entry(key, content);
        });
    }

    @Override
    public boolean delete(SecretKey key) {
        return update(() -> {
            KeystoreContent latest = readLatest();
            boolean exists = latest.secret(key).isPresent();
            if (exists) {
                save(latest.without(key));
            }
            return exists;
        });
    }

    private <T> T update(Supplier<T> action) {
        lock.lock();
        try {
            if (closed) {
                throw new SecretStoreException(Reason.CLOSED, file.path(), "is closed. Open it again to change it.");
            }
            return file.withLock(action);
        } finally {
            lock.unlock();
        }
    }

    private void save(KeystoreContent next) {
        if (next.bytes().length > KeystoreFile.MAX_BYTES) {
            throw new SecretStoreException(
                    Reason.FULL,
                    file.path(),
                    "would grow beyond " + KeystoreFile.MAX_BYTES + " bytes. Delete secrets that are no longer used.");
        }
        file.replace(next.bytes());
        content = next;
    }

    @Override
    public boolean isStale() {
        return stale;
    }

    /** Reads the file now, instead of at the end of the 5 s interval. If that fails, the store is {@link #isStale() stale}. */
    public void refresh() {
        lock.lock();
        try {
            if (!closed) {
                readLatest();
            }
        } catch (SecretStoreException e) {
            LOG.debug("The keystore {} is still not readable", file.path()); // markStale() has logged the reason.
        } finally {
            lock.unlock();
        }
    }

    /** Returns the current content of the file. The caller holds {@link #lock}. */
    private KeystoreContent readLatest() {
        try {
            byte[] bytes = file.read();
            if (!Arrays.equals(bytes, content.bytes())) {
                content = decode(bytes);
                LOG.info(
                        "Another process changed the keystore {}: secrets={}",
                        file.path(),
                        content.secrets().size());
            }
            markCurrent();
            return content;
        } catch (SecretStoreException e) {
            markStale(e);
            throw e;
        }
    }

    private KeystoreContent decode(byte[] bytes) {
        FailedRead earlier = lastFailure;
        if (earlier != null
                && Arrays.equals(bytes, earlier.bytes)
                && nanoTime.getAsLong() - earlier.failedAt < RETRY_INTERVAL.toNanos()) {
            throw new SecretStoreException(earlier.reason, earlier.message);
        }
        try {
            return KeystoreContent.decode(file.path(), bytes, password, Optional.of(content.key()));
        } catch (SecretStoreException e) {
            lastFailure = new FailedRead(bytes, nanoTime.getAsLong(), e.reason(), String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private void markCurrent() {
        lastFailure = null;
        if (stale) {
            stale = false;
            LOG.info("The keystore {} is readable again", file.path());
        }
    }

    private void markStale(SecretStoreException reason) {
        if (!stale) {
            stale = true;
            LOG.warn("The last valid secrets stay in use. {}", reason.getMessage(), reason.getCause());
        }
    }

    /**
     * Stops reading the file and erases the password. Secrets remain readable, since the shutdown of the host may need them, but
     * cannot be changed any more.
     */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            password.wipe();
        } finally {
            lock.unlock();
        }
        refreshThread.stop(CLOSE_TIMEOUT);
        LogQueue.flush();
    }

    /** Returns the path of the file, and nothing of its content. */
    @Override
    public String toString() {
        return "Keystore[" + file.path() + "]";
    }

    /** Content of the file that could not be decoded. */
    private record FailedRead(byte[] bytes, long failedAt, Reason reason, String message) {}
}
