package dev.outrigger.secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gives kv-node a keystore that opens at once. With the default number of iterations, a test would spend seconds on deriving the key. */
public final class FastKeystore {

    private FastKeystore() {}

    /** Creates an empty keystore in the data directory of a node, and returns the file with its password. */
    public static Path createIn(Path data) throws IOException {
        Path file = Files.createDirectories(data).resolve("secrets.keystore");
        Path password = Files.writeString(data.resolveSibling("password"), "password");
        Keystore.builder(file, KeystorePassword.fromFile(password))
                .iterations(KeystoreKey.MIN_ITERATIONS)
                .open()
                .close();
        return password;
    }
}
