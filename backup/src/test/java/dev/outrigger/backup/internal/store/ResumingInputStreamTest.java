package dev.outrigger.backup.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResumingInputStreamTest {

    private static final byte[] CONTENT = ObjectStoreContract.content(1_000);

    private final List<Long> positions = new ArrayList<>();

    @Test
    void anyNumberOfFailuresIsSurvivedIfEachAttemptBringsSomething() throws Exception {
        try (InputStream in = resuming(position -> cutAfter(100, position))) {
            assertThat(in.readAllBytes()).isEqualTo(CONTENT);
            assertThat(in.read()).isEqualTo(-1);
        }
        assertThat(positions).containsExactly(100L, 200L, 300L, 400L, 500L, 600L, 700L, 800L, 900L);
    }

    @Test
    void failuresWithoutProgressEndTheRead() throws Exception {
        try (InputStream in = resuming(position -> cutAfter(0, position))) {
            assertThatThrownBy(in::readAllBytes)
                    .isInstanceOf(StoreException.class)
                    .hasMessage("cut");
        }
        assertThat(positions).containsExactly(100L, 100L);
    }

    @Test
    void aSourceThatCannotBeOpenedCountsAsAFailure() throws Exception {
        try (InputStream in = resuming(position -> {
            throw new StoreException(StoreException.Kind.WAIT, "unreachable");
        })) {
            assertThatThrownBy(in::readAllBytes).hasMessage("unreachable");
        }
        assertThat(positions).containsExactly(100L, 100L);
    }

    @Test
    void aFailureThatNoAttemptCuresEndsTheReadAtOnce() throws Exception {
        StoreException refusal = new StoreException(StoreException.Kind.REFUSED, "403");
        for (IOException end :
                List.of(refusal, new ChangedObjectException(new ObjectName("a")), new InterruptedIOException("stop"))) {
            positions.clear();
            try (InputStream in = resuming(position -> {
                throw end;
            })) {
                assertThatThrownBy(in::readAllBytes).isSameAs(end);
            }
            assertThat(positions).containsExactly(100L);
        }
    }

    /** Returns a stream whose first source ends after 100 bytes. */
    private InputStream resuming(ResumingInputStream.Source source) {
        ResumingInputStream.Source recorded = position -> {
            positions.add(position);
            return source.open(position);
        };
        return new ResumingInputStream(cutAfter(100, 0), recorded, 3);
    }

    private static InputStream cutAfter(int bytes, long position) {
        int length = (int) Math.min(bytes, CONTENT.length - position);
        InputStream part = new ByteArrayInputStream(CONTENT, (int) position, length);
        return new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("read one by one");
            }

            @Override
            public int read(byte[] target, int offset, int count) throws IOException {
                int read = part.read(target, offset, count);
                if (read < 0 && position + length < CONTENT.length) {
                    throw new StoreException(StoreException.Kind.WAIT, "cut");
                }
                return read;
            }
        };
    }
}
