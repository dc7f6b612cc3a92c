package org.tallystick.testkit.sim;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.testkit.SimCrypto;

/** The genesis of a simulated cluster. */
public final class SimGenesis {
    private SimGenesis() {}

    static Genesis of(SimCluster.Shape shape, SimCrypto crypto, int members) {
        return builder(shape, crypto, members).build();
    }

    /** If {@code members} is positive, the network is permissioned and admits that many client accounts. */
    public static Genesis.Builder builder(SimCluster.Shape shape, SimCrypto crypto, int members) {
        Genesis.Builder genesis = Genesis.builder(
                        "simulation", shape.engine(), Instant.ofEpochMilli(SimClock.EPOCH_MS - 1000))
                .parameters(shape.parameters())
                .contract(TokenContract.ID, TokenContract.VERSION);
        for (int i = 0; i < shape.validators() + shape.observers(); i++) {
            NodeId node = new NodeId(SimCrypto.nodeKey(i).publicKey());
            if (i < shape.validators()) {
                genesis.validator(new Validator("v" + i, crypto.validator(i).publicKey(), node));
            } else {
                genesis.node(node);
            }
        }
        if (shape.engine().equals("bft")) { // the other engines do not support validator set changes
            genesis.governance(SimGovernors.governance(shape.validators(), crypto));
        }
        if (members > 0) {
            genesis.closedNetwork()
                    .contract(AccountsContract.ID, AccountsContract.VERSION)
                    .contract(ContractRef.of(SimContracts.code(1)));
            Stream.concat(
                            IntStream.range(0, members).mapToObj(crypto::account),
                            Stream.of(SimOperators.clerkKey(crypto, 0)))
                    .forEach(key -> genesis.account(
                            SimClient.accountId(key), new AccountRecord(List.of(key.publicKey()), 1, List.of())));
        }
        return genesis;
    }
}
