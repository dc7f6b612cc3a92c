package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.tallystick.anchor.witness.FakeEthereum.CHAIN_ID;
import static org.tallystick.anchor.witness.FakeEthereum.GWEI;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.witness.FakeEthereum.Sent;
import org.tallystick.anchor.witness.Witness.Progress;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class EthereumWitnessTest {
    private static final Hash DIGEST = Sha256.hash(Bytes.utf8("a checkpoint"));
    private static final long LIMIT = 2_000_000 * GWEI;

    private final FakeEthereum chain = new FakeEthereum();
    private final List<EthereumNode> nodes = new ArrayList<>(List.of(chain.node()));
    private EthereumKey key = new EthereumKey(BigInteger.TEN);
    private Instant now = FakeEthereum.GENESIS;
    private final WitnessSteps anchor = new WitnessSteps(
            () -> new EthereumWitness("chain", nodes, CHAIN_ID, key, BigInteger.valueOf(LIMIT), () -> now), DIGEST);

    @Test
    void aTransactionIsStoredBeforeItIsSent() throws IOException {
        assertThat(((Progress.Pending) anchor.step()).pause()).isZero();
        assertThat(chain.received).isEmpty();

        anchor.step();

        assertThat(anchor.state.toHex())
                .contains(EthereumReceipt.dataFor(DIGEST).toHex());
        assertThat(chain.pool).hasSize(1);
    }

    @Test
    void onlyAFinalizedBlockCounts() throws IOException {
        anchor.waits();
        anchor.waits();
        chain.mine();
        passReplacementTimeout();
        anchor.waits();

        assertThat(finish().time()).isEqualTo(FakeEthereum.GENESIS.plusSeconds(24));
        assertThat(chain.received).hasSize(1);
    }

    @Test
    void aNodeThatHasPrunedTheFinalizedStateIsEnough() throws IOException {
        chain.keepsOldState = false;
        anchor.waits();
        passReplacementTimeout();
        anchor.waits();

        finish();
    }

    @Test
    void aLostResponseCostsNoSecondTransaction() throws IOException {
        chain.dropsResponses = true;
        assertThatIOException().isThrownBy(anchor::waits);

        finish();

        assertThat(chain.received).hasSize(1);
    }

    @Test
    void nonceTooLowCanMeanSuccess() throws IOException {
        anchor.waits();
        chain.mine();
        chain.lies.put("eth_getTransactionReceipt", null); // an index that lags
        chain.lies.put("eth_getTransactionByHash", null);
        passReplacementTimeout();
        anchor.waits();

        chain.lies.clear();
        finish();

        assertThat(chain.received).hasSize(1);
    }

    @Test
    void aReorganisationIsReportedAndTheSameTransactionIsSentAgain() throws IOException {
        anchor.waits();
        chain.mine();
        anchor.waits();
        chain.reorganise();
        chain.finalizeAll();
        chain.lies.put("eth_getTransactionReceipt", Map.of("blockNumber", "0x1")); // of the abandoned branch

        assertThat(anchor.fails()).contains("reorganised");

        chain.lies.clear();
        assertThat(finish().time()).isEqualTo(FakeEthereum.GENESIS.plusSeconds(36));
        assertThat(chain.received).hasSize(1);
    }

    @Test
    void aTransactionThatWaitsTooLongIsReplacedUnderTheSameNonce() throws IOException {
        anchor.waits();
        chain.baseFee = 20 * GWEI;
        chain.mine();
        anchor.waits();
        assertThat(chain.received).hasSize(1);

        passReplacementTimeout();
        anchor.waits();
        finish();

        assertThat(chain.received).extracting(Sent::nonce).containsExactly(0L, 0L);
    }

    @Test
    void aReplacedTransactionThatIsMinedAfterAllCounts() throws Exception {
        anchor.waits();
        Sent first = chain.pool.get(0L);
        passReplacementTimeout();
        anchor.waits();
        assertThat(chain.pool.get(0L)).isNotEqualTo(first);

        chain.mine(first);

        assertThat(EthereumReceipt.read(finish().evidence()).transaction()).isEqualTo(first.hash());
    }

    @Test
    void noOfferExceedsTheLimitHoweverLongItWaits() throws IOException {
        anchor.waits();
        for (int round = 0; round < 25; round++) {
            passReplacementTimeout();
            anchor.step();
            anchor.step();
        }

        assertThat(anchor.fails()).contains("more than the limit");
        assertThat(chain.received).hasSizeGreaterThan(5).allMatch(sent -> sent.gas() * sent.price() <= LIMIT);
        finish();
    }

    @Test
    void feesAboveTheLimitAreWaitedOut() throws IOException {
        chain.lies.put("eth_maxPriorityFeePerGas", "0x" + "f".repeat(64));
        assertThat(anchor.fails()).contains("more than the limit");
        assertThat(chain.received).isEmpty();

        chain.lies.clear();
        anchor.waits();
        finish();
    }

    @Test
    void anEmptyAccountIsNamedAndRaisesNoFees() throws IOException {
        chain.balance = 0;
        anchor.fails();
        passReplacementTimeout();
        assertThat(anchor.fails()).contains(key.address().toHex(), "fund the account");

        assertThat(chain.received).hasSize(1);
        chain.balance = LIMIT;
        anchor.waits();
        finish();
    }

    @Test
    void aNonceThatAnotherTransactionTookIsGivenUpOnlyWhenThatIsFinal() throws IOException {
        anchor.waits();
        chain.mineForeign();
        passReplacementTimeout();
        anchor.waits();
        assertThat(chain.received).hasSize(1);

        chain.finalizeAll();
        anchor.waits();
        finish();

        assertThat(chain.received).extracting(Sent::nonce).containsExactly(0L, 1L);
    }

    @Test
    void aRejectionIsReportedInTheNodesWords() throws IOException {
        anchor.step();
        chain.pool.put(0L, FakeEthereum.foreign(0));

        assertThat(anchor.fails()).endsWith("replacement transaction underpriced");
    }

    @Test
    void theGapThatADroppedTransactionLeavesIsFilled() throws IOException {
        chain.pool.put(0L, FakeEthereum.foreign(0));
        anchor.waits();
        chain.pool.remove(0L);
        passReplacementTimeout();

        anchor.waits();
        finish();

        assertThat(chain.received).extracting(Sent::nonce).containsExactly(1L, 0L);
    }

    @Test
    void aNodeThatHidesReceiptsGetsOneSignatureInFiveMinutes() throws IOException {
        chain.lies.put("eth_getTransactionReceipt", null);
        for (int minute = 0; minute < 15; minute++) {
            anchor.waits();
            chain.mine();
            chain.finalizeAll();
            now = now.plus(Duration.ofMinutes(1));
        }

        assertThat(chain.received).hasSize(3);
    }

    @Test
    void nothingIsSignedForAnotherChain() throws IOException {
        chain.lies.put("eth_chainId", "0x1");

        assertThat(anchor.fails()).endsWith("serves chain 1, not 31337");
        assertThat(anchor.state).isEqualTo(Bytes.EMPTY);
    }

    @Test
    void aSecondNodeExposesAChainThatTheFirstHasForged() throws IOException {
        FakeEthereum honest = new FakeEthereum();
        nodes.add(honest.node());
        anchor.waits();
        chain.mine();
        chain.finalizeAll();
        honest.mine();
        honest.finalizeAll();

        assertThat(anchor.fails()).contains("does not confirm", "another block 1");
    }

    @Test
    void aSecondNodeThatLagsALittleIsWaitedFor() throws IOException {
        FakeEthereum second = new FakeEthereum();
        nodes.add(second.node());
        anchor.waits();
        second.mine(chain.pool.get(0L));
        chain.mine();
        chain.finalizeAll();
        anchor.waits();

        second.finalizeAll();
        anchor.isFixed();
    }

    @Test
    void aChangedKeyFindsTheOldKeysTransactionOrSignsItsOwn() throws IOException {
        anchor.waits();
        key = new EthereumKey(BigInteger.TWO);
        chain.pool.clear();
        passReplacementTimeout();
        anchor.waits();
        assertThat(chain.received).hasSize(2);

        key = new EthereumKey(BigInteger.ONE);
        finish();
    }

    @Test
    void corruptStateLosesNoAnchor() throws IOException {
        anchor.state = Bytes.utf8("damaged");

        anchor.waits();
        finish();
    }

    private void passReplacementTimeout() {
        now = now.plus(EthereumWitness.REPLACEMENT_TIMEOUT);
    }

    private Progress.Stamped finish() throws IOException {
        chain.mine();
        chain.finalizeAll();
        Progress.Stamped fixed = anchor.isFixed();
        assertThat(EthereumReceipt.check(fixed.evidence(), DIGEST, nodes)).isInstanceOf(Confirmed.class);
        return fixed;
    }
}
