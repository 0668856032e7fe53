package dev.outrigger.backup.internal.format.encryption;

import dev.outrigger.file.UnusableFileException;
import dev.outrigger.internal.text.TypedValues;
import dev.outrigger.settings.Setting;
import dev.outrigger.settings.Settings;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Reads the settings that name key files, for nodes and the tool alike. Reads no file. Immutable.
 *
 * <p>A bad value causes an {@link UnusableFileException}, so that {@link Settings} does not quote the value, which may be a key.
 */
public record KeySettings(Settings settings) {

    private static final Pattern PUBLIC_KEY = Pattern.compile("(?i)age1\\w{58}([\\s,].*)?", Pattern.DOTALL);

    /** Passes the file of a setting to a consumer, if the setting is set. The file is empty for {@code none}. */
    public void ifFileSet(Setting setting, Consumer<Optional<Path>> user) {
        settings.ifSet(setting, text -> user.accept(fileOrNone(text)));
    }

    /** Passes the files of a setting to a consumer, if the setting is set. The list is empty for {@code none}. */
    public void ifFilesListed(Setting setting, Consumer<List<Path>> user) {
        settings.ifListed(setting, texts -> user.accept(files(texts)));
    }

    private static List<Path> files(List<String> texts) {
        List<Path> files = new ArrayList<>();
        for (String text : texts) {
            Optional<Path> file = fileOrNone(text);
            if (text.isEmpty() || (file.isEmpty() && texts.size() > 1)) {
                throw new UnusableFileException(
                        "an item is empty or none (expected: files separated by commas, or none alone)");
            }
            file.ifPresent(files::add);
        }
        return files;
    }

    private static Optional<Path> fileOrNone(String text) {
        if (KeyFile.isPrivateKey(text) || PUBLIC_KEY.matcher(text).matches()) {
            throw new UnusableFileException("the value is a key (expected: the name of its file, or none)");
        }
        try {
            return TypedValues.is(text, "none") ? Optional.empty() : Optional.of(Path.of(text));
        } catch (InvalidPathException e) {
            throw new UnusableFileException(
                    "a character that no path has on this system or in this locale (expected: the name of a file, or none)");
        }
    }
}
