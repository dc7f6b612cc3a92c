package org.tallystick.node.cli;

import java.time.Duration;
import org.slf4j.Logger;
import org.tallystick.api.Ledger;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.SafeText;

/** Starts a keeper that carries out proposals when their delay is over, once the ledger has a delay. For one thread. */
final class DelayedDecisions implements Runnable {
    private static final Duration PACE = Duration.ofSeconds(2);

    private final RunningNode node;
    private final Logger log;
    private boolean started;

    DelayedDecisions(RunningNode node, Logger log) {
        this.node = node;
        this.log = log;
    }

    @Override
    public void run() {
        Ledger ledger = node.ledger();
        try {
            if (!started && hasDelay(ledger)) {
                started = true;
                ledger.keeper(
                        node.settings().client(ledger),
                        PACE,
                        now -> new GovernanceContract.Due(now, ledger.head().height() + 1),
                        result -> log.debug("carrying out a delayed proposal: {}", SafeText.line(result.toString())));
            }
        } catch (RuntimeException e) {
            log.warn("this node cannot carry out delayed proposals: {}", e.getMessage());
        }
    }

    private static boolean hasDelay(Ledger ledger) {
        return ledger.config()
                .governance()
                .filter(governance -> governance.delayMs() > 0)
                .isPresent();
    }
}
