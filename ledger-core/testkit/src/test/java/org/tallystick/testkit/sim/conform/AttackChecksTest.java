package org.tallystick.testkit.sim.conform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.EngineInspector;
import org.tallystick.spi.consensus.MessageItem;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.consensus.ViewId;

class AttackChecksTest {

    private final AttackChecks checks = new AttackChecks(new EngineInspector() {
        @Override
        public boolean conflicts(MessageItem earlier, MessageItem later) {
            return earlier.kind().equals("timeout") && later.kind().equals("vote");
        }
    });

    @Test
    void aForkIsReportedAtTheLowestHeightThatDiffers() {
        AttackLedger one = AttackLedgerTest.newLedger();
        AttackLedger other = AttackLedgerTest.newLedger();
        checks.onFinal("v0", extend(one, extend(one, one.head(), "a"), "a"));
        assertThat(checks.violation()).isEmpty();

        checks.onFinal("v1", extend(other, extend(other, other.head(), "b"), "b"));
        assertThat(checks.violation().orElseThrow().description()).isEqualTo("v0 finalized block 1a, and v1 block 1b");
    }

    @Test
    void aRetransmittedVoteIsNoVoteAfterTheTimeout() {
        checks.onSigned(0, List.of(item("vote", 0), item("timeout", 0), item("vote", 0)));
        assertThat(checks.violation()).isEmpty();
    }

    @Test
    void onlyAValidatorsOwnItemsCanBeItsDoubleVote() {
        checks.onSigned(0, List.of(item("timeout", 0), item("vote", 1)));
        assertThat(checks.violation()).isEmpty();

        checks.onSigned(0, List.of(item("vote", 0)));
        assertThat(checks.violation().orElseThrow().description()).isEqualTo("v0 signed timeout(1), and then vote(1)");
    }

    private ProposedBlock extend(AttackLedger ledger, ProposedBlock parent, String transaction) {
        ProposedBlock block = AttackLedgerTest.build(ledger, parent, transaction);
        checks.onValid(block);
        return block;
    }

    private static MessageItem item(String kind, int signer) {
        return new MessageItem(kind, Optional.of(ViewId.of(1)), OptionalInt.of(signer), Bytes.EMPTY);
    }
}
