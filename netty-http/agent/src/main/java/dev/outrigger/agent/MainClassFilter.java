package dev.outrigger.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * Tells a server from the command-line tools that inherit its options, by the setting {@code main-class}. Runs on Java 8.
 *
 * <p>A tool must work in silence whatever is wrong with the other settings, and also if it has an older JVM. So this class does not ask the
 * library, which judges each line and needs Java 17. It looks its two names up with {@link Properties}, which parses the library's lines too.
 * A file that cannot be read counts as empty here.
 */
final class MainClassFilter {

    static final String EXPECTED = "names of classes, separated by commas, or any";

    /** The library's limit for a file of settings. */
    private static final int MAX_FILE_BYTES = 1 << 20;

    private final Arguments arguments;
    private final Map<String, String> environment;
    private final Map<String, String> file = new LinkedHashMap<>();

    MainClassFilter(Arguments arguments, Map<String, String> environment) {
        this.arguments = arguments;
        this.environment = environment;
        if (!isSetByUser()) {
            find("config").map(File::new).ifPresent(this::readFile);
        }
    }

    /** Returns the main class of a JVM with these system properties. It is empty if a native program has started the JVM. */
    static String mainClass(Properties system) {
        String command = system.getProperty("sun.java.command", "") + " ";
        String firstJar = system.getProperty("java.class.path", "").split(File.pathSeparator, 2)[0];
        if (command.startsWith(firstJar + " ") && new File(firstJar).isFile()) { // Started with -jar.
            try (JarFile jar = new JarFile(firstJar, false)) {
                Manifest manifest = jar.getManifest();
                return manifest == null
                        ? ""
                        : String.valueOf(manifest.getMainAttributes().getValue("Main-Class"))
                                .trim();
            } catch (IOException e) {
                return "";
            }
        }
        String name = command.substring(0, command.indexOf(' '));
        if (system.getProperty("jdk.module.main") == null) {
            return name.replace('/', '.');
        }
        return name.contains("/") ? name.substring(name.indexOf('/') + 1) : mainClassOfModule(name);
    }

    /** Uses reflection, since Java 8 has no modules. */
    private static String mainClassOfModule(String name) {
        try {
            Class<?> layer = Class.forName("java.lang.ModuleLayer");
            Object boot = layer.getMethod("boot").invoke(null);
            Object module =
                    ((Optional<?>) layer.getMethod("findModule", String.class).invoke(boot, name)).get();
            Object descriptor = module.getClass().getMethod("getDescriptor").invoke(module);
            Optional<?> mainClass =
                    (Optional<?>) descriptor.getClass().getMethod("mainClass").invoke(descriptor);
            return mainClass.map(Object::toString).orElse("");
        } catch (ReflectiveOperationException e) {
            return "";
        }
    }

    /**
     * Returns the names in a value of the setting.
     *
     * @throws IllegalArgumentException if one cannot be the name of a class
     */
    static List<String> parse(String value) {
        List<String> names = new ArrayList<>();
        for (String item : value.split("[,;]")) {
            String name = Arguments.unquoted(item).replaceFirst("\\.class$", "");
            if (!name.matches("[\\p{L}\\p{N}_$.]+|\\*") || name.endsWith(".jar")) {
                throw new IllegalArgumentException();
            }
            names.add(name.matches("(?i)any|none") ? "*" : name);
        }
        if (names.isEmpty()) {
            throw new IllegalArgumentException();
        }
        return names;
    }

    boolean accepts(String mainClass) {
        Map<String, String> preset = find("preset").flatMap(Presets::settings).orElse(Collections.emptyMap());
        try {
            List<String> names = parse(find("main-class").orElse(preset.getOrDefault("main-class", "*")));
            return names.contains("*") || names.contains(mainClass);
        } catch (IllegalArgumentException e) {
            return true; // The start reports the value. Otherwise a server would run without probes, and without a
            // word.
        }
    }

    /** Tells whether the setting comes from another source than a preset. */
    boolean isSetByUser() {
        return find("main-class").isPresent();
    }

    private Optional<String> find(String name) {
        String variable = "OUTRIGGER_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
        String value = arguments.value(name).orElse(environment.get(variable));
        if (value != null) {
            return Optional.of(Arguments.unquoted(value));
        }
        return Arguments.find(name, file).map(text -> Arguments.unquoted(text.replaceFirst("\\s+#.*", "")));
    }

    /** Leaves a pipe alone, since the start could not read it again. */
    private void readFile(File path) {
        try {
            if (path.isFile() && path.length() <= MAX_FILE_BYTES) {
                String text = new String(Files.readAllBytes(path.toPath()), UTF_8)
                        .replaceAll("[\\uFEFF\\uFFFD\\x00]", "") // A mark or a wrong encoding must not hide a name.
                        .replaceAll("\\\\u(?!\\p{XDigit}{4})", "/u"); // The only text that the parser refuses.
                file.putAll(Presets.parse(text));
            }
        } catch (IOException | InvalidPathException e) {
            // The start reports the file, unless another source tells that this is a tool.
        }
    }
}
