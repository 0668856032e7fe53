package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.job.queue.TaskEvent.Kind;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class TaskWatchTest {

    private static final TaskOptions ANY = TaskOptions.defaults();

    private final CompletableFuture<ManualTaskQueue> queueReference = new CompletableFuture<>();
    private final List<String> received = new ArrayList<>();
    private final List<Long> ids = new ArrayList<>();

    private ManualTaskQueue running(Consumer<JobContext> work) {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("job", ANY, context -> {
            work.accept(context);
            return TaskResult.none();
        }));
        queueReference.complete(manual);
        return manual;
    }

    private final TaskListener listener = new TaskListener() {
        @Override
        public boolean onEvent(TaskEvent event) {
            ids.add(event.id());
            received.add(
                    switch (event.kind()) {
                        case STATE, END ->
                            event.kind().label() + " " + event.task().state().label();
                        case PROGRESS -> "progress " + event.task().progress().doneBytes();
                        case LOG -> "log " + event.line();
                    });
            return true;
        }

        @Override
        public void onEnd() {
            received.add("(ended)");
        }
    };

    private void watch(Job task) {
        queueReference.join().queue().watch(task.id(), OptionalLong.empty(), listener);
    }

    @Test
    void aListenerGetsAllEventsInOrderWithIncreasingIds() {
        ManualTaskQueue manual = running(context -> {
            context.log("copying");
            context.progress(TaskProgress.ofPhase("copy").bytes(1, 9));
            context.progress(TaskProgress.ofPhase("copy").bytes(9, 9));
        });
        Job task = manual.enqueue("job", "");
        watch(task);
        manual.tick();

        assertThat(received)
                .containsExactly(
                        "state pending",
                        "state running",
                        "log copying",
                        "progress 9",
                        "state completed",
                        "end completed",
                        "(ended)");
        assertThat(ids).isSorted().doesNotHaveDuplicates();
        assertThat(manual.current(task).progress().doneBytes()).isEqualTo(9);
    }

    @Test
    void progressIsVisibleAtOnceAndStoredEveryTenSeconds() {
        List<TaskProgress> seen = new ArrayList<>();
        ManualTaskQueue manual = running(context -> {
            TaskId id = context.task().id();
            context.progress(TaskProgress.ofPhase("copy").bytes(5));
            seen.add(queueReference.join().queue().find(id).orElseThrow().progress());
            seen.add(queueReference.join().store().find(id).orElseThrow().progress());
            queueReference.join().tickAfter(Duration.ofSeconds(10));
            seen.add(queueReference.join().store().find(id).orElseThrow().progress());
        });
        manual.enqueue("job", "");
        manual.tick();

        assertThat(seen).extracting(TaskProgress::doneBytes).containsExactly(5L, 0L, 5L);
    }

    @Test
    void theLast256EventsAreAvailable() {
        ManualTaskQueue manual = running(context -> {
            for (int line = 1; line <= 300; line++) {
                context.log("line " + line);
            }
        });
        Job task = manual.enqueue("job", "");
        watch(task);
        manual.tick();
        long last = ids.get(ids.size() - 1);

        List<TaskEvent> missed = manual.queue().eventsAfter(task.id(), OptionalLong.of(last - 256));
        assertThat(missed).hasSize(256);
        assertThat(missed.get(0).line()).isEqualTo("line 47");
        assertThat(manual.queue().eventsAfter(task.id(), OptionalLong.of(last))).isEmpty();
        assertThat(manual.queue().eventsAfter(task.id(), OptionalLong.of(last - 257)))
                .extracting(TaskEvent::kind)
                .containsExactly(Kind.STATE, Kind.END);
        assertThat(manual.queue().eventsAfter(task.id(), OptionalLong.of(last + 1)))
                .extracting(TaskEvent::kind)
                .containsExactly(Kind.STATE, Kind.END);
    }

    @Test
    void anEndedTaskHasOneEventWithItsStateAndAnEnd() {
        ManualTaskQueue manual = running(context -> {});
        Job task = manual.enqueue("job", "");
        manual.tick();
        watch(task);

        assertThat(received).containsExactly("state completed", "end completed", "(ended)");
    }

    @Test
    void idsIncreaseOverARestart() {
        ManualTaskQueue manual = running(context -> {});
        Job task = manual.enqueue("job", "");
        watch(task);
        manual.clock().advance(Duration.ofMillis(1));
        ManualTaskQueue next = manual.reopen(builder -> builder.type("job", ANY, context -> TaskResult.none()));
        next.queue().watch(task.id(), OptionalLong.empty(), listener);
        next.tick();

        assertThat(ids.get(ids.size() - 1)).isGreaterThan(ids.get(0));
    }

    @Test
    void aListenerThatThrowsOrStopsGetsNoMoreEventsAndAffectsNoOther() {
        ManualTaskQueue manual = running(context -> context.log("one"));
        Job task = manual.enqueue("job", "");
        manual.queue().watch(task.id(), OptionalLong.empty(), event -> {
            if (event.kind() == Kind.LOG) {
                throw new NoClassDefFoundError("gone with its class loader");
            }
            return true;
        });
        List<Kind> few = new ArrayList<>();
        manual.queue().watch(task.id(), OptionalLong.empty(), event -> {
            few.add(event.kind());
            return few.size() < 2;
        });
        List<Kind> closed = new ArrayList<>();
        TaskWatch unwatched = manual.queue().watch(task.id(), OptionalLong.empty(), event -> closed.add(event.kind()));
        unwatched.close();
        unwatched.close();
        watch(task);
        manual.tick();

        assertThat(few).containsExactly(Kind.STATE, Kind.STATE);
        assertThat(closed).containsExactly(Kind.STATE);
        assertThat(received).contains("log one", "end completed");
        assertThat(manual.current(task).state()).isEqualTo(TaskState.COMPLETED);
    }

    @Test
    void aRetriedTaskHasNewEvents() {
        ManualTaskQueue manual = ManualTaskQueue.of(builder -> builder.type("job", ANY, context -> {
            throw TaskFailure.terminal("no");
        }));
        queueReference.complete(manual);
        Job task = manual.enqueue("job", "");
        watch(task);
        manual.tick();
        received.clear();
        manual.queue().retry(task.id());
        watch(task);
        manual.tick();

        assertThat(received).containsExactly("state pending", "state running", "state failed", "end failed", "(ended)");
        assertThat(manual.queue().whenEnded(task.id()))
                .isCompletedWithValueMatching(t -> t.state() == TaskState.FAILED);
    }

    @Test
    void aLongLineIsTruncated() {
        ManualTaskQueue manual = running(context -> context.log("x".repeat(501)));
        Job task = manual.enqueue("job", "");
        watch(task);
        manual.tick();
        assertThat(received).contains("log " + "x".repeat(250) + "…" + "x".repeat(249));
    }
}
