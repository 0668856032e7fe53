package dev.outrigger.example.guards;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaParameterizedType;
import com.tngtech.archunit.core.domain.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of the module backup that have one place each, as docs/design/architecture.md describes them. */
@Tag("documents")
class BackupArchitectureTest {

    private static final String ROOT = "dev.outrigger.backup.";

    private static final JavaClasses BACKUP = MainClasses.ALL.that(resideInAPackage("dev.outrigger.backup.."));

    private static final JavaClass STORE = type("internal.store.ObjectStore");

    @Test
    void onlyTheRepositoryUsesAStore() {
        assertThat(callers(call -> call.getTargetOwner().isAssignableTo(STORE.getName()))
                        .filter(outside("tool"))
                        .map(JavaClass::getPackageName))
                .containsOnly(ROOT + "internal.repository", ROOT + "internal.repository.pieces");
    }

    @Test
    void theToolHasNoStoreButOneThatRefusesWrites() {
        assertThat(Stream.of(
                                "internal.store.ObjectStore",
                                "internal.store.file.DirectoryStore",
                                "internal.store.s3.S3Store",
                                "internal.repository.ObjectStoreFactory")
                        .flatMap(name -> users(type(name)))
                        .filter(outside("tool").negate())
                        .map(BackupArchitectureTest::file))
                .containsOnly("ReadOnlyStore", "ReadOnlyStores");
    }

    /** The builder and the tool only pass the key on. The list of backups shows a manifest without its signature. */
    @Test
    void onlyTheRepositoryHasTheSigningKey() {
        assertThat(users(type("internal.format.manifest.ManifestSigner"))
                        .filter(user -> !user.getPackageName().equals(ROOT + "internal.repository"))
                        .filter(outside("internal.repository.pieces", "internal.format.manifest"))
                        .map(BackupArchitectureTest::file))
                .containsOnly("BackupKeys", "CatalogJson", "OpenLocation");
    }

    @Test
    void threeClassesDeleteAtALocation() {
        assertThat(callers(call -> call.getTargetOwner().isAssignableTo(STORE.getName())
                                && Set.of("delete", "tryDelete", "removeUnfinished")
                                        .contains(call.getName()))
                        .filter(caller -> !caller.isAssignableTo(STORE.getName()))
                        .map(BackupArchitectureTest::file))
                .containsOnly("FileRemoval", "PieceStore", "RecordFiles");
    }

    /** A marker and the result of a verification contain names, which are read as they are. */
    @Test
    void onlyOnePackageBuildsFileNames() {
        assertThat(callers(call -> call.getTargetOwner().equals(type("internal.store.ObjectName"))
                                && call.getName().equals("<init>"))
                        .filter(outside("internal.format.names"))
                        .map(BackupArchitectureTest::file))
                .containsOnly("BackupMarker", "DamagedFile");
    }

    /** The catalog answers from the cache, and a deletion must decide by what is at the location now. */
    @Test
    void noPackageThatDeletesUsesTheCatalog() {
        assertThat(BACKUP.stream()
                        .filter(outside("internal.operation.catalog").negate())
                        .flatMap(BackupArchitectureTest::users)
                        .filter(outside(
                                        "internal.operation.deletion",
                                        "internal.repository.retention",
                                        "internal.repository.series")
                                .negate()))
                .isEmpty();
    }

    @Test
    void oneClassWritesArchivesAndOneUnpacksThem() {
        assertThat(users(type("internal.format.archive.ShardArchiveWriter"))
                        .filter(outside("internal.format.archive"))
                        .map(BackupArchitectureTest::file))
                .containsOnly("ShardBackup");
        assertThat(users(type("internal.format.archive.ShardArchiveReader"))
                        .filter(outside("internal.format.archive"))
                        .map(BackupArchitectureTest::file))
                .containsOnly("ShardDownload");
    }

    @Test
    void onlyTheSetupKnowsWhetherThisIsACluster() {
        Stream<JavaClass> either = BACKUP.stream()
                .filter(outside("internal.node.cluster")
                        .negate()
                        .or(type -> file(type).equals("SingleNodeTopology")));
        assertThat(either.flatMap(BackupArchitectureTest::users)
                        .filter(outside("internal.node.cluster"))
                        .map(BackupArchitectureTest::file))
                .containsOnly("BackupsBuilder", "ClusterSnapshots");
        assertThat(users(type("spi.ShardPlacement"))
                        .filter(outside("internal.node.cluster"))
                        .map(BackupArchitectureTest::file))
                .containsOnly("BackupsBuilder");
        assertThat(callers(call -> call.getName().equals("SINGLE_NODE")).map(BackupArchitectureTest::file))
                .as("those who create the plan of a single node, and run it")
                .containsOnly("RestorePlan", "RestorePlanCodec", "RestorePlanner", "SingleNodeRestore");
    }

    /** Both would be ways to ask all the same. */
    @Test
    void noPartOfATopologyIsOptionalOrAskedForItsClass() {
        List<JavaClass> parts = Stream.of(
                        "node.Topology",
                        "operation.create.TableWriter",
                        "job.RestoreService$Coordinator",
                        "job.TestRestoreTask$TestRestore",
                        "job.RestoreTask",
                        "job.schedule.BackupScheduler")
                .map(name -> type("internal." + name))
                .toList();
        Predicate<JavaClass> isPart = type ->
                parts.stream().anyMatch(part -> assignableTo(part.getName()).test(type));
        for (JavaClass type : BACKUP) {
            assertThat(type.getInstanceofChecks()).noneMatch(check -> isPart.test(check.getRawType()));
            Stream<JavaType> declared = Stream.concat(
                    type.getFields().stream().map(field -> field.getType()),
                    type.getCodeUnits().stream().flatMap(BackupArchitectureTest::signature));
            assertThat(declared)
                    .as(type.getName())
                    .noneMatch(each -> each instanceof JavaParameterizedType generic
                            && generic.toErasure().isEquivalentTo(Optional.class)
                            && isPart.test(
                                    generic.getActualTypeArguments().get(0).toErasure()));
        }
    }

    private static Stream<JavaType> signature(JavaCodeUnit code) {
        return Stream.concat(Stream.of(code.getReturnType()), code.getParameterTypes().stream());
    }

    private static JavaClass type(String name) {
        return BACKUP.get(ROOT + name);
    }

    /** Returns the classes outside the stores that make such a call, also by a method reference, or use such a field. */
    private static Stream<JavaClass> callers(Predicate<JavaAccess<?>> which) {
        return BACKUP.stream()
                .filter(outside("internal.store"))
                .filter(type -> type.getAccessesFromSelf().stream().anyMatch(which));
    }

    private static Stream<JavaClass> users(JavaClass type) {
        return type.getDirectDependenciesToSelf().stream()
                .map(Dependency::getOriginClass)
                .filter(user -> BACKUP.contain(user.getName()) && !file(user).equals(file(type)));
    }

    private static Predicate<JavaClass> outside(String... packages) {
        return type -> Stream.of(packages).noneMatch(name -> type.getName().startsWith(ROOT + name + "."));
    }

    private static String file(JavaClass type) {
        return type.getName().replaceAll(".*\\.|\\$.*", "");
    }
}
