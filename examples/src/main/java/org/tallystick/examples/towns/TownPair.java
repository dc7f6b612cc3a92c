package org.tallystick.examples.towns;

import static org.tallystick.examples.towns.TownHost.SETTLEMENT;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.Call;
import org.tallystick.contract.Contract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.node.LedgerTemplate;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.proof.Checkpoint;

/**
 * Two towns and their three ledgers. Neither town is a member of the other's ledger. Each relays between its own ledger and
 * the one that they share.
 */
final class TownPair implements AutoCloseable {
    private static final Duration TRUSTING_PERIOD = Duration.ofDays(30);

    final TownHost delft;
    final TownHost gouda;

    /** Opens the two hosts, with further settings for both. */
    TownPair(Path directory, Map<Setting, String> extraSettings) {
        delft = new TownHost("delft", directory, extraSettings);
        try {
            gouda = new TownHost("gouda", directory, extraSettings);
        } catch (RuntimeException e) {
            delft.close();
            throw e;
        }
    }

    /** Creates the three ledgers, and registers them with each other's bridges. */
    void createLedgers() throws Exception {
        List<LedgerTemplate.Member> members = List.of(delft.card(), gouda.card());
        LedgerTemplate ofTown = template(new CityPass(), members);
        LedgerTemplate ofPair = template(new Settlement(), members);
        for (TownHost town : List.of(delft, gouda)) {
            town.host.createTenant(
                    town.name, ofTown, List.of(town.name), Map.of("bridges", "settlement/settlement:citypass/Honour"));
            String routes = town.name + "/citypass:settlement/Guarantee, " + town.name + "/citypass:settlement/Charge";
            town.host.createTenant(SETTLEMENT, ofPair, List.of("delft", "gouda"), Map.of("bridges", routes));
        }
        for (TownHost town : List.of(delft, gouda)) {
            town.own().ready().get();
            town.settlement().ready().get();
        }
        for (TownHost town : List.of(delft, gouda)) {
            propose(
                    town,
                    town.own(),
                    registration(SETTLEMENT, town.settlement(), town.on(town.own())),
                    grant(CityPass.ISSUER, town, ""));
            Hash proposal = propose(
                    town,
                    town.settlement(),
                    registration(town.name, town.own(), town.on(town.settlement())),
                    grant(Settlement.TREASURER, town, town.name));
            TownHost other = town.equals(delft) ? gouda : delft;
            other.on(other.settlement())
                    .call(new GovernanceContract.Approve(town.account(), proposal))
                    .get();
        }
    }

    /** The heartbeat makes an idle ledger produce the blocks that relays need to renew the trusting period. */
    private static LedgerTemplate template(Contract<?> contract, List<LedgerTemplate.Member> members) {
        Genesis model = NodeSettings.genesisBuilder("model", List.of(contract))
                .contract(BridgeContract.ID, BridgeContract.VERSION)
                .parameters(Parameters.DEFAULT.toBuilder()
                        .heartbeat(Duration.ofDays(1))
                        .build())
                .validator(members.get(0).validator())
                .governance(new Governance(List.of(members.get(0).governor()), 1, 1))
                .build();
        return new LedgerTemplate(model, members, List.of());
    }

    /** Submits a source checkpoint to the account's ledger, and returns the registration call to propose. */
    private static Call<?> registration(String name, Ledger source, AccountClient account) throws Exception {
        Checkpoint checkpoint = source.governance().checkpoint();
        Hash id = account.call(new BridgeContract.OfferCheckpoint(checkpoint.toBytes()))
                .get()
                .value();
        return new BridgeContract.Register(name, id, source.head().timestamp(), TRUSTING_PERIOD);
    }

    private static Call<?> grant(String role, TownHost town, String scope) {
        return new AccessContract.Grant(
                new AccessContract.Holder(role, town.account(), scope), AccessContract.Terms.UNLIMITED);
    }

    /** On a town's own ledger, its proposal is approved immediately. */
    static Hash propose(TownHost town, Ledger ledger, Call<?>... calls) throws Exception {
        return town.on(ledger)
                .call(new GovernanceContract.Propose(ledger.governance().proposal(calls)))
                .get()
                .value();
    }

    @Override
    public void close() {
        try (delft) {
            gouda.close();
        }
    }
}
