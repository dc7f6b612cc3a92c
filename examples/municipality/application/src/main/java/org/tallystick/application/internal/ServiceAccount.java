package org.tallystick.application.internal;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.tallystick.api.AccountClient;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.LedgerState;
import org.tallystick.api.QueryResult;
import org.tallystick.application.DossierContract.Counters;
import org.tallystick.application.DossierContract.CountersOf;
import org.tallystick.application.KitOptions;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.node.NodeApplication;

/** The service's access to the ledger: its account, its secrets and blocking queries. Thread-safe. */
final class ServiceAccount {
    /** The signer configured by {@link KitOptions#FIRST_SERVICE_KEY}. */
    private static final String FIRST_SIGNER = "first-service";

    private final String organisation;
    private final Signer key;
    private final AccountId account;
    private final LazySecrets currentSecrets;
    private final LazySecrets originalSecrets;
    private volatile Ledger ledger;

    /** Derived lazily, so an unavailable HSM does not delay startup. Two threads may race; both get the same result. */
    private final class LazySecrets {
        private final Signer source;
        private volatile Secrets secrets;

        LazySecrets(Signer source) {
            this.source = source;
        }

        Hash derive(String use) {
            if (secrets == null) {
                secrets = Secrets.of(source, ledger().chainId());
            }
            return secrets.derive(use);
        }
    }

    ServiceAccount(String organisation, NodeApplication.Values values) {
        this.organisation = organisation;
        this.key = values.signer(KitOptions.SERVICE);
        this.account = AccountCodec.idOf(key.publicKey());
        this.currentSecrets = new LazySecrets(key);
        this.originalSecrets = values.text(KitOptions.FIRST_SERVICE_KEY).isEmpty()
                ? currentSecrets
                : new LazySecrets(values.signer(FIRST_SIGNER));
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

    Instant hostTime() {
        return ledger().hostTime().truncatedTo(ChronoUnit.MILLIS);
    }

    <R> R query(Query<R> query) {
        return state().queryBlocking(query);
    }

    /** Returns the state for a read on this thread. A read-only handler never blocks, so interruption must be checked here. */
    LedgerState state() {
        if (Thread.currentThread().isInterrupted()) {
            throw new LedgerBusyException("the application is closing");
        }
        return ledger().state();
    }

    /** The bytes left today under the service's and its organisation's quotas; the maximum value if there are no quotas. */
    long quotaLeft() {
        if (!ledger().genesis().lists(MembersContract.ID)) {
            return Long.MAX_VALUE;
        }
        return query(new QuotaOf(account)).stream()
                .mapToLong(use -> use.refilledAt(now()).bytesLeft())
                .min()
                .orElse(Long.MAX_VALUE);
    }

    Counters counters(String of) {
        return query(new CountersOf(of));
    }

    /** Returns the block whose state queries currently read. No earlier result comes from a later block. */
    BlockRef blockOfState() {
        ContractCodec codec = state().codec(CountersOf.class);
        QueryResult result = state().queryBlocking(codec.id(), codec.encode(new CountersOf(organisation)));
        if (result instanceof QueryResult.Answer answer) {
            return answer.at();
        }
        throw new LedgerException("the query to the dossiers contract failed: " + result);
    }

    /** Derives a secret from the current key, for data that can be rebuilt, such as the index. */
    Hash secret(String use) {
        return currentSecrets.derive(use);
    }

    /** Derives a secret from the original key, for values that persist on the ledger or in dossiers. */
    Hash persistentSecret(String use) {
        return originalSecrets.derive(use);
    }

    /** Like {@code join}, but aborts when the application closes, and throws the unwrapped cause. */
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
