package org.tallystick.application;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.contract.Call;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.gateway.WebApplication.OperationRejectedException;

/**
 * Sends transactions from the service account, whose only role is {@code clerk}. Not thread-safe. Methods block until their
 * transactions are final. They throw {@link RevertedException} with a contract's reason, and {@link LedgerBusyException} if the
 * outcome is unknown.
 */
public interface Clerk {
    /** The maximum number of calls for {@link #callTogether}. */
    int MAX_BATCH_CALLS = BatchContract.MAX_CALLS - 2;

    /**
     * Processes the items sequentially and continues after failures, so that a failing item does not block the others. The
     * first exception is rethrown at the end, and the node's health check then reports it. If the thread is interrupted, a
     * failure aborts immediately.
     */
    static <T> void forEach(List<T> items, Consumer<? super T> work) {
        Optional<RuntimeException> first = Optional.empty();
        for (T thing : items) {
            try {
                work.accept(thing);
            } catch (RuntimeException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                first = first.or(() -> Optional.of(e));
            }
        }
        if (first.isPresent()) {
            throw first.get();
        }
    }

    /** Executes a call and returns its result. */
    <R> R call(Call<R> call);

    /** Executes up to {@link #MAX_BATCH_CALLS} calls atomically in one transaction. Does nothing for an empty list. */
    void callTogether(List<? extends Call<?>> calls);

    /**
     * Executes any number of calls concurrently, in no particular order.
     *
     * @param ignoredReasons revert reasons to treat as success
     */
    void callEach(List<? extends Call<?>> calls, Class<?>... ignoredReasons);

    /**
     * Files the next version of a dossier that is not guarded. It becomes current immediately.
     *
     * @param with calls in the same transaction: if one reverts, nothing is filed
     * @throws OperationRejectedException {@code AlreadyInUse} if another dossier has a value of a unique index; {@code Overtaken} if
     *     the edit's base is no longer current, which in a race is the contract's revert
     * @throws RevertedException {@code AwaitsErasure} while the dossier's erasure can still be cancelled
     */
    <T extends Record> Version<T> file(Edit<T> edit, Call<?>... with);

    /**
     * Files new versions of several unguarded dossiers in bulk. All are validated before any is stored. This takes several
     * transactions, so a failure may leave some filed. A unique value can move only between edits in the same transaction: the
     * first 16, the next 16, and so on. Otherwise the call fails with {@code AlreadyInUse}.
     *
     * @return in the order of the edits
     */
    <T extends Record> List<Version<T>> fileAll(List<Edit<T>> edits);

    /**
     * Files a draft of a guarded dossier, for an order to {@linkplain Dossiers#adoption adopt}; otherwise like {@link #file}. A
     * draft reserves its unique values, but staff can take them over, which discards that draft. A draft that no order adopts
     * is erased when the short retention period of its class expires.
     *
     * @throws OperationRejectedException {@code NotAllowed} for a caller that is not staff, unless the kind is
     *     {@linkplain Kind#selfRegistered() self-registered}
     */
    <T extends Record> Version<T> draft(Edit<T> edit, Call<?>... with);

    /**
     * Files drafts of several dossiers in bulk. All are validated before any is stored. A unique value may move between two of
     * them; adopt both in one step.
     *
     * @return in the order of the edits
     */
    <T extends Record> List<Version<T>> draftAll(List<Edit<T>> edits);

    /** Discards a draft, so that no order can adopt it, and releases its unique values. */
    void discard(Version<?> draft);
}
