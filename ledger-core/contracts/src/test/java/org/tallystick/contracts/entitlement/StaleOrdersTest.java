package org.tallystick.contracts.entitlement;

import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.RightRecords.BlockRight;
import org.tallystick.contracts.entitlement.RightRecords.Blocked;
import org.tallystick.contracts.entitlement.RightRecords.UnblockRight;
import org.tallystick.contracts.entitlement.SchemeRecords.Reinstate;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspend;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspended;

/** The first call of each order runs after the order was prepared, as a clerk's would while the order waits. */
class StaleOrdersTest extends TownBench {
    @Test
    void anOrderLiftsNoBlockThatIsYoungerThanItself() throws Exception {
        bench.call(clerk, new BlockRight(child));
        assertReverts(new Blocked(), () -> bench.orderAll(ISSUERS, new BlockRight(child), new UnblockRight(child)));
        order(new UnblockRight(child));
        pay(100);
    }

    @Test
    void norAYoungerSuspension() throws Exception {
        bench.call(clerk, new Suspend(DELFT, shop));
        assertReverts(
                new Suspended(), () -> bench.orderAll(ISSUERS, new Suspend(DELFT, shop), new Reinstate(DELFT, shop)));
        order(new Reinstate(DELFT, shop));
        pay(100);
    }
}
