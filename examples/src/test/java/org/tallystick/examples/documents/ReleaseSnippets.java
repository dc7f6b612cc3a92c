package org.tallystick.examples.documents;

import java.util.List;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Proposal;
import org.tallystick.contract.registry.Release;
import org.tallystick.examples.quickstart.Guestbook;
import org.tallystick.model.Hash;

/** The code of the guides on settings and releases, so that it is compiled. */
final class ReleaseSnippets {
    private ReleaseSnippets() {}

    static final class Fee extends RecordContract {
        record Settings(int percent) {}

        record Percent() implements Query<Integer> {}

        Fee(Settings settings) {
            super("fee", 1, settings);
            query(Percent.class, (ask, state) -> settings.percent());
        }
    }

    static Hash release(Ledger ledger, AccountClient governor) throws Exception {
        LedgerGovernance.OpenedRelease opened =
                ledger.governance().release(governor, new Guestbook()).get();
        return opened.id();
    }

    static void raiseProtocol(Ledger ledger, AccountClient governor) {
        Proposal raise = ledger.governance().proposal(Release.protocol(3, 0));
        governor.call(new GovernanceContract.Propose(raise)).join();
    }

    static List<String> compare(Ledger ledger, Hash code) throws Exception {
        List<String> differences = ledger.governance()
                .compare(code, LedgerGovernance.codeOf(new Guestbook()))
                .get();
        return differences;
    }
}
