package dev.outrigger.secrets;

import dev.outrigger.testing.ManualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Opens keystores for tests: with few iterations, a manual clock and a fake environment. */
public final class TestKeystore {

    public static final String PASSWORD = "correct horse";

    private final Path file;
    private final ManualClock clock = new ManualClock();
    private final Map<String, String> environment = new ConcurrentHashMap<>();

    public TestKeystore(Path directory) {
        this.file = directory.resolve("secrets.keystore");
    }

    public Path file() {
        return file;
    }

    public ManualClock clock() {
        return clock;
    }

    public Map<String, String> environment() {
        return environment;
    }

    /** Opens a keystore that reads changes only when {@link Keystore#refresh()} is called. */
    public Keystore open(String... registered) {
        return builder(PASSWORD).environment(registered).open();
    }

    KeystoreBuilder builder(String password) {
        return Keystore.builder(file, KeystorePassword.of(password.toCharArray()))
                .environmentFrom(environment::get)
                .clocks(clock, clock)
                .interval(Duration.ofDays(1))
                .iterations(KeystoreKey.MIN_ITERATIONS);
    }
}
