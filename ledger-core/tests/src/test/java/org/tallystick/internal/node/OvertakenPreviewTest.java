package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.internal.node.FeeLedger.OWN;
import static org.tallystick.internal.node.FeeLedger.SECOND;
import static org.tallystick.internal.node.FeeLedger.THIRD;

import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.SetAdminRole;
import org.tallystick.contract.governance.GovernanceContract.Propose;
import org.tallystick.contract.governance.Proposal;

/** What a governor is shown of a proposal that waits while the governors decide on the same matter. */
@Timeout(120)
class OvertakenPreviewTest {
    @Test
    void thePreviewWarnsOfTheOpenProposalButNotOfItsCallsInANewOne() {
        try (FeeLedger fees = new FeeLedger()) {
            fees.solo.contract(new AccessContract());
            LedgerGovernance governance = fees.open().governance();
            Proposal waiting = governance.proposal(new SetAdminRole("payer", "chief"));
            fees.call(THIRD, new Propose(waiting));
            assertThat(obstacle(governance, waiting)).isEmpty();

            fees.decide(OWN, SECOND, new SetAdminRole("payer", "director"));

            assertThat(obstacle(governance, waiting).orElseThrow()).contains("prepare it again");
            Proposal notYetSent = waiting.from(1);
            assertThat(obstacle(governance, notYetSent)).isEmpty();
        }
    }

    private static Optional<String> obstacle(LedgerGovernance governance, Proposal proposal) {
        return governance.preview(proposal, Locale.ENGLISH).join().obstacle();
    }
}
