package org.tallystick.node;

import java.util.List;
import org.tallystick.api.ContractRefs;
import org.tallystick.api.GenesisFile;
import org.tallystick.codec.AccountCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Contract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Identity;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.node.internal.DefaultLedger;

/** Creates the genesis of a new ledger. The public methods of {@link NodeSettings} describe its contents. */
final class GenesisFactory {
    private static final String DEVELOPER = "developer";
    private static final List<ContractId> BUILT_IN_CONTRACTS = List.of(
            TokenContract.ID,
            AccessContract.ID,
            AccountsContract.ID,
            ApprovalsContract.ID,
            AttachmentsContract.ID,
            LogContract.ID,
            KeyValueContract.ID);

    private GenesisFactory() {}

    static Genesis.Builder builder(String network, String engine, List<Contract<?>> contracts) {
        Genesis.Builder genesis = Genesis.builder(network, engine, SystemRuntime.CLOCK.instant());
        BUILT_IN_CONTRACTS.forEach(builtIn -> genesis.contract(builtIn, 1));
        contracts.forEach(contract -> genesis.contract(ContractRefs.of(contract)));
        return genesis;
    }

    static Genesis.Builder builderWithApplication(
            NodeSettings settings, String network, String engine, List<Contract<?>> contracts) {
        Genesis.Builder genesis = builder(network, engine, settings.withConfiguredContracts(contracts));
        settings.application().ifPresent(loaded -> loaded.amendGenesis(genesis));
        return genesis;
    }

    static Genesis singleNode(Identity identity, PublicKey governor, List<Contract<?>> contracts) {
        Genesis.Builder genesis = builder(NodeSettings.DEVELOPMENT_NETWORK, BftEngine.NAME, contracts);
        return singleNode(genesis, identity.validator(DEVELOPER), governor);
    }

    private static Genesis singleNode(Genesis.Builder genesis, Validator validator, PublicKey governor) {
        return DefaultLedger.build(genesis.validator(validator)
                .governance(Governance.byMajority(
                        List.of(new Governor(DEVELOPER, AccountCodec.idOf(governor), governor)))));
    }

    /** Writes the genesis file of a development network, whose only member is this node. Its keys must exist. */
    static void saveDevelopmentGenesis(NodeSettings settings, List<Contract<?>> contracts) {
        Genesis.Builder genesis =
                builderWithApplication(settings, NodeSettings.DEVELOPMENT_NETWORK, BftEngine.NAME, contracts);
        GenesisFile.save(
                settings.path(Setting.GENESIS),
                singleNode(
                        genesis,
                        settings.validator(DEVELOPER),
                        settings.account().publicKey()));
    }
}
