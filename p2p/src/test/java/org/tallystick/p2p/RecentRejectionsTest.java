package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.support.LogScope;

class RecentRejectionsTest {
    private static final InetSocketAddress MEMBER = AddressBook.address("127.0.0.2", 1);
    private static final InetSocketAddress UNKNOWN_PEER = AddressBook.address("127.0.0.3", 1);

    private long millis;
    private final RecentRejections rejections = new RecentRejections(
            "test", new KnownHosts(() -> Stream.of(MEMBER.getAddress())), () -> ++millis, new LogScope(() -> 0));

    private void reject(InetSocketAddress remote, String text) {
        PeerLink link = new PeerLink(null, () -> 0, null);
        link.install(new EmbeddedChannel(), remote, ChannelInboundHandlerAdapter::new);
        rejections.record(link, null, new DisconnectCause(true, DisconnectReason.NOT_ADMITTED, text));
    }

    @Test
    void aFloodOfUnknownPeersEvictsOnlyItsOwnOldest() {
        reject(MEMBER, "member");
        IntStream.range(0, 40).forEach(number -> reject(UNKNOWN_PEER, "stranger " + number));

        assertThat(rejections.list())
                .extracting(ConnectionRejection::text)
                .hasSize(33)
                .startsWith("member", "stranger 8")
                .endsWith("stranger 39");
    }

    @Test
    void membersAndUnknownPeersAreListedByTime() {
        reject(UNKNOWN_PEER, "first");
        reject(MEMBER, "second");

        assertThat(rejections.list())
                .extracting(ConnectionRejection::address)
                .containsExactly("127.0.0.3:1", "127.0.0.2:1");
    }
}
