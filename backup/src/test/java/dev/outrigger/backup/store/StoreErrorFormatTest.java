package dev.outrigger.backup.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.store.StoreException.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The literals are those of release 0.5.0. Do not adapt them to the code. */
class StoreErrorFormatTest {

    @Test
    void onlyAFailureThatCanPassIsMarkedAsAWait() {
        assertThat(new StoreException(Kind.WAIT, "It is down.", "Start it.").describe())
                .isEqualTo("Because of an error, the store of backups is not available. It is down. Start it.")
                .matches(StoreErrorFormat::describesWait);
        assertThat(StoreErrorFormat.describesWait(new StoreException(Kind.REFUSED, "No.", "Ask.").describe()))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSED, the store of backups refuses this member: No. Ask.",
        "WAIT, the store of backups is unavailable to this member: No. Ask."
    })
    void theKindReachesTheCoordinator(Kind kind, String error) {
        assertThat(StoreErrorFormat.encodeForCoordinator(new StoreException(kind, "No.", "Ask.")))
                .isEqualTo(error);

        assertThat(StoreErrorFormat.withoutPrefix(error)).isEqualTo("No. Ask.");
        StoreException decoded = StoreErrorFormat.decodeFromMember("n2", error).orElseThrow();
        assertThat(decoded.kind()).isEqualTo(kind);
        assertThat(decoded.reason()).isEqualTo("Member n2 cannot use the store. No. Ask.");
    }

    @Test
    void theDiskOfAMemberMakesAJobWaitWithoutBlamingTheStore() {
        String reason = "This node cannot keep parts of uploads in its state directory: the disk is full.";
        String error = "the store of backups is unavailable to this member: " + reason;

        assertThat(StoreErrorFormat.decodeFromMember("n2", error).orElseThrow().describe())
                .isEqualTo("Member n2 cannot use the store. " + reason)
                .matches(StoreErrorFormat::describesWait);
    }

    @Test
    void anotherErrorOfAMemberIsNoFailureOfTheStore() {
        assertThat(StoreErrorFormat.decodeFromMember("n2", "The table is closed."))
                .isEmpty();
    }
}
