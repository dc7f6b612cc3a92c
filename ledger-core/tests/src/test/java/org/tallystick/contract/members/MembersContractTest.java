package org.tallystick.contract.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.GovernedHarnessFixture;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.MissingRole;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.members.MembersContract.AccountChanged;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.AdmitNode;
import org.tallystick.contract.members.MembersContract.AdmitOrganisation;
import org.tallystick.contract.members.MembersContract.AllMembers;
import org.tallystick.contract.members.MembersContract.ConfusableName;
import org.tallystick.contract.members.MembersContract.DirectoryFull;
import org.tallystick.contract.members.MembersContract.NodeChanged;
import org.tallystick.contract.members.MembersContract.NodeOfValidator;
import org.tallystick.contract.members.MembersContract.NotAMember;
import org.tallystick.contract.members.MembersContract.OrganisationChanged;
import org.tallystick.contract.members.MembersContract.OrganisationOf;
import org.tallystick.contract.members.MembersContract.OtherOrganisation;
import org.tallystick.contract.members.MembersContract.QuorumLost;
import org.tallystick.contract.members.MembersContract.RemoveAccount;
import org.tallystick.contract.members.MembersContract.RemoveNode;
import org.tallystick.contract.members.MembersContract.RemoveOrganisation;
import org.tallystick.contract.members.MembersContract.UnknownOrganisation;
import org.tallystick.contract.members.QuotaRecords.AllQuotas;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaNeedsGovernors;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaRecords.SetAccountQuota;
import org.tallystick.contract.members.QuotaRecords.SetDefaultQuota;
import org.tallystick.contract.members.QuotaRecords.SetQuota;
import org.tallystick.model.AccountId;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;

/** Admission and quotas. {@link RemovalTest} has what is left to an account after its removal. */
class MembersContractTest extends GovernedHarnessFixture {
    private static final RecordContract[] CONTRACTS = {new MembersContract(), new AccessContract()};
    private static final int MAX_NODES_EACH = 32;
    private static final Quota SMALL = new Quota(1_000_000, 1_000_000);
    private static final Quota LARGE = new Quota(9_000_000, 9_000_000);

    /** A gatekeeper of Delft only. */
    private final AccountId clerk = account("clerk");

    /** A gatekeeper everywhere. */
    private final AccountId registrar = account("registrar");

    private final AccountId newcomer = account("newcomer");

    MembersContractTest() {
        super(genesisBuilder("assen", "breda", "cuijk", "ede").closedNetwork().node(node("observer")), CONTRACTS);
    }

    @BeforeEach
    void admitDelftAndTheGatekeepers() throws ContractRevert {
        decide(
                new AdmitOrganisation("delft"),
                new AdmitAccount("delft", clerk),
                new AdmitAccount("assen", registrar),
                role(MembersContract.GATEKEEPER, clerk, "delft"),
                role(MembersContract.GATEKEEPER, registrar, AccessContract.EVERYWHERE));
    }

    private List<NodeId> nodesOf(String organisation) throws ContractRevert {
        return harness.query(new AllMembers()).find(organisation).orElseThrow().nodes();
    }

    private List<Quota> quotasOf(AccountId account) throws ContractRevert {
        return harness.query(new QuotaOf(account)).stream().map(QuotaUse::quota).toList();
    }

    @Test
    void aValidatorOfTheGenesisIsAnOrganisationAndOtherNodesAndGovernorsShareOneWithoutAName() throws ContractRevert {
        assertThat(nodesOf("assen")).containsExactly(node("assen"));
        assertThat(nodesOf("")).containsExactly(node("observer"));
        assertThat(harness.query(new OrganisationOf(account("council")))).contains("");
    }

    @Test
    void aGatekeeperAdmitsAndRemovesTheNodesAndAccountsOfItsOrganisation() throws ContractRevert {
        harness.call(clerk, new AdmitNode("delft", node("delft")));
        assertThat(harness.events()).containsExactly(new NodeChanged("delft", node("delft"), true));
        harness.call(clerk, new AdmitAccount("delft", newcomer));
        assertThat(harness.events()).containsExactly(new AccountChanged("delft", newcomer, true));
        assertThat(nodesOf("delft")).containsExactly(node("delft"));
        assertThat(harness.query(new OrganisationOf(newcomer))).contains("delft");

        harness.call(clerk, new RemoveNode("delft", node("delft")));
        harness.call(clerk, new RemoveAccount("delft", newcomer));

        assertThat(nodesOf("delft")).isEmpty();
        assertThat(harness.query(new OrganisationOf(newcomer))).isEmpty();
    }

    @Test
    void onlyAGatekeeperEverywhereActsBeyondItsOrganisation() throws ContractRevert {
        assertReverts(MissingRole.class, clerk, new AdmitOrganisation("gouda"));
        assertReverts(MissingRole.class, clerk, new RemoveOrganisation("delft"));
        assertReverts(MissingRole.class, clerk, new AdmitAccount("assen", newcomer));
        assertReverts(new UnknownOrganisation("gouda"), registrar, new AdmitAccount("gouda", newcomer));

        harness.call(registrar, new AdmitOrganisation("gouda"));
        assertThat(harness.events()).containsExactly(new OrganisationChanged("gouda", true));
        harness.call(registrar, new RemoveOrganisation("gouda"));
        assertThat(harness.events()).containsExactly(new OrganisationChanged("gouda", false));
    }

    @Test
    void admittingAMemberAgainKeepsItsAccounts() throws ContractRevert {
        Directory before = harness.query(new AllMembers());

        harness.call(registrar, new AdmitOrganisation("delft"));

        assertThat(harness.query(new AllMembers())).isEqualTo(before);
        assertThat(harness.query(new OrganisationOf(clerk))).contains("delft");
    }

    @Test
    void onlyTheGovernorsMayRemoveWhatIsNotAdmitted() throws ContractRevert {
        assertReverts(new NotAMember(), clerk, new RemoveAccount("delft", newcomer));
        assertReverts(new NotAMember(), clerk, new RemoveNode("delft", node("delft")));

        decide(new RemoveAccount("delft", newcomer), new RemoveNode("delft", node("delft")));

        assertThat(harness.events()).contains(new AccountChanged("delft", newcomer, false));
    }

    @Test
    void onlyTheGovernorsRemoveTheNodeOfAValidatorAndNeverAQuorum() throws ContractRevert {
        assertReverts(new NodeOfValidator("ede"), registrar, new RemoveNode("ede", node("ede")));

        decide(new RemoveNode("ede", node("ede")));

        assertThat(nodesOf("ede")).isEmpty();
        assertReverts(new QuorumLost(2, 3), () -> decide(new RemoveNode("cuijk", node("cuijk"))));
    }

    @Test
    void anOrganisationHasALimitedNumberOfNodes() throws ContractRevert {
        decide(IntStream.range(0, MAX_NODES_EACH)
                .mapToObj(number -> new AdmitNode("delft", node("delft " + number)))
                .toArray(Call<?>[]::new));

        assertReverts(new DirectoryFull(), clerk, new AdmitNode("delft", node("one too many")));
    }

    @Test
    void anOrganisationHasItsOwnQuotaOrElseTheDefaultAndOnlyTheGovernorsSetEither() throws ContractRevert {
        assertThat(quotasOf(clerk)).containsExactly(Quota.DEFAULT);
        assertReverts(new QuotaNeedsGovernors(), registrar, new SetDefaultQuota(LARGE));
        assertReverts(new QuotaNeedsGovernors(), clerk, new SetQuota("delft", Optional.of(LARGE)));

        decide(new SetDefaultQuota(SMALL), new SetQuota("delft", Optional.of(LARGE)));
        assertThat(harness.query(new AllQuotas()))
                .extracting(QuotaUse::organisation, QuotaUse::quota)
                .contains(tuple("delft", LARGE), tuple("assen", SMALL));

        decide(new SetQuota("delft", Optional.empty()));
        assertThat(quotasOf(clerk)).containsExactly(SMALL);
    }

    @Test
    void theLimitOfOneAccountGoesBeforeThatOfEachAccount() throws ContractRevert {
        harness.call(clerk, new AdmitAccount("delft", newcomer));

        harness.call(clerk, new SetAccountQuota("delft", Optional.empty(), Optional.of(SMALL)));
        harness.call(clerk, new SetAccountQuota("delft", Optional.of(newcomer), Optional.of(LARGE)));

        assertThat(quotasOf(clerk)).containsExactly(Quota.DEFAULT, SMALL);
        assertThat(quotasOf(newcomer)).containsExactly(Quota.DEFAULT, LARGE);
    }

    @Test
    void aGatekeeperLimitsOnlyTheAccountsOfItsOrganisation() throws ContractRevert {
        Optional<Quota> limit = Optional.of(SMALL);

        assertReverts(
                new OtherOrganisation("assen"), clerk, new SetAccountQuota("delft", Optional.of(registrar), limit));
        assertReverts(new NotAMember(), clerk, new SetAccountQuota("delft", Optional.of(newcomer), limit));
        assertThat(quotasOf(newcomer)).isEmpty();
    }

    @Test
    void noSeatGetsANameThatOnlyLooksLikeAMembers() throws ContractRevert {
        Call<?> seat = new Change.AddGovernor(new Governor("province", newcomer, key("province recovery")));
        harness.call(registrar, new AdmitOrganisation("Pr0vince"));

        assertReverts(new ConfusableName("Pr0vince"), () -> decide(seat));
        decide(new RemoveOrganisation("Pr0vince"), seat, new AdmitOrganisation("province"));
    }

    @Test
    void noGatekeeperVetoesTheRevocationOfItsRole() throws ContractRevert {
        Call<?> revoke = new AccessContract.Revoke(
                new AccessContract.Holder(MembersContract.GATEKEEPER, registrar, AccessContract.EVERYWHERE));
        assertThatExceptionOfType(ContractRevert.class)
                .as("the gatekeeper could remove Delft first, and so make this proposal revert")
                .isThrownBy(() -> decide(revoke, new RemoveOrganisation("delft")))
                .extracting(ContractRevert::code)
                .isEqualTo("revoke-gatekeeper-alone");
        harness.call(registrar, new RemoveOrganisation("delft"));

        decide(
                revoke,
                new AccessContract.Revoke(new AccessContract.Holder(MembersContract.GATEKEEPER, clerk, "delft")));

        assertReverts(MissingRole.class, registrar, new AdmitOrganisation("delft"));
    }
}
