package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.encryption.Identities;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Reads private keys from files or pipes. No message repeats an argument or a line of a file. */
final class IdentityFiles {

    static final String OPTION = "--identity-file";

    private static final Pattern PRIVATE_KEY = Pattern.compile("(?i)AGE-SECRET-KEY-(PQ-)?1|PRIVATE KEY-----");

    private IdentityFiles() {}

    /** Comes before the arguments are parsed, since other errors repeat them. */
    static void refuseKeysAmong(List<String> arguments) {
        if (arguments.stream().anyMatch(PRIVATE_KEY.asPredicate())) {
            throw new ToolException(
                    ExitCode.USAGE,
                    "an argument is a private key (expected: " + OPTION + " with the name of its file)");
        }
    }

    static Identities read(List<String> files, TypedPaths paths) {
        StringJoiner all = new StringJoiner("\n");
        for (int i = 0; i < files.size(); i++) {
            String name = KeyFile.name(OPTION, i, files.size());
            String text = decode(KeyFile.bytes(name, paths.path(name, files.get(i))));
            try {
                Identities.parse(text);
            } catch (IllegalArgumentException e) {
                throw new ToolException(
                        ExitCode.USAGE, name + String.valueOf(e.getMessage()).replaceFirst("^identity", ""));
            }
            all.add(text);
        }
        return files.isEmpty() ? Identities.NONE : Identities.parse(all.toString());
    }

    /** Windows PowerShell writes the output of age-keygen as UTF-16, which begins with FF FE or FE FF. */
    private static String decode(byte[] bytes) {
        return new String(bytes, bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xFE ? UTF_16 : UTF_8);
    }
}
