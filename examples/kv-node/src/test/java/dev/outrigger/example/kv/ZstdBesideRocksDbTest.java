package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Running;
import java.nio.file.Path;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The native library of the host may export the same names as ours. */
@Tag("integration")
class ZstdBesideRocksDbTest {

    /** Repeated, since the order in which libraries are found may vary. */
    @RepeatedTest(3)
    void archivesAreCompressedByTheLibraryThatWasMadeForItWhateverTheHostHasLoaded(@TempDir Path directory) {
        Running.Outcome outcome =
                Running.toEnd(ChildJvm.of(ZstdBesideRocksDb.class, directory).command(), "");
        assertThat(outcome.output()).contains("written");
        assertThat(outcome.code()).isZero();
    }
}
