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
 * Acts with the service's own account, whose only role is {@code clerk}. For one thread. Methods return when their transactions
 * are final. They throw {@link RevertedException} with a contract's reason, and {@link LedgerBusyException} if the outcome is unknown.
 */
public interface Clerk {
    /** The most calls that {@link #callTogether} takes. */
    int MAX_TOGETHER = BatchContract.MAX_CALLS - 2;

    /**
     * Does a task's work for each thing in turn, so that a thing which keeps failing holds up no other. The first fault is thrown at
     * the end, and the node's health then names it. Once the thread is interrupted, a fault ends the work at once.
     */
    static <T> void forEach(List<T> things, Consumer<? super T> work) {
        Optional<RuntimeException> first = Optional.empty();
        for (T thing : things) {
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

    /** Makes a call, and returns its answer. */
    <R> R call(Call<R> call);

    /** Makes up to {@link #MAX_TOGETHER} calls in one transaction, all or none. Does nothing without calls. */
    void callTogether(List<? extends Call<?>> calls);

    /**
     * Makes any number of calls, many at once and in no order.
     *
     * @param harmless reasons with which a call counts as made
     */
    void callEach(List<? extends Call<?>> calls, Class<?>... harmless);

    /**
     * Files the next version of a dossier that is not guarded. It is the current one at once.
     *
     * @param with calls in the same transaction: if one reverts, nothing is filed
     * @throws OperationRejectedException {@code AlreadyInUse} if another dossier has a value of a unique index; {@code Overtaken} if
     *     the edit's base is no longer current, which in a race is the contract's revert
     * @throws RevertedException {@code AwaitsErasure} while the dossier's erasure can still be called off
     */
    <T extends Record> Version<T> file(Edit<T> edit, Call<?>... with);

    /**
     * Files the next versions of different dossiers that are not guarded, many at once. All are checked before any is stored. They
     * take several transactions, so after a failure some may be filed. A unique value moves only between edits of one transaction:
     * the first 16, the next 16, and so on. Otherwise it is {@code AlreadyInUse}.
     *
     * @return in the order of the edits
     */
    <T extends Record> List<Version<T>> fileAll(List<Edit<T>> edits);

    /**
     * Files a draft of a guarded dossier, for an order to {@linkplain Dossiers#adoption adopt}; otherwise as {@link #file}. A draft
     * holds its unique values, but staff take these over: the other draft is then discarded. A draft that no order adopts is erased
     * when the short term of its retention class ends.
     *
     * @throws OperationRejectedException {@code NotAllowed} for a caller that is not staff, unless the kind is
     *     {@linkplain Kind#selfRegistered() self-registered}
     */
    <T extends Record> Version<T> draft(Edit<T> edit, Call<?>... with);

    /**
     * Files drafts of different dossiers, many at once. All are checked before any is stored. A unique value may move between them;
     * adopt these two in one step.
     *
     * @return in the order of the edits
     */
    <T extends Record> List<Version<T>> draftAll(List<Edit<T>> edits);

    /** Ends a draft: no order can adopt it, and its unique values are free. */
    void discard(Version<?> draft);
}
