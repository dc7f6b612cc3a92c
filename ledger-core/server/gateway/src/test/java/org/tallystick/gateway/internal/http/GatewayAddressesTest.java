package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.gateway.internal.TestRequests;

class GatewayAddressesTest {
    private static final URI OUTER = URI.create("https://example.org/town/");
    private static final URI INNER = URI.create("https://example.org/town/ledger/");

    private final GatewayAddresses addresses = new GatewayAddresses(List.of(INNER, OUTER));

    private static HttpRequest get(String target, String host) {
        HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, target);
        head.headers().set("host", host);
        return head;
    }

    private Map<String, String> headersOfRejection(String target) {
        return TestRequests.problemOf(catchThrowable(() -> addresses.resolve(get(target, "example.org"))))
                .toResponse()
                .headers();
    }

    @ParameterizedTest
    @CsvSource({"/town/ledger/v1/status?a=b, /v1/status?a=b", "/town/v1/status, /v1/status", "/towns/v1, /towns/v1"})
    void theLongestPrefixThatFitsIsRemoved(String target, String expected) {
        HttpRequest head = get(target, "example.org");

        addresses.resolve(head);

        assertThat(head.uri()).isEqualTo(expected);
    }

    @Test
    void aRedirectKeepsTheQueryOnlyIfItIsSafeInAHeader() {
        assertThat(headersOfRejection("/town/ledger?a=b")).containsEntry("location", "ledger/?a=b");
        assertThat(headersOfRejection("/town/ledger?a=é")).containsEntry("location", "ledger/");
    }

    @Test
    void onlyAGatewayOnLoopbackHasLoopbackAddresses() {
        HttpRequest head = get("/v1/status", "[::1]:8443");

        addresses.listeningOn(new InetSocketAddress("192.0.2.1", 8443), true);
        assertThatThrownBy(() -> addresses.resolve(head))
                .hasMessageContaining("not one of this gateway's configured addresses");

        addresses.listeningOn(new InetSocketAddress("::1", 8443), true);
        assertThat(addresses.resolve(head)).containsExactly(INNER, OUTER);
    }
}
