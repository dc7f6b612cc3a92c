package org.tallystick.internal.block;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.ExecutionTrace;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Transaction;

/**
 * Shares execution time across blocks, since one slow call can fill a block. The method that has recently used the least time
 * goes first; ties are decided by the time of the contract, then of the paying account. Confined to the ledger thread.
 */
final class CallTimeShares {
    /** A block counts if its application calls take more than this fraction of the view timeout. */
    private static final int SLOW_BLOCK_DIVISOR = 8;

    /** Usage falls by this fraction with each slow block. It is dropped below a millisecond, which bounds the maps. */
    private static final int DECAY_DIVISOR = 8;

    /** The fraction of a block that one method may move forward, so that cheap calls cannot displace the slow ones. */
    private static final int PROMOTED_DIVISOR = 16;

    private static final long MILLISECOND = 1_000_000;
    private static final long RETENTION_NANOS = 60_000_000_000L;
    private static final int MAX_METHOD_BYTES = 64;
    private static final Comparator<Usage> LEAST_FIRST = Comparator.comparingLong(Usage::method)
            .thenComparingLong(Usage::contract)
            .thenComparingLong(Usage::account);

    private record Usage(long contract, long method, long account) {}

    private record Candidate(EncodedTransaction transaction, Usage usage) {}

    private final LongSupplier nanoTime;
    private final Map<String, Long> byContract = new HashMap<>();
    private final Map<String, Long> byMethod = new HashMap<>();
    private final Map<AccountId, Long> byAccount = new HashMap<>();
    private long recordedAt;

    CallTimeShares(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Charges the calls of a block, if it was slow. */
    void record(ExecutionTrace trace, Parameters parameters) {
        long total = 0;
        for (int i = 0; i < trace.size(); i++) {
            total += trace.nanos(i);
        }
        if (total <= MILLISECOND * parameters.viewTimeoutMs() / SLOW_BLOCK_DIVISOR) {
            return;
        }
        recordedAt = nanoTime.getAsLong();
        for (int i = 0; i < trace.size(); i++) {
            if (trace.nanos(i) > 0) {
                Transaction body = trace.transaction(i).transaction().body();
                byContract.merge(body.contract().name(), trace.nanos(i), Long::sum);
                byMethod.merge(methodOf(body), trace.nanos(i), Long::sum);
                byAccount.merge(body.feePayer(), trace.nanos(i), Long::sum);
            }
        }
        for (Map<?, Long> usage : List.of(byContract, byMethod, byAccount)) {
            usage.replaceAll((key, nanos) -> nanos - nanos / DECAY_DIVISOR);
            usage.values().removeIf(nanos -> nanos < MILLISECOND);
        }
    }

    /** Returns whether there was a slow block in the last minute. */
    boolean isContended() {
        return !byContract.isEmpty() && nanoTime.getAsLong() - recordedAt < RETENTION_NANOS;
    }

    /** Reorders the payers, and the non-empty list of each, which it truncates to {@code max} transactions. */
    List<List<EncodedTransaction>> order(List<List<EncodedTransaction>> byPayer, Parameters parameters, int max) {
        int maxPromoted = Math.max(1, parameters.maxBlockTransactions() / PROMOTED_DIVISOR);
        return byPayer.stream()
                .map(ofPayer -> promote(ofPayer, maxPromoted).limit(max).toList())
                .sorted(Comparator.comparing(
                        ofPayer -> usageOf(ofPayer.get(0).transaction().body()), LEAST_FIRST))
                .toList();
    }

    /** Moves the transactions with the least usage forward. None overtakes an earlier one of its sender. */
    private Stream<EncodedTransaction> promote(List<EncodedTransaction> transactions, int maxPerMethod) {
        Map<AccountId, Usage> highest = new HashMap<>();
        List<Candidate> candidates = new ArrayList<>(transactions.size());
        for (EncodedTransaction transaction : transactions) {
            Transaction body = transaction.transaction().body();
            candidates.add(new Candidate(
                    transaction, highest.merge(body.sender(), usageOf(body), BinaryOperator.maxBy(LEAST_FIRST))));
        }
        candidates.sort(Comparator.comparing(Candidate::usage, LEAST_FIRST));
        Map<String, Integer> counts = new HashMap<>();
        Set<AccountId> waiting = new HashSet<>();
        Map<Hash, EncodedTransaction> promoted = new LinkedHashMap<>();
        for (Candidate candidate : candidates) {
            Transaction body = candidate.transaction().transaction().body();
            if (!waiting.contains(body.sender()) && counts.merge(methodOf(body), 1, Integer::sum) <= maxPerMethod) {
                promoted.put(candidate.transaction().id(), candidate.transaction());
            } else {
                waiting.add(body.sender());
            }
        }
        return Stream.concat(
                promoted.values().stream(), transactions.stream().filter(other -> !promoted.containsKey(other.id())));
    }

    private Usage usageOf(Transaction body) {
        return new Usage(
                byContract.getOrDefault(body.contract().name(), 0L),
                byMethod.getOrDefault(methodOf(body), 0L),
                byAccount.getOrDefault(body.feePayer(), 0L));
    }

    /** An encoded call starts with the name of its record, which ends with a zero byte. */
    private static String methodOf(Transaction body) {
        Bytes call = body.call();
        StringBuilder name = new StringBuilder(body.contract().name()).append('/');
        for (int i = 0; i < Math.min(call.size(), MAX_METHOD_BYTES) && call.get(i) != 0; i++) {
            name.append((char) call.get(i));
        }
        return name.toString();
    }
}
