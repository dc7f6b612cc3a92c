package org.tallystick.testkit.sim.scenario;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Hash;
import org.tallystick.model.Outcome;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.testkit.sim.SimContracts;
import org.tallystick.testkit.sim.SimCounter;

/** Tracks keys, members and releases through a chain's receipts, and checks each transaction against them. */
final class RulesAudit {
    private final Consumer<String> violation;
    private final Map<AccountId, List<PublicKey>> keys = new HashMap<>(); // looked up, never iterated
    private final Set<AccountId> removed = new HashSet<>(); // looked up, never iterated
    private final Map<Integer, Long> releasedFrom = new TreeMap<>(Map.of(1, 0L));
    private final Set<Hash> releasingProposals = new HashSet<>(); // looked up, never iterated
    private int version = 1;

    RulesAudit(Consumer<String> violation) {
        this.violation = violation;
    }

    void check(SignedTransaction transaction, Receipt receipt) throws MalformedException {
        Transaction body = transaction.body();
        PublicKey key = transaction.signatures().get(0).key();
        boolean own = keys.containsKey(body.sender())
                ? keys.get(body.sender()).contains(key)
                : AccountCodec.idOf(key).equals(body.sender());
        if (!own || removed.contains(body.sender())) {
            violation.accept("SAFETY: an old key or a removed account has written: " + receipt);
        }
        ContractCodec codec = SimContracts.codec(body.contract());
        Call<?> call = codec.call(body.call());
        if (call instanceof AccountsContract.ChangeKeys change && receipt.succeeded()) {
            keys.put(body.sender(), change.keys().keys());
        } else if (call instanceof SimCounter.Exhaust) {
            if (!receipt.outcome().equals(new Outcome.Failed(Outcome.Cause.OUT_OF_RESOURCES))
                    || receipt.resourcesUsed() != body.resourceLimit()) {
                violation.accept("SAFETY: a call that exceeds a limit is not billed in full: " + receipt);
            }
        } else if (call instanceof SimCounter.Count count) {
            int executed =
                    receipt.outcome() instanceof Outcome.Succeeded good ? codec.decodeResult(count, good.result()) : 0;
            if (executed < version || receipt.height() < releasedFrom.getOrDefault(executed, Long.MAX_VALUE)) {
                violation.accept("SAFETY: version " + executed + " of the counter is not active for " + receipt);
            }
            version = executed;
        } else if (call instanceof GovernanceContract.Approve approve
                && releasingProposals.contains(approve.proposal())
                && !receipt.succeeded()) {
            violation.accept("SAFETY: a late approval of a release has reverted: " + receipt);
        }
        for (ContractEvent encoded : receipt.events()) {
            Event event = SimContracts.codec(encoded.contract()).event(encoded);
            if (event instanceof MembersContract.AccountChanged changed && changed.admitted()) {
                removed.remove(changed.account());
            } else if (event instanceof MembersContract.AccountChanged changed) {
                removed.add(changed.account());
            } else if (event instanceof RegistryContract.Released released
                    && !released.release().isProtocol()) {
                releasedFrom.put(
                        released.release().version(), released.release().height());
            } else if (event instanceof GovernanceContract.Executed executed
                    && receipt.events().stream().anyMatch(other -> other.name().equals("Released"))) {
                releasingProposals.add(executed.proposal());
            }
        }
    }
}
