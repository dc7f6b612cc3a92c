package org.tallystick.internal.mempool;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Rejection;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.api.SubmitResult;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.members.Payer;
import org.tallystick.internal.chain.BlockTree;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.codec.TransactionDecoder;
import org.tallystick.internal.execution.AccountValidator.Violation;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.mempool.Mempool.Admission;
import org.tallystick.internal.mempool.VerificationBacklogs.Slot;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;

/** Admits transactions from the application and from peers, with the same checks for both. */
public final class TransactionAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionAdmission.class);
    private static final int REBROADCAST_ROUNDS = 6;

    /** The single source shared by all non-member nodes, of which a hybrid network can have any number. */
    private static final Object NON_MEMBERS = new Object();

    /**
     * The source of relayed transactions. Their signatures are unverified, so they are charged to the delivering client rather
     * than the claimed sender. A client's reserved calls have a separate queue.
     */
    private record Client(String name, boolean reserved) {}

    private final NodeId self;
    private final NodeRuntime runtime;
    private final LedgerClock clock;
    private final NodeLifecycle lifecycle;
    private final FinalChain chain;
    private final BlockTree tree;
    private final Mempool mempool;
    private final TransactionValidator validator;
    private final PendingSubmissions submissions;
    private final Consumer<Supplier<EngineEvent>> engine;
    private final PeerNetwork peerNetwork;
    private final TransactionBroadcaster broadcaster;
    private final BroadcastPacer pacer;
    private final SignatureBatcher queue;
    private final LoadShedder loadShedder;
    private final PayerResolver payers;
    private final RejectionMeter rejections;
    private final FeeFilter feeFilter; // null on a ledger without fees
    private final VerificationBacklogs backlogs;
    /** In-flight verifications by the hash of the signed bytes, so that concurrent copies are verified only once. */
    private final Map<Hash, CompletableFuture<Void>> inFlight = new ConcurrentHashMap<>();

    private final AtomicBoolean notificationPending = new AtomicBoolean();
    private final AtomicInteger rounds = new AtomicInteger();
    private volatile long lastWarning;

    public TransactionAdmission(
            NodeId self,
            NodeRuntime runtime,
            LedgerClock clock,
            NodeLifecycle lifecycle,
            FinalChain chain,
            BlockTree tree,
            Mempool mempool,
            TransactionValidator validator,
            PendingSubmissions submissions,
            Consumer<Supplier<EngineEvent>> engine,
            PeerNetwork peerNetwork,
            TransactionBroadcaster broadcaster,
            LoadShedder loadShedder,
            PayerResolver payers,
            RejectionMeter rejections) {
        this.self = self;
        this.runtime = runtime;
        this.clock = clock;
        this.lifecycle = lifecycle;
        this.chain = chain;
        this.tree = tree;
        this.mempool = mempool;
        this.validator = validator;
        this.submissions = submissions;
        this.engine = engine;
        this.peerNetwork = peerNetwork;
        this.broadcaster = broadcaster;
        this.pacer = new BroadcastPacer(
                runtime, mempool, broadcaster::sendCapacity, broadcaster::broadcastLocal, this::notifyEngine);
        this.loadShedder = loadShedder;
        this.payers = payers;
        this.rejections = rejections;
        this.feeFilter = payers.fees()
                .map(rules -> new FeeFilter(rules, chain, clock, peerNetwork))
                .orElse(null);
        this.backlogs = new VerificationBacklogs(feeFilter != null);
        this.queue = new SignatureBatcher(runtime.parallel(), runtime.parallelism(), validator);
        this.lastWarning = runtime.nanoTime() - 2_000_000_000;
    }

    /** Admits a transaction that the application relays for a client, or its own if {@code client} is empty. */
    public CompletableFuture<SubmitResult> submit(SignedTransaction signed, Optional<String> client) {
        if (!(lifecycle.phase() instanceof NodeLifecycle.Phase.Running)) {
            return rejected(new Rejection(Reason.NOT_RUNNING, "the node is not running: " + lifecycle.phase()));
        }
        Payer payer;
        try {
            Optional<Rejection> unpaid = feeFilter == null ? Optional.empty() : feeFilter.check(signed.body());
            if (unpaid.isPresent()) {
                rejections.count(unpaid.get().reason());
                return rejected(unpaid.get());
            }
            payer = payerOf(signed.body());
        } catch (StorageException e) {
            return rejected(new Rejection(Reason.NOT_RUNNING, "the node cannot read its store: " + e.getMessage()));
        }
        Object source = client.isPresent() ? new Client(client.get(), payer.isReserved()) : payer;
        if (isOverloaded(payer, signed.body(), source)) { // first, since it is the cheapest check
            if (source instanceof Client && isOwn(payer) && isOverloaded(payer, signed.body(), payer)) {
                rejections.warn(Reason.BUSY, payer); // the payer is overloaded, regardless of this client's traffic
            }
            return busy(source, "the node is overloaded: too many pending transactions; retry later");
        }
        EncodedTransaction transaction = EncodedTransaction.of(signed);
        Optional<Rejection> bad = validator.checkEnvelope(transaction);
        if (bad.isPresent()) {
            rejections.count(bad.get().reason());
            return rejected(bad.get());
        }
        if (!payer.isReserved()
                && pacer.isOverloaded(payer, signed.body().sender())
                && mempool.find(transaction.id()).isEmpty()) {
            return busy(
                    source, "the links to the validators are congested by this account's transactions; retry later");
        }
        CompletableFuture<SubmitResult> future = new CompletableFuture<>();
        Slot slot = backlogs.forApplication(source, transaction.size()).orElse(null);
        if (slot == null) {
            return busy(source, "the signature verification queue is full; retry later");
        }
        boolean isOwnReserved = VerificationBacklogs.isOwnReserved(source);
        if (!submissions.add(transaction.id(), signed.body().validUntil(), future, isOwnReserved)) {
            slot.release();
            return busy(source, "too many submissions are in flight; retry later");
        }
        CompletableFuture<Void> first = inFlight.putIfAbsent(transaction.leaf(), new CompletableFuture<>());
        SignatureBatcher.Entry own = localEntry(transaction, payer, slot, future, first == null);
        if (isOwnReserved && feeFilter != null) { // with fees, any number of unauthenticated clients may have a queue
            queue.addFirst(source, own);
        } else if (first == null) {
            queue.addLocal(source, own);
        } else {
            first.thenRun(() -> queue.addLocal(source, own)); // it then hits the signature cache
        }
        return future;
    }

    /** Returns the current payer of a transaction, assuming that its signatures are valid. May read the store. */
    public Payer payerOf(Transaction body) {
        return payers.of(body, chain.head(), clock.now());
    }

    /**
     * Returns whether a sender's next transaction would wait too long. Other senders' transactions count only if they would be
     * ordered first, so a flood causes backpressure only for its source. A sender within the node's fair share of the minimum
     * queue size is never rejected; otherwise one busy application could starve those on other nodes.
     */
    private boolean isOverloaded(Payer payer, Transaction body, Object source) {
        int validators = chain.head().epochInfo().config().validators().size();
        if (payer.isReserved() || submissions.size() < LoadShedder.MIN_QUEUE_SIZE / validators) {
            return false;
        }
        int pending =
                // excludes peers' unverified transactions, which could block applications
                mempool.ready() + backlogs.ofApplication().count();
        int waiting = pending - tree.transactionsInBlocks();
        if (waiting < LoadShedder.MIN_QUEUE_SIZE) {
            return false;
        }
        long ahead = Math.min(
                pending, mempool.ahead(payer, body, backlogs.ofApplication().count(source)));
        return loadShedder.isOverloaded((int) (ahead * waiting / pending));
    }

    /** Limits the heap usage of unverified transactions in bytes, and returns the current usage. */
    public long limitMemory(long bytes) {
        return backlogs.limitMemory(bytes);
    }

    public TransactionValidator validator() {
        return validator;
    }

    public void onFinalized(int transactions) {
        loadShedder.onFinalized(transactions);
    }

    /**
     * Returns whether a payer is this node's organisation. Relayed transactions raise health warnings only in that case;
     * otherwise any member could cause a permanent warning on all other nodes by exceeding its fair share.
     */
    boolean isOwn(Payer payer) {
        return !payers.hasMembers() || payer.organisation().equals(payers.lastKnownOrganisationOf(self));
    }

    private CompletableFuture<SubmitResult> busy(Object source, String message) {
        rejections.count(Reason.BUSY);
        if (source instanceof Payer payer) {
            rejections.warn(Reason.BUSY, payer);
        }
        return rejected(new Rejection(Reason.BUSY, message));
    }

    private static CompletableFuture<SubmitResult> rejected(Rejection rejection) {
        return CompletableFuture.completedFuture(new SubmitResult.Rejected(rejection));
    }

    private void admitLocal(
            EncodedTransaction transaction, Payer payer, Object source, CompletableFuture<SubmitResult> future) {
        Admission admission = admit(transaction, true);
        if (admission instanceof Admission.Rejected rejected) {
            rejectLocal(transaction, payer, source, future, rejected.rejection());
        } else if (admission instanceof Admission.Added added) {
            pacer.add(transaction, payer);
            if (added.ready()) {
                notifyEngine(); // only now, or this node could propose a transaction that the pacer withholds
            }
        }
    }

    private void rejectLocal(
            EncodedTransaction transaction,
            Payer payer,
            Object source,
            CompletableFuture<SubmitResult> future,
            Rejection rejection) {
        if (!(source instanceof Client) || isOwn(payer)) {
            rejections.warn(rejection.reason(), payer);
        }
        completeRejected(transaction, future, rejection);
    }

    /** Completes a rejected submission. If the transaction is already final, completes it with its receipt instead. */
    private void completeRejected(
            EncodedTransaction transaction, CompletableFuture<SubmitResult> future, Rejection rejection) {
        Optional<Receipt> receipt = switch (rejection.reason()) {
            case SEQUENCE_USED, EXPIRED -> chain.reader().receipt(transaction.id());
            default -> Optional.empty();
        };
        if (receipt.isPresent()) {
            submissions.complete(receipt.get());
        } else {
            rejections.count(rejection.reason());
            submissions.reject(transaction.id(), future, new SubmitResult.Rejected(rejection));
        }
    }

    /** Handles a transaction from a peer. Called from I/O threads. */
    public void onPeerTransaction(NodeId from, Hash claimedId, byte[] payload) {
        if (lifecycle.isAlive() && acceptsFrom(from, payload)) {
            backlogs.forPeer(sourceOf(from), payload) // dropped without a slot; the sender retries if necessary
                    .ifPresent(slot -> queue.addRemote(slot.source(), remoteEntry(from, slot, claimedId, payload)));
        }
    }

    private boolean acceptsFrom(NodeId peer, byte[] payload) {
        return feeFilter == null || feeFilter.acceptsFrom(peer, payload.length);
    }

    /** Treats all of an organisation's nodes as one source, so running more nodes gives no advantage. */
    public Object sourceOf(NodeId peer) {
        if (!payers.hasMembers()) {
            return peer;
        }
        String organisation = payers.lastKnownOrganisationOf(peer);
        return organisation == null ? NON_MEMBERS : organisation;
    }

    /** Decodes a peer's transaction and checks everything but its signatures, so a payer without capacity causes no verification. */
    private Optional<EncodedTransaction> read(TransactionDecoder decoder, NodeId from, Hash claimedId, byte[] payload) {
        EncodedTransaction transaction;
        try {
            transaction = decoder.decode(Bytes.wrap(payload));
        } catch (MalformedException e) {
            peerNetwork.penalize(from, "malformed transaction: " + e.getMessage());
            return Optional.empty();
        }
        if (!transaction.id().equals(claimedId)) {
            peerNetwork.penalize(from, "a transaction with a wrong id");
            return Optional.empty();
        }
        boolean wanted = mempool.find(claimedId).isEmpty() && isWorthVerifying(from, transaction);
        return wanted ? Optional.of(transaction) : Optional.empty();
    }

    private boolean isWorthVerifying(NodeId from, EncodedTransaction transaction) {
        if (feeFilter != null) {
            return feeFilter.passes(
                    from, transaction, () -> precheck(transaction).or(() -> validator.checkEnvelope(transaction)));
        }
        return (!payers.hasMembers()
                        || mempool.wouldAdd(transaction, chain::head, clock.now(), clock.monotonicMillis()))
                && validator.checkEnvelope(transaction).isEmpty();
    }

    Optional<Rejection> precheck(EncodedTransaction transaction) {
        return mempool.precheck(transaction, chain::head, clock.now(), clock.monotonicMillis());
    }

    /** Creates the queue entry for a local submission, whose caller receives the outcome. */
    private SignatureBatcher.Entry localEntry(
            EncodedTransaction transaction,
            Payer payer,
            Slot slot,
            CompletableFuture<SubmitResult> future,
            boolean isFirst) {
        Object source = slot.source();
        return new SignatureBatcher.Entry() {
            @Override
            public Optional<EncodedTransaction> open(TransactionDecoder decoder) {
                Optional<Rejection> objection = feeFilter == null ? Optional.empty() : precheck(transaction);
                objection.ifPresent(rejection -> rejectLocal(transaction, payer, source, future, rejection));
                return objection.isEmpty() ? Optional.of(transaction) : Optional.empty();
            }

            @Override
            public void onBadCall(EncodedTransaction same, Rejection rejection) {
                completeRejected(transaction, future, rejection);
            }

            @Override
            public void onVerified(EncodedTransaction same, boolean valid) {
                if (valid) {
                    admitLocal(transaction, payer, source, future);
                } else {
                    completeRejected(
                            transaction, future, new Rejection(Reason.BAD_SIGNATURE, "a signature does not verify"));
                }
            }

            @Override
            public void close() {
                if (isFirst) { // of the concurrent copies
                    inFlight.remove(transaction.leaf()).complete(null);
                }
                slot.release();
            }
        };
    }

    /** Creates the queue entry for a transaction from a peer, which is penalized if it is invalid. */
    private SignatureBatcher.Entry remoteEntry(NodeId from, Slot slot, Hash claimedId, byte[] payload) {
        return new SignatureBatcher.Entry() {
            private Hash first; // its leaf hash if it is the first of the concurrent copies; otherwise null

            @Override
            public Optional<EncodedTransaction> open(TransactionDecoder decoder) {
                Optional<EncodedTransaction> transaction =
                        acceptsFrom(from, payload) ? read(decoder, from, claimedId, payload) : Optional.empty();
                if (transaction.isEmpty()
                        || inFlight.putIfAbsent(transaction.get().leaf(), new CompletableFuture<>()) != null) {
                    return Optional.empty(); // identical bytes give the same result
                }
                first = transaction.get().leaf();
                return transaction;
            }

            @Override
            public void onBadCall(EncodedTransaction transaction, Rejection rejection) {
                if (feeFilter != null) {
                    feeFilter.onUnpaid(from, transaction);
                }
            }

            @Override
            public void onVerified(EncodedTransaction transaction, boolean valid) {
                if (valid) {
                    admitRemote(from, transaction);
                } else {
                    peerNetwork.penalize(from, "a transaction with a bad signature");
                    if (feeFilter != null) {
                        feeFilter.onInvalidSignature(from);
                    }
                }
            }

            @Override
            public void close() {
                if (first != null) {
                    inFlight.remove(first).complete(null);
                }
                slot.release();
            }
        };
    }

    private void admitRemote(NodeId from, EncodedTransaction transaction) {
        Admission admission = admit(transaction, false);
        if (admission instanceof Admission.Added) {
            broadcaster.relay(from, transaction);
        } else if (admission instanceof Admission.Rejected rejected
                && rejected.rejection().reason() != Reason.SEQUENCE_USED) { // that may just be a race with a block
            Transaction body = transaction.transaction().body();
            mempool.recordWastedVerification(payerOf(body), body);
        }
    }

    private Admission admit(EncodedTransaction transaction, boolean isOwn) {
        Admission admission = mempool.add(transaction, isOwn, chain::head, clock.now(), clock.monotonicMillis());
        if (admission instanceof Admission.Added added) {
            if (!added.displaced().isEmpty()) {
                added.displaced().forEach(submissions::drop);
            }
            if (added.ready() && !isOwn) {
                notifyEngine();
            }
        }
        return admission;
    }

    /** Drops transactions from an earlier epoch that the current parameters do not allow. Runs on the ledger thread. */
    public void dropDisallowed() {
        mempool.dropDisallowed(this::stillFits).forEach(submissions::drop);
        long lifetime = chain.head().epochInfo().config().parameters().maxTransactionLifetimeMs();
        mempool.dropValidBeyond(clock.networkTime() + lifetime).forEach(submissions::drop);
    }

    private boolean stillFits(EncodedTransaction transaction) {
        Parameters now = chain.head().epochInfo().config().parameters();
        Transaction body = transaction.transaction().body();
        return transaction.bytes().size() <= now.maxTransactionBytes()
                && body.lane() < now.maxLanes()
                && body.resourceLimit() <= now.maxResourceLimit();
    }

    /** Returns the already verified transactions of a discarded block to the mempool. */
    public void requeue(List<EncodedTransaction> transactions) {
        transactions.forEach(transaction -> admit(transaction, false));
    }

    /**
     * Drops a transaction that this node cannot execute or whose payer cannot pay, and notifies its sender. Other nodes may
     * decide differently, so it may still become final. Thread-safe.
     */
    public void exclude(Hash id, Violation violation) {
        String reason = violation.message();
        if (violation instanceof Violation.ContractError) {
            long now = runtime.nanoTime();
            if (now - lastWarning > 1_000_000_000) { // rate-limited, since any client can trigger this
                lastWarning = now;
                LOG.warn("transaction {} is excluded from blocks built by this node: {}", id, reason);
            }
            mempool.exclude(id, reason).forEach(submissions::drop);
        } else {
            mempool.evict(id).forEach(submissions::drop);
        }
        submissions.complete(id, new SubmitResult.Indeterminate(id, reason));
        notifyEngine(); // fewer are pending, and others may be retried
    }

    /** Drops transactions that their quotas no longer cover after a final block. Runs on the ledger thread. */
    public void dropOverQuota(List<EncodedTransaction> included) {
        mempool.dropOverQuota(included, chain.head(), clock.now()).forEach(submissions::drop);
    }

    /**
     * Drops transactions that cannot pay after the given final blocks; the list is empty after a snapshot. Runs on the ledger
     * thread.
     */
    public void dropUnpayable(List<BlockState> blocks) {
        if (feeFilter != null) {
            Predicate<HashedKey> changed = key -> blocks.isEmpty()
                    || blocks.stream().anyMatch(block -> block.changes().containsKey(key));
            mempool.dropUnpayable(changed, chain.head(), clock.now(), clock.monotonicMillis())
                    .forEach(submissions::drop);
        }
    }

    /** Notifies the engine of the number of pending transactions. Notifications are coalesced until the engine reads one. */
    public void notifyEngine() {
        if (notificationPending.compareAndSet(false, true)) {
            engine.accept(() -> {
                notificationPending.set(false); // clear before reading, so that later arrivals notify again
                return new EngineEvent.PendingTransactions(mempool.proposable());
            });
        }
    }

    /**
     * Periodically announces pending transactions to the validators, which may have lost them. Called twice per second on an
     * observer, which has no engine to trigger this.
     */
    public void rebroadcastIfDue(List<NodeId> validators) {
        if (mempool.size() == 0) {
            rounds.set(0);
        } else if (rounds.incrementAndGet() % REBROADCAST_ROUNDS == 0) {
            reannouncePending(validators);
        }
    }

    /** Announces up to one megabyte of pending transactions to the given nodes. */
    public void reannouncePending(List<NodeId> to) {
        broadcaster.reannounce(mempool.candidates(2_000), to);
    }
}
