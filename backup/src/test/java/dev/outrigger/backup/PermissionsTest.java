package dev.outrigger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.internal.store.s3.AwsFilesOfUser;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.TmpfsMount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with real users, groups and umasks. Needs root. The users 7001 and 7002 share the group 7100, and 7003 is not in it. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class PermissionsTest {

    private static final String COMPLETED = "\"state\":\"completed\"";
    private static final String LOCATION = "backups/site/kv";

    @TempDir
    static Path libraries;

    private static String classPath;

    @TempDir
    Path directory;

    /** Other users may not read the home of root. */
    @BeforeAll
    static void copyClassPath() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/setpriv"))
                && Files.getAttribute(libraries, "unix:uid").equals(0));
        List<String> copies = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(":", -1)) {
            if (!entry.isEmpty()) {
                Path copy =
                        libraries.resolve(copies.size() + "-" + Path.of(entry).getFileName());
                shell(libraries, "cp -rL '" + entry + "' " + copy);
                copies.add(copy.toString());
            }
        }
        shell(libraries, "chmod -R a+rX .");
        classPath = String.join(":", copies);
    }

    @BeforeEach
    void createHomes() throws Exception {
        shell(
                "chmod 755 .; for user in 0 7001 7002 7003; do install -d -m 755 -o $user -g $user $user $user/data; done");
    }

    @Test
    void aDirectoryOfRootInAReplacedTableStopsNoJobAfterARestart() throws Exception {
        shell("install -d -m 700 -o 7001 backups");
        table("7001/one", "7001:7001", "770");
        shell("mkdir 7001/one/of-root; echo dump > 7001/one/of-root/file");
        assertCompleted(node(7001, "022", "one", "backup b1", "restore b1"));
        // The copy is given up, as after 7 days. Release 0.7.0 has left such a table among the temporary files.
        shell(
                "cd 7001/.one.outrigger; cp -a set-aside/*/* temporary/old; for copy in set-aside/*/*; do mv $copy $copy.removed; done");

        List<String> answers = node(7001, "022", "one", "check", "backup b2", "restore b2");

        assertCompleted(answers.subList(1, 3));
        assertThat(answers)
                .allSatisfy(answer ->
                        assertThat(answer).contains("Cannot remove", "temporary/leftover-", "permission is denied"));
        assertThat(answers.getLast()).contains(".removed: permission is denied");
        shell("chown -R 7001 7001");
        assertThat(node(7001, "022", "one", "backup b3", "restore b3", "check").getLast())
                .isEqualTo("well");
    }

    @Test
    void anAwsFileInAClosedDirectoryIsMissingOnlyIfNothingSuggestsIt() throws Exception {
        shell("install -d -m 700 closed 7001/.aws; ln -s ../closed/aws 7002/.aws");

        assertThat(awsFiles("HOME=$PWD/closed")).isEqualTo("well");
        assertThat(awsFiles("HOME=$PWD/7003")).isEqualTo("well");
        assertThat(List.of(awsFiles("HOME=$PWD/7001"), awsFiles("HOME=$PWD/7002")))
                .containsOnly("the AWS file ~/.aws/credentials cannot be read, since permission is denied");
        assertThat(awsFiles("HOME=$PWD/7003 AWS_CONFIG_FILE=$PWD/closed/deeper/config"))
                .isEqualTo("the AWS file in AWS_CONFIG_FILE cannot be read, since permission is denied");
    }

    private String awsFiles(String variables) throws Exception {
        return shell(as(7001) + "env -i " + variables + " "
                        + String.join(" ", ChildJvm.java("-XX:-UsePerfData", "-cp", classPath)) + " "
                        + AwsFilesOfUser.class.getName())
                .getLast();
    }

    @Test
    void theGroupCopiesBackupsAndAnotherUserReplacesTheNode() throws Exception {
        shell("install -d -m 2770 -g 7100 backups; install -d -m 2770 -o 7002 -g 7100 7002/one");
        table("7001/one", "7001:7001", "770");

        assertCompleted(node(7001, "007", "one", "backup b1"));

        assertThat(modes("backups")).containsExactly("d 2770 7100", "f 640 7100");
        assertThat(directory.resolve(LOCATION + "/pieces")).isNotEmptyDirectory();
        shell(as(7002) + "cp -r backups 7002/copy && ! " + as(7003) + "ls backups");
        assertCompleted(node(7002, "007", "one", "restore b1", "backup b2", "/backups/b1/verify", "/gc"));
        assertThat(modes("7002/one")).containsExactly("d 2770 7100", "f 660 7100");
    }

    @Test
    void restoredTablesTakeTheGroupOfThoseThatTheyReplaceWithinTheUmask() throws Exception {
        shell("install -d -m 775 -o 7001 -g 7100 backups");
        table("7001/data/setgid", "7001:7100", "2770");
        table("7001/data/plain", "7001:7100", "755");
        table("7001/data/private", "7001:7100", "700");
        table("7001/data/foreign", "7001:7200", "2770");
        table("7001/data/lost", "7001:7100", "2770");
        assertCompleted(node(7001, "027", "data", "backup b1"));
        shell("rm -r 7001/data/lost");

        assertCompleted(node(7001, "027", "data", "restore b1"));

        assertThat(modes("backups/site")).containsExactly("d 700 7001", "f 600 7001");
        assertThat(modes("7001/data/setgid")).containsExactly("d 2750 7100", "f 640 7100");
        assertThat(modes("7001/data/plain")).containsExactly("d 750 7100", "f 640 7100");
        assertThat(modes("7001/data/private")).containsExactly("d 700 7001", "d 700 7100", "f 600 7001");
        assertThat(modes("7001/data/foreign")).containsExactly("d 700 7001", "f 600 7001");
        assertThat(modes("7001/data/lost")).containsExactly("d 700 7001", "f 600 7001");
    }

    @Test
    void aUserOutsideTheGroupSharesWhatInheritsTheGroup() throws Exception {
        shell("install -d -m 2750 -o 7003 -g 7100 backups 7003/data");
        table("7003/data/orders", "7003:7100", "2750");

        assertCompleted(node(7003, "000", "data", "backup b1", "restore b1"));

        assertThat(modes("backups")).containsExactly("d 2750 7100", "f 640 7100");
        assertThat(modes("7003/data/orders")).containsExactly("d 2750 7100", "f 640 7100");
    }

    /** The volumes are as Kubernetes leaves them for an {@code fsGroup}. */
    @Test
    void aStrictUmaskKeepsAllPrivateUntilTheOperatorOpensTheFiles() throws Exception {
        shell("install -d -m 2775 -o 0 -g 7100 backups 7001/data");
        table("7001/data/orders", "0:7100", "2775");

        assertCompleted(node(7001, "077", "data", "backup b1", "restore b1"));

        assertThat(modes("backups/site")).containsExactly("d 2700 7100", "f 600 7100");
        assertThat(modes("7001/data/orders")).containsExactly("d 2700 7100", "f 600 7100");
        assertThat(node(7002, "022", "data", "list").get(0)).startsWith("502").contains(denied("backups/site"));

        shell("chgrp -R 7100 backups; chmod -R g+rX backups; find backups -type d -exec chmod g+s {} +");
        assertCompleted(node(7001, "022", "data", "backup b2"));
        assertThat(modes("backups/site")).containsExactly("d 2750 7100", "f 640 7100");
        assertCompleted(node(7002, "022", "data", "restore b1"));
    }

    @Test
    void aUserRestoresReadOnlyDirectoriesAndPrivateFilesOnTheVolumeOfAPod() throws Exception {
        shell("install -d -m 2775 -o 0 -g 7100 backups 7001/data");
        table("7001/data/orders", "7001:7100", "2775");
        shell("cd 7001/data/orders; install -m 400 -o 7001 sub/rows jmx; chmod 555 sub/rows; chmod a-w sub");

        assertCompleted(node(7001, "002", "data", "backup b1", "restore b1", "backup b2", "restore b2", "restore b2"));

        assertThat(shell("cd 7001/data/orders; stat -c '%a %g %n' . jmx sub sub/rows"))
                .containsExactly("2770 7100 .", "400 7100 jmx", "2750 7100 sub", "550 7100 sub/rows");
        assertThat(shell("find 7001/data/.outrigger -name rows"))
                .as("the oldest and the newest copy, since the read-only one between them is deleted")
                .hasSize(2)
                .allMatch(path -> path.contains("/set-aside/"));
    }

    @Test
    void aBackupOfRootIsUnreadAndStaysAndErrorsNameThePath() throws Exception {
        shell("install -d -m 700 -o 7001 backups");
        table("7001/data/orders", "7001:7001", "700");
        table("0/data/other", "0:0", "700");
        assertCompleted(node(7001, "022", "data", "backup b1"));
        assertCompleted(node(0, "022", "data", "backup b2"));
        List<String> ofRoot = shell("find backups -user 0 | sort");

        List<String> answers = node(7001, "022", "data", "list", "/gc", "backup b3", "/backups/b3/verify");

        assertThat(shell("find backups -user 0 | sort")).isEqualTo(ofRoot);
        assertCompleted(answers.subList(1, 4));
        assertThat(answers.get(0))
                .contains("\"status\":\"unread\"", denied(LOCATION + "/b2-cluster-metadata.json"))
                .doesNotContain("corrupt");
    }

    @Test
    void noNewBackupRestsOnPiecesThatAVerificationWasDenied() throws Exception {
        shell("install -d -m 700 -o 7001 backups");
        table("7001/data/orders", "7001:7001", "700");
        shell("head -c 2000000 /dev/zero > 7001/data/orders/sub/rows");
        assertCompleted(node(7001, "022", "data", "backup b1"));
        shell("chown 0 " + LOCATION + "/pieces/*.zst");

        List<String> answers = node(7001, "022", "data", "/backups/b1/verify", "backup b2", "restore b2");
        shell("chown -R 7001 backups");

        assertThat(answers.get(0))
                .containsPattern(
                        "\\Q" + directory.resolve(LOCATION + "/pieces") + "\\E/[^ ]+\\.zst: permission is denied\\.");
        assertCompleted(answers.subList(1, 3));
        assertThat(node(7001, "022", "data", "/backups/b1/verify", "list").get(1))
                .doesNotContain("\"status\":\"damaged\"");
    }

    @Test
    void aBackupNamesTheDirectoryOfPiecesThatAnotherUserHasCreated() throws Exception {
        shell("install -d -m 700 -o 7001 backups");
        table("7001/data/orders", "7001:7001", "700");
        assertCompleted(node(7001, "022", "data", "backup b1"));
        shell("chown 0 " + LOCATION + "/pieces");

        assertThat(node(7001, "022", "data", "backup b2").get(0)).contains(denied(LOCATION + "/pieces"));
    }

    @Test
    void aRestoreNamesTheFileThatTheDiskRefuses() throws Exception {
        shell("install -d backups");
        table("0/data/orders", "0:0", "700");
        shell("cd 0/data/orders/sub; touch $(seq -f file-%g 50)");
        assertCompleted(node(0, "022", "data", "backup b1"));
        try (TmpfsMount disk = TmpfsMount.mount(directory.resolve("0/data"), "size=1g,nr_inodes=30")) {
            assumeTrue(disk.isMounted(), "this process may not mount a file system");

            assertThat(node(0, "022", "data", "restore b1").get(0))
                    .containsPattern("Cannot write the file 'sub/file-\\d+' of the restored table .*: the disk is full")
                    .doesNotContain("0/data");
        }
    }

    private String denied(String path) {
        return directory.resolve(path) + ": permission is denied.";
    }

    private static void assertCompleted(List<String> jobs) {
        assertThat(jobs).allSatisfy(job -> assertThat(job).contains(COMPLETED));
    }

    private void table(String path, String owner, String mode) throws Exception {
        shell("mkdir -p %1$s/sub %1$s/empty/too; echo %1$s > %1$s/sub/rows; chown -R %2$s %1$s; chmod -R %3$s %1$s"
                .concat("; chmod a-xs %1$s/sub/rows")
                .formatted(path, owner, mode));
    }

    /** Returns each combination of type, mode and group in a tree. */
    private List<String> modes(String path) throws Exception {
        return shell("find " + path + " -printf '%y %m %G\\n' | sort -u");
    }

    private List<String> node(int user, String umask, String data, String... steps) throws Exception {
        shell("cd " + user + "; umask " + umask + "; " + as(user)
                + String.join(" ", ChildJvm.java("-XX:-UsePerfData", "-cp", classPath)) + " "
                + NodeOfUser.class.getName()
                + " " + directory.resolve("backups") + " " + data + " '" + String.join("' '", steps) + "'");
        return Files.readAllLines(directory.resolve(user + "/answers"));
    }

    private static String as(int user) {
        return "setpriv --reuid=" + user + " --regid=" + user + (user == 7003 ? " --clear-groups " : " --groups=7100 ");
    }

    private List<String> shell(String script) throws Exception {
        return shell(directory, script);
    }

    private static List<String> shell(Path in, String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .directory(in.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
