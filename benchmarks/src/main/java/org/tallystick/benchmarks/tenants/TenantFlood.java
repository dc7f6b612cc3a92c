package org.tallystick.benchmarks.tenants;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * A tenant whose application sends all that it can, and never pauses: large valid transfers, transfers with false signatures, and
 * queries. It runs on the tenant's own threads, as a service of that ledger would.
 */
final class TenantFlood implements AutoCloseable {
    private static final int TRANSFERS_AT_ONCE = 200;
    private static final int FORGERIES_AT_ONCE = 100;
    private static final int QUERIES_AT_ONCE = 50;
    private static final int MEMO_BYTES = 1024;

    private final Ledger ledger;
    private final int host;
    private final AtomicLong attempts;
    private final NodeRuntime runtime;
    private final Executor thread;
    private final TransactionSignature falseSignature;
    private volatile boolean stopped;

    /** Starts at once, and counts each request that has had its answer. */
    TenantFlood(Ledger ledger, int host, AtomicLong attempts) {
        this.ledger = ledger;
        this.host = host;
        this.attempts = attempts;
        this.runtime = ledger.operations().newRuntime("flood");
        this.thread = runtime.serial("sender");
        PrivateKey victim = Books.key("victim");
        this.falseSignature = new TransactionSignature(
                victim.publicKey(), victim.sign(Bytes.utf8("another message").toArray()));

        AccountClient client = ledger.account(Books.client(host));
        repeat(TRANSFERS_AT_ONCE, () -> client.call(Books.payment(host, randomMemo())));
        repeat(FORGERIES_AT_ONCE, () -> ledger.submit(forgery()));
        repeat(QUERIES_AT_ONCE, () -> ledger.query(Books.paidBy(host)));
    }

    private void repeat(int atOnce, Supplier<CompletableFuture<?>> request) {
        for (int i = 0; i < atOnce; i++) {
            thread.execute(() -> send(request));
        }
    }

    private void send(Supplier<CompletableFuture<?>> request) {
        if (!stopped) {
            request.get().whenComplete((answer, failure) -> {
                attempts.incrementAndGet();
                thread.execute(() -> send(request));
            });
        }
    }

    private Bytes randomMemo() {
        byte[] memo = new byte[MEMO_BYTES];
        runtime.random().nextBytes(memo);
        return Bytes.wrap(memo);
    }

    private SignedTransaction forgery() {
        Bytes call = ledger.state().codec(TokenContract.Transfer.class).encode(Books.payment(host, randomMemo()));
        Transaction body = Transaction.builder(ledger.chainId(), AccountCodec.idOf(falseSignature.key()))
                .place(0, 0)
                .resourceLimit(ledger.config().parameters().maxResourceLimit())
                .validUntil(ledger.now().plus(Duration.ofMinutes(1)))
                .call(TokenContract.ID, call)
                .build();
        return new SignedTransaction(body, List.of(falseSignature));
    }

    @Override
    public void close() {
        stopped = true;
        runtime.close();
    }
}
