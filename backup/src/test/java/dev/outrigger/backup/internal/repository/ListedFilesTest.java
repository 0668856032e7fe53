package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of one backup are spread among those of all others, so the number of backups decides whether a listing pays. */
class ListedFilesTest {

    private final NavigableSet<String> names = new TreeSet<>();
    private final AtomicInteger pages = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({"1, 3, 1024", "7, 9, 993", "24, 30, 980", "168, 3, 0"})
    void pagesAreListedWhileTheySaveRequests(int backups, int maxPages, int minFound) throws IOException {
        IntStream.range(0, backups).forEach(backup -> filesOf(backup).forEach(name -> names.add(name.value())));

        assertThat(BatchObjectLookup.findReadable(store(), filesOf(0))).hasSizeGreaterThanOrEqualTo(minFound);
        assertThat(pages).hasValueLessThanOrEqualTo(maxPages);
    }

    private static List<ObjectName> filesOf(int backup) {
        return IntStream.range(0, 1_024)
                .mapToObj(shard -> new ObjectName("shard-" + shard + "-users-b" + backup + ".tar.zst"))
                .toList();
    }

    private ObjectStore store() {
        return (ObjectStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "parallelRequests" -> 4;
                    case "listsAllNames" -> false;
                    case "forEachReadableOnPage" -> list((String) arguments[1], (ObjectStore.Visitor) arguments[2]);
                    default -> throw new AssertionError(method);
                });
    }

    private int list(String after, ObjectStore.Visitor visitor) throws IOException {
        int left = 1_000;
        for (String name : names.tailSet(after, false)) {
            if (left-- == 0) {
                break;
            }
            visitor.visit(new StoredObject(new ObjectName(name), 1, "v"));
        }
        return pages.incrementAndGet();
    }
}
