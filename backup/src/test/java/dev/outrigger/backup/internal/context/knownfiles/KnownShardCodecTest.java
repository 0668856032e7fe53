package dev.outrigger.backup.internal.context.knownfiles;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.context.knownfiles.KnownShard.WrittenList;
import dev.outrigger.backup.internal.disk.FileIdentity;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.spi.TableName;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KnownShardCodecTest {

    /** Version 1 of {@link #shard}. If the layout changes, raise the version. */
    private static final byte[] SAMPLE = Base64.getMimeDecoder().decode("""
            ABVvdXRyaWdnZXIga25vd24gZmlsZXMAAAABAAlvcmRlcnMvw7wAAAAJAAAAAgACYjIAAmIxAAAACgAAAAAAAAABAAAAAAAAAAEA
            AAAAAAAAAgAAAAAAAAADAAAAAAAAAAQAAAAAAAAABQAAAAYAAAAAAAAAAQAAAAcAAAAIAQEAAAABAEBhMzMwMzk1Y2MwYTUzYWQx
            MjA3NzM2NTQ2YWZmZjQ3MzU5NDA5Mzc1NjRiYmY3NWNlMWVkYWQ0MDc4MGQ5MTM5AAAAAQAAAAsAAAABAEAwZWIzZTM2YmZiMjRk
            Y2Q5YmIxZDFiZWNlMTUzMTIxNmI1OTUzOWE4ZmRlMTdlZTgwMjI0YWYwNjUzYzkyYWEzAAAAANAOMBw=
            """);

    private static KnownShard shard() {
        BackupId first = new BackupId("b1");
        BackupId second = new BackupId("b2");
        FileIdentity identity = new FileIdentity(1, 2, 3, 4, 5);
        KnownFile file = new KnownFile(identity, 6, second);
        file.committedIn = first;
        file.pathHash = 7;
        file.readIn = 8;
        file.isInDoubt = true;
        file.hasChanged = true;
        KnownShard shard = new KnownShard(new TableName("orders/ü"), 9);
        shard.files.put(KnownShard.Key.of(identity), file);
        shard.backups.continueAfter(second, 10);
        shard.addList(new WrittenList(Sha256.of("list".getBytes(UTF_8)), first, Map.of(file, 11)));
        shard.addArchive(Sha256.of("archive".getBytes(UTF_8)), second);
        return shard;
    }

    private static byte[] encode(KnownShard shard) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        KnownShardCodec.encode(shard, out);
        return out.toByteArray();
    }

    private static KnownShard decode(byte[] content) throws IOException {
        return KnownShardCodec.decode(new ByteArrayInputStream(content));
    }

    @Test
    void theSampleIsWrittenAndReadWhole() throws IOException {
        assertThat(encode(shard())).isEqualTo(SAMPLE);
        assertThat(encode(decode(SAMPLE))).isEqualTo(SAMPLE);
    }

    @Test
    void eachFlippedBitAndEachCutIsNoticed() {
        for (int bit = 0; bit < 8 * SAMPLE.length; bit++) {
            byte[] flipped = SAMPLE.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            assertThatThrownBy(() -> decode(flipped)).as("bit %s", bit).isInstanceOf(IOException.class);
        }
        for (int length = 0; length < SAMPLE.length; length++) {
            byte[] cut = Arrays.copyOf(SAMPLE, length);
            assertThatThrownBy(() -> decode(cut)).as("%s bytes", length).isInstanceOf(IOException.class);
        }
    }
}
