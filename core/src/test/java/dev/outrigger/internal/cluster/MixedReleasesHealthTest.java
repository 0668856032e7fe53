package dev.outrigger.internal.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** During a rolling upgrade, members of 0.7.0 and of this version show each other's health. */
class MixedReleasesHealthTest {

    /** Has each field that 0.7.0 writes. That release reads the same fields, and ignores others. */
    private static final String OF_0_7 = """
            {"health":"degraded","message":"Failing check: disk","checks_pass":false,\
            "shards":{"total":9,"open":"0-3,7","impaired":"7","unavailable":"","names":{"7":"orders"}},\
            "details":{"ready":false,"takes_traffic":true,"leading":2,"shards_allow_restart":true,\
            "problems":[{"reason":"check:disk","message":"full","action":"Free space.","link":"",\
            "since":"2026-11-01T02:03:04.005Z","since_exact":true}],\
            "led":"0-1","named_shards":{"open":5,"impaired":1},"fault_expected":true}}""";

    private final MemberSummary read =
            MemberSummary.ofJson(OF_0_7.getBytes(UTF_8)).orElseThrow();

    @Test
    void thisVersionReadsTheSummaryOfTheRelease() {
        assertThat(read.health()).isEqualTo(OverallStatus.DEGRADED);
        assertThat(read.shards()).isPresent();
        assertThat(read.details().orElseThrow().problems())
                .extracting(MemberProblem::reason)
                .containsExactly("check:disk");
    }

    @Test
    void thisVersionWritesAllThatTheReleaseReads() {
        assertThat(new String(read.toJson(), UTF_8))
                .isEqualTo(OF_0_7.replace("\"impaired\":1", "\"impaired\":1,\"unavailable\":1"));
    }
}
