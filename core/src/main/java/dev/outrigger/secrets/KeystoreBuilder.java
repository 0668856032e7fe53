package dev.outrigger.secrets;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Configures and opens a {@link Keystore}. Each method checks its arguments at once. Only {@link #open()} reads the
 * file and starts a thread.
 *
 * <p>A builder is not thread-safe, and opens one keystore.
 */
public final class KeystoreBuilder {

    /** The OWASP recommendation for PBKDF2-HMAC-SHA256. Deriving a key takes some tenths of a second. */
    static final int ITERATIONS = 600_000;

    final KeystoreFile file;
    final KeystorePassword password;
    final SortedSet<SecretKey> registered = new TreeSet<>();
    Function<String, @Nullable String> environment = System::getenv;
    LongSupplier nanoTime = System::nanoTime;
    InstantSource wallClock = InstantSource.system();
    Duration interval = Duration.ofSeconds(5);
    private int iterations = ITERATIONS;

    KeystoreBuilder(Path file, KeystorePassword password) {
        this.file = new KeystoreFile(file);
        this.password = requireNonNull(password, "password");
    }

    /**
     * Adds secrets that may also come from the environment, as is usual in containers. Each is read from the variable
     * that {@link SecretKey#environmentName()} names. Other variables are never read.
     *
     * <p>Default: all secrets come from the file.
     *
     * @throws IllegalArgumentException if a key is not a valid {@link SecretKey}
     */
    public KeystoreBuilder environment(String... keys) {
        for (String key : keys) {
            registered.add(new SecretKey(key));
        }
        return this;
    }

    /**
     * Sets the clocks, so that a test can control time.
     *
     * <p>Default: {@link System#nanoTime()} and the system clock.
     *
     * @param newNanoTime a monotonic clock in nanoseconds
     */
    public KeystoreBuilder clocks(LongSupplier newNanoTime, InstantSource newWallClock) {
        this.nanoTime = requireNonNull(newNanoTime, "nanoTime");
        this.wallClock = requireNonNull(newWallClock, "wallClock");
        return this;
    }

    /** Sets the function that returns the value of an environment variable. Default: {@link System#getenv(String)}. */
    KeystoreBuilder environmentFrom(Function<String, @Nullable String> variables) {
        this.environment = variables;
        return this;
    }

    /** Sets how often the file is checked for changes. Default: 5 s. */
    KeystoreBuilder interval(Duration newInterval) {
        this.interval = newInterval;
        return this;
    }

    /** Sets the PBKDF2 iterations of a new keystore. Default: 600,000. */
    KeystoreBuilder iterations(int newIterations) {
        this.iterations = newIterations;
        return this;
    }

    /**
     * Opens the keystore, and starts a thread that checks its file for changes every 5 s. If there is no file, this
     * method creates an empty keystore; the directory must exist. It takes some tenths of a second, because deriving
     * the key from the password is slow by design.
     *
     * @return the open keystore, which the host must close
     * @throws SecretStoreException if the password is wrong or missing, or if the file is damaged, cannot be read, or
     *     cannot be created
     */
    public Keystore open() {
        KeystoreContent content = file.exists() ? load() : file.withLock(() -> file.exists() ? load() : create());
        Keystore keystore = new Keystore(this, content);
        keystore.start();
        return keystore;
    }

    private KeystoreContent load() {
        return KeystoreContent.decode(file.path(), file.read(), password, Optional.empty());
    }

    private KeystoreContent create() {
        KeystoreContent empty = KeystoreContent.of(KeystoreKey.create(password, iterations), new TreeMap<>());
        file.replace(empty.bytes());
        return empty;
    }
}
