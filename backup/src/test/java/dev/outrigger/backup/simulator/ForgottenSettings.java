package dev.outrigger.backup.simulator;

import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.retention.CalendarRule;
import dev.outrigger.backup.internal.repository.retention.KeepSetting;
import dev.outrigger.backup.internal.repository.retention.RetentionRule;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.KeptPeriods;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The host keeps one backup, and all else of a writer's rule comes from the operator. Each process gets only some of these settings. It
 * must obey them, and those of every process that has deleted or finished before it began. Used by one thread at a time.
 */
final class ForgottenSettings {

    private static final Set<KeepSetting> PERIODS =
            Set.of(KeepSetting.DAILY, KeepSetting.WEEKLY, KeepSetting.MONTHLY, KeepSetting.YEARLY);

    private final Choices choices;
    private final Simulation simulation;
    private final Checks checks;
    private final List<Start> starts = new ArrayList<>();

    /** The settings of one process, and the rule that it must obey. */
    static final class Start {

        final BackupPolicy settings;
        final Set<KeepSetting> given;
        final Deleter deleter;
        private final WriterName writer;
        private boolean finished;

        private Start(BackupPolicy settings, Set<KeepSetting> given, Deleter deleter, WriterName writer) {
            this.settings = settings;
            this.given = given;
            this.deleter = deleter;
            this.writer = writer;
        }

        /** Called when the process has applied its rule. */
        void finish() {
            finished = true;
        }

        private boolean hasRecorded() {
            return finished || !deleter.marked().isEmpty();
        }
    }

    ForgottenSettings(Choices choices, Simulation simulation, Checks checks) {
        this.choices = choices;
        this.simulation = simulation;
        this.checks = checks;
    }

    Start start(SimulatedWriter writer) {
        Set<KeepSetting> given = EnumSet.allOf(KeepSetting.class);
        given.removeIf(any -> choices.oneIn(2));
        Set<KeepSetting> binding = EnumSet.noneOf(KeepSetting.class);
        starts.stream()
                .filter(start -> start.writer.equals(writer.name()) && start.hasRecorded())
                .forEach(start -> binding.addAll(start.given));
        if (!Collections.disjoint(given, PERIODS) && !binding.contains(KeepSetting.TIME_ZONE)) {
            // A zone that comes after the periods is a change of the rule, which may delete what they have kept in UTC.
            given.add(KeepSetting.TIME_ZONE);
        }
        binding.addAll(given);
        RetentionRule expected = only(binding, writer.rule());
        RetentionRule own = only(given, writer.rule());
        if (!expected.equals(own)) {
            simulation.occur(Fault.FORGOTTEN_SETTINGS, writer.name() + " has only " + given);
        }
        Start start = new Start(
                policy(own),
                given,
                Deleter.rule(new SimulatedWriter(writer.name(), writer.tables(), expected, writer.isCluster()), checks),
                writer.name());
        starts.add(start);
        return start;
    }

    private static RetentionRule only(Set<KeepSetting> given, RetentionRule rule) {
        CalendarRule calendar = rule.calendar().orElseThrow();
        KeptPeriods all = calendar.periods();
        KeptPeriods periods = new KeptPeriods(
                given.contains(KeepSetting.DAILY) ? all.daily() : 0,
                given.contains(KeepSetting.WEEKLY) ? all.weekly() : 0,
                given.contains(KeepSetting.MONTHLY) ? all.monthly() : 0,
                given.contains(KeepSetting.YEARLY) ? all.yearly() : 0);
        ZoneId zone = given.contains(KeepSetting.TIME_ZONE) ? calendar.zone() : ZoneId.of("UTC");
        return new RetentionRule(
                rule.name(),
                given.contains(KeepSetting.LAST) ? rule.newerBackups() : 1,
                0,
                rule.minAge().filter(any -> given.contains(KeepSetting.FOR)),
                Optional.of(new CalendarRule(periods, zone)),
                Optional.empty());
    }

    private static BackupPolicy policy(RetentionRule rule) {
        BackupPolicy policy = BackupPolicy.at(TestRepository.MEMORY.toString())
                .rule(rule.name().value())
                .keepLast((int) rule.newerBackups())
                .timeZone(rule.calendar().orElseThrow().zone());
        KeptPeriods periods = rule.calendar().orElseThrow().periods();
        policy = rule.minAge().map(policy::keepFor).orElse(policy);
        policy = periods.daily() > 0 ? policy.keepDaily(periods.daily()) : policy;
        policy = periods.weekly() > 0 ? policy.keepWeekly(periods.weekly()) : policy;
        policy = periods.monthly() > 0 ? policy.keepMonthly(periods.monthly()) : policy;
        return periods.yearly() > 0 ? policy.keepYearly(periods.yearly()) : policy;
    }
}
