package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.outrigger.backup.internal.manifest.SigningKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A signing key from a file or a pipe. Each byte counts, as on a node: a file that the tool accepts must work there too. No message repeats
 * the argument, which may be the key itself by mistake.
 */
final class KeyFile {

    static final String OPTION = "--signing-key-file";

    private static final int MAX_BYTES = 1 << 20;

    private final byte[] secret;
    private final SigningKey key;

    private KeyFile(byte[] secret) {
        this.secret = secret;
        this.key = SigningKey.of(secret);
    }

    static KeyFile read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] secret = in.readNBytes(MAX_BYTES + 1);
            if (secret.length > MAX_BYTES) {
                throw new ToolException(
                        ExitCode.USAGE, OPTION + ": too long (expected: a file that contains only the key)");
            }
            return new KeyFile(secret);
        } catch (IOException e) {
            throw new ToolException(
                    ExitCode.USAGE,
                    OPTION + ": " + ToolException.reason(e) + " (expected: a file that contains the key)");
        } catch (IllegalArgumentException e) {
            throw new ToolException(ExitCode.USAGE, OPTION + ": " + e.getMessage());
        }
    }

    SigningKey key() {
        return key;
    }

    /** Returns the keys of which an editor, {@code echo} or a shell may have made this one, by how they differ from it. */
    Map<String, SigningKey> withOtherLineEnds() {
        String text = new String(secret, ISO_8859_1);
        String bare = text.endsWith("\n") ? text.substring(0, text.length() - (text.endsWith("\r\n") ? 2 : 1)) : text;
        Map<String, SigningKey> keys = new LinkedHashMap<>();
        try {
            keys.put("with LF at its end", SigningKey.of((bare + "\n").getBytes(ISO_8859_1)));
            keys.put("with CR LF at its end", SigningKey.of((bare + "\r\n").getBytes(ISO_8859_1)));
            keys.put("without the line end", SigningKey.of(bare.getBytes(ISO_8859_1)));
        } catch (IllegalArgumentException e) {
            // No node has had so short a key.
        }
        return keys;
    }
}
