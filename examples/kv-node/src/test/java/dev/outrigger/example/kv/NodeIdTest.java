package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeIdTest {

    @Test
    void aNodeKeepsItsFirstId(@TempDir Path data) throws Exception {
        assertThat(NodeId.loadOrCreate(data, "first")).isEqualTo("first");
        assertThat(NodeId.loadOrCreate(data, "second")).isEqualTo("first");
    }
}
