package org.tallystick.application.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.tallystick.api.CallBatch;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.application.DossierContract.FileVersion;
import org.tallystick.contract.Call;
import org.tallystick.contract.Deposit;
import org.tallystick.contract.attachments.AttachmentsContract.WithdrawDeposits;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.model.Receipt;

/**
 * Sends the service's transactions for one request or task. Until one succeeds, each starts with the request's idempotency
 * marker, which the ledger accepts only once. No effect precedes the marker, so a replay has no effect. Not thread-safe.
 */
final class ServiceTransactions {
    private static final int MAX_IN_FLIGHT = 16;
    private static final Duration VALIDITY = Duration.ofSeconds(60);

    /** The approximate quota overhead per transaction: signature, receipt and, on an idle ledger, the block. */
    private static final long OVERHEAD_BYTES = 3 << 10;

    private final ServiceAccount serviceAccount;
    private final LongConsumer onCharged;
    private Optional<Supplier<Call<?>>> marker;

    /** @param marker creates the call that marks the request as received; empty for a background task */
    ServiceTransactions(ServiceAccount serviceAccount, Optional<Supplier<Call<?>>> marker) {
        this(serviceAccount, marker, bytes -> {});
    }

    /** @param onCharged receives the approximate quota bytes used by each transaction; called on any thread, and must not block */
    ServiceTransactions(ServiceAccount serviceAccount, Optional<Supplier<Call<?>>> marker, LongConsumer onCharged) {
        this.onCharged = onCharged;
        this.serviceAccount = serviceAccount;
        this.marker = marker;
    }

    /** Whether the marker has yet to reach the ledger. */
    boolean isMarkerPending() {
        return marker.isPresent();
    }

    /** Executes calls in one transaction and returns their results; null for a call without a result. */
    List<Object> send(List<? extends Call<?>> calls) {
        List<Call<?>> all = new ArrayList<>();
        marker.ifPresent(due -> all.add(due.get()));
        all.addAll(calls);
        List<Object> answers = all.isEmpty() ? List.of() : ServiceAccount.await(start(all));
        marker = Optional.empty();
        return answers.subList(all.size() - calls.size(), all.size());
    }

    /**
     * Sends transactions concurrently. After a failure it starts no more, and waits for those in flight.
     *
     * @param isIgnored whether a revert counts as success; the results of such a transaction are empty
     */
    List<List<Object>> sendEach(List<? extends List<? extends Call<?>>> transactions, Predicate<String> isIgnored) {
        List<CompletableFuture<List<Object>>> results = new ArrayList<>();
        try {
            for (List<? extends Call<?>> calls : transactions) {
                if (isMarkerPending()) {
                    results.add(CompletableFuture.completedFuture(unless(isIgnored, () -> send(calls))));
                    continue;
                }
                if (results.size() >= MAX_IN_FLIGHT) {
                    unless(isIgnored, () -> ServiceAccount.await(results.get(results.size() - MAX_IN_FLIGHT)));
                }
                results.add(start(calls));
            }
        } finally {
            results.forEach(result -> ServiceAccount.await(result.handle((answers, fault) -> true)));
        }
        return results.stream()
                .map(result -> unless(isIgnored, () -> ServiceAccount.await(result)))
                .toList();
    }

    private static List<Object> unless(Predicate<String> isIgnored, Supplier<List<Object>> answers) {
        try {
            return answers.get();
        } catch (RevertedException e) {
            if (isIgnored.test(e.code())) {
                return List.of();
            }
            throw e;
        }
    }

    private static long chargeOf(BatchContract.Batch batch, Receipt receipt) {
        long calls =
                batch.calls().stream().mapToLong(part -> part.call().size()).sum();
        long events = receipt.events().stream()
                .mapToLong(event -> event.data().size())
                .sum();
        return Math.max(receipt.resourcesUsed(), OVERHEAD_BYTES + calls + events);
    }

    /**
     * Withdraws the deposits of a failed transaction, which would otherwise use the service's capacity at each custodian for an
     * hour. After a revert the caller waits for the withdrawal, which throttles its failures. After other failures the ledger
     * may be stalled.
     */
    private CompletableFuture<List<Object>> start(List<? extends Call<?>> calls) {
        return submit(calls).exceptionallyCompose(fault -> {
            CompletableFuture<?> withdrawn = withdrawDeposits(calls);
            return fault.getCause() instanceof RevertedException
                    ? withdrawn.thenCompose(unused -> CompletableFuture.failedFuture(fault))
                    : CompletableFuture.failedFuture(fault);
        });
    }

    /** Never fails: deposits that are not withdrawn expire. */
    private CompletableFuture<?> withdrawDeposits(List<? extends Call<?>> calls) {
        List<Deposit> deposits = calls.stream()
                .filter(FileVersion.class::isInstance)
                .map(call -> ((FileVersion) call).shelved().sheet())
                .filter(sheet -> sheet.draft().isEmpty())
                .map(sheet -> sheet.deposit())
                .toList();
        return CompletableFuture.completedFuture(deposits)
                .thenCompose(left -> left.isEmpty()
                        ? CompletableFuture.completedFuture(List.of())
                        : submit(List.of(new WithdrawDeposits(left))))
                .exceptionally(fault -> List.of());
    }

    private CompletableFuture<List<Object>> submit(List<? extends Call<?>> calls) {
        return serviceAccount
                .client()
                .withValidity(VALIDITY)
                .callForOutcome(new CallBatch(calls))
                .thenApply(result -> {
                    if (result.submitted() instanceof SubmitResult.Final ended
                            && result.call() instanceof BatchContract.Batch batch) {
                        onCharged.accept(chargeOf(batch, ended.receipt()));
                    }
                    try {
                        BatchContract.Results answers = result.resultOrThrow();
                        return IntStream.range(0, calls.size())
                                .mapToObj(answers::get)
                                .toList();
                    } catch (SubmitException e) {
                        throw new LedgerBusyException("a transaction is not known to be final: " + e.getMessage());
                    }
                });
    }
}
