package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.UndeletableFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Staged files that cannot be deleted neither stop a restore nor become part of a table. */
class UndeletableStagingTest extends RestoreTestBase {

    @Test
    void whatAnotherRestoreHasLeftIsNamedUntilItIsGone() throws Exception {
        backUp("b1", "users");
        try (UndeletableFiles undeletable = new UndeletableFiles(home)) {
            undeletable.write(data(".outrigger/tool-staging/r1.users/shard-0/file"));

            for (String options : new String[] {"b1", "b1 --replace"}) {
                Run run = restore(options);
                run.succeeded();
                assertThat(run.out()).containsOnlyOnce("Cannot remove").contains("leftover-", "permission is denied");
                openNode(false).close();
            }
        }

        assertThat(restore("b1 --replace").out()).contains("Restored").doesNotContain("Cannot remove");
        assertThat(TestFiles.contents(data(""))).doesNotContainValue("left");
    }

    @Test
    void aTableIsStagedAgainWithoutWhatTheLastRunHasLeft() throws Exception {
        backUp("b1", "users");
        assertThat(killAt("complete users"::equals, "b1")).isTrue();
        Path staged = TestFiles.list(data(".outrigger/tool-staging")).getFirst();
        try (UndeletableFiles undeletable = new UndeletableFiles(home)) {
            undeletable.write(staged.resolve("shard-0/stale"));

            Run run = restore("b1");

            run.succeeded();
            assertThat(run.out()).contains("Finished the interrupted restore", "Cannot remove");
            assertThat(TestFiles.contents(data("users"))).containsOnlyKeys("a.txt", "sub/b.txt", ".outrigger-restore");
        }
    }
}
