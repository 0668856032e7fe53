package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BoundedLaneTest {

    @Test
    void aRequestForWhichThereIsNoThreadIsRefused() {
        InheritableThreadLocal<String> limit = new InheritableThreadLocal<>() {
            @Override
            protected String childValue(String parentValue) {
                throw new OutOfMemoryError("unable to create native thread");
            }
        };
        BoundedLane pool = new BoundedLane("test", 1, 1);
        limit.set("reached");
        try {
            assertThat(pool.tryExecute(() -> {})).isFalse();
        } finally {
            limit.remove();
        }
        assertThat(pool.tryExecute(() -> {})).isTrue();
        pool.close();
    }
}
