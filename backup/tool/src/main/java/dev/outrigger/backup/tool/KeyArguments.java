package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.encryption.Identities;
import dev.outrigger.backup.internal.encryption.KeyFile;
import dev.outrigger.file.UnusableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The keys that the arguments name: in files, in pipes or on the standard input. */
record KeyArguments(List<SigningKeyFile> signingKeys, Identities identities) {

    static final String SIGNING_KEY = "--signing-key-file";
    static final String IDENTITY = "--identity-file";

    private static final String STANDARD_INPUT = "-";

    /** Comes before the arguments are parsed, since other errors repeat them. */
    static void refuseKeysAmong(List<String> arguments) {
        if (arguments.stream().anyMatch(KeyFile::isPrivateKey)) {
            throw new ToolException(
                    ExitCode.USAGE,
                    "an argument is a private key (expected: " + IDENTITY + " with the name of its file)");
        }
    }

    static KeyArguments read(Collection<String> signingFiles, Collection<String> identityFiles, Invocation invocation) {
        if (signingFiles.contains(STANDARD_INPUT) && identityFiles.contains(STANDARD_INPUT)) {
            throw new ToolException(
                    ExitCode.USAGE,
                    SIGNING_KEY + " and " + IDENTITY
                            + " both read the standard input (expected: a file for one of them)");
        }
        try {
            return new KeyArguments(
                    contents(SIGNING_KEY, signingFiles, invocation).stream()
                            .map(SigningKeyFile::new)
                            .toList(),
                    Identities.parse(contents(IDENTITY, identityFiles, invocation).stream()
                            .map(KeyFile.Content::text)
                            .toList()));
        } catch (IOException | UnusableFileException e) {
            throw new ToolException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    private static List<KeyFile.Content> contents(String option, Collection<String> files, Invocation invocation)
            throws IOException {
        TypedPaths paths = new TypedPaths(invocation);
        List<KeyFile.Content> contents = new ArrayList<>();
        for (String file : files) {
            String name = name(option, contents.size(), files.size());
            contents.add(
                    file.equals(STANDARD_INPUT)
                            ? KeyFile.read(name + ": the standard input", invocation.in())
                            : new KeyFile(name, paths.path(name, file), invocation.directory()).read());
        }
        return contents;
    }

    /** Returns how a message names one use of an option. */
    static String name(String option, int index, int count) {
        return count == 1 ? option : option + " (" + (index + 1) + " of " + count + ")";
    }
}
