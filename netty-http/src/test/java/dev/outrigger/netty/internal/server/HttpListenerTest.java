package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.BindException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpListenerTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Address already in use                  | the port is in use",
                "bind(..) failed: Address already in use | the port is in use",
                "Cannot assign requested address         | this machine does not have that address",
                "Permission denied                       | this user may not open the port",
                "Die Adresse wird bereits verwendet      | Check that the port is free, that this user may open it, and"
            })
    void eachCauseOfAFailedBindHasItsOwnRemedy(String systemText, String reason) {
        assertThat(HttpListener.whyNoPort(new BindException(systemText))).contains(reason);
    }
}
