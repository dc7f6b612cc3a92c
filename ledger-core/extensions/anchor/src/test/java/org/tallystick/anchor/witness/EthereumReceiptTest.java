package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.anchor.witness.FakeEthereum.CHAIN_ID;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Finding;
import org.tallystick.anchor.witness.WitnessTrust.Refuted;
import org.tallystick.anchor.witness.WitnessTrust.Unchecked;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

class EthereumReceiptTest {
    private static final Hash DIGEST = Sha256.hash(Bytes.utf8("a checkpoint"));
    private static final Hash TRANSACTION = Sha256.hash(Bytes.utf8("a transaction"));

    private final FakeEthereum chain = new FakeEthereum();
    private final FakeEthereum other = new FakeEthereum();
    private EthereumReceipt receipt;

    @BeforeEach
    void anchor() throws IOException {
        chain.mine(new FakeEthereum.Sent(TRANSACTION, 0, 1, 1, 1, EthereumReceipt.dataFor(DIGEST)));
        chain.finalizeAll();
        receipt = new EthereumReceipt(
                CHAIN_ID, 1, chain.node().block(1).orElseThrow().hash(), TRANSACTION);
    }

    @Test
    void theTimeIsTheEndOfTheSlotAndComesFromANodeThatNeedsNoIndexOfTransactions() {
        chain.lies.put("eth_getTransactionReceipt", null);
        chain.lies.put("eth_getTransactionByHash", null);

        assertThat(check(receipt, chain.node()))
                .isEqualTo(new Confirmed(
                        "Ethereum chain 31337, block 1", FakeEthereum.GENESIS.plusSeconds(24), Optional.empty()));
    }

    @Test
    void anotherBlockTransactionOrDigestIsRefuted() {
        assertThat(List.of(
                        check(new EthereumReceipt(CHAIN_ID, 0, receipt.blockHash(), TRANSACTION), chain.node()),
                        check(new EthereumReceipt(CHAIN_ID, 1, Hash.ZERO, TRANSACTION), chain.node()),
                        check(new EthereumReceipt(CHAIN_ID, 1, receipt.blockHash(), Hash.ZERO), chain.node()),
                        EthereumReceipt.check(receipt.toBytes(), Hash.ZERO, List.of(chain.node())),
                        EthereumReceipt.check(receipt.toBytes().slice(0, 79), DIGEST, List.of())))
                .hasOnlyElementsOfType(Refuted.class);
    }

    @Test
    void aNodeThatCannotKnowLeavesItUnchecked() {
        assertThat(check(receipt)).isEqualTo(new Unchecked("no node of the Ethereum chain 31337 is configured"));
        assertThat(check(receipt, other.node())).isEqualTo(new Unchecked(other.node() + " has not finalized block 1"));
        assertThat(check(receipt, away())).isEqualTo(new Unchecked("away"));

        chain.lies.put("eth_getTransactionByBlockNumberAndIndex", null);
        assertThat(check(receipt, chain.node()))
                .isInstanceOfSatisfying(
                        Unchecked.class,
                        unchecked -> assertThat(unchecked.reason()).contains("has pruned"));
    }

    @Test
    void oneNodeOfTheChainIsEnoughUnlessAnotherContradictsIt() {
        other.mine();
        other.finalizeAll();
        assertThat(check(receipt, chain.node(), other.node())).isInstanceOf(Refuted.class);

        other.lies.put("eth_chainId", "0x1");
        assertThat(check(receipt, other.node(), chain.node(), away())).isInstanceOf(Confirmed.class);
        assertThat(check(receipt, other.node())).isInstanceOf(Unchecked.class);
    }

    @Test
    void aNodeThatDatesTheBlockBackIsContradicted() {
        EthereumNode backdating = new EthereumNode(request -> Bytes.utf8(Bytes.wrap(chain.post(request))
                        .toUtf8()
                        .replace(EthereumNode.hex(FakeEthereum.GENESIS.getEpochSecond() + 12), "0x1"))
                .toArray());

        assertThat(check(receipt, backdating, chain.node())).isInstanceOf(Refuted.class);
        assertThat(check(receipt, chain.node(), chain.node())).isInstanceOf(Confirmed.class);
    }

    @Test
    void hasTheDocumentedBytes() {
        assertThat(receipt.toBytes().toHex())
                .isEqualTo("0000000000007a69" + "0000000000000001"
                        + receipt.blockHash().toHex() + TRANSACTION.toHex());
        assertThat(EthereumReceipt.dataFor(DIGEST).toHex()).isEqualTo("74616c6c79737431" + DIGEST.toHex());
    }

    private static EthereumNode away() {
        return new EthereumNode(request -> {
            throw new IOException("away");
        });
    }

    private static Finding check(EthereumReceipt receipt, EthereumNode... nodes) {
        return EthereumReceipt.check(receipt.toBytes(), DIGEST, List.of(nodes));
    }
}
