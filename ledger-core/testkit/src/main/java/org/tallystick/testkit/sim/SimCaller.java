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

/**
 * A synchronous client for scripted tests: sends calls and queries to a simulated cluster, and advances time until each
 * completes.
 */
public final class SimCaller {
    private static final long TIMEOUT = 5_000_000_000L;
    private static final int MAX_TRIES = 40;

    private final SimCluster cluster;
    private final Map<AccountId, Long> sequences = new HashMap<>(); // looked up, never iterated

    /** Creates a client for a running cluster. */
    public SimCaller(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the true simulated time. */
    public Instant now() {
        return Instant.ofEpochMilli(SimClock.EPOCH_MS + cluster.scheduler().now() / 1_000_000);
    }

    /** Submits calls from one account so that they all become ready for ordering together, and returns their receipts. */
    public List<Receipt> callForOutcomes(Signer key, Call<?>... calls) {
        AccountId account = SimClient.accountId(key);
        List<SignedTransaction> lastFirst = new ArrayList<>();
        for (Call<?> call : calls) {
            EncodedCall encoded = SimContracts.encode(call);
            Transaction body = SimFees.offering(
                    cluster.genesis(),
                    0,
                    Transaction.builder(GenesisCodec.chainId(cluster.genesis()), account)
                            .laneAndSequence(7, sequences.merge(account, 1L, Long::sum) - 1)
                            .validUntil(now().plusSeconds(600))
                            .call(new ContractId(encoded.contract()), encoded.call()));
            lastFirst.add(0, TransactionCodec.sign(body, List.of(key)));
        }
        for (SimMachine machine : cluster.running()) {
            lastFirst.forEach(transaction -> machine.runtime()
                    .enter(
                            SimTrace.Kind.SUBMIT,
                            machine.number(),
                            () -> machine.ledger().submitForOutcome(transaction)));
        }
        List<Receipt> receipts = new ArrayList<>();
        lastFirst.forEach(transaction -> receipts.add(
                0,
                awaitResponse(ledger -> ledger.submitForOutcome(transaction).thenApply(SubmitResult::receiptOrThrow))));
        return receipts;
    }

    /** Submits a call that is expected not to enter a block, and returns the node's response. */
    public SubmitResult offerForOutcome(Signer key, Call<?> call) {
        return awaitResponse(ledger -> ledger.submitForOutcome(firstTransaction(key, call)));
    }

    /** Submits an account's only call to every running node, and returns without advancing time. */
    public void submit(Signer key, Call<?> call) {
        SignedTransaction transaction = firstTransaction(key, call);
        cluster.running().forEach(machine -> machine.asApplication(ledger -> ledger.submitForOutcome(transaction)));
    }

    private SignedTransaction firstTransaction(Signer key, Call<?> call) {
        EncodedCall encoded = SimContracts.encode(call);
        Transaction body = SimFees.offering(
                cluster.genesis(),
                0,
                Transaction.builder(GenesisCodec.chainId(cluster.genesis()), SimClient.accountId(key))
                        .laneAndSequence(6, 0)
                        .validUntil(now().plusSeconds(600))
                        .call(new ContractId(encoded.contract()), encoded.call()));
        return TransactionCodec.sign(body, List.of(key));
    }

    /** Queries the node with the highest block. */
    public <R> R query(Query<R> query) {
        return awaitResponse(ledger -> ledger.query(query));
    }

    private <T> T awaitResponse(Function<Ledger, CompletableFuture<T>> request) {
        CompletableFuture<T> response = new CompletableFuture<>();
        for (int i = 0; i < MAX_TRIES && !response.isDone(); i++) {
            SimMachine machine = Collections.max(
                    cluster.running(),
                    Comparator.comparing(candidate -> candidate.ledger().head().height()));
            machine.runtime()
                    .enter(
                            SimTrace.Kind.SUBMIT,
                            machine.number(),
                            () -> request.apply(machine.ledger()).thenAccept(response::complete));
            cluster.runUntil(response::isDone, TIMEOUT);
        }
        if (!response.isDone()) {
            throw new AssertionError(
                    "no response; violations: " + cluster.checks().violations());
        }
        return response.join();
    }
}
