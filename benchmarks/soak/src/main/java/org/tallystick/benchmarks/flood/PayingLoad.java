package org.tallystick.benchmarks.flood;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Fee-paying clients, each of which submits transfers sequentially through a node. */
final class PayingLoad implements AutoCloseable {
    private final AtomicLong finals = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile boolean isRunning = true;

    PayingLoad(Ledger node, List<Signer> keys, Hash asset) {
        for (int i = 0; i < keys.size(); i++) {
            AccountId next = AccountCodec.idOf(keys.get((i + 1) % keys.size()).publicKey());
            send(node.account(keys.get(i)), new TokenContract.Transfer(asset, next, Amount.of(1)));
        }
    }

    private void send(AccountClient client, TokenContract.Transfer transfer) {
        client.call(transfer).whenComplete((done, fault) -> {
            if (isRunning && fault == null) {
                finals.incrementAndGet();
                send(client, transfer);
            } else if (isRunning) {
                failures.incrementAndGet();
            }
        });
    }

    /** Measures final transfers per second over the next window. */
    double rateDuring(Duration window) throws InterruptedException {
        long before = finals.get();
        long startTime = System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(window.toNanos());
        return (finals.get() - before) * 1e9 / (System.nanoTime() - startTime);
    }

    /** The number of clients that stopped because a transfer failed. */
    long failures() {
        return failures.get();
    }

    @Override
    public void close() {
        isRunning = false;
    }
}
