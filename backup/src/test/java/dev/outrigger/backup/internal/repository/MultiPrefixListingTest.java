package dev.outrigger.backup.internal.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MultiPrefixListingTest {

    private final MemoryStore store = new MemoryStore();
    private final List<String> requests = new ArrayList<>();

    @Test
    void aFewOtherIdsCostOnlyTheirOwnRequests() throws IOException {
        List<String> ids = new ArrayList<>(hourly(97, "a"));
        ids.addAll(List.of("before-upgrade-", "manual-", "test-"));
        write(ids);
        write(IntStream.range(0, 20_000).mapToObj(shard -> "shard-" + shard).toList());

        assertFinds(ids);

        assertThat(requests).hasSize(4);
    }

    @Test
    void idsAroundTheNewYearNeedNoListingOfOlderTombstones() throws IOException {
        List<String> year = hourly(8_800, "a");
        write(year);

        assertFinds(year.subList(8_700, 8_800));

        assertThat(requests).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void fiftyWritersCostAPageForTheirNamesAndNoRequestForEachBackup() throws IOException {
        for (int writer = 0; writer < 50; writer++) {
            write(hourly(100, "w" + writer));
        }

        assertFinds(hourly(100, "w7"));

        assertThat(requests).hasSize(6);
    }

    @Test
    void idsWithoutACommonBeginningNeedNoListingOfALargeLocation() throws IOException {
        List<String> days = List.of("friday-", "monday-", "sunday-", "tuesday-", "wednesday-");
        write(days);
        write(IntStream.range(0, 20_000).mapToObj(shard -> "shard-" + shard).toList());

        assertFinds(days);

        assertThat(requests).hasSize(2 + days.size());
    }

    private static List<String> hourly(int hours, String writer) {
        DateTimeFormatter format = DateTimeFormatter.ofPattern("uuuuMMdd'T'HH", Locale.ROOT);
        return IntStream.range(0, hours)
                .mapToObj(hour -> "auto-"
                        + format.format(LocalDateTime.of(2026, 1, 1, 0, 0).plusHours(hour)) + "-" + writer + "-")
                .toList();
    }

    private void write(List<String> prefixes) throws IOException {
        for (String prefix : prefixes) {
            store.replace(new ObjectName(prefix + "file"), new byte[0]);
        }
    }

    private void assertFinds(List<String> prefixes) throws IOException {
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                requests.add(name);
            }
        });
        assertThat(new MultiPrefixListing(store).list(prefixes))
                .extracting(object -> object.name().value())
                .isEqualTo(prefixes.stream().map(prefix -> prefix + "file").toList());
    }
}
