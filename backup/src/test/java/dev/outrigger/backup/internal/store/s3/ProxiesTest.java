package dev.outrigger.backup.internal.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.store.StoreException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which proxy a request takes. */
class ProxiesTest {

    /** Reads settings such as {@code A=1 b.c=2}. */
    private static Proxies proxies(String settings) {
        Map<String, String> values = new HashMap<>();
        Stream.of(settings.split(" +", -1))
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> values.put(pair[0], pair[1]));
        return new Proxies(new S3Environment(values::get, values::get));
    }

    private static String proxy(String settings, String scheme, String host) throws StoreException {
        return proxies(settings).choose(scheme, host, 443).map(Object::toString).orElse("direct");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            HTTPS_PROXY=http://a:3128 HTTP_PROXY=http://b:1;           https; http://a:3128
            HTTPS_PROXY=http://a:3128 HTTP_PROXY=http://b:1;           http;  http://b:1
            HTTPS_PROXY=http://a:3128;                                 http;  direct
            HTTP_PROXY=http://b:1;                                     https; http://b:1
            https_proxy=a:3128 HTTPS_PROXY=http://b:1;                 https; http://a:3128
            HTTPS_PROXY=HTTPS://a/;                                    https; https://a:443
            HTTPS_PROXY=http://[::1]:8080;                             https; http://[::1]:8080
            HTTPS_PROXY=;                                              https; direct
            https.proxyHost=a https.proxyPort=8080 HTTPS_PROXY=b:1;    https; http://a:8080
            http.nonProxyHosts=other HTTPS_PROXY=b:1;                  https; http://b:1
            """)
    void theSchemeOfTheRequestChoosesTheProxy(String settings, String scheme, String expected) throws Exception {
        assertThat(proxy(settings, scheme, "store.example")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            NO_PROXY=a,example.com;                 s3.Example.com; true
            no_proxy=.example.com;                  example.com;    true
            NO_PROXY=*.example.com;                 s3.example.com; true
            NO_PROXY=example.com;                   badexample.com; false
            NO_PROXY=*;                             anything;       true
            NO_PROXY=store:443;                     store;          true
            NO_PROXY=store:9000;                    store;          false
            NO_PROXY=10.0.0.0/8;                    10.1.2.3;       true
            NO_PROXY=10.0.0.0/8,not/a/range;        11.1.2.3;       false
            NO_PROXY=::1;                           [::1];          true
            http.nonProxyHosts=a|10.*|*.internal;   10.1.2.3;       true
            """)
    void exceptionsAreReadAsCurlAndJavaReadThem(String exceptions, String host, boolean direct) throws Exception {
        assertThat(proxy("HTTPS_PROXY=p:1 " + exceptions, "https", host)).isEqualTo(direct ? "direct" : "http://p:1");
    }

    @Test
    void userAndPasswordAreDecoded() throws Exception {
        assertThat(proxies("HTTPS_PROXY=http://me%40corp:a+b%2Fc@d@p:1").choose("https", "store", 443))
                .contains(new Proxies.Proxy(URI.create("http://p:1"), "me@corp", "a+b/c@d"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:hunter2@p:1", "http://p:99999", "http://", "http://p:1/path"})
    void aMalformedProxyIsRefusedWithoutItsText(String url) {
        assertThatThrownBy(() -> proxy("HTTPS_PROXY=" + url, "https", "store"))
                .hasMessage(
                        "The proxy in HTTPS_PROXY is malformed, so no request was sent. Write it as in http://host:3128; SOCKS is not supported.");
    }
}
