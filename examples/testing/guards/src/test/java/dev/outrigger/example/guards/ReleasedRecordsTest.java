package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;

/**
 * A public record keeps the components of the release, because a host's record pattern names them all. japicmp does not
 * notice a new component if the old constructor stays.
 */
final class ReleasedRecordsTest {

    @Test
    void nestedRecordsAreFoundInTheJarOfTheRelease() throws Exception {
        try (ReleasedClasses classes = new ReleasedClasses(jarOf("backup"))) {
            assertThat(classes.publicRecords())
                    .doesNotContain(PlanStore.StoredPlan.class)
                    .map(Class::getName)
                    .contains(PlanStore.StoredPlan.class.getName());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"core", "netty-http", "backup"})
    void noPublicRecordHasOtherComponentsThanInTheRelease(String module) throws Exception {
        List<String> released = new ArrayList<>();
        List<String> today = new ArrayList<>();
        try (ReleasedClasses classes = new ReleasedClasses(jarOf(module))) {
            for (Class<?> type : classes.publicRecords()) {
                released.add(describe(type));
                today.add(describe(Class.forName(type.getName(), false, classes.getParent())));
            }
        }

        assertThat(today)
                .as("Give each record its released components again, and put the new value into another type")
                .isEqualTo(released);
    }

    private static Path jarOf(String module) {
        return ProjectFiles.file(module + "/src/test/released-api.jar");
    }

    private static String describe(Class<?> type) {
        if (!type.isRecord()) {
            return type.getName() + " is no record";
        }
        return Stream.of(type.getRecordComponents())
                .map(component -> component.getGenericType().getTypeName() + " " + component.getName())
                .collect(Collectors.joining(", ", type.getName() + "(", ")"));
    }

    /** Loads the classes in the jar of a release, and takes all others from today's code. */
    private static final class ReleasedClasses extends URLClassLoader {

        private final Path jar;

        ReleasedClasses(Path jar) throws IOException {
            super(new URL[] {jar.toUri().toURL()}, ReleasedRecordsTest.class.getClassLoader());
            this.jar = jar;
        }

        List<Class<?>> publicRecords() throws IOException, ClassNotFoundException {
            List<Class<?>> records = new ArrayList<>();
            try (JarFile file = new JarFile(jar.toFile())) {
                for (JarEntry entry : Collections.list(file.entries())) {
                    // Other classes are not loaded, since they may extend an internal type that is gone.
                    ClassReader type = new ClassReader(file.getInputStream(entry));
                    if (Modifier.isPublic(type.getAccess())
                            && type.getSuperName().equals("java/lang/Record")) {
                        records.add(
                                loadClass(entry.getName().replace(".class", "").replace('/', '.')));
                    }
                }
            }
            records.removeIf(type -> !isPublic(type));
            return records;
        }

        private static boolean isPublic(Class<?> type) {
            return Modifier.isPublic(type.getModifiers())
                    && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (findResource(name.replace('.', '/') + ".class") == null) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
