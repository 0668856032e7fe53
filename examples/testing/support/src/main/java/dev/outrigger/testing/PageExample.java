package dev.outrigger.testing;

import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** The Java examples of a page of the manual, compiled against the class path of the test, so that the test can run them as they are printed. */
public final class PageExample implements AutoCloseable {

    private static final Pattern JAVA_BLOCK =
            Pattern.compile("^(?:```java|<pre>\\{@code)\\n(.*?)^(?:```|}</pre>)$", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern TYPE =
            Pattern.compile("^(?:public )?(?:final )?(?:class|record|interface) (\\w+)", Pattern.MULTILINE);

    private final URLClassLoader loader;

    private PageExample(URLClassLoader loader) {
        this.loader = loader;
    }

    /** Returns the blocks of Java code of a page, whose path is relative to the root of the project. */
    public static List<String> blocks(String page) throws IOException {
        return JAVA_BLOCK
                .matcher(Files.readString(ProjectFiles.file(page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Compiles those blocks of a page that are whole source files, which begin with an import, into an empty directory. */
    public static PageExample compile(String page, Path classes) throws IOException {
        return compile(blocks(page).stream().filter(PageExample::isSourceFile).toList(), classes);
    }

    /** Compiles source files into an empty directory. */
    public static PageExample compile(List<String> code, Path classes) throws IOException {
        List<JavaFileObject> sources = code.stream().map(PageExample::source).toList();
        List<String> options = List.of(
                "-d",
                Files.createDirectories(classes).toString(),
                "-classpath",
                System.getProperty("java.class.path"),
                "-proc:none");
        StringWriter messages = new StringWriter();
        if (!ToolProvider.getSystemJavaCompiler()
                .getTask(messages, null, null, options, null, sources)
                .call()) {
            throw new AssertionError("an example does not compile: " + messages);
        }
        return new PageExample(
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, PageExample.class.getClassLoader()));
    }

    /** Tells whether a block is a whole source file, and not an extract of one. */
    public static boolean isSourceFile(String block) {
        return block.startsWith("import ");
    }

    /** Calls a static method, such as {@code MyNode.start}, and returns its result. */
    public <T> T call(Class<T> result, String typeAndMethod, Object... arguments) throws Exception {
        String[] names = typeAndMethod.split("\\.", 2);
        Method method = Arrays.stream(loader.loadClass(names[0]).getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(names[1]))
                .findFirst()
                .orElseThrow(() -> new NoSuchMethodException(typeAndMethod));
        method.setAccessible(true);
        try {
            return result.cast(method.invoke(null, arguments));
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /** Calls the only constructor of a type of the page. */
    public Object create(String type, Object... arguments) throws ReflectiveOperationException {
        Constructor<?> constructor = loader.loadClass(type).getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }

    /** Returns the name that a source file must have. */
    public static String fileName(String code) {
        Matcher type = TYPE.matcher(code);
        if (!type.find()) {
            throw new AssertionError("no type in: " + code);
        }
        return type.group(1) + ".java";
    }

    private static JavaFileObject source(String code) {
        return new SimpleJavaFileObject(URI.create("string:///" + fileName(code)), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return code;
            }
        };
    }
}
