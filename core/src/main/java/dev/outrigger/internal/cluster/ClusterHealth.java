package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.internal.text.Sentences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The health of the whole cluster, as one member sees it. Immutable.
 *
 * @param self the address of this node
 * @param problems the members that are not healthy, this one included; those that are away first, by address, then the worst
 * @param missing the shards that are available on none of the members that answer. Of named shards only the number is known, so their
 *     ids mean nothing
 * @param reduced the shards that were open on a member that is away, and are available on another one
 * @param names the names of shards by id, as far as they are known
 * @param rows all members, by address
 * @param membersAge the time since the host has listed the members and their statuses; empty if that list is current
 */
public record ClusterHealth(
        int members,
        String self,
        List<MemberHealth> problems,
        ShardIdSet missing,
        ShardIdSet reduced,
        Map<Integer, String> names,
        List<MemberRow> rows,
        Optional<Duration> membersAge) {

    private static final int MAX_DESCRIBED = 5;

    private static final Comparator<MemberHealth> WORST_FIRST = Comparator.comparing(
                    (MemberHealth member) -> !member.isAway())
            // Ignores the health that an away member reports, which may change all the time.
            .thenComparing(member -> member.isAway() ? OverallStatus.ERROR : member.health())
            .thenComparing(MemberHealth::address);

    public ClusterHealth {
        problems = problems.stream().sorted(WORST_FIRST).toList();
        rows = rows.stream().sorted(Comparator.comparing(MemberRow::address)).toList();
        names = Collections.unmodifiableMap(new TreeMap<>(names));
    }

    /** Creates the health of members whose list is current. */
    public ClusterHealth(
            int members,
            String self,
            List<MemberHealth> problems,
            ShardIdSet missing,
            ShardIdSet reduced,
            Map<Integer, String> names,
            List<MemberRow> rows) {
        this(members, self, problems, missing, reduced, names, rows, Optional.empty());
    }

    /** Returns a copy whose list of members is old. */
    public ClusterHealth withMembersAge(Duration age) {
        return new ClusterHealth(members, self, problems, missing, reduced, names, rows, Optional.of(age));
    }

    /** Returns the row of this node. */
    public Optional<MemberRow> ownRow() {
        return rowOf(self);
    }

    public Optional<MemberRow> rowOf(String address) {
        return rows.stream().filter(row -> row.address().equals(address)).findFirst();
    }

    /** Returns the problem of a member; empty if it is healthy. */
    public Optional<MemberHealth> problemOf(String address) {
        return problems.stream().filter(each -> each.address().equals(address)).findFirst();
    }

    /** Returns the other member that says that it leads a shard; empty if none does, or several do, as during an election. */
    public Optional<String> leaderOf(int shard) {
        if (hasNamedShards()) { // The id means another shard on other members.
            return Optional.empty();
        }
        List<String> leaders = new ArrayList<>();
        for (MemberRow row : rows) {
            Optional<MemberDetails> details = row.details();
            boolean counts = !row.address().equals(self) && !MemberHealth.isAway(row.status());
            if (counts && details.isPresent() && details.get().led().contains(shard)) {
                leaders.add(row.address());
            }
        }
        return leaders.size() == 1 ? Optional.of(leaders.get(0)) : Optional.empty();
    }

    /** Tells whether the shards of this node are named. */
    public boolean hasNamedShards() {
        return ownRow().flatMap(MemberRow::namedShards).isPresent();
    }

    /** Tells whether another member is up, answers and is ready; empty if only members that do not tell their readiness could be. */
    public Optional<Boolean> hasReadyPeer() {
        List<Optional<Boolean>> readiness = rows.stream()
                .filter(row -> !row.address().equals(self) && row.status() == MemberStatus.UP && row.answers())
                .map(row -> row.details().map(MemberDetails::ready))
                .toList();
        if (readiness.contains(Optional.of(true))) {
            return Optional.of(true);
        }
        return readiness.contains(Optional.<Boolean>empty()) ? Optional.empty() : Optional.of(false);
    }

    /** Returns a copy with the current summary of this node, since this assessment may be a second old. */
    public ClusterHealth withOwn(MemberSummary current) {
        return ownRow().filter(row -> !row.summary().equals(Optional.of(current)))
                .map(row -> with(row.withSummary(current), current))
                .orElse(this);
    }

    private ClusterHealth with(MemberRow own, MemberSummary summary) {
        List<MemberHealth> newProblems = new ArrayList<>(problems);
        newProblems.removeIf(member -> member.address().equals(self));
        boolean consequence =
                summary.isOnlyImpaired() && !includesSelf() && problems.stream().anyMatch(MemberHealth::isAway);
        if (summary.health() != OverallStatus.HEALTHY && !consequence) {
            newProblems.add(MemberHealth.of(self, own.status(), summary));
        }
        List<MemberRow> newRows = new ArrayList<>(rows);
        newRows.replaceAll(row -> row.address().equals(self) ? own : row);
        return new ClusterHealth(members, self, newProblems, missing, reduced, names, newRows, membersAge);
    }

    /** Returns {@code ERROR} if a shard is missing, {@code DEGRADED}, {@code UNKNOWN} or {@code HEALTHY}. */
    public OverallStatus health() {
        if (!missing.isEmpty()) {
            return OverallStatus.ERROR;
        }
        if (problems.stream().anyMatch(member -> member.isAway() || member.health() != OverallStatus.UNKNOWN)) {
            return OverallStatus.DEGRADED;
        }
        return problems.isEmpty() ? OverallStatus.HEALTHY : OverallStatus.UNKNOWN;
    }

    /** Tells whether this node is among the members that have a problem. */
    public boolean includesSelf() {
        return problemOf(self).isPresent();
    }

    /** Describes for operators what is wrong, except on this node; empty if nothing is. */
    public String message() {
        return describe(MemberHealth::describe, true, true);
    }

    /** Returns the message without some members. The flags say whether it tells of the {@link #missing} and the {@link #reduced} shards. */
    public String messageWithout(List<String> addresses, boolean withMissing, boolean withReduced) {
        return describe(each -> addresses.contains(each.address()) ? "" : each.describe(), withMissing, withReduced);
    }

    /** Returns the message with causes and remedies, for a reader who has no list of the problems; empty if nothing is wrong. */
    String explanation() {
        String message = describe(MemberHealth::explain, true, true);
        String remedy = problems.stream()
                .filter(member ->
                        !member.address().equals(self) && !member.status().isGone())
                .flatMap(member -> member.fault().stream())
                .map(PeerFault::action)
                .findFirst()
                .orElse("GET /?verbose says what to do.");
        return message.isEmpty() ? "" : Sentences.join(message, remedy);
    }

    private String describe(Function<MemberHealth, String> form, boolean withMissing, boolean withReduced) {
        List<MemberHealth> others = problems.stream()
                .filter(member -> !member.address().equals(self))
                .toList();
        List<MemberHealth> away = others.stream().filter(MemberHealth::isAway).toList();
        List<String> parts = new ArrayList<>();
        away.stream().limit(MAX_DESCRIBED).forEach(member -> parts.add(form.apply(member)));
        if (withMissing && !missing.isEmpty()) {
            String verb = missing.count() == 1 ? " is" : " are";
            parts.add(ShardIdSet.describeCount(missing.count()) + verb + " available on no member that answers");
        }
        if (withReduced && !reduced.isEmpty()) {
            // A sidecar that does not answer may be part of a node that serves its shards.
            boolean certain = away.stream().allMatch(member -> MemberHealth.isAway(member.status()));
            String verb = certain ? reduced.count() == 1 ? " has" : " have" : " may have";
            parts.add(ShardIdSet.describeCount(reduced.count()) + verb + " lost a replica");
        }
        int described = Math.min(away.size(), MAX_DESCRIBED);
        others.stream()
                .skip(away.size())
                .limit(MAX_DESCRIBED - described)
                .forEach(member -> parts.add(form.apply(member)));
        int more = others.size() - MAX_DESCRIBED;
        if (more > 0) {
            parts.add("and " + more + (more == 1 ? " more member has a problem" : " more members have a problem"));
        }
        parts.removeIf(String::isEmpty);
        return String.join("; ", parts);
    }
}
