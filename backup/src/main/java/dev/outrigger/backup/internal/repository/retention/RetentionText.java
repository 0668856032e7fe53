package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.Acknowledgement;
import dev.outrigger.backup.internal.context.AcknowledgementReason;
import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.host.calendar.DurationText;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.retention.KeepReason.AmongForeign;
import dev.outrigger.backup.internal.repository.retention.KeepReason.BeforeChange;
import dev.outrigger.backup.internal.repository.retention.KeepReason.BeforeNotice;
import dev.outrigger.backup.internal.repository.retention.KeepReason.BeforeRestore;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Calendar;
import dev.outrigger.backup.internal.repository.retention.KeepReason.EarlierRule;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Foreign;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Held;
import dev.outrigger.backup.internal.repository.retention.KeepReason.LastCopy;
import dev.outrigger.backup.internal.repository.retention.KeepReason.NoRule;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Recent;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Safeguard;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Safeguarded;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Shrunk;
import dev.outrigger.backup.internal.repository.retention.KeepReason.WithoutInterim;
import dev.outrigger.backup.internal.repository.retention.KeepReason.Young;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Delete;
import dev.outrigger.backup.internal.repository.retention.RetentionDecision.Keep;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tells people what retention has decided. Immutable.
 *
 * @param adminApi gives the requests that a text advises
 * @param location where the backups are, for those requests
 */
public record RetentionText(AdminApi adminApi, Location location) {

    /** Returns the text for the list of backups. */
    public String describe(RetentionDecision decision) {
        if (decision instanceof Keep keep) {
            return "stays: " + withAdvice(keep.reason());
        }
        RetentionRule rule = ((Delete) decision).rule();
        return rule.suspension()
                        .map(reason -> "stays while " + reason + "; then ")
                        .orElse("")
                + "retention rule " + rule.name() + " may delete it"
                + rule.minAge()
                        .map(age -> " once the newest backup is " + DurationText.of(age) + " newer ("
                                + KeepSetting.forAge(age) + ")")
                        .orElse("");
    }

    /** Returns the {@link #clause}, and what an operator can do so that a rule may delete the backup. */
    public String withAdvice(KeepReason reason) {
        return clause(reason) + advice(reason);
    }

    /** Returns words that can follow "since". */
    public static String clause(KeepReason reason) {
        if (reason instanceof Foreign) {
            return "this node does not remember making it";
        } else if (reason instanceof NoRule none) {
            return none.rule()
                    .map(name -> "this node has no retention rule " + name)
                    .orElse("no retention rule applies to it");
        } else if (reason instanceof BeforeChange before) {
            return (before.copy().certain() ? "it has" : "it may have")
                    + " the earlier content of immutable files of table "
                    + before.copy().table() + " that have changed";
        } else if (reason instanceof Calendar calendar) {
            return calendar.periods()
                    + calendar.lastCopy().map(copy -> "; " + clause(copy)).orElse("");
        } else if (reason instanceof Recent recent) {
            return whyRecent(recent.rule(), recent.newerGood());
        } else if (reason instanceof LastCopy copy) {
            return whichCopy(copy);
        } else if (reason instanceof AmongForeign foreign) {
            return clause(foreign.copy()) + " among the backups that this node does not remember making";
        } else if (reason instanceof Held held) {
            return clause(held.copy()) + " from before a restore that did not bring back all tables";
        } else if (reason instanceof BeforeNotice) {
            return "it is older than the replacement notice";
        } else if (reason instanceof Safeguarded safeguarded) {
            return safeguarded.all().stream()
                    .map(RetentionText::clause)
                    .distinct()
                    .collect(Collectors.joining(", and "));
        } else if (reason instanceof WithoutInterim without) {
            return clause(without.reason())
                    + ", not counting the backups between a replacement notice and the restore, which may be empty";
        }
        Young young = (Young) reason;
        return KeepSetting.forAge(young.minAge())
                + (young.isAgeKnown()
                        ? " (the newest backup is less than " + DurationText.of(young.minAge()) + " newer)"
                        : " (its age is unknown)");
    }

    private static String clause(Safeguard safeguard) {
        if (safeguard instanceof EarlierRule earlier) {
            return "the retention rule has become stricter, and an earlier one keeps "
                    + earlier.reason().map(reason -> "it: " + clause(reason)).orElse("all backups");
        } else if (safeguard instanceof Shrunk shrunk) {
            return (shrunk.isBefore()
                            ? "it is from before table " + shrunk.fall().table() + " shrank"
                            : "it shows that table " + shrunk.fall().table() + " has shrunk")
                    + " to under a tenth of " + ReadableUnits.size(shrunk.fall().largestBytes());
        }
        BeforeRestore before = (BeforeRestore) safeguard;
        return "it is from before the restore of " + ReadableUnits.time(before.restore()) + ", which keeps it until "
                + ReadableUnits.time(before.restore().plus(before.period()));
    }

    /**
     * Says in which way a rule keeps less than the recorded one.
     *
     * @param widest empty if it keeps all backups
     */
    static String difference(RetentionRule rule, Optional<RetentionRule> widest) {
        String now = "it is " + rule.describeSettings();
        if (widest.isEmpty()) {
            return now + ", and the node has had no keep setting before";
        }
        Map<KeepSetting, String> wider = widest.get().settings();
        wider.values().removeAll(rule.settings().values());
        List<String> earlier = new ArrayList<>(wider.values());
        if (widest.get().scheduled() > rule.scheduled() && !wider.containsKey(KeepSetting.FOR)) {
            earlier.add("a more frequent schedule");
        }
        rule.calendar().flatMap(any -> widest.get().calendar()).stream()
                .flatMap(calendar -> calendar.zones().stream().skip(1))
                .forEach(zone -> earlier.add(KeepSetting.TIME_ZONE.key() + "=" + zone));
        return now + ", and the node has had " + String.join(", ", earlier) + " before";
    }

    private static String whyRecent(RetentionRule rule, long newerGood) {
        String newer = (newerGood == 0 ? "no" : newerGood)
                + (newerGood < 2 ? " good backup of this rule is newer" : " good backups of this rule are newer");
        if (newerGood < rule.keepLast()) {
            return KeepSetting.LAST.with(rule.keepLast()) + " (" + newer + ")";
        }
        return rule.minAge()
                .filter(any -> newerGood < rule.scheduled())
                .map(age -> KeepSetting.forAge(age) + " (" + newer + ", and the schedule makes " + rule.scheduled()
                        + " in that time)")
                .orElse(newer);
    }

    private static String whichCopy(LastCopy copy) {
        String table = " of table " + copy.table();
        return switch (copy.kind()) {
            case GOOD -> "it has the last good copy" + table;
            case VERIFIED -> "it has the last verified copy" + table;
            case GOOD_UNLESS_SERIES_DAMAGED_IT ->
                "it may have the last good copy" + table + ", though its series has damage and it is not verified";
            case POSSIBLY_GOOD -> "it may have the last good copy" + table + ", since not all its damage is known";
            case POSSIBLY_VERIFIED ->
                "it may have the last verified copy" + table + ", since not all its damage is known";
            case DAMAGED -> "all copies" + table + " are damaged";
        };
    }

    private String advice(KeepReason reason) {
        return switch (reason) {
            case Foreign _, BeforeNotice _ ->
                ". No retention rule deletes it until the " + (reason instanceof Foreign ? "replacement " : "")
                        + "notice is dismissed with " + dismissal() + ", or ends with a restore";
            case BeforeChange _ ->
                ". It stays until you remove their records, which " + request("GET", "/changed-files") + " lists";
            case WithoutInterim without ->
                without.isLatest()
                        ? ". It stays until the tables are restored and backed up again, or until " + dismissal()
                        : advice(without.reason());
            case Safeguarded safeguarded ->
                safeguarded.all().stream().map(this::advice).distinct().collect(Collectors.joining());
            case Held _ -> ". It stays until " + dismissal();
            case Calendar calendar -> calendar.lastCopy().map(this::advice).orElse("");
            case LastCopy copy ->
                copy.missing()
                        .map(table -> ". Newer backups do not have table " + table + ". If it was dropped on purpose: "
                                + request("PUT", "/dropped-tables/" + table.encoded()))
                        .orElse("");
            default -> "";
        };
    }

    private String advice(Safeguard safeguard) {
        if (safeguard instanceof Shrunk shrunk) {
            return ". " + adviceOnShrunk(shrunk.fall().table());
        }
        return safeguard instanceof EarlierRule ? ". " + adviceOnStricterRule() : "";
    }

    /** Returns a sentence without its period. */
    public String adviceOnShrunk(TableName table) {
        return "If the data was deleted on purpose, send "
                + Acknowledgement.describe(
                        adminApi, AcknowledgementReason.SHRUNK_TABLE, Optional.of(location), Optional.of(table));
    }

    /** Returns a sentence without its period. */
    public String adviceOnStricterRule() {
        return "If you want the stricter rule, send "
                + Acknowledgement.describe(
                        adminApi, AcknowledgementReason.STRICTER_RULE, Optional.of(location), Optional.empty());
    }

    private String dismissal() {
        return adminApi.request("DELETE", "/replacement");
    }

    private String request(String method, String path) {
        return RepositoryFactory.withLocation(adminApi.request(method, path), location);
    }
}
