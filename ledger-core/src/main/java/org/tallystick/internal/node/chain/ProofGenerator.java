package org.tallystick.internal.node.chain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.Subject;
import org.tallystick.api.ProofResult;
import org.tallystick.api.ProvenQuery;
import org.tallystick.api.QueryResult;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.Contract;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.codec.ReceiptCodec;
import org.tallystick.internal.common.contract.proven.ProvablePages;
import org.tallystick.internal.common.merkle.MerkleProofs;
import org.tallystick.internal.execution.ContractResolver;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.SchemaHistory;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Claim;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.Proof;
import org.tallystick.proof.Proof.Ancestor;
import org.tallystick.spi.storage.ColumnFamily;

/** Generates proofs about the final chain from a consistent view of the store. Not thread-safe; blocks on disk I/O. */
public final class ProofGenerator {
    private static final long NONE = -1;

    private final ChainView view;
    private final ContractSet contracts;
    private final ChainReader reader;
    private final HistoryTree history;

    private ProofGenerator(ChainView view, ContractSet contracts) {
        this.view = view;
        this.contracts = contracts;
        this.reader = new ChainReader(view.snapshot());
        this.history = new HistoryTree(view.snapshot());
    }

    /** Generates a proof, using the given contracts for queries. */
    public static ProofResult generate(FinalChain chain, ContractResolver contracts, ProofRequest request) {
        try (ChainView view = chain.view()) {
            return generate(view, contracts.reading(view.head()), request);
        }
    }

    public static ProofResult generate(ChainView view, ContractSet contracts, ProofRequest request) {
        return new ProofGenerator(view, contracts).generate(request);
    }

    /** Runs the query of a request for a reader, and proves its read set and the further keys. */
    public static ProvenQuery proveQuery(
            ChainView view, ContractSet contracts, AccountId reader, ProofRequest request) {
        return new ProofGenerator(view, contracts).queryProof(request, Optional.of(reader));
    }

    /** Proves values of the latest state. The request supplies the epoch and the links. */
    static ProofResult proveValues(ChainView view, ProofRequest request, Collection<HashedKey> keys) {
        ProofGenerator generator = new ProofGenerator(view, ContractSet.NONE);
        return generator.tooEarly(request).orElseGet(() -> generator.values(request, keys));
    }

    /** Returns the encoded history tree of all blocks below the view's head; empty if records are missing. */
    public static Optional<Bytes> historyBelow(ChainView view) {
        return new HistoryTree(view.snapshot()).frontier(view.head().height());
    }

    /** Returns a block's Merkle path in the history tree of the given size; empty above the head or if records are missing. */
    public static Optional<List<Hash>> historyPath(FinalChain chain, long height, long size) {
        try (ChainView view = chain.view()) {
            return size > view.head().height()
                    ? Optional.empty()
                    : new ProofGenerator(view, ContractSet.NONE).path(height, size);
        }
    }

    /** Returns a block's Merkle path to the history root of a later one, also across a gap. */
    private Optional<List<Hash>> path(long height, long size) {
        return history.inclusion(height, size)
                .or(() -> reader.header(size)
                        .flatMap(attested -> new BackfilledHistory(view.snapshot(), attested).link(height))
                        .filter(link -> reader.hash(height).equals(Optional.of(link.block())))
                        .map(Claim.Link::path));
    }

    private Optional<ProofResult> tooEarly(ProofRequest request) {
        long head = view.head().height();
        if (head == 0) {
            return Optional.of(new ProofResult.NotFinalYet(
                    "no block above the genesis block is final here; retry after a call is final"));
        }
        return highestLink(request) > head ? Optional.of(notFinalYet(highestLink(request))) : Optional.empty();
    }

    private ProofResult generate(ProofRequest request) {
        return tooEarly(request).orElseGet(() -> proveSubject(request));
    }

    private ProofResult proveSubject(ProofRequest request) {
        long head = view.head().height();
        Subject what = request.subject();
        if (what instanceof Subject.BlockAt block) {
            return block.height() > head
                    ? notFinalYet(block.height())
                    : proveClaims(request, block.height(), List.of());
        } else if (what instanceof Subject.TransactionWith transaction) {
            return transaction(request, transaction.id());
        } else if (what instanceof Subject.ReceiptOf receipt) {
            return receipt(request, receipt.id());
        } else if (what instanceof Subject.ValueOf value) {
            return values(request, List.of(keyOf(value)));
        } else if (what instanceof Subject.AnswerTo) {
            return queryProof(request, Optional.empty()).proof();
        } else if (what instanceof Subject.SchemasAt schemas) {
            return schemas.height() > head ? notFinalYet(schemas.height()) : values(request, keysOf(schemas));
        } else if (what instanceof Subject.HistoryOf older) {
            return older.height() > head ? notFinalYet(older.height()) : history(request, older.height());
        } else if (what instanceof Subject.Epochs epochs) {
            OptionalLong end = EpochTransitionStore.pageEnd(view.snapshot(), request.sinceEpoch(), epochs.maxSteps());
            return proveClaims(request, end.orElse(head), List.of());
        }
        throw new AssertionError(what);
    }

    private static long highestLink(ProofRequest request) {
        return request.links().stream().reduce(0L, Math::max);
    }

    /** Appends the requested links to a proof's claims. */
    private ProofResult withLinks(ProofRequest request, Proof proof) {
        List<Claim> claims = new ArrayList<>(proof.claims());
        for (long height : request.links()) {
            if (proof.blockAt(height).isEmpty()) {
                Optional<Hash> block = reader.hash(height);
                Optional<List<Hash>> path =
                        history.inclusion(height, proof.attested().height());
                Optional<Claim.Link> link = block.isPresent() && path.isPresent()
                        ? Optional.of(new Claim.Link(height, block.get(), path.get()))
                        : new BackfilledHistory(view.snapshot(), proof.attested()).link(height);
                if (link.isEmpty()) {
                    return new ProofResult.Pruned("the history up to block " + height + " is not stored on this node");
                }
                claims.add(link.get());
            }
        }
        return new ProofResult.Created(
                new Proof(proof.steps(), proof.attested(), proof.certificate(), proof.ancestor(), claims));
    }

    private ProofResult notFinalYet(long height) {
        return new ProofResult.NotFinalYet("block " + height + " is not final here; the last is "
                + view.head().height());
    }

    private ProofResult transaction(ProofRequest request, Hash id) {
        Optional<Columns.Location> place = reader.location(id);
        if (place.isEmpty()) {
            return new ProofResult.Unknown("no final block here contains transaction " + id);
        }
        long height = place.get().height();
        int index = place.get().index();
        Optional<List<EncodedTransaction>> transactions = reader.transactions(height);
        List<Receipt> receipts = reader.receipts(height);
        if (transactions.isEmpty() || receipts.size() <= index) {
            return new ProofResult.Pruned(
                    "block " + height + " with transaction " + id + " has been pruned on this node");
        }
        List<Hash> leaves =
                transactions.get().stream().map(EncodedTransaction::leaf).toList();
        return proveClaims(
                request,
                height,
                List.of(
                        new Claim.Included(
                                index,
                                place.get().in(transactions.get()).transaction(),
                                MerkleProofs.inclusion(leaves, index)),
                        receiptClaim(receipts, index)));
    }

    private ProofResult receipt(ProofRequest request, Hash id) {
        Optional<Columns.Location> place = reader.location(id);
        if (place.isEmpty()) {
            return new ProofResult.Unknown("no final block here contains transaction " + id);
        }
        long height = place.get().height();
        List<Receipt> receipts = reader.receipts(height);
        return receipts.size() <= place.get().index()
                ? new ProofResult.Pruned(
                        "block " + height + " with transaction " + id + " has been pruned on this node")
                : proveClaims(
                        request,
                        height,
                        List.of(receiptClaim(receipts, place.get().index())));
    }

    private static Claim receiptClaim(List<Receipt> receipts, int index) {
        List<Hash> leaves = receipts.stream().map(ReceiptCodec::leaf).toList();
        return new Claim.Ended(receipts.get(index), MerkleProofs.inclusion(leaves, index));
    }

    private ProofResult values(ProofRequest request, Collection<HashedKey> keys) {
        if (!fits(request, keys.size())) {
            return new ProofResult.Unknown("the query result depends on " + keys.size()
                    + " values, and a proof has at most " + Proof.MAX_CLAIMS
                    + "; narrow the query, or if it scans a new index, retry once a keeper has built that");
        }
        List<Claim> claims = new ArrayList<>();
        for (HashedKey key : keys) {
            Optional<Bytes> value = Optional.ofNullable(view.state(key));
            claims.add(new Claim.Held(key.key().space(), key.key().key(), value, view.prove(key)));
        }
        return proveClaims(request, view.head().height(), claims);
    }

    private Set<HashedKey> keysOf(Subject.SchemasAt wanted) {
        Set<HashedKey> keys = new LinkedHashSet<>();
        for (ContractId contract : wanted.contracts()) {
            SchemaHistory.versions(view::state, contract).stream()
                    .filter(version -> version.since() <= wanted.height())
                    .reduce((older, newer) -> newer)
                    .map(version -> StateKeys.schema(contract, version.version()))
                    .map(key -> HashedKey.of(new StateKey(StateKeys.LEDGER, key)))
                    .filter(key -> view.state(key) != null)
                    .ifPresent(keys::add);
        }
        return keys;
    }

    private static HashedKey keyOf(Subject.ValueOf value) {
        return HashedKey.of(new StateKey(value.space(), value.key()));
    }

    static boolean fits(ProofRequest request, int values) {
        return values + request.links().size() <= Proof.MAX_CLAIMS;
    }

    /** Proves the read set of a query, even if the query reverts. */
    private ProvenQuery queryProof(ProofRequest request, Optional<AccountId> asReader) {
        Subject.AnswerTo wanted = (Subject.AnswerTo) request.subject();
        Contract<?> contract = contracts
                .find(wanted.contract())
                .orElseThrow(() -> new LedgerException("the ledger lists no contract " + wanted.contract()));
        QueryRunner runner = new QueryRunner(contracts, view.head(), asReader, /* isProven= */ true);
        Iterator<Bytes> candidates =
                ProvablePages.candidates(contract, wanted.query()).iterator();
        Set<HashedKey> keys = new LinkedHashSet<>();
        StateReads recording = key -> {
            keys.add(key);
            return view.state(key);
        };
        QueryResult result;
        do {
            keys.clear();
            result = runner.run(
                    contract.id(), candidates.next(), recording, view.head().ref());
            request.furtherKeys().forEach(value -> keys.add(keyOf(value)));
        } while (!fits(request, keys.size()) && candidates.hasNext());
        if (fits(request, keys.size())
                && result instanceof QueryResult.Reverted stopped
                && QueryRunner.isAborted(stopped)) {
            // The verifier would run the same query without the limits.
            return new ProvenQuery(new ProofResult.Unknown(stopped.message()), result);
        }
        return new ProvenQuery(tooEarly(request).orElseGet(() -> values(request, keys)), result);
    }

    private ProofResult history(ProofRequest request, long size) {
        long head = view.head().height();
        Optional<Hash> older = history.root(size); // a header may be an unconfirmed step of a snapshot's proof
        Optional<List<Hash>> path = history.consistency(size, head);
        Optional<Claim.Continues> claim = older.isPresent() && path.isPresent()
                ? Optional.of(new Claim.Continues(size, older.get(), path.get()))
                : new BackfilledHistory(view.snapshot(), view.head().header()).continues(size);
        if (claim.isEmpty()) {
            return new ProofResult.Pruned("the history up to block " + size + " is not stored on this node");
        }
        return proveClaims(request, head, List.of(claim.get()));
    }

    /** Returns the first height at or above the given one that validators attest. A recovery block is attested by its successors. */
    private long attestedFrom(long height) {
        Optional<Long> found = reader.first(ColumnFamily.CERTIFICATES, height);
        while (found.isPresent()
                && reader.header(found.get())
                        .filter(RecoveryCertificate::isRecoveryBlock)
                        .isPresent()) {
            found = reader.first(ColumnFamily.CERTIFICATES, found.get() + 1);
        }
        return found.orElse(NONE);
    }

    /** Proves claims about a final block, attested by the first block at or above it whose validators the verifier trusts. */
    private ProofResult proveClaims(ProofRequest request, long height, List<Claim> claims) {
        Optional<BlockHeader> subject = reader.header(height);
        OptionalLong trustedFrom = EpochTransitionStore.firstHeight(view.snapshot(), request.sinceEpoch());
        if (trustedFrom.isEmpty()) {
            return new ProofResult.NotFinalYet(
                    "epoch " + request.sinceEpoch() + " has not started on this node; the current epoch is "
                            + view.head().epochInfo().config().epoch()
                            + "; specify the epoch of the verifier's checkpoint, or query a node that has caught up");
        } else if (trustedFrom.getAsLong() > view.head().height()) {
            return new ProofResult.NotFinalYet("no block of epoch " + request.sinceEpoch()
                    + " is final here; an idle ledger produces no blocks, so retry after the next call is final");
        }
        long lowest = Math.max(highestLink(request), trustedFrom.getAsLong());
        long attested = attestedFrom(height == 0 ? view.head().height() : Math.max(height, lowest));
        if (attested == NONE && RecoveryCertificate.isRecoveryBlock(view.head().header())) {
            return new ProofResult.NotFinalYet(
                    "the last final block is a recovery block; the validators attest it with the next block");
        }
        Optional<BlockHeader> header = attested == NONE ? Optional.empty() : reader.header(attested);
        if (subject.isEmpty() || header.isEmpty()) {
            return new ProofResult.Pruned("block " + height + " has been pruned on this node");
        }
        Optional<Ancestor> ancestor = Optional.empty();
        if (attested != height) {
            Optional<List<Hash>> path = path(height, attested);
            if (path.isEmpty()) {
                return new ProofResult.Pruned("the history up to block " + height + " is not stored on this node");
            }
            ancestor = Optional.of(new Ancestor(subject.get(), path.get()));
        }
        Optional<List<EpochTransition>> steps =
                EpochTransitionStore.between(view.snapshot(), request.sinceEpoch(), header.get());
        if (steps.isEmpty()) {
            return new ProofResult.Pruned(
                    "the validator changes since epoch " + request.sinceEpoch() + " are not stored on this node");
        }
        return withLinks(request, new Proof(steps.get(), header.get(), reader.certificate(attested), ancestor, claims));
    }
}
