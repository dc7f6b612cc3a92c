package org.tallystick.gateway.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LedgerAddressesTest {
    private static final URI DOMAIN = URI.create("https://ledgers.example");

    private static LedgerAddresses portAt(String address) {
        GatewayAddresses ofPort = new GatewayAddresses(List.of(URI.create(address)));
        LedgerAddresses addresses = new LedgerAddresses(ofPort, List.of(DOMAIN));
        ofPort.listeningOn(new InetSocketAddress("127.0.0.1", 8640), false);
        return addresses;
    }

    /** The name, the path that is left, and the likeliest address. */
    private static String resolve(String host, String target) {
        HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, target);
        head.headers().set("host", host);
        LedgerAddresses.NamedTarget named =
                portAt("https://example.org/host/").resolve(head, GatewayAddresses.withoutPort(host));
        return named.ledger().orElse("-") + " " + head.uri() + " "
                + named.addresses().stream().findFirst().map(URI::toString).orElse("-");
    }

    @ParameterizedTest
    @CsvSource({
        "example.org, /host/ledgers/delft/v1/status?a=b, delft /v1/status?a=b https://example.org/host/ledgers/delft/",
        "example.org, /ledgers/delft/, delft / https://example.org/host/ledgers/delft/",
        "example.org, /ledgers/delft/../assen/, delft /../assen/ https://example.org/host/ledgers/delft/",
        "example.org, /ledgers/%64elft/, - /ledgers/%64elft/ https://example.org/host/",
        "example.org, /ledgers/delft-/, - /ledgers/delft-/ https://example.org/host/",
        "delft.ledgers.example:443, /ledgers/assen/, delft /ledgers/assen/ https://delft.ledgers.example",
        "delft.localhost:8640, /v1/status, delft /v1/status -"
    })
    void theNameComesFromTheHostOrElseFromThePath(String host, String target, String expected) {
        assertThat(resolve(host, target)).isEqualTo(expected);
    }

    @Test
    void otherHostsAreRejectedAndAPageGetsItsSlash() {
        for (String host : List.of("a.delft.ledgers.example", "delft.ledgers.example.org", "ledgers.example")) {
            assertThatThrownBy(() -> resolve(host, "/"))
                    .hasMessageContaining("not one of this gateway's configured addresses");
        }
        assertThatThrownBy(() -> resolve("example.org", "/ledgers/delft?a=b")).hasMessageContaining("add a slash");
    }

    @Test
    void noAddressOfThePortMayLookLikeThatOfALedger() {
        assertThatIllegalArgumentException().isThrownBy(() -> portAt("https://example.org/ledgers/"));
        assertThatIllegalArgumentException().isThrownBy(() -> portAt("https://www.ledgers.example"));
        assertThatIllegalArgumentException().isThrownBy(() -> LedgerAddresses.checkedDomain(DOMAIN.resolve("/path")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LedgerAddresses.checkedDomain(URI.create("https://10.0.0.1")));
    }
}
