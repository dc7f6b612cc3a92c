package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.testkit.net.TestNode;

/** A member of one ledger passes TCP on between two honest ports, to get the link of all their ledgers into its hands. */
@Timeout(60)
@Tag("slow")
class DirectLinkTest extends SharedPortTestBase {
    /** A man in the middle keeps a link alive with a byte now and then. Here silence just does not count. */
    private static NettyTransport withLongTimeouts() {
        return timed(t -> t.withKeepAlive(Duration.ofHours(1), Duration.ofHours(2)));
    }

    @Test
    void aLinkThroughAThirdPartyGivesWayToADirectOne() throws Exception {
        PeerPort listening = closing(withLongTimeouts().openPort());
        PeerPort dialling = closing(withLongTimeouts().openPort());
        TcpRelay attacker = closing(new TcpRelay()).to(addressOf(listening));
        awaitConnected(joinThrough(attacker, dialling, 1), join(listening, 1, 2));
        attacker.swallow();

        awaitConnected(join(dialling, 2, 1, listening), join(listening, 2, 2));
    }

    @Test
    void theAnnouncedAddressOfARouterCountsAsDirect() throws Exception {
        TcpRelay router = closing(new TcpRelay());
        PeerPort listening = closing(withLongTimeouts()
                .announce("127.0.0.1", router.address().getPort())
                .openPort());
        router.to(addressOf(listening));
        PeerPort dialling = closing(withLongTimeouts().openPort());
        TcpRelay attacker = closing(new TcpRelay()).to(addressOf(listening));
        awaitConnected(joinThrough(attacker, dialling, 1), join(listening, 1, 2));
        attacker.swallow();

        awaitConnected(joinThrough(router, dialling, 2), join(listening, 2, 2));
    }

    @Test
    void aDirectLinkStays() throws Exception {
        PeerPort listening = closing(withLongTimeouts().openPort());
        PeerPort dialling = closing(withLongTimeouts().openPort());
        TestNode calm = join(dialling, 1, 1, listening);
        TestNode calmPeer = join(listening, 1, 2);
        awaitConnected(calm, calmPeer);
        TcpRelay attacker = closing(new TcpRelay()).to(addressOf(listening));
        awaitConnected(joinThrough(attacker, dialling, 2), join(listening, 2, 2));
        attacker.swallow();

        calm.network().send(calmPeer.id(), MessageKind.STATUS, new byte[] {7});
        await("the message", () -> calmPeer.numbers().equals(List.of(7)));
        assertThat(calm.listener().disconnected()).isEmpty();
    }

    private TestNode joinThrough(TcpRelay relay, PeerPort port, int ledger) {
        return start(1, item(ledger), 1, id -> true, NettyTransport.on(port).bootstrap(List.of(relay.address())));
    }
}
