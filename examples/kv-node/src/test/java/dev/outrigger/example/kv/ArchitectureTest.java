package dev.outrigger.example.kv;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The dependency rules of all modules. */
@Tag("documents")
class ArchitectureTest {

    private static final String ROOT = "dev.outrigger.";

    private static final JavaClasses OURS = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/dev/outrigger/testing/"))
            .importPackages("dev.outrigger");

    private static final String OPS = "dev.outrigger.ops..";
    private static final String HTTP = "dev.outrigger.http..";
    private static final String TASK = "dev.outrigger.task..";
    private static final String NETTY = "dev.outrigger.netty..";
    private static final String BACKUP = "dev.outrigger.backup..";
    private static final String TOOL = "dev.outrigger.backup.tool";
    private static final String EXAMPLES = "dev.outrigger.example..";

    /** Each package below {@code dev.outrigger}, and the packages that may use it. A commit that adds a user gives the reason. */
    private static final String USERS = """
            accesslog: netty netty.internal.server ops.admin
            backup.internal.archive: backup.internal.cluster backup.internal.create backup.internal.manifest backup.internal.pieces \
                backup.internal.repository backup.internal.restore backup.internal.verify
            backup.internal.archive.tar: backup backup.internal.archive backup.internal.context backup.internal.create \
                backup.internal.manifest backup.internal.pieces backup.internal.repository backup.internal.restore backup.internal.verify
            backup.internal.catalog: backup backup.internal.http backup.internal.jobs backup.internal.replacement
            backup.internal.cluster: backup
            backup.internal.cluster.restore: backup.internal.cluster
            backup.internal.context: backup backup.internal.catalog backup.internal.cluster backup.internal.cluster.restore \
                backup.internal.create backup.internal.deletion backup.internal.http backup.internal.jobs backup.internal.metrics \
                backup.internal.node backup.internal.pieces backup.internal.replacement backup.internal.repository backup.internal.restore \
                backup.internal.retention backup.internal.schedule backup.internal.series backup.internal.verify
            backup.internal.create: backup backup.internal.cluster backup.internal.http backup.internal.jobs backup.internal.node \
                backup.internal.schedule
            backup.internal.deletion: backup.internal.http backup.internal.jobs
            backup.internal.disk: backup.directory backup.internal.archive backup.internal.archive.tar backup.internal.encryption \
                backup.store backup.store.file backup.store.s3
            backup.internal.encryption: backup backup.internal.archive backup.internal.archive.tar backup.internal.catalog \
                backup.internal.cluster backup.internal.create backup.internal.http backup.internal.jobs backup.internal.manifest \
                backup.internal.names backup.internal.pieces backup.internal.repository backup.internal.restore backup.internal.series \
                backup.internal.verify
            backup.internal.host: backup backup.directory backup.internal.archive backup.internal.archive.tar backup.internal.cluster \
                backup.internal.cluster.restore backup.internal.create backup.internal.jobs backup.internal.restore
            backup.internal.http: backup backup.internal.cluster backup.internal.node
            backup.internal.jobs: backup backup.internal.cluster backup.internal.cluster.restore backup.internal.http backup.internal.node \
                backup.internal.schedule
            backup.internal.manifest: backup backup.internal.catalog backup.internal.cluster backup.internal.context backup.internal.create \
                backup.internal.deletion backup.internal.http backup.internal.jobs backup.internal.metrics backup.internal.node \
                backup.internal.pieces backup.internal.replacement backup.internal.repository backup.internal.restore \
                backup.internal.retention backup.internal.schedule backup.internal.series backup.internal.verify
            backup.internal.metrics: backup backup.internal.cluster backup.internal.cluster.restore backup.internal.jobs \
                backup.internal.node
            backup.internal.names: backup backup.internal.catalog backup.internal.cluster backup.internal.cluster.restore \
                backup.internal.context backup.internal.create backup.internal.deletion backup.internal.http backup.internal.jobs \
                backup.internal.manifest backup.internal.metrics backup.internal.pieces backup.internal.replacement \
                backup.internal.repository backup.internal.restore backup.internal.retention backup.internal.schedule \
                backup.internal.series backup.internal.verify
            backup.internal.node: backup backup.internal.cluster
            backup.internal.pieces: backup.internal.cluster backup.internal.create backup.internal.repository backup.internal.retention \
                backup.internal.series backup.internal.verify
            backup.internal.replacement: backup backup.internal.cluster backup.internal.http backup.internal.jobs backup.internal.node
            backup.internal.repository: backup backup.internal.catalog backup.internal.cluster backup.internal.cluster.restore \
                backup.internal.create backup.internal.deletion backup.internal.http backup.internal.jobs backup.internal.metrics \
                backup.internal.node backup.internal.replacement backup.internal.restore backup.internal.retention backup.internal.series \
                backup.internal.verify
            backup.internal.restore: backup backup.internal.cluster backup.internal.cluster.restore backup.internal.http \
                backup.internal.jobs backup.internal.node backup.internal.schedule
            backup.internal.retention: backup backup.internal.catalog backup.internal.cluster backup.internal.deletion backup.internal.jobs \
                backup.internal.metrics backup.internal.replacement backup.internal.schedule
            backup.internal.schedule: backup backup.internal.cluster backup.internal.http backup.internal.node
            backup.internal.series: backup.internal.cluster backup.internal.create backup.internal.deletion backup.internal.restore \
                backup.internal.verify
            backup.internal.state: backup.internal.restore backup.internal.task
            backup.internal.task: backup backup.internal.cluster backup.internal.cluster.restore backup.internal.http backup.internal.jobs \
                backup.internal.metrics backup.internal.node backup.internal.schedule
            backup.internal.verify: backup.internal.jobs
            backup.location: backup
            backup.peer: backup
            backup.spi: backup backup.directory backup.internal.archive backup.internal.catalog backup.internal.cluster \
                backup.internal.cluster.restore backup.internal.context backup.internal.create backup.internal.host backup.internal.http \
                backup.internal.jobs backup.internal.manifest backup.internal.names backup.internal.node backup.internal.replacement \
                backup.internal.repository backup.internal.restore backup.internal.retention backup.internal.schedule \
                backup.internal.series backup.internal.verify backup.location backup.peer backup.store.s3
            backup.store: backup backup.internal.catalog backup.internal.cluster backup.internal.cluster.restore backup.internal.context \
                backup.internal.create backup.internal.deletion backup.internal.host backup.internal.http backup.internal.jobs \
                backup.internal.manifest backup.internal.metrics backup.internal.names backup.internal.node backup.internal.pieces \
                backup.internal.replacement backup.internal.repository backup.internal.restore backup.internal.retention \
                backup.internal.schedule backup.internal.series backup.internal.verify backup.spi backup.store.file backup.store.s3
            backup.store.file: backup.internal.http backup.internal.repository backup.internal.task
            backup.store.s3: backup.internal.repository
            cluster: backup backup.internal.cluster backup.internal.cluster.restore backup.internal.restore backup.peer backup.spi \
                cluster.internal netty ops ops.cluster ops.health
            cluster.internal: cluster netty ops.cluster ops.health
            concurrent: backup.internal.cluster backup.internal.cluster.restore backup.internal.http backup.internal.schedule \
                backup.internal.task file.internal health.internal ops.health secrets
            file: file.internal http http.auth http.internal netty netty.internal.tls ops.admin settings
            file.internal: backup.directory backup.internal.replacement backup.internal.restore backup.internal.state backup.store.file \
                http.auth netty netty.internal.server netty.internal.tls ops.health secrets
            health: backup backup.internal.jobs backup.internal.node backup.internal.schedule cluster cluster.internal health.internal netty \
                ops ops.admin ops.health
            health.internal: cluster.internal health netty ops.admin ops.cluster ops.health
            http: backup backup.internal.cluster backup.internal.http backup.internal.node backup.store.s3 http.auth http.internal netty \
                netty.internal.dispatch netty.internal.http1 netty.internal.server openapi ops ops.admin ops.cluster ops.health ops.scrape
            http.auth: http netty
            http.internal: backup backup.internal.http backup.store.s3 http netty netty.internal.dispatch netty.internal.server openapi \
                ops.admin ops.health ops.scrape
            json: backup.directory backup.internal.archive backup.internal.catalog backup.internal.cluster backup.internal.create \
                backup.internal.deletion backup.internal.encryption backup.internal.http backup.internal.jobs backup.internal.manifest \
                backup.internal.metrics backup.internal.names backup.internal.replacement backup.internal.repository \
                backup.internal.restore backup.internal.retention backup.internal.schedule backup.internal.task cluster.internal http \
                http.internal openapi ops.admin ops.cluster ops.health ops.scrape schema secrets task
            library: backup netty
            log: accesslog backup backup.directory backup.internal.cluster backup.internal.cluster.restore backup.internal.context \
                backup.internal.create backup.internal.deletion backup.internal.encryption backup.internal.http backup.internal.jobs \
                backup.internal.metrics backup.internal.node backup.internal.pieces backup.internal.replacement backup.internal.restore \
                backup.internal.schedule backup.internal.series backup.internal.state backup.internal.task backup.internal.verify \
                backup.store.s3 cluster.internal concurrent file.internal health.internal metrics metrics.internal netty \
                netty.internal.dispatch netty.internal.server netty.internal.tls ops ops.admin ops.cluster ops.health ops.scrape secrets \
                settings
            metrics: backup backup.internal.metrics backup.internal.schedule metrics.internal netty ops ops.admin ops.cluster ops.health \
                ops.scrape
            metrics.internal: metrics netty netty.internal.dispatch netty.internal.server ops.admin ops.health ops.scrape
            netty: netty.internal.server
            netty.internal.dispatch: netty netty.internal.server
            netty.internal.http1: netty netty.internal.dispatch netty.internal.server
            netty.internal.server: netty
            netty.internal.tls: netty netty.internal.http1 netty.internal.server
            openapi: netty ops.admin
            ops: backup backup.internal.archive.tar backup.internal.cluster backup.internal.http backup.internal.node library netty \
                netty.internal.server ops.admin ops.cluster ops.health ops.scrape
            ops.admin: netty
            ops.cluster: netty
            ops.health: netty
            ops.scrape: netty
            schema: http
            secrets: backup backup.internal.cluster backup.internal.encryption backup.peer cluster cluster.internal netty ops.admin
            settings: backup netty
            shard: cluster.internal health.internal netty ops.cluster ops.health
            shard.internal: backup.internal.manifest backup.spi cluster cluster.internal ops.cluster ops.health
            task: backup backup.internal.cluster backup.internal.cluster.restore backup.internal.http backup.internal.jobs \
                backup.internal.metrics backup.internal.node backup.internal.schedule backup.internal.task
            task.internal: backup.internal.task task
            text: backup backup.internal.cluster backup.internal.cluster.restore backup.internal.http backup.internal.jobs \
                backup.internal.restore backup.internal.task cluster.internal file health.internal http.auth http.internal json netty \
                netty.internal.tls ops.admin ops.cluster ops.health secrets settings
            """;

    /** The tool is a program, so the rules for the library do not apply to it. It has this one instead. */
    @Test
    void theToolUsesOnlyWhatReadsBackupsAndNobodyUsesIt() {
        assertThat(OURS.stream()
                        .filter(type -> type.getPackageName().equals(TOOL))
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency.getTargetClass().getPackageName())
                        .filter(name -> name.startsWith(ROOT) && !name.equals(TOOL))
                        .map(ArchitectureTest::shortName))
                .containsOnly("""
                        backup.internal.archive backup.internal.archive.tar backup.internal.catalog backup.internal.context \
                        backup.internal.encryption backup.internal.manifest backup.internal.names backup.internal.repository \
                        backup.internal.verify backup.spi backup.store backup.store.file backup.store.s3 file.internal json ops""".split(" "));
        holds(noClasses()
                .that()
                .resideOutsideOfPackage(TOOL)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(TOOL, "picocli..", "me.tongfei.."));
        holds(noClasses()
                .that()
                .resideInAPackage(TOOL)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("com.fasterxml..", "com.github.luben..", "org.apache..", "software.amazon.."));
    }

    @Test
    void eachPackageIsUsedOnlyByThoseThatMay() {
        Map<String, Set<String>> used = new TreeMap<>();
        for (JavaClass user : OURS) {
            for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                String from = user.getPackageName();
                String to = dependency.getTargetClass().getPackageName();
                if (isPublished(from) && isPublished(to) && !from.equals(to)) {
                    used.computeIfAbsent(shortName(to), name -> new TreeSet<>()).add(shortName(from));
                }
            }
        }
        Map<String, List<String>> allowed = USERS.lines()
                .map(line -> line.split(": +"))
                .collect(toMap(parts -> parts[0], parts -> List.of(parts[1].split(" +"))));
        assertThat(used)
                .allSatisfy((name, users) -> assertThat(allowed.getOrDefault(name, List.of()))
                        .as("users of " + name)
                        .containsAll(users));
    }

    private static boolean isPublished(String packageName) {
        return packageName.startsWith(ROOT) && !packageName.startsWith(ROOT + "example.") && !packageName.equals(TOOL);
    }

    private static String shortName(String packageName) {
        return packageName.substring(ROOT.length());
    }

    @Test
    void noModuleKnowsTheExamples() {
        holds(noClasses().that(arePublished()).should().dependOnClassesThat().resideInAPackage(EXAMPLES));
    }

    @Test
    void coreKnowsNeitherTheTransportNorBackup() {
        holds(noClasses()
                .that(arePublished())
                .and(not(resideInAnyPackage(NETTY, BACKUP)))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(NETTY, BACKUP));
    }

    @Test
    void theTransportAndBackupDoNotKnowEachOther() {
        holds(noClasses()
                .that()
                .resideInAPackage(BACKUP)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(NETTY));
        holds(noClasses()
                .that()
                .resideInAPackage(NETTY)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(BACKUP));
    }

    @Test
    void theAlgorithmsOfBackupKnowNeitherHttpNorTasks() {
        holds(noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.outrigger.backup.internal.create..",
                        "dev.outrigger.backup.internal.restore..",
                        "dev.outrigger.backup.internal.verify..",
                        "dev.outrigger.backup.internal.catalog..",
                        "dev.outrigger.backup.internal.retention..",
                        "dev.outrigger.backup.internal.deletion..",
                        "dev.outrigger.backup.internal.repository..",
                        "dev.outrigger.backup.spi..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(HTTP, OPS, TASK, "dev.outrigger.backup.internal.task.."));
    }

    @Test
    void onlyOneClassCallsOtherMembers() {
        holds(noClasses()
                .that(arePublished())
                .and(not(resideInAPackage("dev.outrigger.backup.internal.cluster")))
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.net\\.(Http)?URLConnection|java\\.net\\.http\\..*"));
    }

    @Test
    void packagesFormNoCycle() {
        holds(slices().matching("dev.outrigger.(*)..").should().beFreeOfCycles());
        holds(slices().matching("dev.outrigger.backup.internal.(**)").should().beFreeOfCycles());
    }

    @Test
    void eachForeignLibraryHasOnePlace() {
        onlyIn("dev.outrigger.json..", "com.fasterxml.jackson..");
        onlyIn("dev.outrigger.metrics..", "io.prometheus..");
        onlyIn(NETTY, "io.netty..");
        onlyIn("dev.outrigger.log..", "org.slf4j");
        onlyIn("dev.outrigger.backup.internal.archive.tar", "com.github.luben..");
        onlyIn("dev.outrigger.backup.internal.archive.tar", "org.apache.commons..");
        onlyIn("dev.outrigger.backup.store.s3", "software.amazon..");
        onlyIn("dev.outrigger.backup.internal.encryption", "com.exceptionfactory..");
    }

    /** Any call of a logger can block. The methods of LogThread are called with the current thread as their object. */
    @Test
    void onlyTheLogThreadCallsALogger() {
        String thread = "dev.outrigger.log.LogThread";
        holds(noClasses()
                .that(arePublished())
                .and()
                .haveNameNotMatching(thread + "|dev.outrigger.log.KeyValueLogger")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org.slf4j.(?!event.Level).*|java.util.logging.*|java.lang.System.Logger.*"
                        + "|io.netty.util.internal.logging.*|dev.outrigger.log.KeyValueLogger"));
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
        assertThat(OURS.get("dev.outrigger.log.LogQueue").getMethodCallsToSelf())
                .filteredOn(call -> call.getName().equals("flush"))
                .extracting(call -> call.getOriginOwner().getSimpleName() + "."
                        + call.getOrigin().getName())
                .filteredOn(caller -> !caller.endsWith(".close"))
                .containsOnly("LogQueue.flush", "SidecarAssembly.start", "VerdictNotifier.notifyListener");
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
