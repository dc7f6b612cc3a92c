package org.tallystick.bridge.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.ContractBench;
import org.tallystick.testkit.ForeignLedger;

class ClientUpdaterTest {
    private static final int MAX_BYTES = 5_000;

    @Test
    void manyEpochsAreFollowedInPiecesThatFitACall() throws Exception {
        ContractBench bench = new ContractBench();
        AccountId relay = bench.account("relay");
        ForeignLedger delft = ForeignLedger.of(bench, relay, "delft");
        for (int i = 0; i < 20; i++) {
            delft.changeValidators();
        }
        delft.addBlock();
        Proof whole = Proof.read(delft.proveLastBlock(0));

        List<Bytes> pieces = ClientUpdater.pieces(whole, MAX_BYTES);
        for (Bytes piece : pieces) {
            bench.call(relay, new BridgeContract.Update("delft", piece));
        }

        assertThat(pieces).hasSizeBetween(2, 10).allMatch(piece -> piece.size() <= MAX_BYTES);
        assertThat(bench.events()).containsExactly(new BridgeContract.Updated("delft", 20));
        assertThatThrownBy(() -> ClientUpdater.pieces(whole, 1_000)).hasMessageContaining("too many validators");
    }
}
