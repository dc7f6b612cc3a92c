package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.p2p.FakePort.ROUND;
import static org.tallystick.p2p.FakePort.address;
import static org.tallystick.p2p.FakePort.only;
import static org.tallystick.p2p.TransportTestBase.idOf;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/** The spy knows every chain id and every public key. */
class ChannelHandshakeTest {
    private static final int SECRET = 2;
    private static final int COMMON = 3;
    private static final int SPY = 5;
    private static final int PARTNER = 6;
    private static final InetSocketAddress THERE = address(4_711);

    private final FakePort port = new FakePort();
    private final Set<NodeId> members = new HashSet<>(Set.of(idOf(PARTNER)));

    @Test
    void aSpyAtADialledAddressGetsOneIntroductionWhateverLedgersDialIt() {
        port.open(SECRET, only(PARTNER), THERE);
        port.open(4, only(PARTNER), THERE);
        FakeLink spy = port.answer(THERE).introduce(SPY);
        spy.offer(SECRET, SPY);
        spy.offer(4, spy.forgery(PARTNER, SPY));
        port.open(7, only(PARTNER), THERE).maintain();
        port.advance(ROUND);

        assertThat(spy.received()).containsExactly("INTRODUCE");
    }

    @Test
    void aMemberOfOneLedgerGetsNoOfferOfAnotherThatDialsIt() {
        LedgerPeers common = port.open(COMMON, only(SPY), THERE);
        LedgerPeers secret = port.open(SECRET, only(PARTNER), THERE);
        FakeLink spy = port.answer(THERE);
        spy.join(COMMON, SPY, 0);
        secret.maintain();
        port.advance(ROUND);
        port.close(secret);

        assertThat(common.peers().size()).isOne();
        assertThat(spy.received()).isEmpty();
    }

    @Test
    void aLedgerOffersImmediatelyWhereAMemberHasProvenItsKey() {
        port.open(COMMON, only(PARTNER), THERE);
        FakeLink partner = port.answer(THERE);
        partner.join(COMMON, PARTNER, 0);
        port.open(SECRET, only(PARTNER), THERE);

        assertThat(partner.received()).containsExactly("OFFER");
    }

    @Test
    void anIntroducedMemberGetsOneOfferOfEachLedgerAlsoOfLaterOnes() throws IOException {
        port.open(SECRET, only(PARTNER));
        port.open(COMMON, only(SPY));
        FakeLink partner = port.accept().introduce(PARTNER);
        partner.accept(partner.nextOffer(), SECRET, partner.proofOf(PARTNER));
        assertThat(partner.received()).containsExactly("CONFIRM");
        assertThat(port.listener.up()).containsExactly(idOf(PARTNER));

        port.open(4, only(PARTNER));
        partner.close(partner.nextOffer(), DisconnectReason.FULL);
        port.advance(ROUND.multipliedBy(2));
        assertThat(partner.received()).isEmpty();
    }

    @Test
    void anOfferFollowsTheAdmissionOfTheIntroducedNode() {
        members.clear();
        port.open(SECRET, members::contains);
        FakeLink partner = port.accept().introduce(PARTNER);
        port.advance(ROUND);
        assertThat(partner.received()).isEmpty();
        assertThat(port.rejections())
                .singleElement()
                .asString()
                .contains("no ledger here admits node " + idOf(PARTNER));

        members.add(idOf(PARTNER));
        port.advance(ROUND);
        members.clear();
        port.advance(ROUND);
        members.add(idOf(PARTNER));
        port.advance(ROUND);
        assertThat(partner.received()).containsExactly("OFFER", "CLOSE NOT_ADMITTED", "OFFER");
    }

    @Test
    void anOpenLedgerOffersWhereItDialsAndAnswersNoIntroduction() {
        port.open(COMMON, node -> true, THERE);

        assertThat(port.answer(THERE).received()).containsExactly("OFFER");
        assertThat(port.accept().introduce(SPY).received()).isEmpty();
    }

    @Test
    void aFalseIntroductionEndsTheSameWayWhetherItsKeyIsAdmittedOrNot() {
        port.open(SECRET, only(PARTNER));
        for (int claimed : List.of(PARTNER, 7)) {
            FakeLink spy = port.accept();
            assertThat(spy.introduce(spy.forgery(claimed, SPY)).received()).containsExactly("GOODBYE VIOLATION");
        }
        assertThat(port.checks()).isEqualTo(2);
    }

    @Test
    void anIntroductionOfAnotherLinkGetsNoOffer() {
        port.open(SECRET, only(PARTNER));
        FakeLink partner = port.accept();

        assertThat(port.accept().introduce(partner.proofOf(PARTNER)).received()).containsExactly("GOODBYE VIOLATION");
    }

    @Test
    void introductionsAreBounded() {
        FakeLink spy = port.accept();
        for (int i = 0; i <= Introductions.MAX_KEYS; i++) {
            spy.introduce(SPY);
        }
        assertThat(spy.received()).containsExactly("GOODBYE VIOLATION");
        assertThat(port.checks()).isEqualTo(Introductions.MAX_KEYS);
    }

    @Test
    void aLedgerWhoseKeyDoesNotFitInTheIntroductionsOffers() {
        for (int ledger = 0; ledger <= Introductions.MAX_KEYS; ledger++) {
            port.open(ledger, 20 + ledger, only(PARTNER), THERE);
        }
        assertThat(port.answer(THERE).received())
                .hasSize(Introductions.MAX_KEYS + 1)
                .containsOnlyOnce("OFFER");
    }

    @Test
    void aFalseAcceptanceEndsTheLinkSoThatItCostsOneCheck() throws IOException {
        port.open(SECRET, only(PARTNER, SPY));
        FakeLink insider = port.accept().introduce(SPY);
        insider.accept(insider.nextOffer(), SECRET, insider.forgery(PARTNER, SPY));

        assertThat(insider.received()).containsExactly("GOODBYE VIOLATION");
        assertThat(port.listener.connected()).isEmpty();
    }

    @Test
    void aMemberCannotTransferItsOfferToANonMember() throws IOException {
        port.open(SECRET, only(PARTNER));
        FakeLink partner = port.accept().introduce(PARTNER);
        partner.accept(partner.nextOffer(), SECRET, partner.proofOf(SPY));

        assertThat(partner.received()).containsExactly("CLOSE NOT_ADMITTED");
        assertThat(port.listener.connected()).isEmpty();
    }

    @Test
    void anOfferOfThisSideCannotBeConfirmedWithoutAProof() throws IOException {
        port.open(COMMON, node -> true, THERE);
        FakeLink spy = port.answer(THERE);
        spy.confirm(spy.nextOffer(), 0);

        assertThat(spy.received()).containsExactly("GOODBYE VIOLATION");
        assertThat(port.listener.connected()).isEmpty();
    }

    @Test
    void repeatedOffersGetOneResponsePerRound() {
        port.open(SECRET, only(PARTNER));
        FakeLink partner = port.accept();
        for (int i = 0; i < 5; i++) {
            partner.close(partner.offer(SECRET, PARTNER), DisconnectReason.OTHER);
        }
        partner.offer(SECRET, PARTNER);
        assertThat(partner.received()).containsExactly("ACCEPT");

        port.advance(ROUND);
        assertThat(partner.received()).containsExactly("ACCEPT");
    }

    @Test
    void ofTwoOffersConcurrentlyThatOfTheSmallerPortKeyCounts() {
        port.open(SECRET, only(PARTNER));

        assertThat(responsesToCrossingOffer(portKey(/* isSmaller= */ true)))
                .containsExactly("CLOSE DUPLICATE", "ACCEPT");
        assertThat(responsesToCrossingOffer(portKey(/* isSmaller= */ false))).isEmpty();
    }

    private List<String> responsesToCrossingOffer(PublicKey portKey) {
        FakeLink partner = port.accept(portKey, /* isDirect= */ true).introduce(PARTNER);
        assertThat(partner.received()).containsExactly("OFFER");
        partner.offer(SECRET, PARTNER);
        return partner.received();
    }

    private PublicKey portKey(boolean isSmaller) {
        return Stream.generate(port::newPortKey)
                .filter(key -> (key.compareTo(FakePort.KEY) < 0) == isSmaller)
                .findFirst()
                .orElseThrow();
    }
}
