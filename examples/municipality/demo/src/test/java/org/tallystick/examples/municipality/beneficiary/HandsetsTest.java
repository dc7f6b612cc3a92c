package org.tallystick.examples.municipality.beneficiary;

import static org.tallystick.examples.municipality.HarnessTown.assertRejected;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.AdmitOrganisation;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Decline;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetScheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.UseLetter;
import org.tallystick.examples.municipality.harness.TownHarnessLedger;
import org.tallystick.examples.municipality.letters.LetterOperations.BlockLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterLanguage;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterWish;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.till.CheckoutOperations.VoidPass;
import org.tallystick.model.AccountId;

/** What has become of a letter outlasts the service's key, and only the town's own letters make a key a parent's. */
class HandsetsTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = people.scheme("Kindpakket");
    private final Family family = people.family("Bakker", scheme);
    private final AccountId code = people.code(family.letter());
    private final UseLetter theft = new UseLetter(people.newPhone(town.account("thief")));

    @Test
    void aUsedLetterStaysUsed() {
        people.phone(family.letter());

        town.loseSecrets();

        assertRejected("UsedLetter", () -> town.call(code, theft));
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

        LetterWish wish = new LetterWish(family.id(), Parent.FIRST);
        town.rejects("NoLetters", new PrepareLetters(List.of(wish), LetterLanguage.NL));
        assertRejected("BlockedLetter", () -> town.call(code, theft));
    }
}
