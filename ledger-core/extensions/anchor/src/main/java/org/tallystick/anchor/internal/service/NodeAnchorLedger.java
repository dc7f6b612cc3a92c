package org.tallystick.anchor.internal.service;

import static org.tallystick.internal.common.runtime.ServiceFutures.await;

import java.time.Instant;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.api.AccountClient;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/** Adapts a node through its public API. */
public final class NodeAnchorLedger implements AnchorLedger {
    private final ContractId anchors = new Anchors().id();
    private final Ledger ledger;
    private final AccountClient client;

    public NodeAnchorLedger(Ledger ledger, AccountClient client) {
        this.ledger = ledger;
        this.client = client;
    }

    @Override
    public Hash chainId() {
        return ledger.chainId();
    }

    @Override
    public AccountId account() {
        return client.id();
    }

    @Override
    public Instant now() {
        return ledger.hostTime();
    }

    @Override
    public boolean isRunning() {
        return ledger.health().isRunning();
    }

    @Override
    public boolean hasContract() {
        return ledger.state().schemas().containsKey(anchors.name());
    }

    @Override
    public ChainCursor head() {
        return ChainCursor.after(StoredHead.of(ledger));
    }

    @Override
    public boolean isOnChain(ChainCursor cursor) throws InterruptedException {
        return await(cursor.check(ledger)).isOnChain();
    }

    @Override
    public boolean hasOtherTransactions(long height) throws InterruptedException {
        return height < ledger.chain().firstRetained()
                || await(ledger.chain().block(height))
                        .map(found -> found.block().transactions().stream()
                                .anyMatch(transaction ->
                                        !transaction.body().contract().equals(anchors)))
                        .orElse(true);
    }

    @Override
    public <R> R query(Query<R> query) throws InterruptedException {
        return await(ledger.query(query));
    }

    @Override
    public void call(Call<?> call) throws InterruptedException {
        await(client.callForOutcome(call)).resultOrThrow();
    }
}
