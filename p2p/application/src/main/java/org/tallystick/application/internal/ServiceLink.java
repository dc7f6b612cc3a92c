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
import org.tallystick.application.Application;
import org.tallystick.application.DossierContract.Counters;
import org.tallystick.application.DossierContract.CountersOf;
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

/** The ledger as the service sees it: its account, its secrets, and blocking queries. Safe for use by several threads. */
final class ServiceLink {
    /** The signer whose setting is {@link Application#FIRST_SERVICE_KEY}. */
    private static final String FIRST_SIGNER = "first-service";

    private final String organisation;
    private final Signer key;
    private final AccountId account;
    private final SecretsOfKey presentSecrets;
    private final SecretsOfKey firstSecrets;
    private volatile Ledger ledger;

    /** The key is asked at first use, so a device that is away delays no start. Two threads may both ask; they get the same. */
    private final class SecretsOfKey {
        private final Signer source;
        private volatile Secrets secrets;

        SecretsOfKey(Signer source) {
            this.source = source;
        }

        Hash derive(String use) {
            if (secrets == null) {
                secrets = Secrets.of(source, ledger().chainId());
            }
            return secrets.derive(use);
        }
    }

    ServiceLink(String organisation, NodeApplication.Values values) {
        this.organisation = organisation;
        this.key = values.signer(Application.SERVICE);
        this.account = AccountCodec.idOf(key.publicKey());
        this.presentSecrets = new SecretsOfKey(key);
        this.firstSecrets = values.text(Application.FIRST_SERVICE_KEY).isEmpty()
                ? presentSecrets
                : new SecretsOfKey(values.signer(FIRST_SIGNER));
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

    /** The bytes that the quotas of the service and of its organisation still allow today; without quotas, the largest number. */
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

    /** The block whose state queries read now. No earlier answer is from a later one. */
    BlockRef blockOfState() {
        ContractCodec codec = state().codec(CountersOf.class);
        QueryResult result = state().queryHere(codec.id(), codec.encode(new CountersOf(organisation)));
        if (result instanceof QueryResult.Answer answer) {
            return answer.at();
        }
        throw new LedgerException("the contract of dossiers does not answer: " + result);
    }

    /** From the present key, for what can be made again, such as the index. */
    Hash secret(String use) {
        return presentSecrets.derive(use);
    }

    /** From the first key, for marks that stay on the ledger or in dossiers. */
    Hash lastingSecret(String use) {
        return firstSecrets.derive(use);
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
