package org.tallystick.contracts.poll;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.poll.PollRecords.Phase;
import org.tallystick.contracts.poll.TrusteeRecords.Certify;
import org.tallystick.contracts.poll.TrusteeRecords.Commit;
import org.tallystick.contracts.poll.TrusteeRecords.Complain;
import org.tallystick.contracts.poll.TrusteeRecords.Confirm;
import org.tallystick.contracts.poll.TrusteeRecords.Deal;
import org.tallystick.contracts.poll.TrusteeRecords.Endorse;

/** The making of the key. */
record CeremonyRules(PollTables tables) {
    void certify(Certify call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }

    void commit(Commit call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }

    void deal(Deal call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }

    void confirm(Confirm call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }

    void complain(Complain call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }

    void endorse(Endorse call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }
}
