package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;

@Tag("slow")
class AgreementPlayTest {
    private static final int MOVES = 700;

    /** This one alone reaches all that the lists below name. */
    private static final int FIRST_SEED = 4;

    private static final List<String> SUCCEEDED = List.of(
            "ProposeTerms",
            "SignTerms",
            "DeclineTerms",
            "RelaySupplier",
            "EndAgreement",
            "SetYearBudget",
            "SuspendSupplier",
            "ReinstateSupplier",
            "PrepareWork",
            "APPROVE",
            "ACCEPT",
            "ACCEPT a credit",
            "DISPUTE",
            "WITHDRAW",
            "AcknowledgeWork",
            "RejectLines",
            "AnnounceSilence",
            "AcceptBySilence",
            "IssueInvoice");
    private static final List<String> REFUSED = List.of(
            "StatedTwice",
            "AboveAgreed",
            "AboveYearBudget",
            "BeyondMandate",
            "NotInFunction",
            "PreparerApproves",
            "AboveBilled");

    @Test
    @LongRun
    void billedIsAcceptedLessCreditedAndWithinEveryBoundWhateverIsSent() throws ContractRevert {
        Set<String> reached = new TreeSet<>();
        for (int seed = FIRST_SEED; seed < FIRST_SEED + RunLength.of(1, 4); seed++) {
            AgreementSimulation play = new AgreementSimulation(seed);
            for (int move = 0; move < MOVES; move++) {
                try {
                    play.move();
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + seed + ", move " + move + ": " + e.getMessage(), e);
                }
            }
            assertThat(play.finish()).as("invoices with seed " + seed).isGreaterThan(MOVES / 70);
            reached.addAll(play.reached);
        }

        assertThat(reached).containsAll(SUCCEEDED).containsAll(REFUSED);
    }
}
