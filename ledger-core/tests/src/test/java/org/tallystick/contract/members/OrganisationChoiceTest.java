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
import org.tallystick.testkit.ContractBench;

/** A gatekeeper of Gouda goes after a key that Delft wants to admit. */
class OrganisationChoiceTest {
    private final ContractBench bench = new ContractBench(new Till());
    private final AccountId delft = gatekeeperOf("delft");
    private final AccountId gouda = gatekeeperOf("gouda");
    private final AccountId shop = bench.account("shop");
    private long number;

    private AccountId gatekeeperOf(String name) {
        return bench.grant(bench.admit(bench.account(name), name), MembersContract.GATEKEEPER, name);
    }

    private Signed<OrganisationChoice> choice(AccountId signer, String name) {
        return bench.sign(
                signer, new OrganisationChoice(name, number++, bench.now().plusSeconds(600), Optional.empty()));
    }

    private ContractRevert revertOf(AccountId sender, Call<?> call) {
        return catchThrowableOfType(ContractRevert.class, () -> bench.call(sender, call));
    }

    private Reason refusal(AccountId sender, Call<?> call) {
        return revertOf(sender, call).reason().orElseThrow();
    }

    @Test
    void noGatekeeperKeepsOrTakesAnAccountThatHasChosenAnother() throws ContractRevert {
        bench.call(gouda, new AdmitAccount("gouda", shop));
        assertThat(refusal(delft, new AdmitAccount("delft", shop))).isEqualTo(new OtherOrganisation("gouda"));

        bench.call(delft, new ChooseOrganisation(choice(shop, "delft")));

        assertThat(bench.events()).containsExactly(new AccountChanged("gouda", shop, false));
        assertThat(refusal(gouda, new AdmitAccount("gouda", shop))).isEqualTo(new OtherOrganisation("delft"));
        bench.call(delft, new AdmitAccount("delft", shop));
        bench.call(delft, new RemoveAccount("delft", shop));
        assertThat(refusal(gouda, new AdmitAccount("gouda", shop))).isEqualTo(new OtherOrganisation("delft"));
    }

    @Test
    void onlyTheAccountChoosesAndAnOldChoiceIsNotReplayed() throws ContractRevert {
        Signed<OrganisationChoice> old = choice(shop, "gouda");
        bench.call(gouda, new ChooseOrganisation(old));
        bench.call(delft, new ChooseOrganisation(choice(shop, "delft")));
        Signed<OrganisationChoice> own = choice(gouda, "gouda");
        Signed<OrganisationChoice> forged =
                new Signed<>(own.ledger(), own.contract(), own.statement(), shop, own.signatures());

        assertThat(refusal(gouda, new ChooseOrganisation(old))).isInstanceOf(StatementRejected.class);
        assertThat(refusal(gouda, new ChooseOrganisation(forged))).isInstanceOf(StatementRejected.class);
        assertThat(bench.query(new OrganisationOf(shop))).isEmpty();
    }

    @Test
    void aChoiceThatWasWithheldUndoesNoLaterOne() throws ContractRevert {
        ChooseOrganisation withheld = new ChooseOrganisation(choice(shop, "gouda"));
        bench.advance(Duration.ofMinutes(1));
        bench.call(delft, new ChooseOrganisation(choice(shop, "delft")));
        bench.call(delft, new AdmitAccount("delft", shop));

        assertThat(revertOf(gouda, withheld).code()).isEqualTo("superseded");
        assertThat(bench.query(new OrganisationOf(shop))).contains("delft");

        bench.call(gouda, new ChooseOrganisation(choice(shop, "gouda")));
        assertThat(bench.query(new OrganisationOf(shop))).isEmpty();
    }

    @Test
    void noChoiceIsValidForSoLongThatItWouldOutrankLaterOnes() {
        Instant tomorrow = bench.now().plus(Duration.ofDays(1));
        OrganisationChoice lasting = new OrganisationChoice("gouda", 0, tomorrow, Optional.empty());

        assertThat(revertOf(gouda, new ChooseOrganisation(bench.sign(shop, lasting)))
                        .code())
                .isEqualTo("valid-too-long");
    }

    @Test
    void whoLeavesTakesNoRoleAlong() throws ContractRevert {
        bench.call(delft, new ChooseOrganisation(choice(gouda, "delft")));
        bench.call(delft, new AdmitAccount("delft", gouda));

        assertThat(refusal(gouda, new AdmitAccount("gouda", shop))).isInstanceOf(MissingRole.class);
    }

    @Test
    void aChoiceBindsNeitherTheGovernorsNorOutlastsItsOrganisation() throws ContractRevert {
        bench.call(gouda, new ChooseOrganisation(choice(shop, "gouda")));
        bench.decide(new AdmitAccount("delft", shop));
        bench.call(delft, new AdmitAccount("delft", shop));
        bench.call(delft, new RemoveAccount("delft", shop));

        bench.decide(new RemoveOrganisation("gouda"));
        bench.call(delft, new AdmitAccount("delft", shop));

        assertThat(bench.query(new OrganisationOf(shop))).contains("delft");
    }
}
