package org.tallystick.examples.municipality.families;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Notifications.Contact;
import org.tallystick.application.Orders.Draft;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Annex;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Household.Member;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.families.FamilyOperations.BlockRights;
import org.tallystick.examples.municipality.families.FamilyOperations.CancelPendingErasure;
import org.tallystick.examples.municipality.families.FamilyOperations.EraseFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.ErasureObstacles;
import org.tallystick.examples.municipality.families.FamilyOperations.FamilyForm;
import org.tallystick.examples.municipality.families.FamilyOperations.LiftBlock;
import org.tallystick.examples.municipality.families.FamilyOperations.ListErasures;
import org.tallystick.examples.municipality.families.FamilyOperations.MemberForm;
import org.tallystick.examples.municipality.families.FamilyOperations.NewFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.Obstacle;
import org.tallystick.examples.municipality.families.FamilyOperations.ParentForm;
import org.tallystick.examples.municipality.families.FamilyOperations.ShowFamily;
import org.tallystick.examples.municipality.payouts.BankDossiers.BankFile;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ChangeFamilyAccount;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PreparePeriod;
import org.tallystick.examples.municipality.requests.RequestOperations.EnterComplaint;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

class ErasuresTest {
    private static final Duration CANCELLATION_PERIOD = Duration.ofDays(3);

    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = people.scheme("Kindpakket");
    private final Family family = people.family("Aal", scheme);

    private List<Obstacle> obstacles() {
        return town.officer(new ErasureObstacles(family.id()));
    }

    private void setMailAddressOnPhone() {
        people.phone(family.letter());
        Hash recipient = town.town().households().mailRecipientOf(family.letter());
        town.town().kit().notifications().setContact(town.clerk(), recipient, new Contact("aal@example.org", "nl"));
    }

    private static Obstacle lasting(String reason) {
        return new Obstacle(reason, Optional.empty());
    }

    private static Obstacle usedUntil(String day) {
        return new Obstacle("RecentlyUsed", Optional.of(LocalDate.parse(day)));
    }

    private void block() {
        town.officer(new BlockRights(family.household().rights()));
    }

    private long erase() {
        block();
        town.carryOut(new EraseFamily(family.id()));
        return town.officer(new ShowFamily(family.id())).erasure().orElseThrow();
    }

    @Test
    void aRightBlocksErasureUntilItsSchemeEnds() {
        town.rejects("StillRunning", new EraseFamily(family.id()));

        town.advance(Duration.ofDays(367));

        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aFamilyHasNinetyDaysToNoticeAPayment() {
        people.pay(people.key(family, scheme), people.shop("De Tol", scheme), 100);
        block();

        town.advance(Duration.ofDays(89));
        assertThat(obstacles()).containsExactly(usedUntil("2027-05-30"));
        town.advance(Duration.ofDays(1));
        assertThat(obstacles()).isEmpty();
    }

    @Test
    void aNewAddressCountsFromItsApprovalAndANewNameDoesNotCount() {
        block();
        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, new ParentForm("P. Aal-Bos", "", false)));
        assertThat(obstacles()).isEmpty();

        Draft relocation =
                town.officer(people.edit(family, "Dijk 2, 9999 AC Kerfstede", new ParentForm("P. Aal-Bos", "", false)));
        town.advance(Duration.ofDays(10));
        town.approve(relocation);

        assertThat(obstacles()).containsExactly(usedUntil("2027-06-09"));
    }

    @Test
    void aRefundThatAShopStillOwesBlocksErasure() {
        AccountId shop = people.shop("De Tol", scheme);
        PaymentId payment = people.pay(people.key(family, scheme), shop, 900);
        town.approve(town.officer(PreparePeriod.of()).order());
        town.send(shop, new Refund(payment, Quantity.cents(900)));
        block();

        assertThat(obstacles()).contains(lasting("StillOwed"));
    }

    @Test
    void theApproverIsWarnedOfAComplaintThatCameAfterTheOrder() {
        block();
        Draft order = town.officer(new EraseFamily(family.id()));
        assertThat(town.warnings(order)).containsExactly("families.erases");

        town.officer(new EnterComplaint(family.id(), Optional.of(family.person()), "This was not me"));

        assertThat(obstacles()).containsExactly(lasting("StillOpen"));
        assertThat(town.warnings(order)).containsExactly("families.erases", "families.notErasable");
    }

    @Test
    void aNodeWithoutAllEventsErasesNoFamilySinceItCouldMissARecentUse() {
        block();
        town.skipEvents();

        assertThat(town.officer(new ErasureObstacles(family.id()))).containsExactly(lasting("EventsMissing"));
        town.rejects("EventsMissing", new EraseFamily(family.id()));
    }

    @Test
    void nothingIsErasedIfTheDossierGotAVersionWhileTheOrderWaited() {
        setMailAddressOnPhone();
        block();
        Draft order = town.officer(new EraseFamily(family.id()));
        town.officer(people.edit(family, HarnessPeople.ADDRESS, new ParentForm("Q. Aal", "", false)));

        assertThat(town.tryToApprove(order)).hasSizeGreaterThan(1).containsOnly("Overtaken");
        assertThat(town.officer(new ListErasures(Optional.empty()))).isEmpty();
    }

    @Test
    void aBankFileThatGoesWithAnotherFamilyKeepsNothingElseFromErasure() {
        Family neighbours = people.family("Bos", scheme);
        people.phone(neighbours.letter());
        town.clerk().file(Edit.create(new BankFile(List.of(), List.of(family.id(), neighbours.id()))));
        town.clerk().file(Edit.create(new BankFile(List.of(), List.of(neighbours.id()))));
        town.officer(new BlockRights(neighbours.household().rights()));
        Draft order = town.officer(new EraseFamily(neighbours.id()));
        erase();

        assertThat(town.tryToApprove(order)).containsExactly("AlreadyOrdered");

        town.advance(CANCELLATION_PERIOD);
        town.auditor(new ListErasures(Optional.empty())).forEach(pending -> town.enforceErasure());
        assertThat(Annexes.of(town.town(), neighbours.id()))
                .flatMap(Annex::dossiers)
                .isEmpty();
    }

    @Test
    void nothingIsFiledAboutAFamilyWhileItsErasureWaits() {
        erase();

        town.rejects("BeingErased", people.edit(family, HarnessPeople.ADDRESS, new ParentForm("Q. Aal", "", false)));
        town.rejects(
                "BeingErased",
                new ChangeFamilyAccount(family.id(), family.person(), "P. Aal", Shopkeepers.iban("5550000001")));
        town.rejects("BeingErased", new LiftBlock(family.right(scheme)));
        town.rejects("BeingErased", new EraseFamily(family.id()));
    }

    @Test
    void cancellingSavesAllThatTheFamilyHasSentToo() {
        setMailAddressOnPhone();
        long number = erase();

        town.carryOut(new CancelPendingErasure(number));

        assertThat(town.auditor(new ListErasures(Optional.empty())))
                .hasSizeGreaterThan(1)
                .allMatch(receipt -> receipt.order().status() == OrderStatus.CALLED_OFF);
        town.rejects("TooLateToCancel", new CancelPendingErasure(number));
        town.rejects("NotFound", new CancelPendingErasure(99));
    }

    @Test
    void anErasedChildGetsNoSecondRightInTheSameScheme() {
        long number = erase();
        town.advance(CANCELLATION_PERIOD);
        town.rejects("TooLateToCancel", new CancelPendingErasure(number));
        town.enforceErasure();
        town.rejects("NotFound", new ShowFamily(family.id()));

        Member child = family.child();
        MemberForm same = new MemberForm(Optional.empty(), child.bsn(), child.name(), child.born(), Optional.empty());
        FamilyForm again = new FamilyForm(
                "Aal", HarnessPeople.ADDRESS, 100, people.form("Aal").parents(), List.of(same));

        town.rejects("HadRight", new NewFamily(again, "", List.of(scheme)));
        assertThat(people.family(again, people.scheme("Sport")).household().rights())
                .hasSize(1);
    }
}
