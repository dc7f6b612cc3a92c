package org.tallystick.testkit.sim.fault;

import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/** The governors raise the ledger's protocol to the given version. Scenarios that include it run on a closed network. */
record ProtocolRaise(int protocol) implements Fault {
    static final String NAME = "raise-protocol";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public double value() {
        return protocol;
    }

    @Override
    public void start(FaultInjection injection) {
        injection.cluster().governors().operators().raiseProtocol(protocol);
    }
}
