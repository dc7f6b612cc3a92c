package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.internal.http.TrustedProxies.AddressRange;

class TrustedProxiesTest {
    private final TrustedProxies proxies = new TrustedProxies(Stream.of("127.0.0.1", "10.1.0.0/17", "fd00::/8")
            .map(AddressRange::parse)
            .toList());

    private String clientOf(String peer, String... headerLines) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(peer);
        return NetUtil.toAddressString(proxies.clientOf(address, List.of(headerLines)));
    }

    @Test
    void theHeaderOfAnUntrustedPeerIsIgnored() {
        assertThat(clientOf("127.0.0.2", "192.0.2.1")).isEqualTo("127.0.0.2");
        assertThat(clientOf("10.1.128.0", "192.0.2.1, 127.0.0.1")).isEqualTo("10.1.128.0");
    }

    @Test
    void entriesThatTheClientWroteAreIgnored() {
        assertThat(clientOf("127.0.0.1", "192.0.2.66, 192.0.2.1")).isEqualTo("192.0.2.1");
        assertThat(clientOf("127.0.0.1", "192.0.2.66, 10.1.0.1", "192.0.2.1")).isEqualTo("192.0.2.1");
    }

    @Test
    void aChainOfTrustedProxiesIsFollowed() {
        assertThat(clientOf("127.0.0.1", "192.0.2.66, 192.0.2.1, fd00::1,10.1.127.255"))
                .isEqualTo("192.0.2.1");
    }

    @Test
    void portsAndOtherSpellingsMakeNoNewClient() {
        assertThat(Stream.of("192.0.2.1:4711", "::ffff:192.0.2.1", "[::ffff:c000:201]:80"))
                .allSatisfy(entry -> assertThat(clientOf("127.0.0.1", entry)).isEqualTo("192.0.2.1"));
        assertThat(clientOf("127.0.0.1", "[2001:DB8:0::1]")).isEqualTo("2001:db8::1");
    }

    @Test
    void anEntryThatIsNoAddressCountsAsTheProxy() {
        assertThat(clientOf("127.0.0.1")).isEqualTo("127.0.0.1");
        assertThat(Stream.of("192.0.2.66, unknown", "192.0.2.66,", "localhost", "[", "[]"))
                .allSatisfy(entry -> assertThat(clientOf("127.0.0.1", entry)).isEqualTo("127.0.0.1"));
    }

    @Test
    void namesAndTheRangeOfAllAddressesAreRejected() {
        assertThat(Stream.of("localhost", "", "0.0.0.0/0", "::/0", "10.0.0.0/33", "10.0.0.0/", "10.0.0.0/8/8"))
                .allSatisfy(text -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> HttpGateway.listen("127.0.0.1", 0).trustedProxy(text)));
    }
}
