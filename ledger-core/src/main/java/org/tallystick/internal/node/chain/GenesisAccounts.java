package org.tallystick.internal.node.chain;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codec.AccountCodec;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Genesis;
import org.tallystick.model.Genesis.GenesisAccount;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;

/**
 * Validates the accounts to which a genesis assigns keys. Without these rules, its author could sign for a keyless account (the
 * governors' joint account, a contract or an office), or confirm erasures for another member's node.
 */
final class GenesisAccounts {
    private GenesisAccounts() {}

    /** Throws {@link LedgerException} for the first account that breaks a rule. */
    static void check(Genesis genesis) {
        Set<AccountId> ofNodes = keysOfNodes(genesis).map(AccountCodec::idOf).collect(Collectors.toSet());
        for (GenesisAccount account : genesis.accounts()) {
            AccountRecord record = account.record();
            if (record.keys().stream().map(AccountCodec::idOf).noneMatch(account.id()::equals)) {
                throw new LedgerException("the genesis lists the account " + account.id()
                        + ", whose id is not derived from any of its keys; use AccountCodec.idOf with one of them");
            }
            boolean isShared = record.keys().size() > 1 || !record.delegates().isEmpty();
            if (isShared && ofNodes.contains(account.id())) {
                throw new LedgerException("the genesis assigns additional keys or delegates to the account "
                        + account.id() + ", which a node signs with; remove that entry");
            }
        }
    }

    private static Stream<PublicKey> keysOfNodes(Genesis genesis) {
        Stream<PublicKey> ofValidators = genesis.validators().validators().stream()
                .flatMap(
                        validator -> Stream.of(validator.key(), validator.node().key()));
        return Stream.concat(ofValidators, genesis.nodes().stream().map(NodeId::key));
    }
}
