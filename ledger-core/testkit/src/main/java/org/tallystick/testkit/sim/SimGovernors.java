package org.tallystick.testkit.sim;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.EncodedCall;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.ConfigChanges;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.OpenProposal;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.Release;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;
import org.tallystick.model.Validator;
import org.tallystick.testkit.SimCrypto;

/**
 * Simulated governors, one per genesis validator. They pursue one goal at a time through the governance contract, using any
 * running node, and retry until it takes effect.
 */
public final class SimGovernors {

    private static final int FIRST_ACCOUNT = 1_000;
    private static final int FIRST_RECOVERY_KEY = 2_000;
    private static final int MAX_SIZE = 16;
    private static final long ROUND = 300_000_000;
    private static final long LONG_OUTAGE = 300_000_000_000L;
    private static final long ROUND_IN_OUTAGE = 15_000_000_000L; // an outage may last many hours
    private static final long LIFETIME_MS = 600_000;

    /** A governance goal. The calls that it needs depend only on the active configuration. */
    @FunctionalInterface
    public interface Goal {
        /** Returns the calls; none if the goal is unreachable or already reached. */
        List<? extends Call<?>> changes(LedgerConfig active);

        /** Whether a node shows the goal as reached. A goal that ends the epoch is reached when the epoch ends. */
        default CompletableFuture<Boolean> isFulfilled(Ledger ledger) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private final SimCluster cluster;
    private final SplittableRandom random;
    private final Hash chainId;
    private final Deque<Goal> goals = new ArrayDeque<>();
    private final int threshold;
    private long epoch;
    private boolean running;
    private long fulfilledAt; // nodes below this height have not seen the last goal reached
    private final SimOperators operators;

    /** Creates governors without goals. */
    public SimGovernors(SimCluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new SplittableRandom(seed);
        this.chainId = GenesisCodec.chainId(cluster.genesis());
        this.operators = new SimOperators(cluster, this, seed + 1);
        this.threshold = cluster.genesis().governance().orElseThrow().threshold();
    }

    /** The initial governance of a cluster, with a majority threshold. */
    static Governance governance(int validators, SimCrypto crypto) {
        List<Governor> governors = new ArrayList<>();
        int count = Math.min(validators, MAX_SIZE);
        for (int i = 0; i < count; i++) {
            AccountId account = SimClient.accountId(signer(crypto, i));
            governors.add(new Governor("g" + i, account, recoveryKey(crypto, i).publicKey()));
        }
        governors.sort(Comparator.comparing(Governor::account));
        return new Governance(governors, count / 2 + 1, count / 2 + 1);
    }

    /** The key of a governor. */
    public static Signer signer(SimCrypto crypto, int governor) {
        return crypto.account(FIRST_ACCOUNT + governor);
    }

    /** The key with which a governor signs recoveries. */
    static Signer recoveryKey(SimCrypto crypto, int governor) {
        return crypto.account(FIRST_RECOVERY_KEY + governor);
    }

    /** Returns the validator entry for a machine. */
    public Validator validator(int machine) {
        return validator(machine, cluster.crypto().validator(machine).publicKey());
    }

    private static Validator validator(int machine, PublicKey key) {
        return new Validator(
                "v" + machine, key, new NodeId(SimCrypto.nodeKey(machine).publicKey()));
    }

    /** Queues changes, which are proposed once all earlier goals are in effect. */
    public void decide(Change... changes) {
        List<Change> all = List.of(changes);
        decide(active -> all);
    }

    /** Queues a goal, which is evaluated once all earlier goals are in effect. */
    public void decide(Goal goal) {
        goals.add(goal);
        if (!running) {
            running = true;
            round();
        }
    }

    /** Returns the simulated operators of a closed network, who manage its nodes, members and keys. */
    public SimOperators operators() {
        return operators;
    }

    /** The number of goals that are not in effect yet. */
    int pendingGoals() {
        return goals.size();
    }

    /** Returns the validator entry for a machine, using its spare key. */
    public Validator rotated(int machine) {
        return validator(machine, cluster.spareKey(machine).publicKey());
    }

    /** Whether every goal is in effect on every running honest node. */
    public boolean areDone() {
        return goals.isEmpty()
                && cluster.running().stream()
                        .allMatch(machine -> machine.ledger().config().epoch() == epoch);
    }

    /** Returns the epoch that the goals have led to. */
    public long epoch() {
        return epoch;
    }

    /** Returns a recovery certificate that resumes the ledger from a machine's head with other validators. */
    public RecoveryCertificate recovery(int machine, List<Validator> validators) {
        BlockRef head = cluster.machine(machine).ledger().head();
        LedgerConfig now = cluster.machine(machine).ledger().config();
        LedgerConfig next = now.next(validators);
        return sign(new RecoveryStatement(
                head.height(), head.hash(), Math.max(now(), head.timestamp().toEpochMilli() + 1), next));
    }

    /** Signs a recovery statement with a threshold of governors. */
    public RecoveryCertificate sign(RecoveryStatement statement) {
        List<TransactionSignature> signatures = new ArrayList<>();
        for (int i = 0; i < threshold; i++) {
            signatures.add(RecoveryCertificate.sign(statement, chainId, recoveryKey(cluster.crypto(), i)));
        }
        return RecoveryCertificate.of(statement, signatures);
    }

    private void round() {
        if (goals.isEmpty()) {
            running = false;
            return;
        }
        long delay = cluster.checks().quietFor() > LONG_OUTAGE ? ROUND_IN_OUTAGE : ROUND;
        cluster.scheduler().after(delay + random.nextLong(ROUND), this::round);
        List<SimMachine> up = cluster.running();
        if (up.isEmpty()) {
            return;
        }
        SimMachine machine = up.get(random.nextInt(up.size()));
        if (machine.ledger().config().epoch() > epoch) {
            epoch++;
            goals.remove();
            return;
        }
        if (machine.ledger().head().height() < fulfilledAt
                || machine.ledger().config().epoch() < epoch) {
            return;
        }
        SimRuntime life = machine.runtime();
        Goal goal = goals.element();
        life.enter(SimTrace.Kind.SUBMIT, machine.number(), () -> {
            operators.work(machine);
            machine.ledger()
                    .governance()
                    .status()
                    .thenAcceptBoth(goal.isFulfilled(machine.ledger()), (status, fulfilled) -> {
                        if (!life.isAlive() || !goal.equals(goals.peek())) {
                            return;
                        }
                        if (fulfilled) {
                            fulfilledAt = machine.ledger().head().height();
                            goals.remove();
                        } else {
                            act(machine, status.orElseThrow());
                        }
                    });
        });
    }

    /** Sends the calls that are still needed according to this node's state. */
    private void act(SimMachine machine, GovernanceStatus status) {
        LedgerConfig now = status.activeConfig(machine.ledger().head().height() + 1);
        if (now.epoch() != epoch) {
            return;
        }
        List<? extends Call<?>> changes = goals.element().changes(now);
        if (changes.isEmpty()) {
            goals.remove();
            return;
        }
        if (changes.get(0) instanceof AccountsContract.ChangeKeys) {
            operators.sendAsClerk(machine, 0, changes.get(0));
            return;
        }
        List<EncodedCall> calls = changes.stream().map(SimContracts::encode).toList();
        Instant time = machine.ledger().head().timestamp();
        Optional<OpenProposal> open = status.open().stream()
                .filter(candidate -> candidate.proposal().isValidAt(epoch, time)
                        && candidate.proposal().calls().equals(calls))
                .findFirst();
        if (open.isEmpty()) {
            Proposal proposal = Proposal.of(epoch, Instant.ofEpochMilli(now() + LIFETIME_MS), calls);
            if (changes.get(0) instanceof Release release && release.code().isPresent()) {
                uploadOrPropose(machine, release, proposal);
            } else {
                send(machine, 0, new GovernanceContract.Propose(proposal));
            }
            return;
        }
        for (int i = 0; i < threshold; i++) {
            AccountId account = SimClient.accountId(signer(cluster.crypto(), i));
            if (!open.get().approvals().contains(account)) {
                send(
                        machine,
                        i,
                        new GovernanceContract.Approve(
                                open.get().proposer(), open.get().id()));
            }
        }
        if (open.get().isApproved(status.governance())) {
            ConfigChanges.newValidators(
                            now, ConfigChanges.apply(now, open.get().proposal().changes()))
                    .forEach(newcomer -> ready(machine, newcomer));
            if (open.get().proposal().changes().isEmpty()) {
                send(
                        machine,
                        0,
                        new GovernanceContract.Execute(
                                open.get().proposer(), open.get().id()));
            }
        }
    }

    /** Uploads the next code part, according to this node's state; submits the proposal once all parts are uploaded. */
    private void uploadOrPropose(SimMachine machine, Release release, Proposal proposal) {
        SimRuntime life = machine.runtime();
        AccountId uploader = SimClient.accountId(signer(cluster.crypto(), 0));
        machine.ledger().query(new RegistryContract.UploadsOf(uploader)).thenAccept(uploads -> {
            int sent = uploads.stream()
                    .filter(upload -> release.code().equals(Optional.of(upload.code())))
                    .mapToInt(RegistryContract.Upload::parts)
                    .sum();
            List<RegistryContract.UploadPart> parts = SimContracts.parts(SimContracts.code(release.version()));
            if (life.isAlive()) {
                send(machine, 0, sent < parts.size() ? parts.get(sent) : new GovernanceContract.Propose(proposal));
            }
        });
    }

    /** An incoming validator's node declares readiness if it is up. The contract rejects this if the node lags. */
    private void ready(SimMachine via, Validator newcomer) {
        for (SimMachine machine : cluster.running()) {
            if (new NodeId(SimCrypto.nodeKey(machine.number()).publicKey()).equals(newcomer.node())) {
                Optional<Readiness> word = machine.ledger().governance().readiness(Duration.ofMinutes(5));
                word.filter(given -> given.key().equals(newcomer.key()))
                        .ifPresent(given -> send(via, 0, new GovernanceContract.Ready(given)));
            }
        }
    }

    private long now() {
        return SimClock.EPOCH_MS + cluster.scheduler().now() / 1_000_000;
    }

    private void send(SimMachine machine, int governor, Call<?> call) {
        Signer signer = signer(cluster.crypto(), governor);
        send(machine, SimClient.accountId(signer), signer, 0, call);
    }

    void send(SimMachine machine, AccountId account, Signer signer, int lane, Call<?> call) {
        EncodedCall encoded = SimContracts.encode(call);
        Ledger ledger = machine.ledger();
        SimRuntime life = machine.runtime();
        ledger.state().nextSequence(account, lane).whenComplete((sequence, fault) -> {
            if (fault == null && life.isAlive()) {
                Transaction body = Transaction.builder(chainId, account)
                        .laneAndSequence(lane, sequence)
                        .validUntil(Instant.ofEpochMilli(now() + LIFETIME_MS))
                        .call(new ContractId(encoded.contract()), encoded.call())
                        .build();
                ledger.submitForOutcome(TransactionCodec.sign(body, List.of(signer)));
            }
        });
    }
}
