package org.tallystick.contracts.entitlement;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contracts.entitlement.RightRecords.BlockRight;
import org.tallystick.contracts.entitlement.RightRecords.Blocked;
import org.tallystick.contracts.entitlement.RightRecords.UnblockRight;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Dismiss;
import org.tallystick.contracts.entitlement.SchemeRecords.NotAdmitted;
import org.tallystick.contracts.entitlement.SchemeRecords.Pause;
import org.tallystick.contracts.entitlement.SchemeRecords.Reinstate;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspend;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspended;
import org.tallystick.contracts.entitlement.SchemeRecords.WrongState;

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

    @Test
    void norAYoungerPause() throws Exception {
        SetState resume = new SetState(SCHEME, State.ACTIVE);
        bench.call(clerk, new Pause(SCHEME));
        for (Call<?> pause : List.<Call<?>>of(new Pause(SCHEME), new SetState(SCHEME, State.PAUSED))) {
            assertReverts(new WrongState(State.PAUSED), () -> bench.orderAll(ISSUERS, pause, resume));
        }
        order(resume);
        pay(100);
    }

    @Test
    void norAYoungerDismissal() throws Exception {
        Admit admit = new Admit(SCHEME, shop, List.of());
        assertReverts(new NotAdmitted(), () -> bench.orderAll(ISSUERS, new Dismiss(SCHEME, shop), admit));
        order(new Dismiss(SCHEME, shop));
        order(admit);
        pay(100);
    }
}
