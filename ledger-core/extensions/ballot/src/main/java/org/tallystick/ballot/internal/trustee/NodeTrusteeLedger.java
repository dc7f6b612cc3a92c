package org.tallystick.ballot.internal.trustee;

import static org.tallystick.internal.common.runtime.ServiceFutures.await;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.contract.Call;
import org.tallystick.contract.Query;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Parameters;

/** Adapts a node through its public API. */
public final class NodeTrusteeLedger implements TrusteeLedger {
    private final String contract = new Poll().id().name();
    private final Ledger ledger;
    private final AccountClient client;

    public NodeTrusteeLedger(Ledger ledger, AccountClient client) {
        this.ledger = ledger;
        this.client = client;
    }

    @Override
    public AccountId account() {
        return client.id();
    }

    @Override
    public Set<String> organisations() throws InterruptedException {
        Set<String> names = new HashSet<>();
        await(ledger.governance().status())
                .flatMap(status -> status.governance().find(account()))
                .ifPresent(governor -> names.add(governor.name()));
        if (ledger.genesis().lists(MembersContract.ID)) {
            query(new MembersContract.OrganisationOf(account())).ifPresent(names::add);
        }
        return names;
    }

    @Override
    public Instant now() {
        return ledger.now();
    }

    @Override
    public Instant hostTime() {
        return ledger.hostTime();
    }

    @Override
    public Parameters limits() {
        return ledger.config().parameters();
    }

    @Override
    public boolean isReady() {
        return ledger.health().isRunning() && ledger.state().schemas().containsKey(contract);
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
