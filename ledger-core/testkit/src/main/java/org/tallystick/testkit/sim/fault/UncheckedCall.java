package org.tallystick.testkit.sim.fault;

import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.UncheckedContract;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimCluster;

/**
 * Submits a call of the {@link UncheckedContract} that no quorum can execute. It stays valid for longer than the liveness checks
 * wait, so a ledger that keeps proposing it fails them.
 *
 * @param variants the calls to choose from
 */
record UncheckedCall(String name, List<String> variants) implements Fault {
    /** The workload uses lower lanes of the same account. */
    private static final int FIRST_LANE = 16;

    private static final long LIFETIME_MS = 3_000_000;

    @Override
    public void start(FaultInjection injection) {
        SimCluster cluster = injection.cluster();
        SplittableRandom random = injection.random();
        Signer sender = cluster.crypto().account(0);
        Transaction body = Transaction.builder(
                        GenesisCodec.chainId(cluster.genesis()), AccountCodec.idOf(sender.publicKey()))
                .laneAndSequence(FIRST_LANE + random.nextInt(FIRST_LANE), 0)
                .validUntil(Instant.ofEpochMilli(
                        SimClock.EPOCH_MS + cluster.scheduler().now() / 1_000_000 + LIFETIME_MS))
                .call(UncheckedContract.ID, Bytes.utf8(variants.get(random.nextInt(variants.size()))))
                .build();
        if (injection.machine().isUp()) {
            injection.machine().asApplication(ledger -> {
                var unused = ledger.submitForOutcome(TransactionCodec.sign(body, List.of(sender)));
            });
        }
    }
}
