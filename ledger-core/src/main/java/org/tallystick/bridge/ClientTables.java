package org.tallystick.bridge;

import java.util.Optional;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.ClientExpired;
import org.tallystick.bridge.BridgeContract.ClientFrozen;
import org.tallystick.bridge.BridgeContract.ClientKey;
import org.tallystick.bridge.BridgeContract.Epoch;
import org.tallystick.bridge.BridgeContract.EpochKey;
import org.tallystick.bridge.BridgeContract.Frozen;
import org.tallystick.bridge.BridgeContract.UnknownLedger;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Light client state.
 *
 * @param names the registered ledger names by chain id, which prevents duplicate clients
 * @param offers the offered checkpoint files by id
 */
record ClientTables(
        StateMap<ClientKey, Client> clients,
        StateMap<Hash, String> names,
        StateMap<Hash, Bytes> offers,
        StateMap<EpochKey, Epoch> epochs) {
    private static final String TRUST_CHANGE = "trust";

    Optional<Client> find(StateReader state, String ledger) {
        return clients.get(state, new ClientKey(ledger));
    }

    Client known(StateReader state, String ledger) throws ContractRevert {
        return find(state, ledger).orElseThrow(() -> new ContractRevert(new UnknownLedger(ledger)));
    }

    /** Returns the client. Reverts if it is frozen or expired. */
    Client active(CallContext context, String ledger) throws ContractRevert {
        Client client = known(context, ledger);
        ProofChecks.require(!client.frozen(), new ClientFrozen(ledger));
        ProofChecks.require(
                context.timestamp().isBefore(client.trustedUntil()), new ClientExpired(ledger, client.trustedUntil()));
        return client;
    }

    void put(CallContext context, String ledger, Client client) {
        clients.put(context, new ClientKey(ledger), client);
    }

    /** Finds an epoch of the current registration, ignoring stale rows from earlier registrations. */
    Optional<Epoch> findEpoch(StateReader state, String ledger, long epoch) {
        return find(state, ledger)
                .filter(client -> client.firstEpoch() <= epoch && epoch <= client.epoch())
                .flatMap(client -> epochs.get(state, new EpochKey(ledger, epoch)));
    }

    void freeze(CallContext context, String ledger, Client client, boolean forked) {
        put(
                context,
                ledger,
                new Client(
                        client.chainId(),
                        client.registration(),
                        client.trustingPeriod(),
                        client.firstEpoch(),
                        client.epoch(),
                        client.latest(),
                        client.known(),
                        client.unfrozenAt(),
                        client.trustedUntil(),
                        true));
        context.approvals().recordAction(TRUST_CHANGE, Bytes.utf8(ledger));
        context.emit(new Frozen(ledger, forked));
    }

    /** Governors who approved a registration before a freeze or another registration did not know its cause. */
    void recordRegistration(CallContext context, String ledger) throws ContractRevert {
        context.approvals().requireNotSuperseded(TRUST_CHANGE, Bytes.utf8(ledger));
        context.approvals().recordAction(TRUST_CHANGE, Bytes.utf8(ledger));
    }
}
