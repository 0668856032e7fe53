package dev.outrigger.example.guards;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import dev.outrigger.ops.UnsupportedLibraryException;
import dev.outrigger.testing.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The dependency rules of all modules. */
@Tag("documents")
class ArchitectureTest {

    private static final String ROOT = "dev.outrigger.";

    private static final JavaClasses OURS = MainClasses.ALL;

    private static final String OPS = "dev.outrigger.ops..";
    private static final String HTTP = "dev.outrigger..http..";
    private static final String INTERNAL = "dev.outrigger..internal..";
    private static final String TASK = "dev.outrigger.task..";
    private static final String NETTY = "dev.outrigger.netty..";
    private static final String TOOL = "dev.outrigger.backup.tool..";
    private static final String EXAMPLES = "dev.outrigger.example..";

    /** The layers of the architecture page. A package belongs to the first layer that names it, or else to the features. */
    private enum Layer {
        FOUNDATION("internal.[text|runtime|file]..", "file..", "json..", "secrets..", "settings.."),
        FEATURES(),
        SERVER("netty.."),
        BACKUP_DISK("backup.internal.disk.."),
        BACKUP_HOST("backup.internal.[host|store]..", "backup.spi.."),
        BACKUP_FORMAT("backup.internal.format.."),
        BACKUP_CONTEXT("backup.internal.context..", "backup.internal.directory..", "backup.directory.."),
        BACKUP_REPOSITORY("backup.internal.repository.."),
        BACKUP_OPERATION("backup.internal.operation.."),
        BACKUP_JOB("backup.internal.job.."),
        BACKUP_NODE("backup.internal.node..", "backup"),
        TOOL("backup.tool.."),
        EXAMPLES("example..");

        private final DescribedPredicate<JavaClass> named;

        Layer(String... packages) {
            named = resideInAnyPackage(
                    Stream.of(packages).map(name -> ROOT + name).toArray(String[]::new));
        }

        static Layer of(JavaClass type) {
            return Stream.of(values())
                    .filter(layer -> layer.named.test(type))
                    .findFirst()
                    .orElse(FEATURES);
        }

        DescribedPredicate<JavaClass> classes() {
            Set<JavaClass> members =
                    OURS.stream().filter(type -> of(type) == this).collect(toSet());
            return describe(name(), members::contains);
        }

        /** Returns the layers that this one may use. */
        Set<Layer> below() {
            return switch (this) {
                case FOUNDATION -> Set.of();
                case FEATURES -> Set.of(FOUNDATION);
                case SERVER, BACKUP_DISK -> FEATURES.andBelow();
                case BACKUP_HOST -> BACKUP_DISK.andBelow();
                case BACKUP_FORMAT -> BACKUP_HOST.andBelow();
                case BACKUP_CONTEXT -> BACKUP_FORMAT.andBelow();
                case BACKUP_REPOSITORY -> BACKUP_CONTEXT.andBelow();
                case BACKUP_OPERATION -> BACKUP_REPOSITORY.andBelow();
                case BACKUP_JOB, TOOL -> BACKUP_OPERATION.andBelow();
                case BACKUP_NODE -> BACKUP_JOB.andBelow();
                case EXAMPLES -> EnumSet.complementOf(EnumSet.of(TOOL, EXAMPLES));
            };
        }

        private Set<Layer> andBelow() {
            return EnumSet.of(this, below().toArray(Layer[]::new));
        }
    }

    /** This also keeps the modules apart: core knows no other, and netty-http and backup do not know each other. */
    @Test
    void aLayerUsesOnlyTheLayersBelowIt() {
        LayeredArchitecture layers = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (Layer layer : Layer.values()) {
            layers = layers.layer(layer.name()).definedBy(layer.classes());
        }
        for (Layer layer : Layer.values()) {
            String[] below = layer.below().stream().map(Layer::name).toArray(String[]::new);
            layers = below.length == 0
                    ? layers.whereLayer(layer.name()).mayNotAccessAnyLayer()
                    : layers.whereLayer(layer.name()).mayOnlyAccessLayers(below);
        }
        // Hosts catch this exception, so it lies in a package that they import.
        holds(layers.ignoreDependency(alwaysTrue(), belongToAnyOf(UnsupportedLibraryException.class))
                .as("a layer uses only the layers below it (docs/design/architecture.md#layers)"));
    }

    @Test
    void thePageAndTheFoldersNameTheSameLayers() throws IOException {
        List<String> rows = Files.readAllLines(ProjectFiles.file("docs/design/architecture.md")).stream()
                .dropWhile(line -> !line.startsWith("| layer |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .toList();
        assertThat(rows)
                .map(row -> row.split("\\|")[1].strip().replace(' ', '_').toUpperCase(Locale.ROOT))
                .map(Layer::valueOf)
                .containsExactly(Layer.values());
        for (JavaPackage folder : OURS.getPackage(ROOT + "backup.internal").getSubpackages()) {
            Layer layer = Layer.of(folder.getClassesInPackageTree().iterator().next());
            assertThat(rows.get(layer.ordinal())).contains("`backup.internal." + folder.getRelativeName() + "`");
        }
        assertThat(OURS.stream().filter(type -> type.getName().startsWith(ROOT + "backup.")))
                .as("each package of the module backup is in one of its layers")
                .noneMatch(type -> Layer.of(type) == Layer.FEATURES);
    }

    /** A public type may hand its work to the internal code that uses it. */
    @Test
    void packagesFormNoCycle() {
        holds(slices().matching(ROOT + "(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(not(resideInAPackage(INTERNAL)), resideInAPackage(INTERNAL)));
    }

    @Test
    void aPublicTypeOfTheLibraryIsListedOrInternal() throws IOException {
        assertThat(OURS.stream()
                        .filter(arePublished().and(not(resideInAnyPackage(INTERNAL, ROOT + "agent.."))))
                        .filter(type ->
                                type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC)))
                .extracting(JavaClass::getName)
                .isNotEmpty()
                .isSubsetOf(Files.readAllLines(ProjectFiles.file("config/public-types.txt")));
    }

    @Test
    void theToolUsesNoFeatureThatChangesBackupsOrTables() {
        holds(noClasses()
                .that()
                .resideInAPackage(TOOL)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.outrigger.backup.internal.operation.[create|deletion|replacement|restore]..",
                        "dev.outrigger.backup.internal.repository.series.."));
    }

    /** The tool is a program, so the rules for the library do not apply to it. It has this one instead. */
    @Test
    void theToolHasItsOwnLibrariesAndLeavesTheOthersToTheModules() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage(TOOL)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("picocli..", "me.tongfei.."));
        holds(noClasses()
                .that()
                .resideInAPackage(TOOL)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.fasterxml..", "com.github.luben..", "org.apache..", "software.amazon.."));
    }

    @Test
    void theOperationsOfBackupKnowNeitherHttpNorTasks() {
        holds(noClasses()
                .that(Layer.BACKUP_OPERATION.classes())
                .or()
                .resideInAnyPackage("dev.outrigger.backup.internal.repository", "dev.outrigger.backup.spi..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(HTTP, OPS, TASK));
    }

    @Test
    void onlyOneClassCallsOtherMembers() {
        holds(noClasses()
                .that(arePublished())
                .and(not(resideInAPackage("dev.outrigger.backup.internal.node.cluster")))
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.net\\.(Http)?URLConnection|java\\.net\\.http\\..*"));
    }

    @Test
    void eachForeignLibraryHasOnePlace() {
        onlyIn("dev.outrigger.json..", "com.fasterxml.jackson..");
        onlyIn("dev.outrigger..metrics..", "io.prometheus..");
        onlyIn(NETTY, "io.netty..");
        onlyIn("dev.outrigger.internal.runtime", "org.slf4j");
        onlyIn("dev.outrigger.internal.runtime", "ch.qos.logback..");
        onlyIn("dev.outrigger.internal.runtime", "org.apache.logging..");
        onlyIn("dev.outrigger.backup.internal.format.archive.tar", "com.github.luben..");
        onlyIn("dev.outrigger.backup.internal.format.archive.tar", "org.apache.commons..");
        onlyIn("dev.outrigger.backup.internal.store.s3", "software.amazon..");
        onlyIn("dev.outrigger.backup.internal.format.encryption", "com.exceptionfactory..");
    }

    /** Any call of a logger can block. The methods of LogThread are called with the current thread as their object. */
    @Test
    void onlyTheLogThreadCallsALogger() {
        String thread = "dev.outrigger.internal.runtime.LogThread";
        holds(noClasses()
                .that(arePublished())
                .and()
                .haveNameNotMatching(thread + "|dev.outrigger.internal.runtime.KeyValueLogger")
                .and() // These change levels and write no event of the library.
                .haveNameNotMatching("dev.outrigger.internal.runtime.(Log|Logback|Jul)Backend.*")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org.slf4j.(?!event.Level).*|java.util.logging.*|java.lang.System.Logger.*"
                        + "|io.netty.util.internal.logging.*|dev.outrigger.internal.runtime.KeyValueLogger"));
        JavaClass logThread = OURS.get(thread);
        assertThat(logThread.getMethodCallsToSelf())
                .filteredOn(call -> !call.getOriginOwner().equals(logThread))
                .isNotEmpty()
                .allMatch(call -> call.getOriginOwner().getSimpleName().equals("Log"));
        assertThat(logThread.getConstructorCallsToSelf())
                .allMatch(call -> call.getOriginOwner().getSimpleName().equals("LogQueue"));
        assertThat(logThread.getFieldsWithTypeOfSelf()).isEmpty();
    }

    /** Each such wait takes its whole time while the log is blocked. */
    @Test
    void theLogIsAwaitedOnlyWhereTheProcessMayEndNext() {
        assertThat(OURS.get("dev.outrigger.internal.runtime.LogQueue").getMethodCallsToSelf())
                .filteredOn(call -> call.getName().equals("flush"))
                .extracting(call -> call.getOrigin())
                .filteredOn(caller -> !caller.getName().equals("close"))
                .extracting(caller -> caller.getOwner().getSimpleName())
                .containsExactlyInAnyOrder("LogQueue", "SidecarAssembly", "VerdictNotifier");
    }

    @Test
    void aLibraryLeavesTheProcessToItsHost() {
        holds(noClasses()
                .that(arePublished())
                .should()
                .callMethod(System.class, "exit", int.class)
                .orShould()
                .callMethod(System.class, "setProperty", String.class, String.class)
                .orShould()
                .callMethod(Runtime.class, "exit", int.class)
                .orShould()
                .callMethod(Runtime.class, "halt", int.class)
                .orShould()
                .callMethod(Runtime.class, "addShutdownHook", Thread.class)
                .orShould()
                .callMethod(Thread.class, "setDefaultUncaughtExceptionHandler", Thread.UncaughtExceptionHandler.class)
                .orShould()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err"));
    }

    @Test
    void nothingStaticChanges() {
        holds(fields().that().areStatic().should().beFinal());
    }

    @Test
    void namesSayWhatAThingIs() {
        holds(noClasses()
                .should()
                .haveSimpleNameEndingWith("Impl")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Manager"));
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(OURS.stream().map(JavaClass::getPackage).distinct())
                .isNotEmpty()
                .allSatisfy(ours -> assertThat(ours.isAnnotatedWith(NullMarked.class))
                        .as(ours.getName())
                        .isTrue());
    }

    private static void onlyIn(String place, String library) {
        holds(noClasses()
                .that(arePublished())
                .and(not(resideInAPackage(place)))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library));
    }

    private static void holds(ArchRule rule) {
        rule.check(OURS);
    }

    private static DescribedPredicate<JavaClass> arePublished() {
        return not(resideInAnyPackage(EXAMPLES, TOOL)).as("are published");
    }
}
