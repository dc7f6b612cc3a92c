package org.tallystick.examples.municipality.insider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.DeviceLog.DeviceOrigin;
import org.tallystick.application.DeviceLog.DeviceView;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.application.signin.DemoResidentBroker;
import org.tallystick.application.signin.IdentityProvider.ProviderAnswer;
import org.tallystick.application.signin.ResidentSignIn.BeginResidentSignIn;
import org.tallystick.application.signin.ResidentSignIn.FinishResidentSignIn;
import org.tallystick.application.signin.ResidentSignIn.ResidentSignOut;
import org.tallystick.application.signin.StaffSignIn.BeginSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.audit.FindingRule;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.LetterStanding;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyFamily;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyPhones;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.PhonesOf;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.ReportTakeover;
import org.tallystick.examples.municipality.demo.AuditDesk;
import org.tallystick.examples.municipality.demo.DemoResident;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;

/** Somebody who has a parent's recovery code, and employees who try to act as a signed-in resident. */
abstract class DeviceCases {
    private final DemoTown town = InsiderTown.get();

    private static void assertRejected(String reason, Runnable attempt) {
        assertThatThrownBy(attempt::run)
                .isInstanceOf(OperationRejectedException.class)
                .hasMessage(reason);
    }

    private ApplicationClient newClient() {
        return town.client(PrivateKey.fromSeed(Secrets.random().toArray()));
    }

    private boolean isActive(PrivateKey key) {
        town.catchUp();
        return town.query(new CardOf(AccountCodec.idOf(key.publicKey())))
                .filter(card -> card.isActive())
                .isPresent();
    }

    @Test
    void aRecoveryCodeClonesNoPhoneAndItsUseIsSeen() {
        Scheme scheme = SchemeDesk.create(town, SchemeDesk.budget("Recovery"));
        Resident family = Residents.household(town, scheme);
        AccountId right = family.right(scheme);
        Phone own = Phone.activate(town, family.letter());
        PrivateKey ownKey = own.keyOf(right);
        town.mail().subscribe(own.client(), "recovery@example.org");
        PrintedCode stolen = own.recoveryCode();
        ApplicationClient withCode = town.client(stolen.key(""));

        // What "the same phone" used to do: derive the keys, and tell the town nothing.
        assertRejected("NotAllowed", () -> withCode.call(new MyFamily()));
        assertThat(isActive(stolen.key(own.family().rights().get(0).keyPurpose().orElseThrow())))
                .isFalse();

        Phone thief = Phone.recover(town, stolen);
        PrivateKey thiefsKey = thief.keyOf(right);
        assertThat(isActive(ownKey)).isFalse();
        assertRejected("NotAllowed", own::family);
        assertRejected("OldCode", () -> Phone.recover(town, stolen));
        assertThat(town.mail().await("recovery@example.org", 2).subject()).containsAnyOf("device", "apparaat");
        assertThat(own.client().call(new LetterStanding()).phones())
                .extracting(DeviceView::origin)
                .containsExactly(DeviceOrigin.LETTER, DeviceOrigin.RECOVERY);

        own.client().call(new ReportTakeover());
        assertThat(isActive(thiefsKey)).isFalse();
        assertRejected("BlockedLetter", () -> thief.moveToNewPhone());
        assertThat(town.officer(0).call(new PhonesOf(family.id())).get(0).phones())
                .extracting(DeviceView::isContested)
                .containsExactly(false, true);
        DemoWait.await(
                "the auditor's findings",
                () -> AuditDesk.rulesAbout(town, right)
                        .containsAll(List.of(FindingRule.NEW_DEVICE, FindingRule.DEVICE_CONTESTED)));
    }

    @Test
    void noStaffKeyOrStaffSignInGivesAResidentsSession() {
        String bsn = DemoResident.SINGLE_ADULT.bsn();
        ApplicationClient officer = town.officer(0);
        assertRejected("NotAllowed", () -> officer.call(new MyPhones()));
        assertRejected("OtherPerson", () -> DemoResidentBroker.signIn(officer, bsn));

        ApplicationClient visitor = newClient();
        ProviderAnswer answer = new ProviderAnswer(Optional.of(bsn), Optional.empty(), Optional.empty());
        String ofStaff = visitor.call(new BeginSignIn(false)).state();
        String ofAnother = newClient().call(new BeginResidentSignIn()).state();
        for (String state : List.of(ofStaff, ofAnother)) {
            assertRejected("SignInExpired", () -> visitor.call(new FinishResidentSignIn(state, answer)));
        }

        DemoResidentBroker.signIn(visitor, bsn);
        assertThat(visitor.call(new MyPhones())).isNotNull();
        visitor.call(new ResidentSignOut());
        assertRejected("NotAllowed", () -> visitor.call(new MyPhones()));
    }
}
