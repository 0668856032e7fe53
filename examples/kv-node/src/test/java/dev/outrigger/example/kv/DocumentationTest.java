package dev.outrigger.example.kv;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the lists of types and packages in {@code docs} with the code. */
@Tag("documents")
class DocumentationTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern PACKAGE_HEADING = Pattern.compile("### `([\\w.]+)`");
    private static final Pattern TYPE_ROW = Pattern.compile("\\| `(\\w+)` \\| .+ \\|");
    private static final Pattern PACKAGE_ROW =
            Pattern.compile("\\| .*?\\| \\**`(dev\\.outrigger\\.[\\w.]+)`\\** \\| .+ \\|");

    @Test
    void theApiPageListsEachTypeThatAHostCanImport() throws IOException {
        Set<String> listed = listedTypes();
        Set<String> exported = exportedTypes();
        assertThat(difference(exported, listed))
                .as(
                        "public types without a line in docs/reference/api.md: add one, or make the type package-private or internal")
                .isEmpty();
        assertThat(difference(listed, exported))
                .as("lines in docs/reference/api.md for types that a host cannot import: remove them")
                .isEmpty();
    }

    @Test
    void thePageOfPackagesListsEachOne() throws IOException {
        Set<String> listed = Files.readAllLines(ROOT.resolve("docs/design/packages.md")).stream()
                .map(PACKAGE_ROW::matcher)
                .filter(Matcher::matches)
                .map(row -> row.group(1))
                .collect(toCollection(TreeSet::new));
        Set<String> packages = MainClasses.ALL.stream()
                .map(JavaClass::getPackageName)
                .filter(name -> !name.startsWith("dev.outrigger.example"))
                .collect(toCollection(TreeSet::new));
        assertThat(listed)
                .as("the table of packages in docs/design/packages.md")
                .isEqualTo(packages);
    }

    private static Set<String> listedTypes() throws IOException {
        Set<String> types = new TreeSet<>();
        String packageName = "";
        for (String line : Files.readAllLines(ROOT.resolve("docs/reference/api.md"))) {
            Matcher heading = PACKAGE_HEADING.matcher(line);
            Matcher row = TYPE_ROW.matcher(line);
            if (heading.matches()) {
                packageName = heading.group(1);
            } else if (row.matches()) {
                types.add(packageName + "." + row.group(1));
            }
        }
        return types;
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
