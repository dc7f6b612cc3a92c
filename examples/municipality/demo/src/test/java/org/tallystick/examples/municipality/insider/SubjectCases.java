package org.tallystick.examples.municipality.insider;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.tallystick.examples.municipality.HarnessTown.assertRejected;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.application.signin.StaffSignIn.LetBackIn;
import org.tallystick.application.signin.StaffSignIn.ShutOut;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.ApprovalsContract.Prepare;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.model.Hash;

/** Staff of one subject reach for the dossiers and the colleagues of another. */
abstract class SubjectCases {
    private final DemoTown town = InsiderTown.get();

    /** The ledger sees only a hash of the steps, so any hash stands for the adoption or erasure of a household. */
    @Test
    void theLedgerRefusesAnOrderThatDoesNotComeFromTheService() {
        Instant end = town.now().plus(Duration.ofMinutes(5));
        Office office = new Office(Town.POLL_OFFICER, DemoTown.TOWN);
        Prepare prepare = new Prepare(town.pollOfficer(0)
                .signStatement(
                        town.ledger().state().codec(Prepare.class),
                        (number, until) ->
                                new PrepareOrder(office, "erase", Hash.ZERO, 1, end, number, until, Optional.empty())));
        AccountClient admitted = town.ledger().account(town.governorKey(DemoTown.FOUNDATION));

        assertThatThrownBy(() -> admitted.callForOutcome(prepare).join().resultOrThrow())
                .hasMessageContaining("clerk");
    }

    @Test
    void onlyAColleagueOfTheSameSubjectLocksOutOrReinstates() {
        Hash colleague =
                town.pollOfficer(2).call(new AboutKit()).staff().orElseThrow().person();

        assertRejected("OtherDepartment", () -> town.officer(0).call(new ShutOut(colleague, 1)));
        assertRejected("OtherDepartment", () -> town.certificateOfficer(0).call(new LetBackIn(colleague)));
        town.pollOfficer(0).call(new LetBackIn(colleague));
    }
}
