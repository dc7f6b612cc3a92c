package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.proof.Checkpoint;
import org.tallystick.testkit.sim.scenario.SimAgedLedger;
import org.tallystick.testkit.store.InMemoryStorage;

class AgedLedgerTest {
    @Test
    @Tag("slow")
    void aNodeThatCannotJoinSaysWhyAndJoinsWithATrueCheckpoint() {
        try (SimAgedLedger ledger = new SimAgedLedger(new BftSimEngine(), Duration.ZERO)) {
            ledger.start(0, new InMemoryStorage(), Optional.empty());
            ledger.ageTo(SimAgedLedger.EPOCHS_PER_CHANGE + 4);
            Checkpoint real = ledger.node(0).governance().checkpoint();
            InMemoryStorage disk = new InMemoryStorage();

            ledger.start(
                    1,
                    disk,
                    Optional.of(new Checkpoint(real.chainId(), 1_000_000, real.block(), real.config(), real.trust())));
            assertThat(ledger.runUntil(() ->
                            ledger.node(1).health().describe().contains("cannot join: no connected peer has reached")))
                    .isTrue();

            ledger.stop(1);
            ledger.start(1, disk, Optional.of(real));
            assertThat(ledger.runUntil(() -> ledger.node(1).health().isRunning()))
                    .isTrue();
            assertThat(ledger.node(1).head().height()).isGreaterThanOrEqualTo(real.height());
        }
    }
}
