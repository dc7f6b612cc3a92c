package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.testkit.net.TestNode;

/** A member of one ledger, who knows all chain ids and public keys, finds out nothing about the other ledgers of a port. */
@Timeout(60)
@Tag("slow")
class LedgerPrivacyTest extends SharedPortTestBase {
    private static final int COMMON = 1;
    private static final int SECRET = 2;
    private static final int ABSENT = 3;
    private static final int SPY = 5;
    private static final int PARTNER = 6;

    private PeerPort port;
    private TestNode common;
    private TestNode secret;

    @BeforeEach
    void openLedgers() {
        port = closing(timed(t -> t.withKeepAlive(Duration.ofMillis(400), Duration.ofMinutes(1)))
                .openPort());
        common = join(port, COMMON, 1);
        secret = join(port, SECRET, 1, idOf(PARTNER)::equals);
    }

    @Test
    void aLedgerThatDoesNotAdmitIsAsSilentAsOneThatIsNotHere() throws Exception {
        RawPeer spy = peerOf(common, SPY);
        assertThat(spy.otherPort()).isNotEqualTo(common.id().key());
        spy.offer(item(ABSENT), key(SPY));
        spy.send(
                FrameType.OFFER,
                spy.offerOf(item(SECRET), key(SPY)).setProtocolVersion(9).build());
        await("the operator's reason", () -> rejected(secret, true, DisconnectReason.NOT_ADMITTED));

        assertThat(spy.roundTrip()).isEmpty();
        assertThat(rejections(common)).noneMatch(rejection -> rejection.code() == DisconnectReason.NOT_ADMITTED);
    }

    @Test
    void misusingAnOfferEndsTheSameWayWhetherTheLedgerIsHereOrNot() throws Exception {
        assertThat(endAfterEarlyFrame(SECRET)).isEqualTo(endAfterEarlyFrame(ABSENT));
    }

    private Bytes endAfterEarlyFrame(int ledger) throws Exception {
        RawPeer spy = connect(common).link().offer(item(ledger), key(SPY));
        spy.send(
                FrameType.CONFIRM,
                Wire.Confirm.newBuilder().setChannel(spy.channel()).build());
        spy.send(Frames.direct(MessageKind.STATUS, new byte[1]));
        return Bytes.wrap(spy.expect(FrameType.GOODBYE).body());
    }

    /** As a man in the middle has it, whom the partner has dialled: he knows the mask, and cannot sign. */
    @Test
    void aProofOfAnotherLinkOpensNothing() throws Exception {
        RawPeer spy = peerOf(common, SPY);
        LinkProofs partnersSide = new LinkProofs(key(7).publicKey(), item(7), key(8).publicKey(), item(8));
        LinkProofs spysSide = new LinkProofs(key(8).publicKey(), item(8), key(7).publicKey(), item(7));
        Bytes stolen = spysSide.unmask(partnersSide.prove(key(PARTNER), item(SECRET), 1), item(SECRET), 1);
        spy.send(
                FrameType.OFFER,
                spy.offerOf(item(SECRET), key(SPY))
                        .setProof(spy.masked(stolen, item(SECRET)))
                        .build());
        TestNode probedLedger = join(port, 4, 1, id -> false);
        spy.offer(item(4), key(SPY));
        await("a round of the link", () -> rejected(probedLedger, true, DisconnectReason.NOT_ADMITTED));

        peerOf(secret, PARTNER);
        assertThat(spy.roundTrip()).isEmpty();
        assertThat(secret.listener().connected()).containsExactly(idOf(PARTNER));
    }

    /** One forged proof is offered to two ledgers. The second must not behave differently for the first being here. */
    @Test
    void aCheckInOneLedgerChangesNoResponseOfAnother() throws Exception {
        assertThat(isAnsweredAfterForgeryFor(SECRET, 11)).isEqualTo(isAnsweredAfterForgeryFor(ABSENT, 12));
    }

    private boolean isAnsweredAfterForgeryFor(int ledger, int probedLedger) throws Exception {
        Bytes forged = Bytes.wrap(Arrays.copyOf(idOf(PARTNER).key().encoded().toArray(), LinkProofs.SIZE));
        join(port, probedLedger, 1);
        RawPeer spy = connect(common).link();
        ByteBuf atOnce = Unpooled.buffer();
        for (Hash chain : List.of(item(ledger), item(COMMON))) {
            Wire.Offer.Builder offer = spy.offerOf(chain, key(SPY));
            append(
                    atOnce,
                    Frames.control(
                            FrameType.OFFER,
                            offer.setProof(spy.masked(forged, chain)).build()));
        }
        append(atOnce, Frames.close(spy.channel(), DisconnectReason.OTHER, ""));
        append(
                atOnce,
                Frames.control(
                        FrameType.OFFER, spy.offerOf(item(COMMON), key(SPY)).build()));
        int asked = spy.channel();
        append(
                atOnce,
                Frames.control(
                        FrameType.OFFER,
                        spy.offerOf(item(probedLedger), key(probedLedger)).build()));
        spy.sendBytes(ByteBufUtil.getBytes(atOnce));
        return Wire.Accept.parseFrom(spy.expect(FrameType.ACCEPT).body()).getChannel() == asked;
    }

    private static void append(ByteBuf out, OutFrame frame) {
        out.writeInt(frame.size()).writeByte(frame.type().code()).writeBytes(frame.head());
    }

    @Test
    void theAddressesOfALedgerStayInIt() throws Exception {
        RawPeer spy = peerOf(common, SPY);
        peerOf(secret, PARTNER, 4_711);
        peerOf(common, 7, 4_712);
        Wire.Peers told = Wire.Peers.parseFrom(spy.expect(FrameType.PEERS).body());
        assertThat(told.getAddressesList()).extracting(Wire.Address::getPort).containsExactly(4_712);
    }

    @Test
    void aFormerMemberIsNotLookedForAtTheAddressThatItGave() throws Exception {
        AtomicBoolean admitted = new AtomicBoolean(true);
        PeerPort longTimeoutPort =
                closing(timed(t -> t.withRetry(Duration.ofMillis(10), Duration.ofMillis(10), Duration.ofHours(1)))
                        .openPort());
        TestNode node = join(longTimeoutPort, SECRET, 1, id -> admitted.get() || !id.equals(idOf(SPY)));
        ServerSocket formerMember = closing(new ServerSocket(0, 8, InetAddress.getLoopbackAddress()));
        ServerSocket member = closing(new ServerSocket(0, 8, InetAddress.getLoopbackAddress()));
        RawPeer spy = peerOf(node, SPY, formerMember.getLocalPort());
        RawPeer partner = peerOf(node, PARTNER, member.getLocalPort());

        admitted.set(false);
        assertThat(spy.readGoodbye()).isEqualTo(DisconnectReason.NOT_ADMITTED);
        partner.close();
        member.accept().close();
        formerMember.setSoTimeout(1);
        assertThatThrownBy(formerMember::accept).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aClosedLedgerThatDialsFindsItsMemberAndShowsANonMemberOnlyItsKey() throws Exception {
        SSLServerSocket server = spysServer();
        List<InetSocketAddress> addresses = List.of(addressOf(server), addressOf(port));
        TestNode partner = start(
                PARTNER,
                item(SECRET),
                1,
                idOf(1)::equals,
                NettyTransport.on(port()).bootstrap(addresses));
        RawPeer spy =
                closing(RawPeer.accepted((SSLSocket) server.accept(), key(SPY))).link();

        awaitConnected(partner, secret);
        assertThat(spy.expectAny(FrameType.INTRODUCE, FrameType.OFFER).type()).isEqualTo(FrameType.INTRODUCE);
        assertThat(spy.roundTrip()).isEmpty();
    }

    private SSLServerSocket spysServer() throws Exception {
        return closing((SSLServerSocket) RawPeer.contextOf(
                        SelfSignedCertificate.toJca(key(SPY).seed(SecretAccess.granted())),
                        SelfSignedCertificate.of(key(SPY).publicKey(), key(SPY)::sign))
                .getServerSocketFactory()
                .createServerSocket(0, 8, InetAddress.getLoopbackAddress()));
    }

    private static InetSocketAddress addressOf(ServerSocket server) {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    @Test
    void aListenerWithoutTheChainIdReadsNothingInAnOfferAndCannotAcceptIt() throws Exception {
        SSLServerSocket server = spysServer();
        List<InetSocketAddress> wrong = List.of(addressOf(server));
        TestNode dialling =
                start(1, CHAIN, 1, id -> true, NettyTransport.on(port).bootstrap(wrong));
        RawPeer spy =
                closing(RawPeer.accepted((SSLSocket) server.accept(), key(SPY))).link();

        RawPeer.Frame offer = spy.expect(FrameType.OFFER);
        assertThat(Bytes.wrap(offer.body()).toHex())
                .doesNotContain(CHAIN.toHex())
                .doesNotContain(dialling.id().key().encoded().toHex());
        accept(spy, Wire.Offer.parseFrom(offer.body()).getChannel(), Hash.ZERO);
        assertThat(spy.readGoodbye()).isEqualTo(DisconnectReason.VIOLATION);
        assertThat(dialling.listener().connected()).isEmpty();
    }

    private static void accept(RawPeer spy, int channel, Hash guessedChain) throws IOException {
        ByteString proof = spy.use(channel).proofOf(guessedChain, key(SPY));
        spy.send(
                FrameType.ACCEPT,
                Wire.Accept.newBuilder().setChannel(channel).setProof(proof).build());
    }
}
