package org.tallystick.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.api.RevertedException;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** The accounts with which a node may be able to admit others. Thread-safe. */
public final class GatekeeperAccounts implements LedgerService {
    private final List<Function<Ledger, AccountClient>> candidates = new ArrayList<>();

    /** An account that can admit others to an organisation. */
    record Gatekeeper(AccountClient account, String organisation) {}

    /** Lists the account of the node key, and then the operator's accounts. */
    public GatekeeperAccounts(Signer nodeKey, List<Function<Ledger, AccountClient>> ofOperator) {
        candidates.add(ledger -> ledger.account(nodeKey));
        candidates.addAll(ofOperator);
    }

    /** Returns the first account that is now the gatekeeper of its own organisation. Blocks. */
    Optional<Gatekeeper> find(Ledger ledger) {
        for (Function<Ledger, AccountClient> candidate : candidates) {
            AccountClient account = candidate.apply(ledger);
            Optional<String> organisation = ledger.state()
                    .queryBlocking(new MembersContract.OrganisationOf(account.id()))
                    .filter(name -> hasRole(ledger, account.id(), name));
            if (organisation.isPresent()) {
                return Optional.of(new Gatekeeper(account, organisation.get()));
            }
        }
        return Optional.empty();
    }

    private static boolean hasRole(Ledger ledger, AccountId account, String organisation) {
        try {
            ledger.state()
                    .queryBlocking(new AccessContract.RequireRole(
                            account, MembersContract.GATEKEEPER, organisation, Amount.ZERO, ledger.now()));
            return true;
        } catch (RevertedException missing) {
            return false;
        }
    }

    @Override
    public void start(Ledger ledger) {}

    @Override
    public void close() {}
}
