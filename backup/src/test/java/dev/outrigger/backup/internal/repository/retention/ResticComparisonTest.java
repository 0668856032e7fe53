package dev.outrigger.backup.internal.repository.retention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.KeptPeriods;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the calendar with {@code restic forget --dry-run}. Each history is a host for restic, so one call decides several. */
@Tag("slow")
@Tag("soak")
class ResticComparisonTest {

    private static final int POLICIES = 20;
    private static final int HISTORIES_OF_A_POLICY = 10;
    private static final List<String> ZONES =
            List.of("UTC", "Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "Pacific/Kiritimati");

    @Test
    void twoHundredHistoriesKeepWhatResticKeeps(@TempDir Path directory) throws Exception {
        ResticRepository restic = new ResticRepository(directory);
        boolean keepsOldest = !restic.run("version").matches("(?s)restic 0\\.(\\d|1[0-5])\\..*");
        Random random = new Random(1);
        for (int i = 0; i < POLICIES; i++) {
            BackupPolicy policy = policy(i + 1, random);
            Map<String, Set<Long>> ours = new TreeMap<>();
            for (int history = 0; history < HISTORIES_OF_A_POLICY; history++) {
                ZoneId zone = ZoneId.of(ZONES.get(history % ZONES.size()));
                List<WriterBackup> backups = history(random);
                for (WriterBackup backup : backups) {
                    restic.addSnapshot(
                            "h" + history,
                            Long.toString(backup.sequence()),
                            backup.times().requested().atZone(zone));
                }
                Map<Long, String> kept = DatedBackups.kept(policy.timeZone(zone), backups);
                if (!keepsOldest
                        && backups.size() > policy.keepLast().orElse(0)
                        && isOnlyOldest(kept.getOrDefault(1L, ""))) {
                    kept.remove(1L);
                }
                ours.put("h" + history, kept.keySet());
            }
            assertThat(ours).as("%s", policy).isEqualTo(keptBy(restic, policy));
            restic.removeSnapshots();
        }
    }

    /** @param kinds has a bit for each setting, so that all combinations of periods occur */
    private static BackupPolicy policy(int kinds, Random random) {
        BackupPolicy policy = DatedBackups.POLICY
                .keepDaily((kinds & 1) == 0 ? 0 : 1 + random.nextInt(14))
                .keepWeekly((kinds & 2) == 0 ? 0 : 1 + random.nextInt(20))
                .keepMonthly((kinds & 4) == 0 ? 0 : 1 + random.nextInt(14))
                .keepYearly((kinds & 8) == 0 ? 0 : 1 + random.nextInt(4));
        return (kinds & 16) == 0 ? policy : policy.keepLast(1 + random.nextInt(8));
    }

    /** Begins before a new year. The gaps are from a minute to a year. */
    private static List<WriterBackup> history(Random random) {
        Instant time = Instant.parse((2000 + random.nextInt(15)) + "-12-01T00:00:00Z")
                .plus(Duration.ofHours(random.nextInt(744)));
        int count = 1 + random.nextInt(80);
        int scales = 1 + random.nextInt(11);
        List<WriterBackup> backups = new ArrayList<>();
        while (backups.size() < count) {
            time = time.plus(Duration.ofMinutes(1L + random.nextInt(512 << random.nextInt(scales))));
            backups.add(DatedBackups.backup(backups.size() + 1L, time, time, ""));
        }
        return backups;
    }

    private static boolean isOnlyOldest(String reasons) {
        return Stream.of(reasons.split("\\), ", -1)).allMatch(reason -> reason.contains("the oldest backup"));
    }

    private static Map<String, Set<Long>> keptBy(ResticRepository restic, BackupPolicy policy) throws Exception {
        KeptPeriods periods = policy.keepPeriods();
        String groups = restic.run("forget --dry-run --no-lock --json --keep-last "
                + policy.keepLast().orElse(0)
                + " --keep-daily " + periods.daily() + " --keep-weekly " + periods.weekly()
                + " --keep-monthly " + periods.monthly() + " --keep-yearly " + periods.yearly());
        byte[] document = ("{\"groups\":" + groups + "}").getBytes(UTF_8);
        Map<String, Set<Long>> kept = new TreeMap<>();
        for (JsonObject group : JsonReader.object(document, 1 << 24).objects("groups")) {
            kept.put(
                    group.string("host"),
                    group.objects("keep").stream()
                            .map(snapshot -> Long.valueOf(snapshot.string("username")))
                            .collect(Collectors.toSet()));
        }
        return kept;
    }
}
