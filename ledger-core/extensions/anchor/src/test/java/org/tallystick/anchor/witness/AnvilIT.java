package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.tallystick.anchor.witness.EthereumNode.hex;

import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.anchor.witness.EthereumKey.Fees;
import org.tallystick.anchor.witness.EthereumNode.Tag;
import org.tallystick.anchor.witness.Witness.Progress;
import org.tallystick.codec.JsonNode;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.support.AtomicFiles;

/** Tests the Ethereum witness against a real node. Each step uses a new witness to simulate a restart. */
class AnvilIT {
    private static final Hash DIGEST = Sha256.hash(Bytes.utf8("a checkpoint"));
    private static final EthereumKey KEY = new EthereumKey(BigInteger.ONE);
    private static final Fees FEES = new Fees(30_000, BigInteger.ZERO, BigInteger.valueOf(3_000_000_000L));

    @TempDir
    private Path directory;

    private Anvil anvil;
    private URI address;
    private WitnessSteps anchor;
    private Instant now = Instant.EPOCH;

    @BeforeEach
    void start() throws IOException {
        Path keyFile = Files.writeString(directory.resolve("key"), "0".repeat(63) + "1\n");
        AtomicFiles.restrictToOwner(keyFile);
        anvil = new Anvil(directory);
        address = anvil.address;
        anvil.fund(KEY.address());
        anvil.mine(3);
        anchor = new WitnessSteps(
                () -> Witnesses.ethereum(
                        "anvil", List.of(address), Anvil.CHAIN_ID, keyFile, Witnesses.DEFAULT_MAX_COST_GWEI, () -> now),
                DIGEST);
    }

    @AfterEach
    void stop() {
        if (anvil != null) {
            anvil.close();
        }
    }

    @Test
    void anAnchorCountsOnceItIsFinalizedAndASpoiledReceiptIsRefuted() throws Exception {
        anchor.waits();
        anchor.waits();
        anvil.mine(2);
        anchor.waits();

        Progress.Stamped fixed = finishWithOneTransaction();

        EthereumReceipt receipt = EthereumReceipt.read(fixed.evidence());
        Map<String, JsonNode> seen = anvil.call(
                        "eth_getTransactionReceipt", hex(receipt.transaction().toBytes()))
                .members();
        assertThat(seen.get("from").text()).isEqualTo(hex(KEY.address()));
        assertThat(seen.get("to").text()).isEqualTo(hex(KEY.address()));
        assertThat(Long.decode(seen.get("gasUsed").text())).isEqualTo(22_600);
        assertThat(check(fixed.evidence(), Hash.ZERO)).isInstanceOf(WitnessTrust.Refuted.class);
        EthereumReceipt backdated = new EthereumReceipt(
                Anvil.CHAIN_ID, 1, anvil.node().block(1).orElseThrow().hash(), receipt.transaction());
        assertThat(check(backdated.toBytes(), DIGEST)).isInstanceOf(WitnessTrust.Refuted.class);
    }

    @Test
    void aLostResponseCostsNoSecondTransaction() throws IOException {
        Endpoint losing = request -> {
            byte[] response = anvil.endpoint().post(request);
            if (Bytes.wrap(request).toUtf8().contains("eth_sendRawTransaction")) {
                throw new IOException("lost");
            }
            return response;
        };
        try (LoopbackServer proxy = LoopbackServer.start("application/json", losing)) {
            address = proxy.address();
            assertThatIOException().isThrownBy(anchor::waits);
        }
        address = anvil.address;
        now = now.plus(EthereumWitness.REPLACEMENT_TIMEOUT);

        finishWithOneTransaction();
    }

    @Test
    void aReorganisedTransactionIsSentAgain() throws Exception {
        anchor.waits();
        anvil.mine(1);
        anchor.waits();
        anvil.call("anvil_reorg", 1L, List.of());

        assertThat(anchor.fails()).contains("reorganised");

        assertThat(EthereumReceipt.read(finishWithOneTransaction().evidence()).blockNumber())
                .isEqualTo(5);
    }

    @Test
    void risingFeesAreFollowedUpToTheLimit() throws IOException {
        anchor.waits();
        mineAtBaseFee(500);
        now = now.plus(EthereumWitness.REPLACEMENT_TIMEOUT);
        assertThat(anchor.fails()).contains("more than the limit");

        mineAtBaseFee(30);
        anchor.waits();

        finishWithOneTransaction();
    }

    @Test
    void anEmptyAccountIsNamed() throws IOException {
        anvil.call("anvil_setBalance", hex(KEY.address()), "0x0");
        assertThat(anchor.fails()).contains(hex(KEY.address()), "fund the account");

        anvil.fund(KEY.address());
        anchor.waits();

        finishWithOneTransaction();
    }

    @Test
    void theNodeTakesSignaturesOfEveryShapeAndRejectsTamperedOnes() throws IOException {
        EthereumNode node = anvil.node();
        Bytes first = KEY.transaction(Anvil.CHAIN_ID, 0, FEES, Bytes.utf8("data"));
        byte[] spoiled = first.toArray();
        spoiled[spoiled.length - 1] ^= 1;
        assertThatIOException().isThrownBy(() -> node.send(Bytes.wrap(spoiled)));
        assertThatIOException().isThrownBy(() -> node.send(KEY.transaction(1, 0, FEES, Bytes.utf8("data"))));

        List<Bytes> transactions = new ArrayList<>();
        for (int nonce = 0; nonce < 128; nonce++) {
            transactions.add(KEY.transaction(Anvil.CHAIN_ID, nonce, FEES, Bytes.utf8("data")));
            node.send(transactions.get(nonce));
        }
        anvil.mine(1);

        assertThat(node.nextNonce(KEY.address(), Tag.LATEST)).isEqualTo(128);
        assertThat(transactions).as("one has an r or s of 31 bytes").anyMatch(sent -> sent.size() < first.size());
    }

    private void mineAtBaseFee(long gwei) throws IOException {
        anvil.call("anvil_setNextBlockBaseFeePerGas", hex(gwei * FakeEthereum.GWEI));
        anvil.mine(1);
    }

    private Progress.Stamped finishWithOneTransaction() throws IOException {
        anvil.mine(3);
        Progress.Stamped fixed = anchor.isFixed();
        assertThat(((WitnessTrust.Confirmed) check(fixed.evidence(), DIGEST)).time())
                .isEqualTo(fixed.time());
        assertThat(anvil.node().nextNonce(KEY.address(), Tag.PENDING)).isEqualTo(1);
        return fixed;
    }

    private WitnessTrust.Finding check(Bytes evidence, Hash digest) {
        return WitnessTrust.NONE.withEthereum(anvil.address).check(WitnessTrust.ETHEREUM, evidence, digest);
    }
}
