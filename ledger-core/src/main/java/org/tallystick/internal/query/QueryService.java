package org.tallystick.internal.query;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.Preview;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryResult;
import org.tallystick.api.StateResult;
import org.tallystick.api.TransactionStatus;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.internal.brake.Brake;
import org.tallystick.internal.brake.BrakeError;
import org.tallystick.internal.chain.ChainView;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.chain.ProofMaker;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.ContractStateReader;
import org.tallystick.internal.execution.EpochConfigResolver;
import org.tallystick.internal.execution.FeeQuoter;
import org.tallystick.internal.execution.ResourceMeter;
import org.tallystick.internal.mempool.Mempool;
import org.tallystick.internal.mempool.PendingSubmissions;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractCode;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.storage.StorageException;

/** Executes the application's reads on a separate thread, since they may wait for the disk. */
public final class QueryService {
    private static final int MAX_WAITING = 10_000;

    private final Line own;
    private final Line ofContracts; // whose code may wait, also for another answer from here
    private final FinalChain chain;
    private final CarriedContracts contracts;
    private final Mempool mempool;
    private final PendingSubmissions submissions;
    private final Runnable damaged;

    /** What runs reads, and how many of them have not begun. */
    private record Line(Executor threads, AtomicInteger waiting) {}

    /** @param damaged is run when something that is asked for is damaged */
    public QueryService(
            NodeRuntime runtime,
            FinalChain chain,
            CarriedContracts contracts,
            Mempool mempool,
            PendingSubmissions submissions,
            Runnable damaged) {
        this.own = new Line(runtime.serial("queries"), new AtomicInteger());
        this.ofContracts = new Line(runtime.callbacks("contract-queries"), new AtomicInteger());
        this.chain = chain;
        this.contracts = contracts;
        this.mempool = mempool;
        this.submissions = submissions;
        this.damaged = damaged;
    }

    public <T> CompletableFuture<T> read(Supplier<T> read) {
        return read(own, read);
    }

    private <T> CompletableFuture<T> read(Line line, Supplier<T> read) {
        AtomicInteger waiting = line.waiting();
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            return CompletableFuture.failedFuture(new LedgerBusyException("more than " + MAX_WAITING + " reads wait"));
        }
        CompletableFuture<T> future = new CompletableFuture<>();
        line.threads().execute(() -> {
            waiting.decrementAndGet();
            try {
                future.complete(readHere(read));
            } catch (RuntimeException e) {
                future.completeExceptionally(e);
            } catch (Error e) {
                future.completeExceptionally(e);
                throw e;
            }
        });
        return future;
    }

    /** Reads on the caller's thread, which must be one that may wait for the disk. */
    public <T> T readHere(Supplier<T> read) {
        try {
            return read.get();
        } catch (RuntimeException e) {
            if (StorageException.isCorrupt(e)) {
                damaged.run();
            }
            throw e;
        }
    }

    /** The code with a hash: of the genesis, or released or completely uploaded as of the last final block. */
    public CompletableFuture<Optional<ContractCode>> code(Hash hash) {
        return read(() -> {
            try (ChainView view = chain.view()) {
                return contracts.code(hash, view::state);
            }
        });
    }

    /** What a release of code would meet after the last final block. */
    public CompletableFuture<List<Preview.CodeReview>> review(List<ContractCode> code, Locale reader) {
        return read(ofContracts, () -> {
            try (ChainView view = chain.view()) {
                return new ReleaseReview(contracts, view.head().versions(), view::state).ofCode(code, reader);
            }
        });
    }

    public CompletableFuture<QueryResult> query(Optional<AccountId> reader, ContractId id, Bytes request) {
        return read(ofContracts, () -> askHead(reader, id, request));
    }

    /** Answers a query on the caller's thread. A thread of the node may do that only for a built-in contract, whose code never waits. */
    public QueryResult queryHere(ContractId id, Bytes request) {
        return readHere(() -> askHead(Optional.empty(), id, request));
    }

    private QueryResult askHead(Optional<AccountId> reader, ContractId id, Bytes request) {
        try (ChainView view = chain.view()) {
            return ask(
                    contracts.reading(view.head()),
                    reader,
                    id,
                    request,
                    view::state,
                    view.head().ref());
        }
    }

    /** The keys that the last final state has for an account; to be called inside a read. */
    public Optional<AccountRecord> keysOf(AccountId account) {
        try (ChainView view = chain.view()) {
            return new ContractStateReader(ContractSet.NONE, AccountsContract.ID, view::state).account(account);
        }
    }

    /** As the state was after the block at a height; the version in force now answers. */
    public CompletableFuture<QueryResult> query(ContractId id, Bytes request, long height) {
        return read(
                ofContracts,
                () -> asOf(
                        height,
                        (state, at) -> ask(contracts.reading(chain.head()), Optional.empty(), id, request, state, at),
                        QueryResult.NotFinalYet::new,
                        QueryResult.Pruned::new));
    }

    /** What a proposal would do in a block of some time. */
    public CompletableFuture<Preview> preview(Proposal proposal, Instant time, Locale reader) {
        return read(ofContracts, () -> {
            try (ChainView view = chain.view()) {
                ReleaseReview review = new ReleaseReview(contracts, view.head().versions(), view::state);
                return new PreviewMaker(contracts.reading(view.head()), review, view, reader).make(proposal, time);
            }
        });
    }

    /** What a call should offer at a time in milliseconds. */
    public CompletableFuture<Optional<Fee.Quote>> quote(AccountId sender, ContractId contract, Bytes call, long time) {
        return read(ofContracts, () -> {
            try (ChainView view = chain.view()) {
                return new FeeQuoter(contracts.reading(view.head()), view.head(), view::state, time)
                        .quote(sender, contract, call);
            }
        });
    }

    /** What a key held after the block at a height. */
    public CompletableFuture<StateResult> value(StateKey key, long height) {
        HashedKey hashed = HashedKey.of(key);
        return read(() -> asOf(
                height,
                (state, at) -> new StateResult.Found(Optional.ofNullable(state.get(hashed)), at),
                StateResult.NotFinalYet::new,
                StateResult.Pruned::new));
    }

    private static QueryResult ask(
            ContractSet all, Optional<AccountId> reader, ContractId id, Bytes request, StateReads state, BlockRef at) {
        Contract<?> contract = all.find(id).orElse(null);
        if (contract == null) {
            return new QueryResult.Reverted(
                    "unknown-contract", "the ledger lists no contract " + id + ", or this node lacks its version");
        }
        StateReader own = new ContractStateReader(all, id, state::get).askedBy(reader);
        try {
            return new QueryResult.Answer(Brake.forQuery().run(() -> contract.query(request, own)), at);
        } catch (ContractRevert e) {
            return new QueryResult.Reverted(
                    e.code(), e.getMessage(), e.contract().map(by -> new Outcome.Reverted(by, e.code(), e.values())));
        } catch (ResourceMeter.Exhausted e) {
            return new QueryResult.Reverted(
                    "out-of-resources",
                    "a query may use " + ContractStateReader.QUERY_LIMIT + " resource units; ask for less at once");
        } catch (BrakeError e) {
            return new QueryResult.Reverted("out-of-resources", "the query ends with " + ContractSet.describe(e));
        } catch (LedgerException e) { // the node's own, as of the store
            throw e;
        } catch (Throwable e) {
            throw ContractSet.failedQuery(contract.id(), e);
        }
    }

    private <T> T asOf(
            long height,
            BiFunction<StateReads, BlockRef, T> answer,
            Function<String, T> notFinal,
            BiFunction<Long, String, T> notKept) {
        try (ChainView view = chain.view()) {
            long head = view.head().height();
            if (height > head) {
                return notFinal.apply("block " + height + " is not final here; the last is " + head);
            }
            if (height < view.lowest()) {
                return notKept.apply(
                        view.lowest(),
                        "the state after block " + height + " is not kept here; available is block " + view.lowest()
                                + (view.lowest() == head ? " only" : " and later"));
            }
            BlockHeader header = view.header(height);
            Instant time = Instant.ofEpochMilli(header.timestamp());
            BlockRef at = new BlockRef(height, HeaderCodec.hash(header), header.stateRoot(), time);
            return answer.apply(view.stateAt(height), at);
        }
    }

    public CompletableFuture<Optional<GovernanceStatus>> governance() {
        if (!chain.isGoverned()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return read(() -> {
            try (ChainView view = chain.view()) {
                return Optional.of(GovernanceState.status(EpochConfigResolver.reader(view::state)));
            }
        });
    }

    public CompletableFuture<TransactionStatus> status(Hash id) {
        return read(() -> {
            boolean held = mempool.find(id).isPresent(); // before the look at the chain, so that it cannot slip between
            Optional<Receipt> receipt = chain.reader().receipt(id);
            if (receipt.isPresent()) {
                return new TransactionStatus.Final(receipt.get());
            }
            Optional<String> dropped = submissions.droppedBecause(id);
            if (held) {
                return new TransactionStatus.Pending();
            }
            return dropped.<TransactionStatus>map(TransactionStatus.Dropped::new)
                    .orElseGet(TransactionStatus.Unknown::new);
        });
    }

    public CompletableFuture<ProofResult> prove(ProofRequest request) {
        Line line = request.what() instanceof ProofRequest.What.AnswerTo ? ofContracts : own;
        return read(line, () -> {
            boolean held = isPending(request.what()); // before the look at the chain, as in status
            ProofResult result = ProofMaker.make(chain, contracts, request);
            return held && result instanceof ProofResult.Unknown
                    ? new ProofResult.NotFinalYet("the transaction is pending, but not in a final block yet")
                    : result;
        });
    }

    private boolean isPending(ProofRequest.What what) {
        if (what instanceof ProofRequest.What.ReceiptOf receipt) {
            return mempool.find(receipt.id()).isPresent();
        }
        return what instanceof ProofRequest.What.TransactionWith wanted
                && mempool.find(wanted.id()).isPresent();
    }

    public CompletableFuture<Long> nextSequence(AccountId account, int lane) {
        return read(() -> {
            try (ChainView view = chain.view()) {
                return AccountValidator.nextSequence(view::state, account, lane);
            }
        });
    }
}
