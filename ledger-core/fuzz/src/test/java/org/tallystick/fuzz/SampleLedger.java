package org.tallystick.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Ledger;
import org.tallystick.api.ProofRequest;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.StoreRecords;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.TokenCalls;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimClient;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimGenesis;
import org.tallystick.testkit.sim.SimGovernors;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

/** A simulated ledger with transactions in two epochs, which is the same in every run. It is the source of most seeds. */
public final class SampleLedger {
    public static final ConsensusEngine ENGINE = new BftEngine();

    /** Accepts every signature, which has the effect of signing an input again after each mutation. */
    public static final SignatureVerifier ANY_SIGNATURE = (key, message, signature) -> true;

    /** A governor, who also owns the asset. */
    public static final Signer SENDER = SimGovernors.signer(SimCrypto.MOCK, 0);

    public static final AccountId ACCOUNT = SimClient.accountId(SENDER);
    public static final Hash ASSET = TokenContract.assetId(ACCOUNT, "EUR");

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final List<String> CONTRACTS =
            List.of("access", "accounts", "approvals", "attachments", "bridge", "kv", "log");

    private final SimCluster cluster;
    private final List<SignedTransaction> transactions = new ArrayList<>();

    public SampleLedger() {
        SimCluster.Shape shape = new SimCluster.Shape(4, 0, 0, List.of(), Parameters.DEFAULT, ENGINE.name());
        Genesis.Builder genesis = SimGenesis.builder(shape, SimCrypto.MOCK, 0);
        CONTRACTS.forEach(name -> genesis.contract(new ContractId(name), 1));
        cluster = new SimCluster(shape, SimCrypto.MOCK, new LedgerNodes(ENGINE), 1, genesis.build());
        cluster.startAll();
        submit(TokenContract.ID, TokenCalls.issue("EUR", ACCOUNT, 100));
        cluster.governors()
                .decide(new Change.SetParameters(
                        Parameters.DEFAULT.toBuilder().maxLanes(8).build()));
        assertThat(cluster.runUntil(cluster::areGoalsReached, MINUTE)).isTrue();
        submit(TokenContract.ID, TokenCalls.transfer(ASSET, new AccountId(ASSET), 1));
    }

    /** Appends one segment to a log, and returns the receipt. */
    public Receipt append(String log, Content... contents) {
        List<LogContract.NewEntry> entries = Stream.of(contents)
                .map(content -> new LogContract.NewEntry(content, Optional.empty()))
                .toList();
        Bytes nonce = Bytes.wrap(new byte[StoreRecords.NONCE_SIZE]);
        LogContract.AppendAll call = new LogContract.AppendAll(log, entries, nonce, Optional.empty());
        return submit(LogContract.ID, new LogContract().codec().encode(call));
    }

    /** Makes a call final, which must succeed. */
    Receipt submit(ContractId contract, Bytes call) {
        return submit(transaction(genesis(), 1, transactions.size(), contract, call));
    }

    /** Makes a call with an idempotency key final, which must succeed. */
    Receipt submit(ContractId contract, Bytes call, String idempotencyKey) {
        return submit(withKey(transaction(genesis(), 1, transactions.size(), contract, call), idempotencyKey));
    }

    private Receipt submit(SignedTransaction transaction) {
        Receipt receipt = await(ledger -> ledger.submitForOutcome(transaction)).receiptOrThrow();
        assertThat(receipt.succeeded()).as("%s", receipt.outcome()).isTrue();
        transactions.add(transaction);
        return receipt;
    }

    /** Returns a copy of a transaction of {@link #SENDER} with an idempotency key. */
    static SignedTransaction withKey(SignedTransaction transaction, String idempotencyKey) {
        Transaction body = transaction.body();
        Transaction keyed = Transaction.builder(body.chainId(), body.sender())
                .laneAndSequence(body.lane(), body.sequence())
                .validUntil(Instant.ofEpochMilli(body.validUntil()))
                .call(body.contract(), body.call())
                .idempotencyKey(idempotencyKey)
                .build();
        return TransactionCodec.sign(keyed, List.of(SENDER));
    }

    /** Returns a transaction of {@link #SENDER} that is valid in the first minutes of a simulation. */
    static SignedTransaction transaction(Genesis genesis, int lane, long sequence, ContractId contract, Bytes call) {
        Transaction body = Transaction.builder(GenesisCodec.chainId(genesis), ACCOUNT)
                .laneAndSequence(lane, sequence)
                .validUntil(Instant.ofEpochMilli(genesis.timestamp()).plus(Duration.ofMinutes(30)))
                .call(contract, call)
                .build();
        return TransactionCodec.sign(body, List.of(SENDER));
    }

    public SimCluster cluster() {
        return cluster;
    }

    public Genesis genesis() {
        return cluster.genesis();
    }

    public Ledger ledger() {
        return cluster.machine(0).ledger();
    }

    /** The final transactions: one before the end of the first epoch, and one after it. */
    public List<SignedTransaction> transactions() {
        return transactions;
    }

    public <T> T await(Function<Ledger, CompletableFuture<T>> request) {
        return cluster.await(cluster.machine(0), request);
    }

    public FinalBlock block(long height) {
        return await(ledger -> ledger.chain().block(height)).orElseThrow();
    }

    public Proof prove(ProofRequest request) {
        return await(ledger -> ledger.prove(request)).resultOrThrow();
    }

    /** Returns a client that has verified nothing yet. */
    public LightClient lightClient() {
        return LightClient.of(genesis(), ENGINE::finalityVerifier)
                .acceptingOneSigner()
                .with(new MockVerifier());
    }

    /** Opens a copy of a node's store. */
    public FinalChain chain() {
        return FinalChain.open(open(cluster.copyStore(0).content()), genesis());
    }

    public LedgerStore open(Storage storage) {
        return storage.open(GenesisCodec.chainId(genesis()), FinalChain.SCHEMA_VERSION);
    }

    /** Returns a runtime whose tasks run on a scheduler; an exception in one of them is thrown by the scheduler. */
    public static SimRuntime runtime(SimScheduler scheduler) {
        return new SimRuntime(0, scheduler, new SimClock(), 1, new SimTrace(), (node, thrown) -> {
            throw new AssertionError("a task has failed", thrown);
        });
    }
}
