package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.outrigger.backup.internal.format.encryption.KeyFile;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import java.util.LinkedHashMap;
import java.util.Map;

/** A signing key from a file or a pipe. Each byte counts, as on a node: a file that the tool accepts must work there too. */
final class SigningKeyFile {

    private final String name;
    private final byte[] secret;
    private final SigningKey key;

    /** @param name how a message tells this key from the others */
    SigningKeyFile(String name, KeyFile.Content file) {
        this.name = name;
        this.secret = file.bytes();
        this.key = SigningKey.in(file);
    }

    String name() {
        return name;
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
