package org.tallystick.contracts.poll;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.poll.PollRecords.Cast;
import org.tallystick.contracts.poll.PollRecords.Close;
import org.tallystick.contracts.poll.PollRecords.Phase;
import org.tallystick.contracts.poll.TrusteeRecords.Announce;
import org.tallystick.contracts.poll.TrusteeRecords.Decrypt;

/** From the first ballot to the result. */
record VotingRules(PollTables tables, CeremonyRules ceremony) {
    int cast(Cast call, CallContext context) throws ContractRevert {
        return tables.head(context, call.poll(), Phase.FAILED).turnout();
    }

    void close(Close call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }

    void decrypt(Decrypt call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }

    void announce(Announce call, CallContext context) throws ContractRevert {
        tables.head(context, call.poll(), Phase.FAILED);
    }
}
