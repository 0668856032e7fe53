package dev.outrigger.backup.internal.operation.create;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class BackupRequestTest {

    private static final Instant NINE = Instant.parse("2027-01-04T09:01:00Z");

    /** Without the last field, this is the layout of 0.6.0. */
    private static final String SAMPLE = """
            {"backup_id":"b1","location":"s3://bucket/backups","table_names":[],"token":"t",\
            "ordered_at":"2027-01-04T09:01:00.000Z","scheduled":true,"rule":null,"behind_restore":true}""";

    private static final String RELEASED = SAMPLE.replace(",\"behind_restore\":true", "");

    @Test
    void theWaitForARestoreIsAnOptionalField() {
        BackupRequest waiting = BackupRequest.decode(RELEASED).behindRestore();

        assertThat(BackupRequest.decode(SAMPLE)).isEqualTo(waiting);
        assertThat(new String(waiting.encode(), UTF_8).strip()).isEqualTo(SAMPLE);
    }

    @Test
    void aRequestWithoutARequesterIsThatOfAnOperator() {
        assertThat(BackupRequest.decode(RELEASED.replace(",\"scheduled\":true", ""))
                        .requester())
                .isEqualTo(BackupRequest.Requester.OPERATOR);
    }

    @Test
    void onlyABackupBehindARestoreGetsANewDateAndNeverAnEarlierOne() {
        Instant later = NINE.plusSeconds(60);

        assertThat(BackupRequest.decode(SAMPLE).begunAt(later).requestedAt()).isEqualTo(later);
        assertThat(BackupRequest.decode(SAMPLE).begunAt(Instant.EPOCH).requestedAt())
                .isEqualTo(NINE);
        assertThat(BackupRequest.decode(RELEASED).begunAt(later).requestedAt()).isEqualTo(NINE);
    }
}
