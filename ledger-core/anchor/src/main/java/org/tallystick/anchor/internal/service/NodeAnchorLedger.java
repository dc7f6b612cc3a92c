package org.tallystick.anchor.internal.service;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contracts.anchors.Anchors;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;

/** A node, through the API that any application has. */
public final class NodeAnchorLedger implements AnchorLedger {
    /** Longer than a call is valid. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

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
        return ledger.now();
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
    public long height() {
        return ledger.head().height();
    }

    @Override
    public boolean hasNews(long height) throws InterruptedException {
        return height < ledger.chain().firstKept()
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
        await(client.call(call)).resultOrThrow();
    }

    private static <T> T await(CompletableFuture<T> answer) throws InterruptedException {
        try {
            return answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new LedgerException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new LedgerException("the node has not answered in " + PATIENCE.toSeconds() + " s", e);
        }
    }
}
