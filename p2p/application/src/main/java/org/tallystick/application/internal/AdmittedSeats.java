package org.tallystick.application.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.model.AccountId;

/**
 * Bounds the workers of the accounts that the organisation has admitted. Each gets at most half of the seats that the others leave.
 * When all are taken, the accounts that hold none wait in line, each with one request and without a worker. A seat that comes free goes
 * to the first of them. An account cannot make more accounts, so its address does not count. Safe for use by several threads.
 */
final class AdmittedSeats {

    static final int MAX_WAITING = 256;

    private final OriginShares seats;
    private final Executor workers;

    // Guarded by this. It is empty while a seat is free, so nobody overtakes it.
    private final Map<AccountId, CompletableFuture<Void>> line = new LinkedHashMap<>();

    AdmittedSeats(int seats, Executor workers) {
        this.seats = new OriginShares(seats);
        this.workers = workers;
    }

    /**
     * Does the work of an account on this thread, or on a worker after its wait. The seat is free again when the work returns.
     *
     * @throws LedgerBusyException if the account has its share or waits already, or if the line is full
     */
    <T> CompletableFuture<T> serve(AccountId account, Supplier<CompletableFuture<T>> work) {
        Supplier<CompletableFuture<T>> seated = () -> {
            try {
                return work.get();
            } finally {
                leave(account).ifPresent(this::callUp);
            }
        };
        return enter(account)
                .map(turn -> turn.thenCompose(unused -> seated.get()))
                .orElseGet(seated);
    }

    /** Empty if the account has got a seat at once; else a future that completes when it has one. */
    private synchronized Optional<CompletableFuture<Void>> enter(AccountId account) {
        if (seats.tryTake(nameOf(account))) {
            return Optional.empty();
        }
        if (seats.holdsAny(nameOf(account)) || line.containsKey(account) || line.size() == MAX_WAITING) {
            throw new LedgerBusyException("too many requests of admitted accounts are under way");
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        line.put(account, turn);
        return Optional.of(turn);
    }

    /** Returns the turn of the account that has got the seat, if one has waited. */
    private synchronized Optional<CompletableFuture<Void>> leave(AccountId account) {
        seats.free(nameOf(account));
        return line.keySet().stream()
                .findFirst()
                .filter(next -> seats.tryTake(nameOf(next)))
                .map(line::remove);
    }

    /** The seat is taken already, so the work must run, also when the workers take no more. */
    private void callUp(CompletableFuture<Void> turn) {
        try {
            workers.execute(() -> turn.complete(null));
        } catch (RejectedExecutionException full) {
            turn.complete(null);
        }
    }

    private static List<String> nameOf(AccountId account) {
        return List.of(account.toString());
    }
}
