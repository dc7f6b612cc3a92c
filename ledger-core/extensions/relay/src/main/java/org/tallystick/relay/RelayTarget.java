package org.tallystick.relay;

import java.util.concurrent.CompletableFuture;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.contract.Call;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;

/** The ledger that a relay writes to. Not thread-safe. Methods block, and throw {@link LedgerException}. */
final class RelayTarget {
    /** A generous estimate of a transaction's size without its proof. */
    private static final int TRANSACTION_OVERHEAD = 1_024;

    private final Ledger ledger;
    private final AccountClient account;
    private final String sourceName;
    private long sent;

    RelayTarget(Ledger ledger, AccountClient account, String sourceName) {
        this.ledger = ledger;
        this.account = account;
        this.sourceName = sourceName;
    }

    Ledger ledger() {
        return ledger;
    }

    AccountId account() {
        return account.id();
    }

    /** The name under which the source is registered on this ledger. */
    String sourceName() {
        return sourceName;
    }

    long transactionsSent() {
        return sent;
    }

    /** The maximum proof size in a call on this ledger, in bytes. */
    int maxProofBytes() {
        return Math.min(Proven.MAX_PROOF, ledger.config().parameters().maxTransactionBytes() - TRANSACTION_OVERHEAD);
    }

    /** Returns the source's light client, which must not be frozen or expired. */
    Client client() {
        if (!ledger.state().schemas().containsKey(BridgeContract.ID.name())) {
            throw new LedgerException("this ledger lacks the contract bridge; its governors can release it");
        }
        String remedy = "; the governors must register a recent checkpoint of it with bridge Register";
        Client client = runQuery(new BridgeContract.ClientOf(sourceName))
                .orElseThrow(() -> new LedgerException("that ledger is not registered here" + remedy));
        if (client.frozen()) {
            throw new LedgerException("the light client of that ledger is frozen" + remedy);
        } else if (!ledger.now().isBefore(client.trustedUntil())) {
            throw new LedgerException("the trust in that ledger ended at " + client.trustedUntil() + remedy);
        }
        return client;
    }

    <R> R runQuery(Query<R> query) {
        return ledger.state().queryBlocking(query);
    }

    /** Makes a call that must succeed. */
    void call(Call<?> call) {
        sent++;
        RelaySource.await(account.callForOutcome(call)).resultOrThrow();
    }

    /** Submits a call asynchronously. */
    CompletableFuture<SubmitResult> send(ContractId contract, Bytes call) {
        sent++;
        return account.callForOutcome(contract, call);
    }
}
