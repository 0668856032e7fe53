package dev.outrigger.backup.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

class TableExceptionTest {

    private static final String WHAT = "Cannot back up table orders";

    @Test
    void anErrorOfTheDiskGetsARemedyForTheOperatorAndNoPath() {
        assertThat(TableException.explain(WHAT, new FileSystemException("/secret", null, "No space left on device")))
                .isEqualTo(WHAT + ": the disk is full. Free space on that disk, or enlarge it."
                        + " The node's log has the path.");
        assertThat(TableException.explain(WHAT, new IllegalStateException(new AccessDeniedException("/secret"))))
                .startsWith(WHAT + ": permission is denied. Check the owner")
                .doesNotContain("secret", "developer");
    }

    @Test
    void aMissingFileMayBeTheFaultOfTheVolumeOrOfTheHost() {
        assertThat(TableException.explain(WHAT, new NoSuchFileException("/secret")))
                .contains("a file or directory is missing", "volume is mounted", "developer")
                .doesNotContain("secret");
    }

    @Test
    void anyOtherExceptionLeadsToTheLogWithoutItsText() {
        assertThat(TableException.explain(WHAT, new IllegalStateException("secret")))
                .isEqualTo(WHAT + ". " + TableException.SEE_LOG);
    }

    @Test
    void anOwnMessageGetsNoSecondRemedy() {
        assertThat(TableException.explain(WHAT, new TableException("Rename it.", new NoSuchFileException("a"))))
                .isEqualTo("Rename it.");
    }
}
