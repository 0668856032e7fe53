package dev.outrigger.example.guards;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that no type becomes public by accident, and that each package says what it is for. */
@Tag("documents")
class DocumentationTest {

    private static final Path ROOT = ProjectFiles.file("");

    @Test
    void aHostCanImportExactlyTheListedTypes() throws IOException {
        List<String> listed = Files.readAllLines(ROOT.resolve("config/public-types.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        Set<String> exported = exportedTypes();
        assertThat(difference(exported, listed))
                .as("public types that config/public-types.txt lacks: add them, or make them package-private")
                .isEmpty();
        assertThat(difference(listed, exported))
                .as("lines in config/public-types.txt for types that a host cannot import")
                .isEmpty();
    }

    @Test
    void eachPackageHasJavadoc() {
        assertThat(ManualTest.files().stream()
                        .filter(DocumentationTest::isPublishedSource)
                        .map(file -> file.resolveSibling("package-info.java"))
                        .distinct())
                .isNotEmpty()
                .allSatisfy(file -> assertThat(file).content().as("%s", file).contains("/**"));
    }

    private static boolean isPublishedSource(Path file) {
        String path = ROOT.relativize(file).toString().replace('\\', '/');
        return !path.startsWith("examples/") && path.contains("/src/main/java/dev/") && path.endsWith(".java");
    }

    private static Set<String> exportedTypes() throws IOException {
        Set<String> packages = new TreeSet<>();
        for (ModuleDescriptor module : ourModules()) {
            module.exports().stream()
                    .filter(export -> !export.isQualified())
                    .map(ModuleDescriptor.Exports::source)
                    .forEach(packages::add);
        }
        return MainClasses.ALL.stream()
                .filter(type -> packages.contains(type.getPackageName()))
                .filter(type -> type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC))
                .map(JavaClass::getName)
                .collect(toCollection(TreeSet::new));
    }

    private static List<ModuleDescriptor> ourModules() throws IOException {
        List<ModuleDescriptor> modules = new ArrayList<>();
        for (URL file :
                Collections.list(DocumentationTest.class.getClassLoader().getResources("module-info.class"))) {
            try (InputStream in = file.openStream()) {
                modules.add(ModuleDescriptor.read(in));
            }
        }
        modules.removeIf(module -> !module.name().startsWith("dev.outrigger."));
        assertThat(modules).as("modules of core, netty-http and backup").hasSize(3);
        return modules;
    }

    private static Set<String> difference(Collection<String> all, Collection<String> without) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(without);
        return rest;
    }
}
