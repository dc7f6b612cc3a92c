package org.tallystick.api;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.contract.store.WriteAccess;
import org.tallystick.model.AccountId;
import org.tallystick.model.LedgerException;

/** The account that a reader expects to own a log or store; empty if any will do. */
record ExpectedOwner(Optional<AccountId> account) {
    static final ExpectedOwner ANY = new ExpectedOwner(Optional.empty());

    /**
     * Returns the result of a read, or fails if another account owns the name. The owner is read last, since a name that was
     * free before the read could have been taken in between.
     */
    <T> CompletableFuture<T> check(
            CompletableFuture<T> read, Object subject, Supplier<CompletableFuture<Optional<WriteAccess>>> access) {
        if (account.isEmpty()) {
            return read;
        }
        return read.thenCompose(result -> access.get().thenApply(found -> {
            AccountId owner = found.map(WriteAccess::owner).orElse(account.get());
            if (!owner.equals(account.get())) {
                throw new LedgerException(
                        "the " + subject + " belongs to account " + owner + ", not to " + account.get());
            }
            return result;
        }));
    }
}
