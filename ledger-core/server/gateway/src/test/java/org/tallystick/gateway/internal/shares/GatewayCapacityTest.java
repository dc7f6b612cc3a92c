package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.gateway.internal.shares.PayerTreeTest.address;
import static org.tallystick.gateway.internal.shares.PayerTreeTest.member;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.internal.response.HttpProblem;

class GatewayCapacityTest {
    private static final GatewayPayer SHARED = address("192.0.2.1");

    private long now;
    private final GatewayCapacity capacity =
            new GatewayCapacity(new GatewayLimits(20, 1, Duration.ofSeconds(1)), () -> now);

    private GatewayCapacity.Lease open(Channel channel, GatewayPayer address) {
        GatewayCapacity.Lease lease = capacity.open(address, channel::close);
        channel.closeFuture().addListener(closed -> lease.release());
        return lease;
    }

    @Test
    void aConnectionThatIsSigningInOutlastsAFloodFromItsOwnAddress() {
        Channel governor = new EmbeddedChannel();
        open(governor, SHARED);
        for (int i = 0; i < 100; i++) {
            open(new EmbeddedChannel(), SHARED).settle();
        }
        assertThat(governor.isOpen()).isTrue();
    }

    @Test
    void thePartsOfASharedRequestEvictTheirOwnConnectionBeforeThatOfASmallerPayer() {
        Channel other = new EmbeddedChannel();
        open(other, SHARED).moveTo(member("assen", 1));
        GatewayCapacity.Lease shared = open(new EmbeddedChannel(), SHARED);
        shared.moveTo(member("assen", 2));

        assertThat(shared.holdSlots(19)).isTrue();
        assertThat(shared.holdSlots(20)).isFalse();
        assertThat(other.isOpen()).isTrue();
    }

    @Test
    void newConnectionsAndPromptResponsesCanTakeMostOfTheAnonymousShare() {
        for (int i = 0; i < 20; i++) {
            open(new EmbeddedChannel(), address((1 + i) + ".0.0.1")).settle();
        }
        Channel probe = new EmbeddedChannel();
        open(probe, SHARED).admit(SHARED);
        for (int i = 0; i < 15; i++) {
            open(new EmbeddedChannel(), SHARED);
        }
        assertThat(probe.isOpen()).isTrue();
    }

    @Test
    void aFloodOfNewConnectionsDisplacesNeitherMembersNorOtherNetworks() {
        Channel ofMember = new EmbeddedChannel();
        Channel anonymousChannel = new EmbeddedChannel();
        open(ofMember, SHARED).moveTo(member("assen", 1));
        open(anonymousChannel, address("198.51.100.1")).settle();
        for (int i = 0; i < 100; i++) {
            open(new EmbeddedChannel(), address((1 + i) + ".0.0.1"));
        }
        assertThat(ofMember.isOpen()).isTrue();
        assertThat(anonymousChannel.isOpen()).isTrue();
        assertThat(capacity.warnings()).hasSize(1);
        now += TimeUnit.MINUTES.toNanos(1);
        assertThat(capacity.warnings()).isEmpty();
    }

    @Test
    void aMembersConnectionKeepsItsPlaceWhileItsNextRequestIsJudgedAndNoLonger() {
        Channel channel = new EmbeddedChannel();
        GatewayCapacity.Lease lease = open(channel, SHARED);
        lease.moveTo(member("assen", 1));

        lease.arriveFrom(SHARED);
        for (int i = 0; i < 100; i++) {
            open(new EmbeddedChannel(), SHARED);
        }
        assertThat(channel.isOpen()).isTrue();

        lease.settle();
        for (int i = 0; i < 100; i++) {
            open(new EmbeddedChannel(), SHARED).settle();
        }
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void anonymousClientsAcrossManyLedgersEvictNoReader() {
        List<Channel> readers =
                Stream.<Channel>generate(EmbeddedChannel::new).limit(9).toList();
        readers.forEach(
                reader -> open(reader, SHARED.at("")).moveTo(member("assen", 1).at("assen")));

        for (int i = 0; i < 100; i++) {
            open(new EmbeddedChannel(), SHARED.at(""))
                    .moveTo(address((1 + i) + ".0.0.1").at("town-" + i));
        }

        assertThat(readers).allMatch(Channel::isOpen);
    }

    /** The readers whose requests go to another process are anonymous here, and at no ledger. */
    @Test
    void oneAddressAcrossManyLedgersEvictsNoOtherNetwork() {
        List<Channel> forwarded =
                Stream.<Channel>generate(EmbeddedChannel::new).limit(9).toList();
        for (int i = 0; i < forwarded.size(); i++) {
            open(forwarded.get(i), address((1 + i) + ".0.0.1").at("")).settle();
        }

        for (int i = 0; i < 100; i++) {
            open(new EmbeddedChannel(), SHARED.at("")).moveTo(SHARED.at("town-" + i));
        }

        assertThat(forwarded).allMatch(Channel::isOpen);
    }

    @Test
    void aLeaseTakesNothingAfterItsChannelHasClosed() {
        Channel channel = new EmbeddedChannel();
        GatewayCapacity.Lease lease = open(channel, SHARED);
        lease.holdStream();
        lease.holdBytes(1 << 20);
        channel.close();
        lease.moveTo(member("assen", 1));
        assertThatThrownBy(lease::holdStream).isInstanceOf(HttpProblem.class);
        assertThatThrownBy(() -> lease.holdBytes(1 << 20)).isInstanceOf(HttpProblem.class);
        assertThat(capacity.metrics())
                .filteredOn(series -> series.family().endsWith("places"))
                .allMatch(series -> series.value() == 0);
    }
}
