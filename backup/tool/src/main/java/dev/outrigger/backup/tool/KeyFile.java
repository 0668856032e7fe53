package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.outrigger.backup.internal.manifest.SigningKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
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

    static List<KeyFile> read(List<String> files, TypedPaths paths) {
        List<KeyFile> keys = new ArrayList<>();
        for (String file : files) {
            String name = name(OPTION, keys.size(), files.size());
            try {
                keys.add(new KeyFile(bytes(name, paths.path(name, file))));
            } catch (IllegalArgumentException e) {
                throw new ToolException(ExitCode.USAGE, name + ": " + e.getMessage());
            }
        }
        return keys;
    }

    /** Returns how a message names one use of an option. */
    static String name(String option, int index, int count) {
        return count == 1 ? option : option + " (" + (index + 1) + " of " + count + ")";
    }

    /** Reads a file with keys of any kind. */
    static byte[] bytes(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] secret = in.readNBytes(MAX_BYTES + 1);
            if (secret.length > MAX_BYTES) {
                throw new ToolException(
                        ExitCode.USAGE, option + ": too long (expected: a file that contains only the key)");
            }
            return secret;
        } catch (IOException e) {
            throw new ToolException(
                    ExitCode.USAGE,
                    option + ": " + ToolException.reason(e) + " (expected: a file that contains the key)");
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
