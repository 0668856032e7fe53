package dev.outrigger.example.guards;

import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The source files and the types of the three published modules, for tests that compare documents with them. */
final class LibrarySources {

    static final Path ROOT = ProjectFiles.file("");

    private static final Pattern EXPORT = Pattern.compile("exports ([\\w.]+);");

    private static final List<Path> FILES = find();

    private LibrarySources() {}

    private static List<Path> find() {
        List<Path> files = new ArrayList<>();
        for (String module : List.of("core", "netty-http", "backup")) {
            try (Stream<Path> tree = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
                tree.filter(Files::isRegularFile).sorted().forEach(files::add);
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
        return List.copyOf(files);
    }

    /** Returns the names of all top-level types. */
    static Stream<String> classNames() {
        return FILES.stream().map(LibrarySources::className).filter(name -> !name.endsWith("-info"));
    }

    static List<Class<?>> typesNamed(String simpleName) {
        return named(simpleName).<Class<?>>map(LibrarySources::load).toList();
    }

    static Path fileOf(Class<?> type) {
        String name = type.getNestHost().getName();
        return FILES.stream()
                .filter(file -> className(file).equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the top-level types that a host can import. */
    static List<Class<?>> exportedTypes() throws IOException {
        List<String> packages = new ArrayList<>();
        for (Path descriptor : named("module-info").toList()) {
            EXPORT.matcher(Files.readString(descriptor)).results().forEach(export -> packages.add(export.group(1)));
        }
        List<Class<?>> types = new ArrayList<>();
        for (Path file : FILES) {
            // Only public types are loaded: others may extend a class of an optional library.
            if (packages.contains(className(file).replaceFirst("\\.\\w+$", ""))
                    && Files.readString(file).contains("\npublic ")) {
                types.add(load(file));
            }
        }
        return types;
    }

    /** Returns an implementation of an interface for a test that needs one, but not its work. */
    static <T> T stub(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            if (method.getReturnType() == NodeAddress.class) {
                return new NodeAddress("n");
            } else if (method.getDeclaringClass() == Object.class) {
                return method.invoke(Proxy.getInvocationHandler(self), args);
            } else if (method.isDefault() && method.getReturnType() == boolean.class) {
                return InvocationHandler.invokeDefault(self, method, args);
            }
            throw new UnsupportedOperationException(method.getName());
        }));
    }

    private static Stream<Path> named(String simpleName) {
        Path name = Path.of(simpleName + ".java");
        return FILES.stream().filter(file -> file.endsWith(name));
    }

    private static String className(Path file) {
        return file.toString()
                .replace(file.getFileSystem().getSeparator(), ".")
                .replaceFirst(".*src\\.main\\.java\\.(.*)\\.java", "$1");
    }

    private static Class<?> load(Path file) {
        try {
            return Class.forName(className(file), false, LibrarySources.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
