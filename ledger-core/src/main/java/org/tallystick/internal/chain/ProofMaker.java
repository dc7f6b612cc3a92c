package org.tallystick.internal.chain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofRequest.What;
import org.tallystick.api.ProofResult;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.brake.Brake;
import org.tallystick.internal.brake.BrakeError;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.codec.ReceiptCodec;
import org.tallystick.internal.crypto.MerkleProofs;
import org.tallystick.internal.execution.CarriedContracts;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.ContractStateReader;
import org.tallystick.internal.execution.ResourceMeter;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.SchemaHistory;
import org.tallystick.internal.state.StateKey;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.model.SafeText;
import org.tallystick.proof.Claim;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.Proof;
import org.tallystick.proof.Proof.Ancestor;
import org.tallystick.spi.storage.ColumnFamily;

/** Makes proofs about the final chain, from one consistent view of the store. For one thread; blocks on the disk. */
public final class ProofMaker {
    private static final Logger LOG = LoggerFactory.getLogger(ProofMaker.class);
    private static final long NONE = -1;

    private final ChainView view;
    private final ContractSet contracts;
    private final ChainReader reader;
    private final HistoryTree history;

    private ProofMaker(ChainView view, ContractSet contracts) {
        this.view = view;
        this.contracts = contracts;
        this.reader = new ChainReader(view.snapshot());
        this.history = new HistoryTree(view.snapshot());
    }

    /** With the contracts that can be asked. */
    public static ProofResult make(FinalChain chain, CarriedContracts contracts, ProofRequest request) {
        try (ChainView view = chain.view()) {
            return make(view, contracts.reading(view.head()), request);
        }
    }

    public static ProofResult make(ChainView view, ContractSet contracts, ProofRequest request) {
        return new ProofMaker(view, contracts).make(request);
    }

    /** The encoded tree over the hashes of all blocks below that of a view; empty when too little of it is kept here. */
    public static Optional<Bytes> historyBelow(ChainView view) {
        return new HistoryTree(view.snapshot()).frontier(view.head().height());
    }

    /** The path from a block to the root over the first blocks; empty above the head, or when too little is kept here. */
    public static Optional<List<Hash>> historyPath(FinalChain chain, long height, long size) {
        try (ChainView view = chain.view()) {
            return size > view.head().height()
                    ? Optional.empty()
                    : new HistoryTree(view.snapshot()).inclusion(height, size);
        }
    }

    private ProofResult make(ProofRequest request) {
        long head = view.head().height();
        if (head == 0) {
            return new ProofResult.NotFinalYet(
                    "no block above the genesis block is final here; ask again after a call is final");
        }
        What what = request.what();
        if (what instanceof What.BlockAt block) {
            return block.height() > head ? above(block.height()) : about(request, block.height(), List.of());
        } else if (what instanceof What.TransactionWith transaction) {
            return transaction(request, transaction.id());
        } else if (what instanceof What.ReceiptOf receipt) {
            return receipt(request, receipt.id());
        } else if (what instanceof What.ValueOf value) {
            return values(request, List.of(HashedKey.of(new StateKey(value.space(), value.key()))));
        } else if (what instanceof What.AnswerTo answer) {
            return answer(request, answer);
        } else if (what instanceof What.SchemasAt schemas) {
            return schemas.height() > head ? above(schemas.height()) : values(request, keysOf(schemas));
        } else if (what instanceof What.HistoryOf older) {
            return older.height() > head ? above(older.height()) : history(request, older.height());
        }
        throw new AssertionError(what);
    }

    private ProofResult above(long height) {
        return new ProofResult.NotFinalYet("block " + height + " is not final here; the last is "
                + view.head().height());
    }

    private ProofResult transaction(ProofRequest request, Hash id) {
        Optional<Columns.Place> place = reader.place(id);
        if (place.isEmpty()) {
            return new ProofResult.Unknown("no final block here contains transaction " + id);
        }
        long height = place.get().height();
        int index = place.get().index();
        Optional<List<EncodedTransaction>> transactions = reader.transactions(height);
        List<Receipt> receipts = reader.receipts(height);
        if (transactions.isEmpty() || receipts.size() <= index) {
            return new ProofResult.Pruned("block " + height + " with transaction " + id + " is no longer kept here");
        }
        List<Hash> leaves =
                transactions.get().stream().map(EncodedTransaction::leaf).toList();
        return about(
                request,
                height,
                List.of(
                        new Claim.Included(
                                index,
                                transactions.get().get(index).transaction(),
                                MerkleProofs.inclusion(leaves, index)),
                        ended(receipts, index)));
    }

    private ProofResult receipt(ProofRequest request, Hash id) {
        Optional<Columns.Place> place = reader.place(id);
        if (place.isEmpty()) {
            return new ProofResult.Unknown("no final block here contains transaction " + id);
        }
        long height = place.get().height();
        List<Receipt> receipts = reader.receipts(height);
        return receipts.size() <= place.get().index()
                ? new ProofResult.Pruned("block " + height + " with transaction " + id + " is no longer kept here")
                : about(request, height, List.of(ended(receipts, place.get().index())));
    }

    private static Claim ended(List<Receipt> receipts, int index) {
        List<Hash> leaves = receipts.stream().map(ReceiptCodec::leaf).toList();
        return new Claim.Ended(receipts.get(index), MerkleProofs.inclusion(leaves, index));
    }

    private ProofResult values(ProofRequest request, Collection<HashedKey> keys) {
        if (keys.size() > Proof.MAX_CLAIMS) {
            return new ProofResult.Unknown("the answer follows from " + keys.size()
                    + " values, and a proof has at most " + Proof.MAX_CLAIMS + "; ask for less at once");
        }
        List<Claim> claims = new ArrayList<>();
        for (HashedKey key : keys) {
            Optional<Bytes> value = Optional.ofNullable(view.state(key));
            claims.add(new Claim.Held(key.key().space(), key.key().key(), value, view.prove(key)));
        }
        return about(request, view.head().height(), claims);
    }

    private Set<HashedKey> keysOf(What.SchemasAt wanted) {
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

    private ProofResult answer(ProofRequest request, What.AnswerTo wanted) {
        try {
            return values(request, read(wanted));
        } catch (BrakeError e) { // no proof, as its reader would run the same query without a brake
            return new ProofResult.Unknown("the query ends with " + ContractSet.describe(e));
        }
    }

    /** The keys that a contract reads for an answer, also for one that it cannot give. */
    private Set<HashedKey> read(What.AnswerTo wanted) {
        Set<HashedKey> keys = new LinkedHashSet<>();
        Contract<?> contract = contracts
                .find(wanted.contract())
                .orElseThrow(() -> new LedgerException("the ledger lists no contract " + wanted.contract()));
        StateReader state = new ContractStateReader(contracts, contract.id(), key -> {
            keys.add(key);
            return view.state(key);
        });
        try {
            Brake.forQuery().run(() -> contract.query(wanted.query(), state));
        } catch (ContractRevert | ResourceMeter.Exhausted e) {
            LOG.debug("a proof that contract {} cannot answer", contract.id(), SafeText.thrown(e));
        } catch (LedgerException | BrakeError e) {
            throw e;
        } catch (Throwable e) {
            throw ContractSet.failedQuery(contract.id(), e);
        }
        return keys;
    }

    private ProofResult history(ProofRequest request, long size) {
        long head = view.head().height();
        Optional<Hash> older = history.root(size); // a header may be an unconfirmed step of a snapshot's proof
        Optional<List<Hash>> path = history.consistency(size, head);
        if (older.isEmpty() || path.isEmpty()) {
            return new ProofResult.Pruned("the history up to block " + size + " is not kept here");
        }
        return about(request, head, List.of(new Claim.Continues(size, older.get(), path.get())));
    }

    /** The first height from this one on whose block validators attest; a recovery's is attested by those above it. */
    private long attestedFrom(long height) {
        Optional<Long> found = reader.first(ColumnFamily.CERTIFICATES, height);
        while (found.isPresent()
                && reader.header(found.get())
                        .filter(RecoveryCertificate::standsBeside)
                        .isPresent()) {
            found = reader.first(ColumnFamily.CERTIFICATES, found.get() + 1);
        }
        return found.orElse(NONE);
    }

    /** Claims about a block that is final, attested by the first block from it on whose validators the reader trusts. */
    private ProofResult about(ProofRequest request, long height, List<Claim> claims) {
        Optional<BlockHeader> subject = reader.header(height);
        OptionalLong trustedFrom = EpochSteps.firstHeight(view.snapshot(), request.sinceEpoch());
        if (trustedFrom.isEmpty()) {
            return new ProofResult.NotFinalYet(
                    "epoch " + request.sinceEpoch() + " has not begun here, the present one is "
                            + view.head().epochInfo().config().epoch()
                            + "; give the epoch of the reader's checkpoint, or ask a node that has caught up");
        } else if (trustedFrom.getAsLong() > view.head().height()) {
            return new ProofResult.NotFinalYet("no block of epoch " + request.sinceEpoch()
                    + " is final here; an idle ledger makes none, so ask again after the next call is final");
        }
        long attested = attestedFrom(height == 0 ? view.head().height() : Math.max(height, trustedFrom.getAsLong()));
        if (attested == NONE && RecoveryCertificate.standsBeside(view.head().header())) {
            return new ProofResult.NotFinalYet(
                    "the last final block is one of a recovery; the validators attest it with the next");
        }
        Optional<BlockHeader> header = attested == NONE ? Optional.empty() : reader.header(attested);
        if (subject.isEmpty() || header.isEmpty()) {
            return new ProofResult.Pruned("block " + height + " is no longer kept here");
        }
        Optional<Ancestor> ancestor = Optional.empty();
        if (attested != height) {
            Optional<List<Hash>> path = history.inclusion(height, attested);
            if (path.isEmpty()) {
                return new ProofResult.Pruned("the history up to block " + height + " is not kept here");
            }
            ancestor = Optional.of(new Ancestor(subject.get(), path.get()));
        }
        Optional<List<EpochTransition>> steps = EpochSteps.between(view.snapshot(), request.sinceEpoch(), header.get());
        if (steps.isEmpty()) {
            return new ProofResult.Pruned(
                    "the validator changes since epoch " + request.sinceEpoch() + " are not kept here");
        }
        return new ProofResult.Made(
                new Proof(steps.get(), header.get(), reader.certificate(attested), ancestor, claims));
    }
}
