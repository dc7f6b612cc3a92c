package org.tallystick.examples.municipality.suppliers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.Secrets;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.SimulatedDesk;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.parties.SupplierDossier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ChangeSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.RegisterSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.TurnDownSuppliers;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Tests concurrency limiting and rejections. {@link SuppliersTest} covers the waiting list and changes. */
class SupplierIntakeTest {
    private static final AccountId FIRST = new AccountId(Hash.ZERO);
    private static final AccountId SECOND = new AccountId(Secrets.random());
    private static final Particulars PARTICULARS = SupplierDesk.particulars("Smit");

    private final SimulatedDesk desk = new SimulatedDesk();
    private final SupplierIntake intake =
            new SupplierIntake(new Organisation(desk.kit(), "Town", URI.create("https://town.example")));

    private Party register(AccountId key) {
        return intake.register(new RegisterSupplier(PARTICULARS), desk.requestOf(key));
    }

    @Test
    void thePartyFollowsFromTheKeyAndNotFromTheParticulars() {
        assertThat(register(FIRST)).isNotEqualTo(register(SECOND));
        assertThat(desk.drafts).hasSize(2);
    }

    @Test
    void callersAreServedOneAtATimeAndAFailureEndsTheTurn() {
        desk.whileDrafting = calls -> register(SECOND);
        assertThatThrownBy(() -> register(FIRST)).isInstanceOf(LedgerBusyException.class);

        desk.whileDrafting = calls -> {};
        register(SECOND);
        assertThat(desk.drafts).hasSize(2);
    }

    @Test
    void anUnknownCallerChangesNothingAndAnUnknownPartyIsNotTurnedDown() {
        assertThatThrownBy(() -> intake.change(new ChangeSupplier(PARTICULARS), desk.requestOf(FIRST)))
                .hasMessage("NotAllowed");
        TurnDownSuppliers wish = new TurnDownSuppliers(List.of(SupplierDossier.partyOf("town", FIRST)));
        assertThatThrownBy(() -> intake.turnDown(wish, desk.requestOf(SECOND))).hasMessage("NoDraft");
        assertThat(desk.drafts).isEmpty();
    }
}
