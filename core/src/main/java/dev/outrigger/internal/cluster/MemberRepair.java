package dev.outrigger.internal.cluster;

import static java.util.Objects.requireNonNull;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.internal.health.ReportFlaw;
import dev.outrigger.internal.health.ReportFlaws;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reads the state of a cluster and repairs the flaws of its members. All members read the same list, so one odd entry must not fail the call.
 *
 * <p>The records accept odd values and leave the repair to this class, because they could not tell anybody what they have left out.
 */
final class MemberRepair {

    private static final Pattern PRINTABLE = Pattern.compile("[ -~]{1,128}");

    private MemberRepair() {}

    /**
     * Returns the state with each member once, and only with values that can be shown and used.
     *
     * @throws Exception if the provider throws or returns null
     */
    public static ClusterState read(ClusterProvider provider, ReportFlaws flaws) throws Exception {
        ClusterState state = requireNonNull(provider.state(), "state");
        List<Member> members = new ArrayList<>();
        Member last = null;
        for (Member member : state.members()) {
            if (last != null && last.uniqueAddress().equals(member.uniqueAddress())) {
                flaws.add(ReportFlaw.MEMBER_REPEATED, describe(member)); // The worst entry is the first.
            } else {
                members.add(repair(member, flaws));
            }
            last = member;
        }
        return new ClusterState(state.self(), state.leader(), members);
    }

    private static Member repair(Member member, ReportFlaws flaws) {
        SortedSet<String> roles = new TreeSet<>(member.roles());
        if (roles.removeIf(role -> !isPrintable(role))) {
            flaws.add(ReportFlaw.MEMBER_ROLE, describe(member));
        }
        Optional<String> version = member.version().filter(MemberRepair::isPrintable);
        if (!version.equals(member.version())) {
            flaws.add(ReportFlaw.MEMBER_VERSION, describe(member));
        }
        Optional<URI> url = member.opsUrl().filter(OpsUrls::isUsable);
        if (!url.equals(member.opsUrl())) {
            flaws.add(ReportFlaw.MEMBER_URL, describe(member));
        }
        return new Member(member.uniqueAddress(), member.status(), roles, version, url);
    }

    private static boolean isPrintable(String text) {
        return PRINTABLE.matcher(text).matches();
    }

    private static String describe(Member member) {
        return "member " + member.address();
    }
}
