package dev.outrigger.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tool at a bucket that allows 40 requests a second, and answers the rest with 503 SlowDown. */
@Tag("slow")
class ThrottledBucketTest extends ChoiceTestBase {

    private FakeBucket bucket;

    @BeforeEach
    void start() throws Exception {
        System.setProperty("aws.accessKeyId", "operator");
        System.setProperty("aws.secretAccessKey", "not-a-secret");
        // If the tool ignored the variable, it would otherwise ask Amazon.
        System.setProperty("aws.endpointUrl", "http://127.0.0.1:1");
        bucket = new FakeBucket(backups.directory);
        bucket.requestsPerSecond = 40;
        backups = new TestBackups(backups.directory.resolve("prod"));
        variables.put("OUTRIGGER_S3_ENDPOINT", bucket.endpoint());
        variables.put("AWS_REGION", "eu-west-3");
    }

    @AfterEach
    void stop() {
        bucket.close();
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        System.clearProperty("aws.endpointUrl");
        assertThat(bucket.throttled).hasPositiveValue();
    }

    @Test
    void restoresAtALocationWith500Tombstones() throws Exception {
        for (int i = 0; i < 500; i++) {
            Manifest old = backup("auto-" + (1_000 + i));
            backups.write(Manifest.tombstone(old.id(), time, old.product(), old.token(), ManifestStatus.DELETED));
        }
        remove(".*users.*");
        backup("b1");
        assertThat(restored(tool(INIT.replace("backups ", "s3://backups/prod "))))
                .isEqualTo("b1");
        assertThat(Collections.frequency(bucket.methods, "HEAD")).isLessThan(20);
    }

    @Test
    void lists168Backups() throws Exception {
        for (int i = 0; i < 168; i++) {
            backup("auto-" + (1_000 + i));
        }
        assertThat(tool("list s3://backups/prod --s3-endpoint " + bucket.endpoint())
                        .succeeded()
                        .out()
                        .lines())
                .filteredOn(line -> line.startsWith("auto-"))
                .hasSize(168);
        assertThat(bucket.methods).doesNotContain("HEAD");
    }
}
