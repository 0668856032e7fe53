package dev.outrigger.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpsUrlsTest {

    @ParameterizedTest
    @CsvSource({
        "http://shop_db_1:8080/ops, shop_db_1, 8080",
        "http://shop_db_1, shop_db_1, 80",
        "HTTPS://db-0.db.svc./, db-0.db.svc., 443",
        "http://10.0.0.7:, 10.0.0.7, 80",
        "http://[::1]:65535, ::1, 65535"
    })
    void aMemberIsAskedAtTheHostAndPortOfItsUrl(String url, String host, int port) {
        URI kept = Member.of("a", 0, MemberStatus.UP).opsUrl(url).opsUrl().orElseThrow();

        assertThat(OpsUrls.endpoint(kept)).hasValue(InetSocketAddress.createUnresolved(host, port));
    }
}
