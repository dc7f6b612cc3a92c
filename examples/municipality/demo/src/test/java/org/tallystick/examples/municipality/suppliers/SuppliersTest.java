package org.tallystick.examples.municipality.suppliers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProfileOf;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.agreements.HarnessTerms;
import org.tallystick.examples.municipality.demo.SupplierDesk;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.parties.PartyDirectory;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.AdmitOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.AwaitedDetails;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ChangeSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ListSuppliers;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.MySupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.RegisterSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ReinstateOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.ShowSupplier;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.StopMyCode;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierStanding;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SupplierView;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.SuspendOutsider;
import org.tallystick.examples.municipality.suppliers.SupplierOperations.TurnDownSuppliers;
import org.tallystick.model.AccountId;

/** The life of an outside supplier: intake, orders, notes and views. */
class SuppliersTest {
    private static final String NAME = "Tuinwerk Jansen";
    private static final Particulars FIRST = SupplierDesk.particulars(NAME);
    private static final String OTHER_IBAN = "NL91ABNA0417164300";

    private final HarnessRegion region = new HarnessRegion();
    private final HarnessOrganisation town = region.organisation("town");
    private final OutsideSuppliers suppliers = new OutsideSuppliers(town.organisation());
    private final HarnessSupplier gardener = HarnessSupplier.registered(region, town, NAME);

    private static Particulars with(String number, String vatNumber, String iban) {
        return new Particulars(
                NAME, FIRST.street(), FIRST.postcode(), FIRST.city(), NumberKind.KVK, number, vatNumber, iban);
    }

    private static Particulars withIban(String iban) {
        return with(FIRST.number(), FIRST.vatNumber(), iban);
    }

    private List<String> warningsOf(Draft order) {
        return town.notes(order).stream().filter(Note::isWarning).map(Note::key).toList();
    }

    private boolean isServed(AccountId key) {
        return town.organisation().suppliers().accepts(town.organisation().kit(), key);
    }

    @Test
    void aRegistrationCountsOnlyAfterTwoBudgetHoldersAndStaysOffTheLedger() {
        town.rejects("NotAllowed", town.manager(), gardener.admission(Optional.empty()));
        Draft order = town.call(town.budgetHolder(0), gardener.admission(Optional.empty()));
        assertThat(gardener.view().standing()).isEqualTo(SupplierStanding.WAITING);
        assertThat(isServed(gardener.key())).isFalse();
        assertThat(warningsOf(order)).isEmpty();

        town.approve(order);

        assertThat(gardener.view().standing()).isEqualTo(SupplierStanding.ADMITTED);
        assertThat(isServed(gardener.key())).isTrue();
        assertThat(suppliers.admitted()).containsExactly(gardener.party());
        assertThat(new PartyDirectory(town.organisation()).find(gardener.party(), 1))
                .contains(FIRST);
        assertThat(region.query(new ProfileOf(gardener.party(), 1))
                        .orElseThrow()
                        .particulars())
                .isEmpty();
    }

    @Test
    void aSupplierIsKnownOnlyAtItsHostAndSeesNoOther() {
        gardener.admitted();
        HarnessOrganisation village = region.organisation("village");

        assertThat(village.call(gardener.key(), new MySupplier())).isEmpty();
        assertThat(new PartyDirectory(village.organisation()).find(gardener.party(), 1))
                .isEmpty();
        village.rejects("NotFound", village.manager(), new ShowSupplier(gardener.party()));
        village.rejects("MissingRole", village.manager(), new SuspendOutsider(gardener.party()));
        town.rejects("NotAllowed", gardener.key(), new ListSuppliers());
        town.rejects("NotAllowed", gardener.key(), new ShowSupplier(gardener.party()));
        assertThat(town.call(region.account("stranger"), new MySupplier())).isEmpty();
    }

    @Test
    void wrongParticularsStaffAndRepetitionsAreRejectedByName() {
        AccountId key = region.account("stranger");

        town.rejects("WrongIban", key, new RegisterSupplier(withIban("NL91ABNA0417164301")));
        town.rejects("WrongKvk", key, new RegisterSupplier(with("1234567", "", OTHER_IBAN)));
        town.rejects("WrongVatNumber", key, new RegisterSupplier(with("12345678", "NL1B01", OTHER_IBAN)));
        town.rejects("StaffIsNoSupplier", town.budgetHolder(0), new RegisterSupplier(FIRST));
        town.rejects("SupplierKnown", gardener.key(), new RegisterSupplier(FIRST));
        gardener.admitted();
        town.rejects("SupplierKnown", gardener.key(), new RegisterSupplier(FIRST));
    }

    @Test
    void unknownClientsFillOnlyTheQueueWhileSuppliersStillChange() {
        gardener.admitted();
        List<Party> flood = IntStream.range(0, SupplierOperations.MAX_WAITING)
                .mapToObj(number -> HarnessSupplier.registered(region, town, "false " + number)
                        .party())
                .toList();
        AccountId late = region.account("late");

        town.rejects("SuppliersFull", late, new RegisterSupplier(FIRST));
        gardener.call(new ChangeSupplier(withIban(OTHER_IBAN)));
        town.call(town.budgetHolder(0), new TurnDownSuppliers(flood));

        town.call(late, new RegisterSupplier(FIRST));
        assertThat(town.call(town.teamLead(), new ListSuppliers()))
                .extracting(SupplierView::standing)
                .containsExactly(SupplierStanding.WAITING, SupplierStanding.ADMITTED);
    }

    @Test
    void oneAddressLeavesSlotsToOthersAndGetsItsOwnBack() {
        IntFunction<Party> thirdParty =
                number -> town.callFrom("hostile", region.account("false " + number), new RegisterSupplier(FIRST));
        List<Party> flood = IntStream.range(0, 10).mapToObj(thirdParty).toList();

        HarnessTown.assertRejected("SuppliersFull", () -> thirdParty.apply(10));
        town.call(region.account("honest"), new RegisterSupplier(FIRST));

        town.call(town.budgetHolder(0), new TurnDownSuppliers(flood));
        assertThat(thirdParty.apply(10)).isNotIn(flood);
    }

    @Test
    void whatIsTurnedDownIsNotAdmittedNorSwappedUnderThePreparer() {
        AdmitOutsider seen = gardener.admission(Optional.empty());
        Draft order = town.call(town.budgetHolder(0), seen);
        town.call(town.budgetHolder(0), new TurnDownSuppliers(List.of(gardener.party())));
        assertThat(gardener.view().standing()).isEqualTo(SupplierStanding.TURNED_DOWN);

        gardener.call(new RegisterSupplier(withIban(OTHER_IBAN)));

        assertThat(town.tryToApprove(order)).containsExactly("NoDraft");
        town.rejects("NoDraft", town.budgetHolder(0), seen);
    }

    @Test
    void aChangeNeedsAnOrderWarnsOfAnotherAccountAndLeavesOldVersions() {
        gardener.admitted();
        town.rejects("NothingToDo", gardener.key(), new ChangeSupplier(FIRST));
        town.rejects(
                "SupplierVatNumberStays", gardener.key(), new ChangeSupplier(with(FIRST.number(), "", FIRST.iban())));
        gardener.call(new ChangeSupplier(withIban("nl91 abna 0417 1643 00")));
        town.rejects("SupplierChangeWaits", gardener.key(), new ChangeSupplier(withIban(OTHER_IBAN)));
        assertThat(gardener.view().particulars()).isEqualTo(FIRST);

        Draft order = town.call(town.budgetHolder(0), gardener.admission(Optional.empty()));
        assertThat(warningsOf(order)).containsExactly("suppliers.otherIban");
        town.approve(order);

        assertThat(new PartyDirectory(town.organisation()).find(gardener.party(), 1))
                .contains(FIRST);
        assertThat(new PartyDirectory(town.organisation()).find(gardener.party(), 2))
                .contains(withIban(OTHER_IBAN));
    }

    @Test
    void oneKeySuspendsAndOnlyAnOrderReinstates() {
        gardener.admitted();
        town.rejects("NothingToDo", town.budgetHolder(0), new ReinstateOutsider(gardener.party()));
        town.rejects("NotAllowed", town.teamLead(), new SuspendOutsider(gardener.party()));

        gardener.call(new StopMyCode());
        assertThat(gardener.view().standing()).isEqualTo(SupplierStanding.SUSPENDED);
        town.rejects("SupplierSuspended", gardener.key(), new ChangeSupplier(withIban(OTHER_IBAN)));
        town.rejects("NothingToDo", town.manager(), new SuspendOutsider(gardener.party()));

        Draft order = town.carryOut(new ReinstateOutsider(gardener.party()));
        assertThat(warningsOf(order)).containsExactly("suppliers.reinstates");
        assertThat(gardener.view().standing()).isEqualTo(SupplierStanding.ADMITTED);
    }

    @Test
    void aLostCodeIsReplacedAndThePartyStays() {
        gardener.admitted();
        HarnessSupplier again = HarnessSupplier.registered(town, region.account("new code"), withIban(OTHER_IBAN));
        assertThat(again.file().sameNumber()).extracting(SupplierView::party).containsExactly(gardener.party());
        assertThat(again.file().warnings())
                .extracting(Note::key)
                .containsExactly("suppliers.sameNumber", "suppliers.similarName");

        Draft order = town.call(town.budgetHolder(0), again.admission(Optional.of(gardener.party())));
        assertThat(warningsOf(order)).containsExactly("suppliers.otherKey", "suppliers.otherIban");
        assertThat(gardener.view().awaited()).contains(new AwaitedDetails(2, FIRST, true));
        town.approve(order);

        assertThat(again.view().party()).isEqualTo(gardener.party());
        assertThat(gardener.view().standing()).isEqualTo(SupplierStanding.REPLACED);
        assertThat(gardener.view().particulars()).isEqualTo(FIRST);
        assertThat(isServed(gardener.key())).isFalse();
        assertThat(town.call(town.teamLead(), new ListSuppliers())).hasSize(1);
    }

    @Test
    void aRejectedReplacementLeavesTheSupplierAsItWas() {
        gardener.admitted();
        HarnessSupplier swindler = HarnessSupplier.registered(town, region.account("swindler"), withIban(OTHER_IBAN));

        town.reject(town.call(town.budgetHolder(0), swindler.admission(Optional.of(gardener.party()))));

        assertThat(gardener.view().awaited()).isEmpty();
        assertThat(isServed(gardener.key())).isTrue();
        assertThat(isServed(swindler.key())).isFalse();
    }

    @Test
    void theApproverIsWarnedOfAnImpostorWhoRegistersAsAMember() {
        HarnessTerms.member(region, "village");
        Particulars real = TermsDesk.particulars("Gemeente village");
        Particulars copied = new Particulars(
                real.name(),
                real.street(),
                real.postcode(),
                real.city(),
                real.kind(),
                real.number(),
                real.vatNumber(),
                OTHER_IBAN);
        HarnessSupplier swindler = HarnessSupplier.registered(town, region.account("swindler"), copied);

        Draft order = town.call(town.budgetHolder(0), swindler.admission(Optional.empty()));

        assertThat(warningsOf(order)).containsExactly("suppliers.sameNumber", "suppliers.similarName");
    }

    @Test
    void aSupplierThatAsksWhileItIsAdmittedWaitsOrIsAdmitted() {
        region.race().atEveryStep(race -> {
            HarnessSupplier supplier = HarnessSupplier.registered(region, town, "Supplier " + race.turn());
            Draft order = town.call(town.budgetHolder(0), supplier.admission(Optional.empty()));
            SupplierView before = supplier.view();

            assertThat(race.run(supplier::view, () -> town.approve(order))).isIn(before, supplier.view());
        });
    }

    @Test
    void aNewCodeThatAsksWhileItReplacesTheLostOneIsNotTurnedDown() {
        gardener.admitted();
        region.race().atEveryStep(race -> {
            HarnessSupplier again = HarnessSupplier.registered(town, region.account("code " + race.turn()), FIRST);
            Draft order = town.call(town.budgetHolder(0), again.admission(Optional.of(gardener.party())));
            SupplierView before = again.view();

            assertThat(race.run(again::view, () -> town.approve(order))).isIn(before, again.view());
        });
    }
}
