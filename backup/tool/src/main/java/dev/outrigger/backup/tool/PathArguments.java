package dev.outrigger.backup.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.LocationFormatException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Reads paths and locations as people type them in a shell, whatever the locale. */
record PathArguments(Invocation invocation) {

    private static final Pattern URL = Pattern.compile("(?is)\\s*(file:|s3:|[a-z][a-z0-9+.-]*://).*");

    static boolean hasLostCharacters(String text) {
        return text.indexOf('\uFFFD') >= 0;
    }

    /** Returns the location for a URL, or for a path as {@link #path} reads it. */
    Location location(String typed) {
        try {
            return Location.parse(
                    URL.matcher(typed).matches()
                            ? typed.replaceFirst("(?<=[^/:])/+$", "")
                            : path("LOCATION", typed).toUri().toString());
        } catch (LocationFormatException e) {
            throw new ToolException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns an absolute path. Expands {@code ~}, which a shell leaves alone in quotes and after {@code =}.
     *
     * @param name the name of the argument, for messages
     */
    Path path(String name, String typed) {
        if (typed.isEmpty() || URL.matcher(typed).matches()) {
            throw new ToolException(
                    ExitCode.USAGE,
                    name + ": " + (typed.isEmpty() ? "empty" : "a URL") + " (expected: a path of this machine)");
        }
        String text = typed.equals("~") || typed.startsWith("~/")
                ? invocation.variables().getOrDefault("HOME", System.getProperty("user.home")) + typed.substring(1)
                : typed;
        if (hasLostCharacters(text)) {
            throw new ToolException(
                    ExitCode.USAGE,
                    "The path in " + name
                            + " has a character that Java cannot decode. Give it in UTF-8, and set LC_ALL=C.UTF-8.");
        }
        try {
            return withoutDots(resolve(invocation.directory(), text));
        } catch (IOException e) {
            throw new ToolException(
                    ExitCode.USAGE, ToolException.explain("Cannot follow a symbolic link in " + name, e), e);
        } catch (InvalidPathException e) {
            throw new ToolException(
                    ExitCode.USAGE,
                    "The path in " + name + " has a character that this operating system does not allow. Correct it.",
                    e);
        }
    }

    /** Resolves a path against a directory. If the locale cannot encode it, uses a URI, which is the only way to give the JDK raw bytes. */
    private static Path resolve(Path directory, String text) {
        try {
            return directory.resolve(text);
        } catch (InvalidPathException e) {
            String base = text.startsWith("/")
                    ? "file:///"
                    : directory.toUri().toString().replaceFirst("/?$", "/");
            String encoded = HexFormat.of().withPrefix("%").formatHex(text.getBytes(UTF_8));
            return Path.of(URI.create(base + encoded.replaceFirst("^(%2f)+", "").replaceAll("(%2f)+", "/")));
        }
    }

    /** Normalizes a path. After a symbolic link, {@code ..} leads to the parent of the link's target. */
    private static Path withoutDots(Path path) throws IOException {
        Path result = path.getRoot();
        for (Path name : path) {
            boolean leavesLink = name.toString().equals("..") && Files.isSymbolicLink(result);
            result = (leavesLink ? result.toRealPath() : result).resolve(name).normalize();
        }
        return result;
    }

    /** Returns an absolute path as text, in every locale. */
    static String show(Path path) {
        String text = path.toString();
        return hasLostCharacters(text) ? path.toUri().getPath().replaceFirst("(?<=.)/$", "") : text;
    }

    static Path existingAround(Path path) {
        Path existing = path;
        while (!Files.exists(existing, NOFOLLOW_LINKS) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return existing;
    }
}
