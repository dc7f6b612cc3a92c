package org.tallystick.examples.documents;

import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.towns.Settlement;
import org.tallystick.node.NodeHost;
import org.tallystick.relay.EventRelay;

/** The code of the guide to events of other ledgers that the example does not have. */
final class BridgeSnippets {
    private BridgeSnippets() {}

    static void relay(LedgerBuilder builder, NodeHost host, Signer key) {
        builder.service(EventRelay.from("delft", () -> host.ledger("delft"), ledger -> ledger.account(key))
                .carry("citypass", Settlement.Guarantee.class));
    }
}
