package org.tallystick.contract.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.example.approvals.Till;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.members.MembersContract.AccountChanged;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.ChooseOrganisation;
import org.tallystick.contract.members.MembersContract.OrganisationChoice;
import org.tallystick.contract.members.MembersContract.OrganisationOf;
import org.tallystick.contract.members.MembersContract.OtherOrganisation;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contract.members.MembersContract.RemoveOrganisation;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.ContractTestHarness;

/** A gatekeeper of Gouda goes after a key that Delft wants to admit. */
class OrganisationChoiceTest {
    private final ContractTestHarness harness = new ContractTestHarness(new Till());
    private final AccountId delft = gatekeeperOf("delft");
    private final AccountId gouda = gatekeeperOf("gouda");
    private final AccountId shop = harness.account("shop");
    private long number;

    private AccountId gatekeeperOf(String name) {
        return harness.grant(harness.admit(harness.account(name), name), MembersContract.GATEKEEPER, name);
    }

    private Signed<OrganisationChoice> choice(AccountId signer, String name) {
        return harness.sign(
                signer, new OrganisationChoice(name, number++, harness.now().plusSeconds(600), Optional.empty()));
    }

    private ContractRevert revertOf(AccountId sender, Call<?> call) {
        return catchThrowableOfType(ContractRevert.class, () -> harness.call(sender, call));
    }

    private Reason revertReason(AccountId sender, Call<?> call) {
        return revertOf(sender, call).reason().orElseThrow();
    }

    @Test
    void noGatekeeperKeepsOrTakesAnAccountThatHasChosenAnother() throws ContractRevert {
        harness.call(gouda, new AdmitAccount("gouda", shop));
        assertThat(revertReason(delft, new AdmitAccount("delft", shop))).isEqualTo(new OtherOrganisation("gouda"));

        harness.call(delft, new ChooseOrganisation(choice(shop, "delft")));

        assertThat(harness.events()).containsExactly(new AccountChanged("gouda", shop, false));
        assertThat(revertReason(gouda, new AdmitAccount("gouda", shop))).isEqualTo(new OtherOrganisation("delft"));
        harness.call(delft, new AdmitAccount("delft", shop));
        harness.call(delft, new RemoveAccount("delft", shop));
        assertThat(revertReason(gouda, new AdmitAccount("gouda", shop))).isEqualTo(new OtherOrganisation("delft"));
    }

    @Test
    void onlyTheAccountChoosesAndAnOldChoiceIsNotReplayed() throws ContractRevert {
        Signed<OrganisationChoice> old = choice(shop, "gouda");
        harness.call(gouda, new ChooseOrganisation(old));
        harness.call(delft, new ChooseOrganisation(choice(shop, "delft")));
        Signed<OrganisationChoice> own = choice(gouda, "gouda");
        Signed<OrganisationChoice> forged =
                new Signed<>(own.ledger(), own.contract(), own.statement(), shop, own.signatures());

        assertThat(revertReason(gouda, new ChooseOrganisation(old))).isInstanceOf(StatementRejected.class);
        assertThat(revertReason(gouda, new ChooseOrganisation(forged))).isInstanceOf(StatementRejected.class);
        assertThat(harness.query(new OrganisationOf(shop))).isEmpty();
    }

    @Test
    void aChoiceThatWasWithheldUndoesNoLaterOne() throws ContractRevert {
        ChooseOrganisation withheld = new ChooseOrganisation(choice(shop, "gouda"));
        harness.advance(Duration.ofMinutes(1));
        harness.call(delft, new ChooseOrganisation(choice(shop, "delft")));
        harness.call(delft, new AdmitAccount("delft", shop));

        assertThat(revertOf(gouda, withheld).code()).isEqualTo("superseded");
        assertThat(harness.query(new OrganisationOf(shop))).contains("delft");

        harness.call(gouda, new ChooseOrganisation(choice(shop, "gouda")));
        assertThat(harness.query(new OrganisationOf(shop))).isEmpty();
    }

    @Test
    void noChoiceIsValidForSoLongThatItWouldOutrankLaterOnes() {
        Instant tomorrow = harness.now().plus(Duration.ofDays(1));
        OrganisationChoice lasting = new OrganisationChoice("gouda", 0, tomorrow, Optional.empty());

        assertThat(revertOf(gouda, new ChooseOrganisation(harness.sign(shop, lasting)))
                        .code())
                .isEqualTo("valid-too-long");
    }

    @Test
    void whoLeavesTakesNoRoleAlong() throws ContractRevert {
        harness.call(delft, new ChooseOrganisation(choice(gouda, "delft")));
        harness.call(delft, new AdmitAccount("delft", gouda));

        assertThat(revertReason(gouda, new AdmitAccount("gouda", shop))).isInstanceOf(MissingRole.class);
    }

    @Test
    void aChoiceBindsNeitherTheGovernorsNorOutlastsItsOrganisation() throws ContractRevert {
        harness.call(gouda, new ChooseOrganisation(choice(shop, "gouda")));
        harness.decide(new AdmitAccount("delft", shop));
        harness.call(delft, new AdmitAccount("delft", shop));
        harness.call(delft, new RemoveAccount("delft", shop));

        harness.decide(new RemoveOrganisation("gouda"));
        harness.call(delft, new AdmitAccount("delft", shop));

        assertThat(harness.query(new OrganisationOf(shop))).contains("delft");
    }
}
