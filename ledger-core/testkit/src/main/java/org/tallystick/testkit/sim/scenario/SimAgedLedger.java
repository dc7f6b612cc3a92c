package org.tallystick.testkit.sim.scenario;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.Retention;
import org.tallystick.contract.Call;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.contract.staking.StakingRecords;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governor;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.ProofFetcher;
import org.tallystick.proof.VerificationResult;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimClient;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCounter;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimGenesis;
import org.tallystick.testkit.sim.SimGovernors;
import org.tallystick.testkit.sim.SimStaking;

/**
 * A pruning proof-of-stake ledger that ages quickly: production nodes on the caller's stores, with simulated time and network
 * and mock signatures. Machine 0 is the only validator, and machines 1 and 2 are observers. All are initially down.
 *
 * <p>Not thread-safe. Methods throw {@link IllegalStateException} if the ledger stalls.
 */
public final class SimAgedLedger implements AutoCloseable {
    /** The number of epochs between two releases, and between two key changes of a governor and of an account. */
    public static final int EPOCHS_PER_CHANGE = 16;

    private static final long TIMEOUT = Duration.ofMinutes(2).toNanos();
    private static final int FIRST_NEW_KEY = 1_000_000;
    private static final SimCrypto CRYPTO = SimCrypto.MOCK;

    private final SimEngine engine;
    private final SimCluster cluster;
    private final Map<Integer, LedgerStore> stores = new TreeMap<>();
    private Signer accountKey = CRYPTO.account(1);
    private int releases;

    /** Creates the cluster. Its clocks start at the given time after the genesis, which is the same for all instances. */
    public SimAgedLedger(SimEngine engine, Duration age) {
        this.engine = engine;
        Parameters parameters =
                Parameters.DEFAULT.toBuilder().heartbeat(Duration.ofMinutes(1)).build();
        SimCluster.Shape shape = new SimCluster.Shape(1, 2, 0, List.of(), parameters, engine.name());
        Genesis genesis = SimGenesis.builder(shape, CRYPTO, 0)
                .contract(AccountsContract.ID, AccountsContract.VERSION)
                .economy(SimStaking.economy(shape, CRYPTO, SimStakers.TERMS, List.of(1_000_000L)))
                .build();
        cluster = new SimCluster(shape, CRYPTO, new LedgerNodes(engine), 1, genesis);
        cluster.setMaxSteps(Long.MAX_VALUE);
        cluster.run(age.toNanos());
    }

    /** Returns the simulated time since the genesis. */
    public Duration age() {
        return Duration.ofNanos(cluster.scheduler().now());
    }

    /** Returns the number of contract versions that this instance has released. */
    public int releases() {
        return releases;
    }

    /** Returns the node of a machine that is up. Use {@link #await} for its asynchronous methods. */
    public Ledger node(int machine) {
        return cluster.machine(machine).ledger();
    }

    /** Opens a node on a machine that is down. */
    public void start(int machine, Storage storage, Optional<Checkpoint> checkpoint) {
        Storage tracked = (chainId, version) -> {
            stores.put(machine, storage.open(chainId, version));
            return stores.get(machine);
        };
        cluster.machine(machine).setExternalStorage(tracked, Retention.ofBlocks(Retention.MIN_BLOCKS));
        cluster.machine(machine).setCheckpoint(checkpoint);
        cluster.start(machine);
        require(() -> cluster.machine(machine).isUp(), "the node does not open");
    }

    /** Stops a node, and closes its store. */
    public void stop(int machine) {
        cluster.crash(machine);
        Optional.ofNullable(stores.remove(machine)).ifPresent(LedgerStore::close);
    }

    /** Advances time until a condition holds, for at most two minutes; returns whether it does. */
    public boolean runUntil(BooleanSupplier condition) {
        return cluster.runUntil(condition, TIMEOUT);
    }

    /** Calls a node, and advances time until it responds. */
    public <T> T await(int machine, Function<Ledger, CompletableFuture<T>> request) {
        return cluster.await(cluster.machine(machine), request);
    }

    /** Requests a proof from a node, and verifies it from a checkpoint with as many epoch proofs as that takes. */
    public VerificationResult verify(int machine, ProofRequest request, Checkpoint trusted) throws IOException {
        LightClient client = LightClient.at(trusted, engine.engine()::finalityVerifier)
                .with(CRYPTO.verifier())
                .at(node(machine).now());
        return new ProofFetcher(client)
                .fetch(
                        known -> prove(machine, request.continuing(known)),
                        epoch -> prove(machine, ProofRequest.epochs().since(epoch)));
    }

    private Bytes prove(int machine, ProofRequest request) {
        return await(machine, ledger -> ledger.prove(request)).resultOrThrow().toBytes();
    }

    /** Runs the validator until it has reached an epoch. Most epochs begin with an election after a delegation. */
    public void ageTo(long target) {
        while (epoch() < target) {
            long before = epoch();
            if (before / EPOCHS_PER_CHANGE > releases) {
                release();
                changeKeys();
            } else {
                call(CRYPTO.account(0), new StakingRecords.Bond(SimStaking.operatorId(CRYPTO, 0), Amount.of(1_000)));
            }
            require(() -> epoch() > before, "the epoch does not end");
        }
    }

    private long epoch() {
        return node(0).config().epoch();
    }

    private void release() {
        int version = ++releases;
        SimCounter counter = new SimCounter(new SimCounter.Settings(version));
        Release release = await(
                0, ledger -> ledger.governance().upload(ledger.account(governor()), LedgerGovernance.codeOf(counter)));
        decide(release);
        require(() -> isActive(counter), "the release is not activated");
        call(CRYPTO.account(0), new SimCounter.Count());
    }

    private boolean isActive(SimCounter counter) {
        SchemaDecoder decoder = node(0).state().schemas().get(counter.id().name());
        return decoder != null && decoder.schema().version() == counter.version();
    }

    private void changeKeys() {
        Signer next = CRYPTO.account(FIRST_NEW_KEY + 2 * releases);
        AccountsContract.Keys keys = new AccountsContract.Keys(List.of(next.publicKey()), 1, List.of());
        AccountId account = SimClient.accountId(CRYPTO.account(1));
        await(
                        0,
                        ledger -> ledger.account(account, List.of(accountKey))
                                .callForOutcome(new AccountsContract.ChangeKeys(keys)))
                .resultOrThrow();
        accountKey = next;
        AccountId governor = SimClient.accountId(governor());
        PublicKey recoveryKey = CRYPTO.account(FIRST_NEW_KEY + 2 * releases + 1).publicKey();
        decide(new Change.ReplaceGovernor(governor, new Governor("g0", governor, recoveryKey)));
    }

    private static Signer governor() {
        return SimGovernors.signer(CRYPTO, 0);
    }

    private void decide(Call<?> call) {
        call(governor(), new GovernanceContract.Propose(node(0).governance().proposal(call)));
    }

    private <R> void call(Signer sender, Call<R> call) {
        await(0, ledger -> ledger.account(sender).callForOutcome(call)).resultOrThrow();
    }

    private void require(BooleanSupplier condition, String otherwise) {
        if (!runUntil(condition)) {
            throw new IllegalStateException(
                    otherwise + "; violations: " + cluster.checks().violations());
        }
    }

    /** Stops all nodes. */
    @Override
    public void close() {
        List.copyOf(stores.keySet()).forEach(this::stop);
    }
}
