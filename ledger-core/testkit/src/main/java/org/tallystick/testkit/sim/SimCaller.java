package org.tallystick.testkit.sim;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.Query;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/** Makes calls and queries on a simulated cluster, and lets time pass until each is answered; for tests that read as a story. */
public final class SimCaller {
    private static final long PATIENCE = 5_000_000_000L;
    private static final int MAX_TRIES = 40;

    private final SimCluster cluster;
    private final Map<AccountId, Long> sequences = new HashMap<>(); // looked up, never iterated

    /** For a cluster that runs. */
    public SimCaller(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** The time by a clock that is right. */
    public Instant now() {
        return Instant.ofEpochMilli(SimClock.EPOCH_MS + cluster.scheduler().now() / 1_000_000);
    }

    /** Makes calls of one account that can first be ordered all at once, and returns their receipts. */
    public List<Receipt> call(Signer key, Call<?>... calls) {
        AccountId account = SimClient.accountId(key);
        List<SignedTransaction> lastFirst = new ArrayList<>();
        for (Call<?> call : calls) {
            EncodedCall encoded = SimContracts.encode(call);
            Transaction body = SimFees.offering(
                    cluster.genesis(),
                    0,
                    Transaction.builder(GenesisCodec.chainId(cluster.genesis()), account)
                            .place(7, sequences.merge(account, 1L, Long::sum) - 1)
                            .validUntil(now().plusSeconds(600))
                            .call(new ContractId(encoded.contract()), encoded.call()));
            lastFirst.add(0, TransactionCodec.sign(body, List.of(key)));
        }
        for (SimMachine machine : cluster.running()) {
            lastFirst.forEach(transaction -> machine.runtime()
                    .enter(
                            SimTrace.Kind.SUBMIT,
                            machine.number(),
                            () -> machine.ledger().submit(transaction)));
        }
        List<Receipt> receipts = new ArrayList<>();
        lastFirst.forEach(transaction ->
                receipts.add(0, ask(ledger -> ledger.submit(transaction).thenApply(SubmitResult::receiptOrThrow))));
        return receipts;
    }

    /** Submits a call that is expected not to enter a block, and returns the node's answer. */
    public SubmitResult offer(Signer key, Call<?> call) {
        EncodedCall encoded = SimContracts.encode(call);
        Transaction body = SimFees.offering(
                cluster.genesis(),
                0,
                Transaction.builder(GenesisCodec.chainId(cluster.genesis()), SimClient.accountId(key))
                        .place(6, 0)
                        .validUntil(now().plusSeconds(600))
                        .call(new ContractId(encoded.contract()), encoded.call()));
        return ask(ledger -> ledger.submit(TransactionCodec.sign(body, List.of(key))));
    }

    /** Asks the node with the highest block. */
    public <R> R query(Query<R> query) {
        return ask(ledger -> ledger.query(query));
    }

    private <T> T ask(Function<Ledger, CompletableFuture<T>> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        for (int i = 0; i < MAX_TRIES && !answer.isDone(); i++) {
            SimMachine machine = Collections.max(
                    cluster.running(),
                    Comparator.comparing(candidate -> candidate.ledger().head().height()));
            machine.runtime()
                    .enter(
                            SimTrace.Kind.SUBMIT,
                            machine.number(),
                            () -> question.apply(machine.ledger()).thenAccept(answer::complete));
            cluster.runUntil(answer::isDone, PATIENCE);
        }
        if (!answer.isDone()) {
            throw new AssertionError(
                    "no answer; violations: " + cluster.checks().violations());
        }
        return answer.join();
    }
}
