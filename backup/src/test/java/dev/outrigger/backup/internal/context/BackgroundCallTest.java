package dev.outrigger.backup.internal.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class BackgroundCallTest {

    private final List<Runnable> begun = new ArrayList<>();
    private final BackgroundCall<String> call = new BackgroundCall<>(begun::add, "none");

    @Test
    void aCallThatHangsIsNotRepeatedAndItsLateAnswerCounts() throws IOException {
        assertThat(call.tryStart(() -> "first")).isTrue();
        assertThat(call.tryStart(() -> "second")).isFalse();
        assertThat(call.await(System.nanoTime())).isEqualTo("none");

        begun.remove(0).run();
        assertThat(call.latest()).isEqualTo("first");
        assertThat(begun).isEmpty();
    }

    @Test
    void aCallThatThrowsIsReportedAndCanBeRepeated() {
        call.tryStart(() -> {
            throw new IllegalArgumentException("bug");
        });
        begun.remove(0).run();

        assertThatThrownBy(() -> call.await(System.nanoTime())).hasRootCauseMessage("bug");
        assertThat(call.tryStart(() -> "second")).isTrue();
    }

    @Test
    void onlyACanceledCallIsInterruptedAndNoClosedOneStartsAgain() {
        Semaphore store = new Semaphore(0);
        List<BackgroundCall<String>> calls =
                List.of(new BackgroundCall<>("closed", ""), new BackgroundCall<>("canceled", ""));
        calls.forEach(each -> each.tryStart(() -> {
            store.acquireUninterruptibly();
            return Thread.currentThread().getName() + " " + Thread.interrupted();
        }));

        calls.get(0).close();
        calls.get(1).cancel();
        BackgroundCall.joinClosed(calls, () -> store.release(2));

        assertThat(calls).map(BackgroundCall::latest).containsExactly("closed false", "canceled true");
        assertThat(calls).noneMatch(each -> each.tryStart(() -> "again"));
    }
}
