package org.tallystick.testkit.sim.scenario;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.FinalBlock;
import org.tallystick.codec.MalformedException;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.testkit.sim.SimClient;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimMachine;
import org.tallystick.testkit.sim.SimTrace;
import org.tallystick.testkit.sim.SimWorkload;

/**
 * Audits the entire ledger after a run, once all honest nodes have the same head. It checks that all nodes return the same
 * blocks and receipts; that every acknowledged transaction appears once, with the receipt that the client got; that sequence
 * numbers have no duplicates or gaps; and that the balances match a simple reference model.
 */
final class SimAudit {
    private static final ContractCodec TOKEN = new TokenContract().codec();

    private static final long RESPONSE_TIMEOUT = 2_000_000_000L;

    private final SimCluster cluster;
    private final SimWorkload workload;
    private final RulesAudit rules = new RulesAudit(this::violation);
    private final Map<Hash, Receipt> receipts = new HashMap<>(); // looked up, never iterated
    private final Map<List<Object>, Long> sequences = new HashMap<>(); // looked up, never iterated
    private final Map<List<Object>, Long> balances = new LinkedHashMap<>(); // asset, account → amount

    SimAudit(SimCluster cluster, SimWorkload workload) {
        this.cluster = cluster;
        this.workload = workload;
    }

    void run() {
        SimMachine first = cluster.running().get(0);
        long height = first.ledger().head().height();
        for (long h = 1; h <= height; h++) {
            readBlock(first, h);
            if (h == height / 2) {
                checkBalances(first, h); // these nodes retain historical state
            }
        }
        for (Hash acknowledged : cluster.checks().acknowledged()) {
            Receipt found = receipts.get(acknowledged);
            if (!cluster.checks().receiptOf(acknowledged).equals(found)) {
                violation("SAFETY: acknowledged as " + cluster.checks().receiptOf(acknowledged)
                        + ", but the ledger has " + found);
            }
        }
        for (SimClient client : workload.clients()) {
            long used = sequences.getOrDefault(List.of(client.account(), client.lane()), 0L);
            if (used != client.settled().size()) {
                violation("SAFETY: lane " + client.lane() + " of " + client.account() + " has used " + used
                        + " numbers, the client knows of " + client.settled().size());
            }
            for (Hash id : client.settled()) {
                if (!receipts.containsKey(id)) {
                    violation("SAFETY: " + id + " was settled, but the ledger does not have it");
                }
            }
        }
        for (SimMachine machine : cluster.running()) {
            if (machine != first) {
                compare(first, machine, height);
            }
        }
        checkBalances(first, height);
    }

    private void violation(String what) {
        cluster.checks().violation(what);
    }

    private void readBlock(SimMachine machine, long height) {
        FinalBlock block = awaitResponse(machine, () -> machine.ledger().chain().block(height))
                .orElse(null);
        if (block == null || block.height() != height) {
            violation("n" + machine.number() + " has no block " + height + " below its head");
            return;
        }
        for (int i = 0; i < block.receipts().size(); i++) {
            SignedTransaction transaction = block.block().transactions().get(i);
            Receipt receipt = block.receipts().get(i);
            Hash id = TransactionCodec.id(transaction.body());
            if (transaction.body().validUntil() < block.block().header().timestamp()) {
                violation("SAFETY: transaction " + id + " was ordered after its valid-until time");
            }
            if (!receipt.transactionId().equals(id) || receipt.height() != height || receipt.index() != i) {
                violation("receipt " + i + " of block " + height + " is out of place: " + receipt);
            }
            if (receipts.put(id, receipt) != null) {
                violation("SAFETY: transaction " + id + " is in the ledger twice");
            }
            List<Object> lane =
                    List.of(transaction.body().sender(), transaction.body().lane());
            long expected = sequences.getOrDefault(lane, 0L);
            if (transaction.body().sequence() != expected) {
                violation("SAFETY: sequence " + transaction.body().sequence() + " is ordered where " + expected
                        + " is next");
            }
            sequences.put(lane, expected + 1);
            apply(transaction, receipt);
        }
    }

    /** A reference model of the token contract. */
    private void apply(SignedTransaction transaction, Receipt receipt) {
        Call<?> call;
        try {
            if (!transaction.body().contract().equals(TokenContract.ID)) {
                rules.check(transaction, receipt);
                return;
            }
            call = TOKEN.call(transaction.body().call());
        } catch (MalformedException e) {
            throw new IllegalStateException("the workload sends only valid calls", e);
        }
        if (transaction.body().resourceLimit() < SimClient.SUFFICIENT_UNITS
                && receipt.outcome().equals(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES))) {
            return; // which leaves no trace
        }
        AccountId sender = transaction.body().sender();
        boolean expected = true;
        if (call instanceof TokenContract.Issue issue) {
            add(
                    TokenContract.assetId(sender, issue.symbol()),
                    issue.to(),
                    issue.amount().units());
        } else if (call instanceof TokenContract.Transfer transfer) {
            expected = balances.getOrDefault(List.of(transfer.asset(), sender), 0L)
                    >= transfer.amount().units();
            if (expected) {
                add(transfer.asset(), sender, -transfer.amount().units());
                add(transfer.asset(), transfer.to(), transfer.amount().units());
            }
        }
        if (receipt.succeeded() != expected || (!expected && !(receipt.outcome() instanceof Outcome.Reverted))) {
            violation("the outcome of " + call + " is " + receipt.outcome());
        }
    }

    private void add(Hash asset, AccountId account, long amount) {
        balances.merge(List.of(asset, account), amount, Long::sum);
    }

    private void compare(SimMachine first, SimMachine other, long height) {
        BlockRef firstHead = first.ledger().head();
        BlockRef otherHead = other.ledger().head();
        boolean mayHaveGrown = cluster.genesis().staking().isPresent(); // its validators keep running staking rounds
        if (!firstHead.equals(otherHead) && !mayHaveGrown) {
            violation(
                    "SAFETY: n" + first.number() + " is at " + firstHead + ", n" + other.number() + " at " + otherHead);
        }
        long step = Math.max(1, height / 8);
        for (long h = height; h > 0; h -= step) {
            long at = h;
            FinalBlock here =
                    awaitResponse(first, () -> first.ledger().chain().block(at)).orElse(null);
            FinalBlock there =
                    awaitResponse(other, () -> other.ledger().chain().block(at)).orElse(null);
            if (here == null
                    || there == null
                    || !here.block().equals(there.block())
                    || !here.receipts().equals(there.receipts())) {
                violation(
                        "SAFETY: n" + first.number() + " and n" + other.number() + " return different blocks at " + h);
            }
        }
    }

    private void checkBalances(SimMachine machine, long height) {
        for (AccountId issuer : workload.accounts()) {
            Hash asset = TokenContract.assetId(issuer, "SIM");
            long sum = 0;
            for (AccountId owner : workload.accounts()) {
                long amount = awaitResponse(
                                machine,
                                () -> machine.ledger()
                                        .state()
                                        .atHeight(height)
                                        .query(new TokenContract.BalanceOf(asset, owner)))
                        .units();
                sum += amount;
                long expected = balances.getOrDefault(List.of(asset, owner), 0L);
                if (amount != expected) {
                    violation("SAFETY: " + owner + " has " + amount + " after block " + height + ", it should have "
                            + expected);
                }
            }
            Optional<TokenContract.Asset> issued = awaitResponse(
                    machine, () -> machine.ledger().state().atHeight(height).query(new TokenContract.AssetOf(asset)));
            if (sum
                    != issued.map(TokenContract.Asset::supply)
                            .orElse(Amount.ZERO)
                            .units()) {
                violation("SAFETY: the balances of an asset add up to " + sum + ", not to its supply");
            }
        }
    }

    /** Queries a node, and advances time until it responds. */
    private <T> T awaitResponse(SimMachine machine, Supplier<CompletableFuture<T>> request) {
        CompletableFuture<T> response = new CompletableFuture<>();
        machine.runtime()
                .enter(
                        SimTrace.Kind.TASK,
                        -1,
                        () -> request.get().whenComplete((value, fault) -> {
                            if (fault != null) {
                                response.completeExceptionally(fault);
                            } else {
                                response.complete(value);
                            }
                        }));
        cluster.scheduler().runUntil(response::isDone, RESPONSE_TIMEOUT);
        if (!response.isDone()) {
            throw new IllegalStateException("n" + machine.number() + " does not respond");
        }
        return response.join();
    }
}
