package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.p2p.TransportTestBase.CHAIN;
import static org.tallystick.p2p.TransportTestBase.idOf;
import static org.tallystick.p2p.TransportTestBase.item;
import static org.tallystick.p2p.TransportTestBase.key;

import org.junit.jupiter.api.Test;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.model.Bytes;

class LinkProofsTest {
    private final SignatureVerifier verifier = new Ed25519Verifier();
    private final LinkProofs sender = side(1, 10, 2, 20);
    private final LinkProofs receiver = side(2, 20, 1, 10);
    private final Bytes proof = receiver.unmask(sender.prove(key(5), CHAIN, 1), CHAIN, 1);

    private static LinkProofs side(int ownPort, int ownNonce, int otherPort, int otherNonce) {
        return new LinkProofs(
                key(ownPort).publicKey(), item(ownNonce), key(otherPort).publicKey(), item(otherNonce));
    }

    @Test
    void aProofHoldsOnItsLinkInItsDirectionAndNowhereElse() {
        assertThat(LinkProofs.nodeOf(proof)).isEqualTo(idOf(5));
        assertThat(receiver.verifies(proof, verifier)).isTrue();
        assertThat(sender.verifies(proof, verifier)).isFalse();
        assertThat(side(2, 21, 1, 10).verifies(proof, verifier)).isFalse();
        assertThat(side(2, 20, 3, 10).verifies(proof, verifier)).isFalse();
        assertThat(side(3, 20, 1, 10).verifies(proof, verifier)).isFalse();
    }

    @Test
    void oneSignatureServesAllLedgersAndLooksDifferentInEachOffer() {
        Bytes other = sender.prove(key(5), item(9), 3);
        assertThat(receiver.unmask(other, item(9), 3)).isEqualTo(proof);
        assertThat(LinkProofs.nodeOf(receiver.unmask(other, CHAIN, 3))).isNotEqualTo(idOf(5));
        assertThat(other).isNotEqualTo(sender.prove(key(5), item(9), 5));
    }

    @Test
    void aProofIsCheckedOnceForAllLedgers() {
        assertThat(receiver.startCheck(item(1), proof)).isTrue();
        assertThat(receiver.startCheck(item(2), proof)).isFalse();
        receiver.endCheck(proof, true);
        assertThat(receiver.isProven(idOf(5))).isTrue();
        assertThat(receiver.startCheck(item(2), Bytes.EMPTY))
                .as("the ledger that waited can check another key")
                .isTrue();
    }

    @Test
    void aFalseProofEndsTheChecksForItsLedgerOnly() {
        Bytes noise = Bytes.wrap(new byte[LinkProofs.SIZE]);
        assertThat(receiver.startCheck(item(1), noise)).isTrue();
        receiver.endCheck(noise, false);
        assertThat(receiver.isProven(LinkProofs.nodeOf(noise))).isFalse();
        assertThat(receiver.startCheck(item(1), proof)).isFalse();
        assertThat(receiver.startCheck(item(2), proof)).isTrue();
    }
}
