package org.tallystick.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.fees.FeesContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.codec.GenesisJson;
import org.tallystick.model.Economy.FeeTerms;
import org.tallystick.model.Economy.FirstBalance;
import org.tallystick.testkit.CanonicalForm;
import org.tallystick.testkit.ContractTestHarness;
import org.tallystick.testkit.MockSigner;

@Tag("slow")
class EconomyTest {
    private static final AccountId A = AccountId.fromHex("01".repeat(32));
    private static final AccountId B = AccountId.fromHex("02".repeat(32));
    private static final Economy ECONOMY = Economy.of("TLY", Map.of(B, Amount.of(7), A, Amount.of(Long.MAX_VALUE - 7)));

    private static Genesis.Builder genesisBuilder() {
        PublicKey key = PrivateKey.fromSeed(new byte[32]).publicKey();
        return Genesis.builder("open", "bft", Instant.ofEpochMilli(1))
                .validator(new Validator("one", MockSigner.numbered(1).publicKey(), new NodeId(key)));
    }

    private static Governance governors() {
        return new Governance(
                List.of(new Governor(
                        "chair", A, PrivateKey.fromSeed(new byte[32]).publicKey())),
                1,
                1,
                0);
    }

    @Test
    void aGenesisWithAnEconomyComesBackFromBothItsForms() throws MalformedException {
        for (Genesis.Builder builder :
                List.of(genesisBuilder(), genesisBuilder().governance(governors()))) {
            Genesis genesis = builder.economy(ECONOMY).build();

            assertThat(GenesisCodec.encode(genesis).toHex()).startsWith("0003");
            new CanonicalForm<Genesis>(GenesisCodec::encode, GenesisCodec::decode).check(genesis, new Random(1));
            assertThat(GenesisJson.parse(GenesisJson.print(genesis))).isEqualTo(genesis);
        }
    }

    @Test
    void balancesInAnotherOrderAreNoEncoding() {
        String first = A.hash().toHex();
        String unordered = GenesisCodec.encode(genesisBuilder().economy(ECONOMY).build())
                .toHex()
                .replace(first + "7f", "03".repeat(32) + "7f");

        assertThatThrownBy(() -> GenesisCodec.decode(Bytes.fromHex(unordered))).hasMessageContaining("must ascend");
    }

    @Test
    void theSupplyFitsAnAmountAndNoAccountAppearsTwice() {
        assertThatThrownBy(() -> Economy.of("TLY", Map.of(A, Amount.UNLIMITED, B, Amount.of(1))))
                .hasMessageContaining("add up to more");
        FirstBalance balance = new FirstBalance(A, Amount.of(1));
        assertThatThrownBy(() -> new Economy("TLY", List.of(balance, balance), FeeTerms.DEFAULT))
                .hasMessageContaining("two initial balances");
    }

    @Test
    void aNetworkHasQuotasOrFees() {
        assertThatThrownBy(() -> genesisBuilder()
                        .governance(governors())
                        .closedNetwork()
                        .economy(ECONOMY)
                        .build())
                .hasMessageContaining("quotas instead of fees");
        assertThatThrownBy(() ->
                        genesisBuilder().contract(Genesis.FEES_CONTRACT, 1).build())
                .hasMessageContaining("both an economy and the contract fees");
    }

    @Test
    void theFirstStateHoldsTheBalancesAndTheSupply() throws ContractRevert {
        ContractTestHarness harness =
                new ContractTestHarness(genesisBuilder().economy(ECONOMY).build());
        Hash asset = FeesContract.asset(ECONOMY);

        assertThat(harness.query(new TokenContract.BalanceOf(asset, B))).isEqualTo(Amount.of(7));
        assertThat(harness.query(new TokenContract.AssetOf(asset)))
                .contains(new TokenContract.Asset(FeesContract.ACCOUNT, "TLY", Amount.UNLIMITED));
    }
}
