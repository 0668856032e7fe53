package dev.outrigger.backup.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.TestFiles;
import dev.outrigger.testing.Timeouts;
import dev.outrigger.testing.UndeletableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftoversTest {

    private static final Leftovers.Removal FAILING = () -> {
        throw new IOException("secret");
    };

    @TempDir
    Path directory;

    private final Leftovers leftovers = new Leftovers();
    private final AtomicInteger retries = new AtomicInteger();

    @Test
    void aFileThatStaysKeepsNeitherTheNameNorTheOtherFilesOfItsDirectory() throws Exception {
        Path tree = directory.resolve("tree");
        try (UndeletableFiles undeletable = new UndeletableFiles(directory)) {
            undeletable.write(tree.resolve("m/file"));
            for (String name : List.of("a", "m/a", "m/z", "z/a")) {
                TestFiles.write(tree.resolve(name), "deletable");
            }

            leftovers.delete(tree);

            assertThat(tree).doesNotExist();
            assertThat(TestFiles.contents(directory).values()).containsExactly("left");
        }
        TestFiles.write(tree.resolve("new"), "new");

        leftovers.retry();

        assertThat(TestFiles.contents(directory)).containsOnlyKeys("tree/new");
        assertThat(leftovers.summary()).isEmpty();
    }

    @Test
    void aRetrySparesNewDataUnderANameThatCouldNotBeFreed() throws Exception {
        Path file = directory.resolve("file");
        try (UndeletableFiles undeletable = new UndeletableFiles(directory)) {
            undeletable.write(file);
            leftovers.delete(file);
            assertThat(leftovers.summary()).isPresent();
        }
        Files.writeString(file, "new");

        leftovers.retry();

        assertThat(file).hasContent("new");
    }

    @Test
    void theHostRemovesNothingWhileItPutsATableInPlace() throws Exception {
        leftovers.remove("the files", "orders", FAILING, retries::incrementAndGet);

        leftovers.withoutRetries(
                "orders",
                () -> CompletableFuture.runAsync(leftovers::retry, task -> new Thread(task).start())
                        .join());

        assertThat(retries).hasValue(0);
        assertThat(leftovers.summary().orElseThrow().text())
                .startsWith("Cannot remove the files: ")
                .doesNotContain("secret");
        leftovers.retry();
        assertThat(retries).hasValue(1);
        assertThat(leftovers.summary()).isEmpty();
    }

    @Test
    void aRetryThatHangsHoldsBackOnlyTheCommitOfItsOwnTable() throws Exception {
        CompletableFuture<Void> host = new CompletableFuture<>();
        leftovers.remove("the files", "orders", FAILING, () -> {
            retries.incrementAndGet();
            host.join();
        });
        Thread retry = Thread.ofPlatform().start(leftovers::retry);
        List<String> committed = new CopyOnWriteArrayList<>();
        Thread orders;
        try {
            await().until(() -> retries.get() == 1);
            orders = commit("orders", committed);
            await().until(() -> orders.getState() == Thread.State.WAITING);

            commit("users", committed).join(Timeouts.WAIT);

            assertThat(committed).containsExactly("users");
        } finally {
            host.complete(null);
            retry.join();
        }
        orders.join();
        assertThat(committed).containsExactly("users", "orders");
    }

    private Thread commit(String table, List<String> committed) {
        return Thread.ofPlatform().start(new FutureTask<>(() -> {
            leftovers.withoutRetries(table, () -> committed.add(table));
            return true;
        }));
    }

    @Test
    void filesThatAJobUsesAgainAreNotRemoved() {
        leftovers.remove("the files", FAILING, retries::incrementAndGet);

        leftovers.forget("the files");
        leftovers.retry();

        assertThat(retries).hasValue(0);
    }
}
