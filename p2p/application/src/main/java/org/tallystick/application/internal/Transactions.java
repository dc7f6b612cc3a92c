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
 * Sends the service's transactions for one request or task. Until one has succeeded, each begins with the request's mark, which the
 * ledger takes only once. So no effect precedes the mark, and a replay has none. For one thread.
 */
final class Transactions {
    private static final int MAX_UNDER_WAY = 16;
    private static final Duration VALIDITY = Duration.ofSeconds(60);

    /** About what a quota is charged besides the calls: signature, receipt, and on a quiet ledger the block. */
    private static final long OVERHEAD_BYTES = 3 << 10;

    private final ServiceLink link;
    private final LongConsumer charged;
    private Optional<Supplier<Call<?>>> mark;

    /** @param mark makes the call that says that the request was received; empty for a task */
    Transactions(ServiceLink link, Optional<Supplier<Call<?>>> mark) {
        this(link, mark, bytes -> {});
    }

    /** @param charged is told about how many bytes of the quota each transaction has taken; on any thread, and must not block */
    Transactions(ServiceLink link, Optional<Supplier<Call<?>>> mark, LongConsumer charged) {
        this.charged = charged;
        this.link = link;
        this.mark = mark;
    }

    /** Whether the mark has yet to reach the ledger. */
    boolean isMarkDue() {
        return mark.isPresent();
    }

    /** Makes calls in one transaction, and returns their answers; null for a call that has none. */
    List<Object> send(List<? extends Call<?>> calls) {
        List<Call<?>> all = new ArrayList<>();
        mark.ifPresent(due -> all.add(due.get()));
        all.addAll(calls);
        List<Object> answers = all.isEmpty() ? List.of() : ServiceLink.await(begin(all));
        mark = Optional.empty();
        return answers.subList(all.size() - calls.size(), all.size());
    }

    /**
     * Sends many transactions, several at once. After a failure it begins no more, and waits for those under way.
     *
     * @param isHarmless whether a revert counts as success; the answers of such a transaction are empty
     */
    List<List<Object>> sendEach(List<? extends List<? extends Call<?>>> transactions, Predicate<String> isHarmless) {
        List<CompletableFuture<List<Object>>> results = new ArrayList<>();
        try {
            for (List<? extends Call<?>> calls : transactions) {
                if (isMarkDue()) {
                    results.add(CompletableFuture.completedFuture(unless(isHarmless, () -> send(calls))));
                    continue;
                }
                if (results.size() >= MAX_UNDER_WAY) {
                    unless(isHarmless, () -> ServiceLink.await(results.get(results.size() - MAX_UNDER_WAY)));
                }
                results.add(begin(calls));
            }
        } finally {
            results.forEach(result -> ServiceLink.await(result.handle((answers, fault) -> true)));
        }
        return results.stream()
                .map(result -> unless(isHarmless, () -> ServiceLink.await(result)))
                .toList();
    }

    private static List<Object> unless(Predicate<String> isHarmless, Supplier<List<Object>> answers) {
        try {
            return answers.get();
        } catch (RevertedException e) {
            if (isHarmless.test(e.code())) {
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
     * The deposits of a failed transaction would take the service's room at each holder for an hour, so they are withdrawn. After a
     * revert the caller waits for that, which keeps it from failing faster. After another failure the ledger may be standing still.
     */
    private CompletableFuture<List<Object>> begin(List<? extends Call<?>> calls) {
        return submit(calls).exceptionallyCompose(fault -> {
            CompletableFuture<?> withdrawn = withdrawDeposits(calls);
            return fault.getCause() instanceof RevertedException
                    ? withdrawn.thenCompose(unused -> CompletableFuture.failedFuture(fault))
                    : CompletableFuture.failedFuture(fault);
        });
    }

    /** Never fails: what is not withdrawn lapses. */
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
        return link.client().callAll(calls, VALIDITY).thenApply(result -> {
            if (result.submitted() instanceof SubmitResult.Final ended
                    && result.call() instanceof BatchContract.Batch batch) {
                charged.accept(chargeOf(batch, ended.receipt()));
            }
            try {
                BatchContract.Answers answers = result.resultOrThrow();
                return IntStream.range(0, calls.size()).mapToObj(answers::get).toList();
            } catch (SubmitException e) {
                throw new LedgerBusyException("a transaction is not known to be final: " + e.getMessage());
            }
        });
    }
}
