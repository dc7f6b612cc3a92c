package org.tallystick.internal.node.chain;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.tallystick.api.BlockRef;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.QueryBatch;
import org.tallystick.api.QueryFailedException;
import org.tallystick.api.QueryResult;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.proof.Proof;

/** Runs one batch of queries on a view of the store, and proves what they read together. Blocks like a {@link QueryRunner}. */
public final class QueryBatchRunner {
    /** A batch starts no further query after this time, so that it delays other readers about as long as one query can. */
    static final long MAX_NANOS = 20_000_000;

    /** Nor does it once its queries have read and returned this much. */
    static final long MAX_BYTES = 512 << 10;

    /** Nor once the proof has this many values, since those of the next query would hardly fit. */
    private static final int MAX_KEYS = Proof.MAX_CLAIMS / 2;

    private final ChainView view;
    private final QueryRunner runner;
    private final Optional<ProofRequest> proof;
    private final Set<HashedKey> provenKeys = new LinkedHashSet<>();
    private long bytes;

    /** @param proof supplies the epoch and the links, if the batch is to be proven */
    public QueryBatchRunner(ChainView view, ContractSet contracts, AccountId reader, Optional<ProofRequest> proof) {
        this.view = view;
        this.runner = new QueryRunner(contracts, view.head(), Optional.of(reader), proof.isPresent());
        this.proof = proof;
    }

    public QueryBatch run(ContractId contract, List<Bytes> queries, LongSupplier nanoTime) {
        long startedAtNanos = nanoTime.getAsLong();
        BlockRef head = view.head().ref();
        List<Optional<QueryResult>> results = new ArrayList<>();
        for (Bytes query : queries) {
            results.add(run(contract, query, head));
            if (bytes > MAX_BYTES
                    || provenKeys.size() > MAX_KEYS
                    || nanoTime.getAsLong() - startedAtNanos > MAX_NANOS) {
                break;
            }
        }
        return new QueryBatch(results, proof.flatMap(this::prove));
    }

    private Optional<QueryResult> run(ContractId contract, Bytes query, BlockRef head) {
        List<HashedKey> keys = new ArrayList<>();
        QueryResult result;
        try {
            result = runner.run(contract, query, key -> read(key, keys), head);
        } catch (QueryFailedException e) {
            return Optional.empty();
        }
        if (result instanceof QueryResult.Answer answer) {
            bytes += answer.value().size();
        }
        if (proof.isPresent() && !(result instanceof QueryResult.Reverted stopped && QueryRunner.isAborted(stopped))) {
            addIfTheyFit(keys, proof.get());
        }
        return Optional.of(result);
    }

    private Bytes read(HashedKey key, List<HashedKey> keys) {
        Bytes value = view.state(key);
        keys.add(key);
        bytes += value == null ? 0 : value.size();
        return value;
    }

    private void addIfTheyFit(List<HashedKey> keys, ProofRequest request) {
        Set<HashedKey> added = new LinkedHashSet<>(keys);
        added.removeIf(provenKeys::contains);
        if (ProofGenerator.fits(request, provenKeys.size() + added.size())) {
            provenKeys.addAll(added);
        }
    }

    private Optional<Proof> prove(ProofRequest request) {
        return ProofGenerator.proveValues(view, request, provenKeys) instanceof ProofResult.Created created
                ? Optional.of(created.proof())
                : Optional.empty();
    }
}
