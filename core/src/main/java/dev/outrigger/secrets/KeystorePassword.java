package dev.outrigger.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.internal.file.BoundedInput;
import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.text.TypedText;
import dev.outrigger.secrets.SecretStoreException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The source of the password of a keystore. The password is read when the keystore is opened, and again when the file was replaced
 * by one with another salt. Its characters are erased after each use.
 *
 * <p>Safe for use by any thread.
 */
public final class KeystorePassword {

    static final int MAX_FILE_BYTES = 4096;

    private static final String GIVEN = "given";

    private final String origin;
    private final Supplier<char[]> source;
    private final Runnable wipe;
    private final boolean isFile;

    private KeystorePassword(String origin, Supplier<char[]> source, Runnable wipe, boolean isFile) {
        this.origin = origin;
        this.source = source;
        this.wipe = wipe;
        this.isFile = isFile;
    }

    /**
     * Returns a source with a given password. The caller may erase the array afterwards; a copy stays in memory until the keystore
     * is closed.
     *
     * @throws IllegalArgumentException if it is empty
     */
    public static KeystorePassword of(char[] password) {
        if (password.length == 0) {
            throw new IllegalArgumentException("password: empty (expected: at least one character)");
        }
        char[] own = password.clone();
        return new KeystorePassword(GIVEN, own::clone, () -> Arrays.fill(own, '\0'), false);
    }

    /**
     * Returns a source that reads a file in UTF-8. A byte order mark and one line break at the end are
     * ignored; a keystore that was created with the mark in its password opens too. The file is read each time the password is
     * needed, and the password does not stay in memory.
     */
    public static KeystorePassword fromFile(Path file) {
        return new KeystorePassword("file " + file, () -> readFile(file), () -> {}, true);
    }

    /** Returns a source that reads an environment variable. */
    public static KeystorePassword fromEnvironment(String variable) {
        return new KeystorePassword("variable " + variable, () -> characters(System.getenv(variable)), () -> {}, false);
    }

    /**
     * Returns the password. The caller must erase the array.
     *
     * @throws SecretStoreException if there is no password
     */
    char[] read() {
        char[] password = source.get();
        if (hasMark(password)) {
            char[] marked = password;
            password = Arrays.copyOfRange(marked, 1, marked.length);
            Arrays.fill(marked, '\0');
        }
        if (password.length == 0) {
            throw unusable(origin, "is missing or empty. Put the password there.");
        }
        return password;
    }

    /** Returns the password with the byte order mark of its file, if there is one. The caller must erase the array. */
    Optional<char[]> readWithMark() {
        char[] password = source.get();
        if (hasMark(password)) {
            return Optional.of(password);
        }
        Arrays.fill(password, '\0');
        return Optional.empty();
    }

    private boolean hasMark(char[] password) {
        return isFile && password.length > 0 && password[0] == TypedText.MARK;
    }

    private static SecretStoreException unusable(String origin, String cause) {
        return new SecretStoreException(Reason.WRONG_PASSWORD, "The keystore password (" + origin + ") " + cause);
    }

    /** Returns where the password is from, as words that can follow it in a message; empty if the host has given it. */
    String whereFrom() {
        return origin.equals(GIVEN) ? "" : " (from the " + origin + ")";
    }

    /** Erases the copy in memory, if there is one. */
    void wipe() {
        wipe.run();
    }

    private static char[] characters(@Nullable String text) {
        return text == null ? new char[0] : text.toCharArray();
    }

    private static char[] readFile(Path file) {
        byte[] bytes = new byte[0];
        try {
            bytes = BoundedInput.read(file, MAX_FILE_BYTES);
            return decode(file, bytes);
        } catch (IOException e) {
            throw new SecretStoreException(
                    Reason.WRONG_PASSWORD,
                    FileFailures.explain("Cannot read the keystore password from " + file, e),
                    e);
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    /** Makes no string, which could not be erased. Zero bytes and U+FFFD are characters of the password. */
    private static char[] decode(Path file, byte[] bytes) {
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        if (UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true).isError()) {
            Arrays.fill(decoded.array(), '\0');
            throw unusable("file " + file, "has " + TypedText.OTHER_ENCODING);
        }
        int length = decoded.flip().remaining();
        if (length > 0 && decoded.get(length - 1) == '\n') {
            length--;
        }
        if (length > 0 && decoded.get(length - 1) == '\r') {
            length--;
        }
        char[] password = new char[length];
        decoded.get(password);
        Arrays.fill(decoded.array(), '\0');
        return password;
    }

    /** Returns the origin of the password, not the password. */
    @Override
    public String toString() {
        return "KeystorePassword[" + origin + "]";
    }
}
