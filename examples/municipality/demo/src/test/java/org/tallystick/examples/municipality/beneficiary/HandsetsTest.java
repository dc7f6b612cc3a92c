package org.tallystick.examples.municipality.beneficiary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.examples.municipality.HarnessTown.assertRejected;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.DeviceLog.DeviceOrigin;
import org.tallystick.application.DeviceLog.DeviceView;
import org.tallystick.application.DeviceLog.Passkey;
import org.tallystick.application.Notifications;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.ResidentDevices;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.AdmitOrganisation;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Decline;
import org.tallystick.contracts.entitlement.HolderRecords.Deed;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.HolderRecords.SetRecoveryKey;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetScheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.examples.municipality.Complaint.Topic;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.LetterStanding;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyFamily;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.RecoverPhone;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.ReportTakeover;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.SealedRecoveryCode;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.SetPasskey;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.UseLetter;
import org.tallystick.examples.municipality.families.FamilyOperations.ParentForm;
import org.tallystick.examples.municipality.harness.TownHarnessLedger;
import org.tallystick.examples.municipality.letters.LetterOperations.BlockLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterAddressee;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterLanguage;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.examples.municipality.requests.RequestOperations.CloseComplaint;
import org.tallystick.examples.municipality.requests.RequestOperations.ComplaintView;
import org.tallystick.examples.municipality.requests.RequestOperations.ListComplaints;
import org.tallystick.examples.municipality.requests.RequestOperations.MyRequests;
import org.tallystick.examples.municipality.till.CheckoutOperations.VoidPass;
import org.tallystick.examples.municipality.till.CheckoutOperations.WorkingCards;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** What has become of a letter outlasts the service's key, and only the town's own letters make a key a parent's. */
class HandsetsTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = people.scheme("Kindpakket");
    private final Family family = people.family("Bakker", scheme);
    private final AccountId code = people.code(family.letter());
    private final UseLetter theft = new UseLetter(people.newPhone(code, town.account("thief")));

    @Test
    void aUsedLetterStaysUsed() {
        people.phone(family.letter());

        town.loseSecrets();

        assertRejected("UsedLetter", () -> town.call(code, theft));
    }

    private List<PostalLetter> notices() {
        return town.letters().stream()
                .filter(letter -> letter.template().equals(ResidentDevices.NOTICE_TEMPLATE))
                .toList();
    }

    private AccountId recover(AccountId phone, String name) {
        AccountId next = town.account(name);
        town.call(people.recoveryKeyOf(phone), people.recovery(phone, next));
        return next;
    }

    @Test
    void aNewPhoneIsAnnouncedByMailAndByANoticeThatCanOnlyContest() {
        AccountId first = people.phone(family.letter());
        assertThat(notices()).hasSize(1);
        Hash recipient = town.town().households().mailRecipientOf(family.letter());
        Notifications notifications = town.town().kit().notifications();
        notifications.setContact(town.clerk(), recipient, new Notifications.Contact("bakker@example.org", "en"));

        AccountId second = recover(first, "second phone");

        assertThat(notices()).hasSize(2);
        assertThat(notifications.unsent(recipient)).hasSize(1);
        AccountId notice = LetterKeys.accountOf(notices().get(0).code());
        assertRejected("NotAllowed", () -> town.call(notice, new MyFamily()));
        assertRejected(
                "OldCode", () -> town.call(notice, new RecoverPhone(people.newPhone(notice, town.account("thief")))));
        town.call(notice, new ReportTakeover());
        assertRejected("NotAllowed", () -> town.call(second, new MyFamily()));
        assertRejected("BlockedLetter", () -> recover(second, "third phone"));
    }

    @Test
    void aRecoveryEndsTheOldKeysAndThePasskey() {
        AccountId oldKey = people.key(family, scheme);
        AccountId phone = people.phone(family.letter());
        AccountId passkey = town.account("passkey");
        town.call(phone, new SetPasskey(Optional.of(new Passkey(passkey, Bytes.utf8("code")))));
        assertRejected("WrongSignature", () -> town.call(people.recoveryKeyOf(phone), new RecoverPhone(theft.phone())));

        recover(phone, "next phone");

        for (AccountId old : List.of(oldKey, phone)) {
            assertRejected("NotAllowed", () -> town.call(old, new MyFamily()));
        }
        assertRejected("NotAllowed", () -> town.call(passkey, new SealedRecoveryCode()));
    }

    @Test
    void theServiceKeyTakesNothingWithAUsedLetterOrAUsedRecoveryCode() {
        AccountId first = people.phone(family.letter());
        people.key(family, scheme);
        recover(first, "second phone");
        AccountId thief = town.account("thief");

        for (AccountId used : List.of(code, people.recoveryKeyOf(first))) {
            Activate activate = new Activate(people.possession(thief, family.right(scheme), Medium.PHONE));
            for (Deed deed : List.of(activate, new SetRecoveryKey(town.town().id(), thief))) {
                assertRejected("WrongLetter", () -> town.clerk().call(new Relay(people.instruction(used, deed))));
            }
        }
    }

    @Test
    void oneTransactionEndsTheOldKeysEvenIfTheNewPhoneLinksNothing() {
        AccountId shop = people.shop("Toys", scheme);
        AccountId oldKey = people.key(family, scheme);
        assertThat(offlineList(shop)).hasSize(1);

        AccountId next = recover(people.phone(family.letter()), "next phone");

        assertRejected("CardUnusable", () -> people.pay(oldKey, shop, 100));
        assertThat(offlineList(shop)).isEmpty();
        assertThat(town.call(next, new MyFamily()).rights())
                .singleElement()
                .matches(right -> right.card().isEmpty() && right.keyPurpose().isPresent());
        AccountId newKey = town.account("next key");
        people.link(next, newKey, family.right(scheme));
        people.pay(newKey, shop, 100);
    }

    private List<String> offlineList(AccountId shop) {
        return town.call(shop, new WorkingCards()).get(0).cards();
    }

    @Test
    void thePhoneOfAReplacedLetterContestsItsSuccessorOnce() {
        AccountId old = people.phone(family.letter());
        town.officer(new BlockLetter(family.id(), Parent.FIRST));
        ReplaceLetter replace = new ReplaceLetter(family.id(), Parent.FIRST, LetterLanguage.NL, /* isAtDesk= */ false);
        town.approve(town.officer(replace).order());
        AccountId next =
                people.phone(people.household(family.id()).parents().get(0).letter());
        assertThat(town.call(old, new LetterStanding()).phones())
                .extracting(DeviceView::origin)
                .containsExactly(DeviceOrigin.NEW_LETTER);

        town.call(old, new ReportTakeover());

        assertRejected("NotAllowed", () -> town.call(next, new MyFamily()));
        town.approve(town.officer(replace).order());
        assertRejected("UnknownCode", () -> town.call(old, new ReportTakeover()));
    }

    @Test
    void aReplacedParentCanComplainButNeitherSeesNorBlocksTheSuccessorsPhone() {
        AccountId old = people.phone(family.letter());
        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, new ParentForm("F. Visser", "", true)));
        AccountId next =
                people.phone(people.household(family.id()).parents().get(0).letter());

        assertThat(town.call(old, new LetterStanding()))
                .matches(seen -> seen.isFormerParent() && seen.phones().isEmpty());
        town.call(old, new ReportTakeover());
        town.call(people.recoveryKeyOf(old), new ReportTakeover());

        assertThat(town.call(next, new MyFamily()).rights()).hasSize(1);
        assertThat(town.call(next, new MyRequests()).questions()).isEmpty();
        assertThat(town.auditor(new ListComplaints(0)).complaints())
                .extracting(ComplaintView::topic)
                .containsExactly(Topic.FORMER_PARENT);
    }

    @Test
    void theOfficersWhoIssuedAContestedLetterCannotDismissTheReport() {
        people.phone(family.letter());
        town.call(code, new ReportTakeover());
        Hash complaint = town.officer(new ListComplaints(0)).complaints().get(0).id();
        CloseComplaint dismissal = new CloseComplaint(complaint, false, "It was her own phone");

        town.rejects("InvolvedInComplaint", dismissal);
        assertRejected("InvolvedInComplaint", () -> town.colleague(dismissal));
        Draft order = town.call(town.namedOfficer("Third"), dismissal);
        assertRejected("InvolvedInComplaint", () -> town.tryToApprove(order));
        assertThat(town.tryToApprove(town.namedOfficer("Fourth"), order)).isEmpty();
    }

    /** The key of a phone whose right another town has issued, in a scheme like one of this town. */
    private AccountId phoneOfAnotherTown(Scheme model) {
        Scheme scheme = new Scheme("elders/pass");
        Office office = new Office("officer", "elders");
        AccountId clerk = town.account("their service");
        AccountId right = town.account("their right");
        AccountId letter = town.account("their letter");
        AccountId key = town.account("their phone");
        TownHarnessLedger ledger = town.ledger();
        ledger.decide(List.of(
                new AdmitOrganisation("elders"),
                new AdmitAccount("elders", clerk),
                new AdmitAccount("elders", office.account()),
                new Grant(new Holder(Entitlement.CLERK, clerk, "elders"), Terms.UNLIMITED),
                new Grant(new Holder(Entitlement.ISSUER, office.account(), "elders"), Terms.UNLIMITED)));
        ledger.order(
                office,
                new SetScheme(scheme, town.town().schemes().get(model).plan().terms()));
        ledger.order(office, new SetState(scheme, State.ACTIVE));
        ledger.order(office, new Issue(scheme, right, Quantity.cents(100), List.of(letter)));
        town.send(
                clerk,
                new Relay(people.instruction(letter, new Activate(people.possession(key, right, Medium.PHONE)))));
        return key;
    }

    @Test
    void thePhoneOfAnotherTownMakesThisTownSendNothing() {
        AccountId own = people.key(family, scheme);
        AccountId foreign = phoneOfAnotherTown(scheme);

        assertRejected(
                "NotAllowed", () -> town.call(foreign, new VoidPass(people.instruction(foreign, new Decline()))));
        town.call(own, new VoidPass(people.instruction(own, new Decline())));
    }

    @Test
    void aBlockedLetterStaysBlockedAndNoRoutineOrderGivesItsCodeTheRightsBack() {
        town.officer(new BlockLetter(family.id(), Parent.FIRST));

        town.loseSecrets();

        LetterAddressee wish = new LetterAddressee(family.id(), Parent.FIRST);
        town.rejects("NoLetters", new PrepareLetters(List.of(wish), LetterLanguage.NL));
        assertRejected("BlockedLetter", () -> town.call(code, theft));
    }
}
