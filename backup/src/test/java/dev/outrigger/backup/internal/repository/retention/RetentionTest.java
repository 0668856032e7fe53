package dev.outrigger.backup.internal.repository.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.repository.TableSizes;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Delete;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Keep;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {

    private static final Location LOCATION = Location.parse("file:///my backups");

    private static final RuleName RULE = new RuleName("default");

    private static RetentionRule keepLast(long newer) {
        return new RetentionRule(RULE, newer, 0, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * Parses backups, the oldest first. A backup is written as its tables, one letter each, and then {@code +} if it was verified, {@code !}
     * if it is damaged ({@code !a} if only table a is, {@code !*} if not all damage is known), {@code ?} if it has no rule, and {@code #}
     * if it has another rule. {@code ;} follows the last backup of a hold.
     */
    private static List<WriterBackup> parse(String text) {
        List<WriterBackup> backups = new ArrayList<>();
        List<String> words = List.of(text.split(" "));
        for (String word : words) {
            long sequence = backups.size() + 1;
            Optional<RuleName> rule = word.contains("?")
                    ? Optional.empty()
                    : Optional.of(word.contains("#") ? new RuleName("other") : RULE);
            String damaged = word.contains("!") ? word.substring(word.indexOf('!') + 1) : "";
            List<TableName> tables = word.replaceAll("!.*", "")
                    .chars()
                    .filter(Character::isLetter)
                    .mapToObj(table -> new TableName(Character.toString(table)))
                    .toList();
            backups.add(new WriterBackup(
                    DatedBackups.contents(sequence, Instant.EPOCH, rule, tables, false),
                    TableSizes.NEGLIGIBLE,
                    DatedBackups.checks(sequence, word.contains("+"), word.contains("!")),
                    damaged.startsWith("*") ? Optional.empty() : Optional.of(damagedTables(word, damaged, tables)),
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    LongStream.range(1, sequence)
                            .filter(last -> words.get((int) last - 1).endsWith(";"))
                            .boxed()
                            .max(Long::compare),
                    Optional.empty(),
                    BackupOwnership.Standing.OWN));
        }
        return backups;
    }

    private static Set<TableName> damagedTables(String backup, String damaged, List<TableName> tables) {
        return tables.stream()
                .filter(table -> backup.contains("!")
                        && (damaged.chars().noneMatch(Character::isLetter) || damaged.contains(table.value())))
                .collect(Collectors.toSet());
    }

    private static Set<BackupId> deletable(RetentionRule rule, List<WriterBackup> backups) {
        return Retention.decide(Optional.of(rule), backups).entrySet().stream()
                .filter(decision -> decision.getValue() instanceof Delete)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            useHeadersInDisplayName = true,
            value = {
                "keep | backups          | deletable | why",
                "2    | ab ab            | ''        | ''",
                "2    | ab ab ab ab      | 1 2       | ''",
                "2    | ab ab a? a?      | ''        | backups of one table do not push out those of all tables",
                "2    | ab ab a a        | 1         | not even with the same rule",
                "2    | ab ab a a a      | 1 3       | a table that is missing from later backups is lost",
                "1    | ab a? b?         | ''        | backups without a rule do not count for a rule",
                "1    | ab ab? ab        | 1         | and no retention rule deletes them",
                "1    | ab# ab# ab ab    | 3         | nor those of another rule",
                "1    | ab ab! ab!       | ''        | damaged backups do not count",
                "1    | ab ab! ab        | 1 2       | and can be deleted",
                "1    | ab! ab!          | ''        | unless there is no good copy",
                "1    | ab! ab! a        | ''        | of each table",
                "1    | ab ab!a ab!      | ''        | a damaged backup does not count as newer",
                "1    | a a ab!b b       | 1 2       | but its undamaged tables are good copies",
                "1    | ab ab!* a        | ''        | if not all damage is known, both copies stay",
                "1    | ab ab!* ab       | 1 2       | until there is a newer one",
                "1    | ab+ ab ab        | 2         | the newest verified copy stays",
                "1    | ab+ ab+ ab ab    | 1 3       | but no older one",
                "1    | ab+!* ab ab      | 2         | also while it is in doubt",
                "1    | ab+!* ab+ ab     | 1         | until a newer one is verified",
                "1    | a a!* ab!b; ab   | ''        | the last good one of a hold stays while it is in doubt",
                "1    | ab+ a+ ab        | ''        | of each table",
                "1    | ab ab+?          | ''        | enough newer ones of the rule are necessary",
                "1    | ab+ ab ab+? ab   | 1 2       | a copy without a rule is a copy",
                "1    | ab ab; ab ab     | 1 3       | backups after a hold are no copies of those in it",
                "1    | ab ab!; ab ab    | 3         | the last good one of a hold stays",
                "1    | ab+ ab; ab+ ab   | ''        | and the last verified one",
                "1    | ab a; ab ab      | 3         | and the last copy of each table",
                "1    | ab; ab ab; ab ab | 2 4       | each hold counts by itself",
                "1    | ab _; ab         | ''        | its newest stays even if all its tables count as dropped",
            })
    void whatARuleDeletes(long keep, String backups, String deletable, String why) {
        List<WriterBackup> parsed = parse(backups);
        Set<BackupId> expected = Stream.of(deletable.split(" "))
                .filter(number -> !number.isEmpty())
                .map(number -> new BackupId("b" + number))
                .collect(Collectors.toSet());
        assertThat(deletable(keepLast(keep), parsed)).as(why).isEqualTo(expected);
    }

    @Test
    void withoutARuleNothingIsDeleted() {
        assertThat(Retention.decide(Optional.empty(), parse("a a a a a")).values())
                .allMatch(decision -> decision instanceof Keep);
    }

    @Test
    void theReasonIsGiven() {
        assertThat(Retention.decide(Optional.of(keepLast(1)), parse("ab+ a a! a? a# a"))
                        .values())
                .map(new RetentionText(AdminApi.withoutPrefix(), LOCATION)::describe)
                .containsExactly(
                        "stays: backup-keep-last=1 (no good backup of this rule is newer)",
                        "stays: this node has no retention rule other",
                        "stays: no retention rule applies to it",
                        "retention rule default may delete it",
                        "retention rule default may delete it",
                        "stays: it has the last verified copy of table a. Newer backups do not have table b."
                                + " If it was dropped on purpose: PUT /dropped-tables/b?location=file:///my%2520backups");
    }

    /** Random histories. After each collection the two copies of each table exist that existed before. */
    @Test
    @Tag("integration")
    void twoCopiesOfEachTableSurviveAnyHistory() {
        for (int seed = 0; seed < 20_000; seed++) {
            Random random = new Random(seed);
            List<WriterBackup> backups = randomBackups(random);
            RetentionRule rule = keepLast(1 + random.nextInt(3));
            Set<BackupId> deletable = deletable(rule, backups);
            List<WriterBackup> left = backups.stream()
                    .filter(backup -> !deletable.contains(backup.id()))
                    .toList();
            for (TableName table : tables(backups)) {
                assertThat(newest(left, table, backup -> backup.isGood(table)))
                        .as("good copy of %s, seed %d", table, seed)
                        .isEqualTo(newest(backups, table, backup -> backup.isGood(table)));
                assertThat(newest(left, table, each -> each.checks().isVerified()))
                        .as("verified copy of %s, seed %d", table, seed)
                        .isEqualTo(newest(backups, table, each -> each.checks().isVerified()));
                assertThat(newest(left, table, backup -> true)).isPresent();
            }
            assertOnlyOldBackupsOfTheRule(rule, backups, deletable);
            // A second collection finds nothing more, and the order of the input does not matter.
            assertThat(deletable(rule, left)).as("seed %d", seed).isEmpty();
            Collections.shuffle(backups, random);
            assertThat(deletable(rule, backups)).as("seed %d", seed).isEqualTo(deletable);
        }
    }

    private static void assertOnlyOldBackupsOfTheRule(
            RetentionRule rule, List<WriterBackup> backups, Set<BackupId> deletable) {
        for (WriterBackup backup : backups) {
            if (deletable.contains(backup.id())) {
                assertThat(backup.rule()).contains(rule.name());
                assertThat(backups.stream()
                                .filter(other -> other.rule().equals(backup.rule()) && !other.isDamaged())
                                .filter(other -> WriterBackup.NEWEST_FIRST.compare(other, backup) < 0)
                                .count())
                        .isGreaterThanOrEqualTo(rule.newerBackups());
            }
        }
    }

    private static List<WriterBackup> randomBackups(Random random) {
        StringBuilder text = new StringBuilder();
        int count = 1 + random.nextInt(8);
        for (int i = 0; i < count; i++) {
            text.append(Stream.of("a", "b", "ab", "abc", "").toList().get(random.nextInt(5)))
                    .append(Stream.of("", "", "+", "!", "!a", "!*").toList().get(random.nextInt(6)))
                    .append(Stream.of("", "", "", "?", "#").toList().get(random.nextInt(5)))
                    .append(". ");
        }
        return new ArrayList<>(parse(text.toString()));
    }

    private static Set<TableName> tables(List<WriterBackup> backups) {
        Set<TableName> tables = new HashSet<>();
        backups.forEach(backup -> tables.addAll(backup.tables()));
        return tables;
    }

    private static Optional<BackupId> newest(List<WriterBackup> of, TableName table, Predicate<WriterBackup> which) {
        return of.stream()
                .filter(backup -> backup.tables().contains(table))
                .filter(which)
                .min(WriterBackup.NEWEST_FIRST)
                .map(WriterBackup::id);
    }

    @Test
    void aTimeAlsoNeedsAsManyNewerBackupsAsTheScheduleMakes() {
        BackupPolicy daily = BackupPolicy.at("s3://bucket").backupEvery(Duration.ofDays(1), Duration.ZERO);
        Optional<Duration> week = Optional.of(Duration.ofDays(7));
        assertThat(RetentionRule.of(daily)).isEmpty();
        assertThat(RetentionRule.of(daily.keepLast(3))).contains(keepLast(3));
        assertThat(RetentionRule.of(daily.keepFor(Duration.ofDays(7))))
                .contains(new RetentionRule(RULE, 0, 7, week, Optional.empty(), Optional.empty()));
        assertThat(RetentionRule.of(daily.keepFor(Duration.ofDays(7)).keepLast(9)))
                .contains(new RetentionRule(RULE, 9, 7, week, Optional.empty(), Optional.empty()));
        assertThat(RetentionRule.of(daily.keepFor(Duration.ofHours(25)).rule("hourly")))
                .contains(new RetentionRule(
                        new RuleName("hourly"),
                        0,
                        2,
                        Optional.of(Duration.ofHours(25)),
                        Optional.empty(),
                        Optional.empty()));
        BackupPolicy manual = BackupPolicy.at("s3://bucket").keepFor(Duration.ofDays(7));
        assertThat(RetentionRule.of(manual.keepLast(2)))
                .contains(new RetentionRule(RULE, 2, 0, week, Optional.empty(), Optional.empty()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RetentionRule.of(manual))
                .withMessage(
                        "keep for: PT168H (expected: beside it backupAt, backupEvery or keepLast, since no clock alone deletes"
                                + " a backup)");
    }
}
