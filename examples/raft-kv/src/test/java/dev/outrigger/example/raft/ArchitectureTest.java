package dev.outrigger.example.raft;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.net.URL;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The dependency rules of raft-kv. */
@Tag("documents")
class ArchitectureTest {

    private static final JavaClasses OURS = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/dev/outrigger/testing/"))
            .importPackages("dev.outrigger.example");

    private static final String EXAMPLES = "dev.outrigger.example..";
    private static final String HERE = "dev.outrigger.example.raft..";
    private static final String ENGINE = "dev.outrigger.example.raft.engine..";
    private static final String STORE = "dev.outrigger.example.raft.store..";

    @Test
    void onlyTheEngineKnowsRatis() {
        noClasses()
                .that(DescribedPredicate.not(resideInAPackage(ENGINE)))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.ratis..")
                .check(OURS);
        assertThat(OURS.stream().map(JavaClass::getPackageName)).contains("dev.outrigger.example.raft.engine");
    }

    @Test
    void theReplicatedStateKnowsNobodyOfThisNode() {
        noClasses()
                .that()
                .resideInAPackage(STORE)
                .should()
                .dependOnClassesThat(resideInAPackage(HERE).and(DescribedPredicate.not(resideInAPackage(STORE))))
                .check(OURS);
    }

    @Test
    void theEngineKnowsTheStateAndNobodyElseOfThisNode() {
        noClasses()
                .that()
                .resideInAPackage(ENGINE)
                .should()
                .dependOnClassesThat(
                        resideInAPackage(HERE).and(DescribedPredicate.not(resideInAnyPackage(ENGINE, STORE))))
                .check(OURS);
    }

    @Test
    void nobodyElseKnowsThisNode() {
        noClasses()
                .that(DescribedPredicate.not(resideInAPackage(HERE)))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(HERE)
                .check(OURS);
    }

    /** Both examples show what a host can do, so they may use exported packages only. */
    @Test
    void theExamplesUseOnlyExportedPackages() throws IOException {
        Set<String> exported = exportedPackages();
        DescribedPredicate<JavaClass> notExported = DescribedPredicate.describe(
                "are not exported",
                used -> used.getPackageName().startsWith("dev.outrigger.")
                        && !exported.contains(used.getPackageName()));
        assertThat(exported).contains("dev.outrigger.health", "dev.outrigger.netty", "dev.outrigger.backup.spi");
        noClasses()
                .that()
                .resideInAPackage(EXAMPLES)
                .should()
                .dependOnClassesThat(notExported.and(DescribedPredicate.not(resideInAPackage(EXAMPLES))))
                .check(OURS);
    }

    private static Set<String> exportedPackages() throws IOException {
        Set<String> exported = new HashSet<>();
        for (URL descriptor : Collections.list(ClassLoader.getSystemResources("module-info.class"))) {
            try (InputStream in = descriptor.openStream()) {
                ModuleDescriptor.read(in).exports().stream()
                        .filter(export -> !export.isQualified())
                        .forEach(export -> exported.add(export.source()));
            }
        }
        return exported;
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching("dev.outrigger.example.raft.(*)..")
                .should()
                .beFreeOfCycles()
                .check(OURS);
    }

    @Test
    void nothingStaticChanges() {
        fields().that()
                .areDeclaredInClassesThat()
                .resideInAPackage(HERE)
                .and()
                .areStatic()
                .should()
                .beFinal()
                .check(OURS);
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(OURS.stream().map(JavaClass::getPackage).distinct())
                .isNotEmpty()
                .allSatisfy(ours -> assertThat(ours.isAnnotatedWith(NullMarked.class))
                        .as(ours.getName())
                        .isTrue());
    }
}
