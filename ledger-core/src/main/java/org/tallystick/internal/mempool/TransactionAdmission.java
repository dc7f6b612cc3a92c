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
import org.tallystick.internal.execution.Payers;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.internal.mempool.Backlogs.Place;
import org.tallystick.internal.mempool.Mempool.Admission;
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
    private static final int ROUNDS_TO_REMIND = 6;

    /** The one source of all nodes that are not admitted, of which a hybrid network has any number. */
    private static final Object STRANGERS = new Object();

    /**
     * The source of transactions that the application relays. Their signatures are not checked yet, so they wait at the cost
     * of the client that delivered them, and not of the sender that they name. A client's reserved calls have their own line.
     */
    private record Client(String name, boolean reserved) {}

    private final NodeId self;
    private final NodeRuntime runtime;
    private final LedgerClock clock;
    private final NodeLifecycle lifecycle;
    private final FinalChain chain;
    private final BlockTree tree;
    private final Mempool mempool;
    private final TransactionValidator checks;
    private final PendingSubmissions submissions;
    private final Consumer<Supplier<EngineEvent>> engine;
    private final PeerNetwork peerNetwork;
    private final TransactionBroadcaster spreader;
    private final SignatureBatcher queue;
    private final LoadShedder gate;
    private final Payers payers;
    private final RejectionMeter rejections;
    private final FeeScreen screen; // null on a ledger without fees
    private final Backlogs backlogs;
    /** What is being checked, by the hash of all its bytes, so that of several copies that come at once one is checked. */
    private final Map<Hash, CompletableFuture<Void>> underWay = new ConcurrentHashMap<>();

    private final AtomicBoolean workTold = new AtomicBoolean();
    private final AtomicInteger rounds = new AtomicInteger();
    private long lastWarning;

    public TransactionAdmission(
            NodeId self,
            NodeRuntime runtime,
            LedgerClock clock,
            NodeLifecycle lifecycle,
            FinalChain chain,
            BlockTree tree,
            Mempool mempool,
            TransactionValidator checks,
            PendingSubmissions submissions,
            Consumer<Supplier<EngineEvent>> engine,
            PeerNetwork peerNetwork,
            TransactionBroadcaster spreader,
            LoadShedder gate,
            Payers payers,
            RejectionMeter rejections) {
        this.self = self;
        this.runtime = runtime;
        this.clock = clock;
        this.lifecycle = lifecycle;
        this.chain = chain;
        this.tree = tree;
        this.mempool = mempool;
        this.checks = checks;
        this.submissions = submissions;
        this.engine = engine;
        this.peerNetwork = peerNetwork;
        this.spreader = spreader;
        this.gate = gate;
        this.payers = payers;
        this.rejections = rejections;
        this.screen = payers.fees()
                .map(rules -> new FeeScreen(rules, chain, clock, peerNetwork))
                .orElse(null);
        this.backlogs = new Backlogs(screen != null);
        this.queue = new SignatureBatcher(runtime.parallel(), runtime.parallelism(), checks);
        this.lastWarning = runtime.nanoTime() - 2_000_000_000;
    }

    /** Admits a transaction that the application relays for a client, or its own if {@code client} is empty. */
    public CompletableFuture<SubmitResult> submit(SignedTransaction signed, Optional<String> client) {
        if (!(lifecycle.phase() instanceof NodeLifecycle.Phase.Running)) {
            return rejected(new Rejection(Reason.NOT_RUNNING, "the node is not running: " + lifecycle.phase()));
        }
        Payer payer;
        try {
            Optional<Rejection> unpaid = screen == null ? Optional.empty() : screen.check(signed.body());
            if (unpaid.isPresent()) {
                rejections.count(unpaid.get().reason());
                return rejected(unpaid.get());
            }
            payer = payerOf(signed.body());
        } catch (StorageException e) {
            return rejected(new Rejection(Reason.NOT_RUNNING, "the node cannot read its store: " + e.getMessage()));
        }
        Object source = client.isPresent() ? new Client(client.get(), payer.isReserved()) : payer;
        if (isTooMuch(payer, signed.body(), source)) { // first, as it costs least
            if (source instanceof Client && isOwn(payer) && isTooMuch(payer, signed.body(), payer)) {
                rejections.warn(Reason.BUSY, payer); // the payer is overloaded, whatever this client has sent
            }
            return busy(source, "the node is overloaded: too many pending transactions; retry later");
        }
        EncodedTransaction transaction = EncodedTransaction.of(signed);
        Optional<Rejection> bad = checks.checkForm(transaction);
        if (bad.isPresent()) {
            rejections.count(bad.get().reason());
            return rejected(bad.get());
        }
        CompletableFuture<SubmitResult> future = new CompletableFuture<>();
        Place place = backlogs.forApplication(source, transaction.size()).orElse(null);
        if (place == null) {
            return busy(source, "the node has too many transactions to check; retry later");
        }
        boolean isOwnReserved = Backlogs.isOwnReserved(source);
        if (!submissions.add(transaction.id(), signed.body().validUntil(), future, isOwnReserved)) {
            place.release();
            return busy(source, "too many submissions wait for their outcome; retry later");
        }
        CompletableFuture<Void> first = underWay.putIfAbsent(transaction.leaf(), new CompletableFuture<>());
        SignatureBatcher.Entry own = own(transaction, payer, place, future, first == null);
        if (isOwnReserved && screen != null) { // with fees, any number of strangers may have a line
            queue.addFirst(source, own);
        } else if (first == null) {
            queue.addOwn(source, own);
        } else {
            first.thenRun(() -> queue.addOwn(source, own)); // and then it is found among the checked
        }
        return future;
    }

    /** Who would pay for a transaction now, if it is really its sender's. May read the store. */
    public Payer payerOf(Transaction body) {
        return payers.of(body, chain.head(), clock.now());
    }

    /**
     * Whether a sender's next transaction would wait too long. What others have sent counts only as far as it would be
     * ordered first, so a flood makes the node busy for the flooder alone. A sender within the node's share of the minimum
     * queue is never rejected: else one busy application could leave nothing to those of other nodes.
     */
    private boolean isTooMuch(Payer payer, Transaction body, Object source) {
        int validators = chain.head().epochInfo().config().validators().size();
        if (payer.isReserved() || submissions.size() < LoadShedder.FEW / validators) {
            return false;
        }
        int pending =
                mempool.ready() + backlogs.ofApplication().count(); // unchecked ones of peers could block applications
        int waiting = pending - tree.transactionsInBlocks();
        if (waiting < LoadShedder.FEW) {
            return false;
        }
        long ahead = Math.min(
                pending, mempool.ahead(payer, body, backlogs.ofApplication().count(source)));
        return gate.isTooMuch((int) (ahead * waiting / pending));
    }

    /** Bounds the heap for transactions that are not checked yet, in bytes. Returns what they take now. */
    public long limitMemory(long bytes) {
        return backlogs.limitMemory(bytes);
    }

    public TransactionValidator validator() {
        return checks;
    }

    public void becameFinal(int transactions) {
        gate.becameFinal(transactions);
    }

    /**
     * Whether a payer is this node's organisation. Of relayed transactions, health warns only about those: else any member
     * could keep a warning on the nodes of all others by sending more than its share.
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

    private void admitOwn(
            EncodedTransaction transaction, Payer payer, Object source, CompletableFuture<SubmitResult> future) {
        Admission admission = admit(transaction, true);
        if (admission instanceof Admission.Rejected rejected) {
            rejectOwn(transaction, payer, source, future, rejected.rejection());
        } else if (admission instanceof Admission.Added) {
            spreader.fresh(transaction);
        }
    }

    private void rejectOwn(
            EncodedTransaction transaction,
            Payer payer,
            Object source,
            CompletableFuture<SubmitResult> future,
            Rejection rejection) {
        if (!(source instanceof Client) || isOwn(payer)) {
            rejections.warn(rejection.reason(), payer);
        }
        answer(transaction, future, rejection);
    }

    /** A transaction that is rejected because it is final already has its outcome. */
    private void answer(EncodedTransaction transaction, CompletableFuture<SubmitResult> future, Rejection rejection) {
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

    /** A transaction came from a peer. Called from I/O threads. */
    public void offered(NodeId from, Hash claimedId, byte[] payload) {
        if (lifecycle.isAlive() && listensTo(from, payload)) {
            backlogs.forPeer(sourceOf(from), payload) // without a place, the sender repeats it if necessary
                    .ifPresent(place -> queue.addForeign(place.source(), foreign(from, place, claimedId, payload)));
        }
    }

    private boolean listensTo(NodeId peer, byte[] payload) {
        return screen == null || screen.listensTo(peer, payload.length);
    }

    /** The nodes of an organisation are one source, so that it gains nothing by running many. */
    public Object sourceOf(NodeId peer) {
        if (!payers.hasMembers()) {
            return peer;
        }
        String organisation = payers.lastKnownOrganisationOf(peer);
        return organisation == null ? STRANGERS : organisation;
    }

    /** Reads a peer's transaction, and looks at all but its signatures; a payer without room costs no verification. */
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
        if (screen != null) {
            return screen.passes(
                    from, transaction, () -> objection(transaction).or(() -> checks.checkForm(transaction)));
        }
        return (!payers.hasMembers() || mempool.wouldAdd(transaction, chain::head, clock.now(), clock.steady()))
                && checks.checkForm(transaction).isEmpty();
    }

    Optional<Rejection> objection(EncodedTransaction transaction) {
        return mempool.objection(transaction, chain::head, clock.now(), clock.steady());
    }

    /** From the application, which gets the outcome. */
    private SignatureBatcher.Entry own(
            EncodedTransaction transaction,
            Payer payer,
            Place place,
            CompletableFuture<SubmitResult> future,
            boolean isFirst) {
        Object source = place.source();
        return new SignatureBatcher.Entry() {
            @Override
            public Optional<EncodedTransaction> open(TransactionDecoder decoder) {
                Optional<Rejection> objection = screen == null ? Optional.empty() : objection(transaction);
                objection.ifPresent(rejection -> rejectOwn(transaction, payer, source, future, rejection));
                return objection.isEmpty() ? Optional.of(transaction) : Optional.empty();
            }

            @Override
            public void judged(EncodedTransaction same, boolean good) {
                if (good) {
                    admitOwn(transaction, payer, source, future);
                } else {
                    answer(transaction, future, new Rejection(Reason.BAD_SIGNATURE, "a signature does not verify"));
                }
            }

            @Override
            public void close() {
                if (isFirst) { // of the copies that came at once
                    underWay.remove(transaction.leaf()).complete(null);
                }
                place.release();
            }
        };
    }

    /** From a peer, who answers for it. */
    private SignatureBatcher.Entry foreign(NodeId from, Place place, Hash claimedId, byte[] payload) {
        return new SignatureBatcher.Entry() {
            private Hash first; // its leaf, when it is the first of the copies that came at once; else null

            @Override
            public Optional<EncodedTransaction> open(TransactionDecoder decoder) {
                Optional<EncodedTransaction> transaction =
                        listensTo(from, payload) ? read(decoder, from, claimedId, payload) : Optional.empty();
                if (transaction.isEmpty()
                        || underWay.putIfAbsent(transaction.get().leaf(), new CompletableFuture<>()) != null) {
                    return Optional.empty(); // of the same bytes the same will be found
                }
                first = transaction.get().leaf();
                return transaction;
            }

            @Override
            public void judged(EncodedTransaction transaction, boolean good) {
                if (good) {
                    admitForeign(from, transaction);
                } else {
                    peerNetwork.penalize(from, "a transaction with a bad signature");
                    if (screen != null) {
                        screen.sentForged(from);
                    }
                }
            }

            @Override
            public void close() {
                if (first != null) {
                    underWay.remove(first).complete(null);
                }
                place.release();
            }
        };
    }

    private void admitForeign(NodeId from, EncodedTransaction transaction) {
        Admission admission = admit(transaction, false);
        if (admission instanceof Admission.Added) {
            spreader.passOn(from, transaction);
        } else if (admission instanceof Admission.Rejected rejected
                && rejected.rejection().reason() != Reason.SEQUENCE_USED) { // that one a block may have overtaken
            Transaction body = transaction.transaction().body();
            mempool.verifiedInVain(payerOf(body), body);
        }
    }

    private Admission admit(EncodedTransaction transaction, boolean isOwn) {
        Admission admission = mempool.add(transaction, isOwn, chain::head, clock.now(), clock.steady());
        if (admission instanceof Admission.Added added) {
            if (!added.displaced().isEmpty()) {
                added.displaced().forEach(submissions::drop);
            }
            if (added.ready()) {
                tellWork();
            }
        }
        return admission;
    }

    /** Drops what was accepted in an earlier epoch, and does not fit the present parameters. On the ledger thread. */
    public void dropUnfit() {
        mempool.dropUnfit(this::stillFits).forEach(submissions::drop);
        long lifetime = chain.head().epochInfo().config().parameters().maxTransactionLifetimeMs();
        mempool.dropValidBeyond(clock.common() + lifetime).forEach(submissions::drop);
    }

    private boolean stillFits(EncodedTransaction transaction) {
        Parameters now = chain.head().epochInfo().config().parameters();
        Transaction body = transaction.transaction().body();
        return transaction.bytes().size() <= now.maxTransactionBytes()
                && body.lane() < now.maxLanes()
                && body.resourceLimit() <= now.maxResourceLimit();
    }

    /** Returns the transactions of a discarded block to the pool; their signatures are good. */
    public void takeBack(List<EncodedTransaction> transactions) {
        transactions.forEach(transaction -> admit(transaction, false));
    }

    /**
     * Drops a transaction that this node cannot execute, or that its payer cannot pay for, and informs its sender. Other
     * nodes may find otherwise, so it may still become final. On the ledger thread.
     */
    public void leaveOut(Hash id, Violation violation) {
        String reason = violation.message();
        if (violation instanceof Violation.ContractError) {
            long now = runtime.nanoTime();
            if (now - lastWarning > 1_000_000_000) { // anybody may send any number of them
                lastWarning = now;
                LOG.warn("transaction {} is excluded from blocks built by this node: {}", id, reason);
            }
            mempool.leaveOut(id, reason).forEach(submissions::drop);
        } else {
            mempool.evict(id).forEach(submissions::drop);
        }
        submissions.complete(id, new SubmitResult.Indeterminate(id, reason));
        tellWork(); // fewer wait, and others may be tried again
    }

    /** Drops what the quotas no longer cover after a final block. On the ledger thread. */
    public void dropOverQuota(List<EncodedTransaction> included) {
        mempool.dropOverQuota(included, chain.head(), clock.now()).forEach(submissions::drop);
    }

    /** Drops what cannot pay after some final blocks, or with none after a snapshot. On the ledger thread. */
    public void dropUnpayable(List<BlockState> blocks) {
        if (screen != null) {
            Predicate<HashedKey> changed = key -> blocks.isEmpty()
                    || blocks.stream().anyMatch(block -> block.changes().containsKey(key));
            mempool.dropUnpayable(changed, chain.head(), clock.now(), clock.steady())
                    .forEach(submissions::drop);
        }
    }

    /** Reports the number of pending transactions to the engine, once for all that arrive before it reads. */
    public void tellWork() {
        if (workTold.compareAndSet(false, true)) {
            engine.accept(() -> {
                workTold.set(false); // before reading, so that later arrivals are reported again
                return new EngineEvent.PendingTransactions(mempool.ready());
            });
        }
    }

    /**
     * Called twice a second on an observer, which has no engine that would do it: now and then hands what is held to the
     * validators again, as they may have lost it.
     */
    public void remind(List<NodeId> validators) {
        if (mempool.size() == 0) {
            rounds.set(0);
        } else if (rounds.incrementAndGet() % ROUNDS_TO_REMIND == 0) {
            spreadHeld(validators);
        }
    }

    /** Pushes what is held to some nodes, as far as a megabyte goes. */
    public void spreadHeld(List<NodeId> to) {
        spreader.pushInShares(mempool.candidates(2_000), to);
    }
}
