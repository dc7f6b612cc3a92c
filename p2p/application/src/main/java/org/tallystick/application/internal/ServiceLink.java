package org.tallystick.application.internal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerState;
import org.tallystick.application.DossierContract.Counters;
import org.tallystick.application.DossierContract.CountersOf;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Query;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** The ledger as the service sees it: its account, its secrets, and blocking queries. Safe for use by several threads. */
final class ServiceLink {
    private final String organisation;
    private final Signer key;
    private final AccountId account;
    private volatile Ledger ledger;
    private volatile Secrets secrets;

    ServiceLink(String organisation, Signer key) {
        this.organisation = organisation;
        this.key = key;
        this.account = AccountCodec.idOf(key.publicKey());
    }

    void start(Ledger started) {
        ledger = started;
    }

    Ledger ledger() {
        Ledger started = ledger;
        if (started == null) {
            throw new LedgerBusyException("the application has not started");
        }
        return started;
    }

    String organisation() {
        return organisation;
    }

    Signer key() {
        return key;
    }

    AccountId account() {
        return account;
    }

    AccountClient client() {
        return ledger().account(key);
    }

    Instant now() {
        return ledger().now().truncatedTo(ChronoUnit.MILLIS);
    }

    <R> R query(Query<R> query) {
        return state().queryHere(query);
    }

    /** The state, for a read on this thread. A handler that only reads never waits, so it must notice here that it is to end. */
    LedgerState state() {
        if (Thread.currentThread().isInterrupted()) {
            throw new LedgerBusyException("the application is closing");
        }
        return ledger().state();
    }

    Counters counters(String of) {
        return query(new CountersOf(of));
    }

    /** The key is asked at first use, so a device that is away delays no start. Two threads may both ask; they get the same. */
    Hash secret(String use) {
        if (secrets == null) {
            secrets = Secrets.of(key, ledger().chainId());
        }
        return secrets.derive(use);
    }

    /** Waits as {@code join} does, but ends when the application closes, and throws the fault itself. */
    static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the application is closing");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e.getCause());
        }
    }
}
