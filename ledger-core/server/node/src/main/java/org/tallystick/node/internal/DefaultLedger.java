package org.tallystick.node.internal;

import java.util.List;
import org.tallystick.contract.Contract;
import org.tallystick.internal.contract.ProtocolRule;
import org.tallystick.model.Genesis;
import org.tallystick.model.Parameters;
import org.tallystick.node.NodeSettings;

/**
 * The genesis of a new ledger, however it is created: the newest protocol, and members unless its creator asks for another kind.
 *
 * <p>The result changes between releases, so it must be stored, and never built again for an existing ledger.
 */
public final class DefaultLedger {
    private DefaultLedger() {}

    /** Starts a genesis with the built-in contracts and the given ones. Finish it with {@link #build}. */
    public static Genesis.Builder builder(String network, String engine, List<Contract<?>> contracts) {
        return NodeSettings.genesisBuilder(network, engine, contracts).protocol(Parameters.MAX_PROTOCOL);
    }

    /** Starts a genesis that also has what the application and the extensions of a node add. */
    public static Genesis.Builder builder(
            NodeSettings settings, String network, String engine, List<Contract<?>> contracts) {
        Genesis.Builder genesis = builder(network, engine, settings.withConfiguredContracts(contracts));
        settings.application().ifPresent(application -> application.amendGenesis(genesis));
        return genesis;
    }

    /**
     * Builds the genesis, after all customizers have run. It gets members unless it is an open network, which includes one with
     * fees, has no governors, or has a protocol in which no node could admit an account.
     */
    public static Genesis build(Genesis.Builder builder) {
        Genesis asked = builder.build();
        boolean getsMembers = !asked.openNetwork()
                && asked.governance().isPresent()
                && ProtocolRule.OWN_GATEKEEPERS.appliesTo(asked.parameters());
        return getsMembers ? builder.closedNetwork().build() : asked;
    }
}
