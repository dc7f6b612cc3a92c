package org.tallystick.contracts.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contracts.agreement.TermsRecords.AfterEnd;
import org.tallystick.contracts.agreement.TermsRecords.AgreementPhase;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.BothSides;
import org.tallystick.contracts.agreement.TermsRecords.DeclineTerms;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.FractionOfCent;
import org.tallystick.contracts.agreement.TermsRecords.NoAgreement;
import org.tallystick.contracts.agreement.TermsRecords.NoSuchProposal;
import org.tallystick.contracts.agreement.TermsRecords.NotAParty;
import org.tallystick.contracts.agreement.TermsRecords.OutOfDate;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.ProposalsOpen;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.PublishParticulars;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.TermsConsent;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.TermsRecords.TermsSigned;
import org.tallystick.contracts.agreement.TermsRecords.UnknownParty;
import org.tallystick.contracts.agreement.TermsRecords.Vat;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.contracts.agreement.TermsRecords.VatNumberNeeded;
import org.tallystick.model.Amount;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

@Tag("slow")
class TermsRulesTest extends PartiesFixture {
    private AgreementPhase phase(Hash id, String day) throws ContractRevert {
        return agreement(id).phase(LocalDate.parse(day));
    }

    @Test
    void anAgreementTakesEffectOnceBothHaveSignedTheSameHash() throws ContractRevert {
        Hash id = propose(draft());
        assertThat(phase(id, "2027-03-10")).isEqualTo(AgreementPhase.PROPOSED);
        assertThat(harness.query(new TermsOf(id, 1)).orElseThrow().awaits(supplier.party))
                .isTrue();
        assertReverts(new NoSuchProposal(), () -> supplier.order(new SignTerms(supplier.party, id, 1, hash("other"))));
        assertReverts(new NoSuchProposal(), () -> supplier.order(new SignTerms(supplier.party, id, 2, id)));

        supplier.order(new SignTerms(supplier.party, id, 1, id));

        assertThat(harness.events()).contains(new TermsSigned(id, 1));
        assertThat(List.of(phase(id, "2026-12-31"), phase(id, "2027-12-31"), phase(id, "2028-01-01")))
                .containsExactly(AgreementPhase.SIGNED, AgreementPhase.RUNNING, AgreementPhase.ENDED);
        assertThat(harness.query(new TermsOf(id, 1)).orElseThrow().consents())
                .extracting(TermsConsent::party)
                .containsExactly(client.party, supplier.party);
    }

    @Test
    void noPartySignsForAnotherOrTwice() throws ContractRevert {
        Hash id = propose(draft());
        SignTerms sign = new SignTerms(supplier.party, id, 1, id);

        assertNeedsRole(Agreement.SIGNATORY, () -> client.order(sign));
        assertNeedsRole(Agreement.SIGNATORY, () -> supplier.send(sign));
        assertReverts(new NotAParty(), () -> asOutside(supplier.manager, sign));
        assertReverts(new NoSuchProposal(), () -> client.order(new SignTerms(client.party, id, 1, id)));
        assertReverts(new NotAParty(), () -> third.order(new SignTerms(third.party, id, 1, id)));
        assertReverts(new NotAParty(), () -> third.order(ProposeTerms.first(third.party, draft().terms())));
        assertNeedsRole(Agreement.SIGNATORY, () -> client.send(ProposeTerms.first(client.party, draft().terms())));
    }

    @Test
    void thePersonsWhoSignedForOneSideCannotSignForTheOther() throws ContractRevert {
        Hash id = propose(draft());
        harness.grant(client.office.account(), Agreement.SIGNATORY, "gouda");

        assertReverts(new BothSides(), () -> client.order(new SignTerms(supplier.party, id, 1, id)));
    }

    @Test
    void theAmountOfAnOfficesRoleBoundsTheMaximumThatItSigns() throws ContractRevert {
        Hash id = propose(draft());
        harness.decide(new AccessContract.Grant(
                new AccessContract.Holder(Agreement.SIGNATORY, supplier.office.account(), "gouda"),
                new AccessContract.Terms(Optional.empty(), Amount.of(4_999_999))));

        assertNeedsRole(Agreement.SIGNATORY, () -> supplier.order(new SignTerms(supplier.party, id, 1, id)));
        assertNeedsRole(Agreement.SIGNATORY, () -> supplier.order(ProposeTerms.first(supplier.party, draft().terms())));
    }

    @Test
    void anIdCannotBeSquattedOrUsedAgain() throws ContractRevert {
        DraftTerms honest = draft();
        AgreementTerms squatters =
                draft().with(draft -> draft.supplier = third.party).terms();
        assertReverts(
                new OutOfDate(),
                () -> third.order(new ProposeTerms(third.party, honest.terms().hash(), 1, squatters)));

        Hash id = agree(honest);

        assertReverts(new OutOfDate(), () -> propose(honest));
        assertReverts(
                new OutOfDate(),
                () -> client.order(new ProposeTerms(client.party, id, Integer.MIN_VALUE, honest.terms())));
    }

    @Test
    void termsWithAFaultOrAnUnknownPartyAreRejectedByName() {
        Party unknown = new Party("atlantis");

        assertReverts(
                new FractionOfCent(),
                () -> propose(draft().with(draft -> draft.rates = List.of(Decimal.parse("0.235")))));
        assertReverts(new UnknownParty(unknown), () -> propose(draft().with(draft -> draft.supplier = unknown)));
        assertReverts(new UnknownParty(outside), () -> propose(draft().with(draft -> draft.supplier = outside)));
    }

    @Test
    void theCategoryOfVatNeedsTheNumbersThatItsInvoicesMustShow() throws ContractRevert {
        MemberFixture without = new MemberFixture(harness, "breda");
        without.order(new PublishParticulars(without.party, 1, particulars(oin(4), "")));

        for (VatCategory category : VatCategory.values()) {
            Vat vat = new Vat(category, Decimal.of(category == VatCategory.S ? 21 : 0));
            DraftTerms supplying = new DraftTerms(client.party, without.party).with(draft -> draft.vat = vat);
            DraftTerms buying = new DraftTerms(without.party, client.party).with(draft -> draft.vat = vat);
            if (category == VatCategory.O) {
                propose(supplying);
            } else {
                assertReverts(new VatNumberNeeded(without.party), () -> propose(supplying));
            }
            if (category == VatCategory.AE) {
                assertReverts(new VatNumberNeeded(without.party), () -> propose(buying));
            } else {
                propose(buying);
            }
        }
    }

    @Test
    void eitherSidesClerkEndsAProposalForGood() throws ContractRevert {
        for (MemberFixture side : List.of(client, supplier)) {
            Hash id = propose(draft());
            assertReverts(new NotAParty(), () -> third.send(new DeclineTerms(third.party, id, 1, id)));

            side.send(new DeclineTerms(side.party, id, 1, id));

            assertThat(phase(id, "2027-03-10")).isEqualTo(AgreementPhase.DECLINED);
            assertReverts(new NoSuchProposal(), () -> supplier.order(new SignTerms(supplier.party, id, 1, id)));
        }
        Hash signed = agree(draft());
        assertReverts(new NoSuchProposal(), () -> client.send(new DeclineTerms(client.party, signed, 1, signed)));
    }

    @Test
    void aMemberCannotBuryAnotherInProposalsOrBlockThoseOfOthers() throws ContractRevert {
        Hash first = propose(draft());
        for (int order = 0; order < 3; order++) {
            harness.orderAll(
                    client.office,
                    IntStream.range(0, 21)
                            .mapToObj(unused -> ProposeTerms.first(client.party, draft().terms()))
                            .toArray(Call<?>[]::new));
        }

        assertReverts(new ProposalsOpen(), () -> propose(draft()));
        supplier.order(ProposeTerms.first(supplier.party, draft().terms()));
        propose(draft().with(draft -> draft.supplier = third.party));
        supplier.order(new SignTerms(supplier.party, first, 1, first));
        propose(draft());
    }

    @Test
    void anOutsideSupplierSignsWithItsOwnKeyAndItsHostCannot() throws ContractRevert {
        admitOutside();
        Hash id = propose(draft().with(draft -> draft.supplier = outside));
        SignTerms sign = new SignTerms(outside, id, 1, id);
        assertReverts(new NotAParty(), () -> client.order(sign));
        assertReverts(new NotAParty(), () -> asOutside(thirdParty, sign));
        assertReverts(
                new NotAParty(),
                () -> client.order(ProposeTerms.first(
                        outside, draft().with(draft -> draft.supplier = outside).terms())));

        asOutside(outsideKey, sign);
        asOutside(outsideKey, new EndAgreement(outside, id, LocalDate.parse("2027-06-30")));

        assertThat(agreement(id).notice().orElseThrow().by()).isEqualTo(outside);
        assertReverts(
                new NotAParty(), () -> asOutside(outsideKey, new EndAgreement(client.party, id, LocalDate.EPOCH)));
    }

    @Test
    void noticeTakesAtLeastItsDaysAndNoAmendmentUndoesIt() throws ContractRevert {
        Hash id = agree(draft());
        EndAgreement atOnce = new EndAgreement(supplier.party, id, LocalDate.of(1, 1, 1));
        assertNeedsRole(Agreement.SIGNATORY, () -> supplier.send(atOnce));
        assertReverts(new NotAParty(), () -> third.order(new EndAgreement(third.party, id, LocalDate.EPOCH)));

        supplier.order(atOnce);
        amend(id, draft().with(draft -> draft.lastDay = LocalDate.parse("2028-12-31")), supplier);

        LocalDate end = LocalDate.parse("2027-04-09");
        assertThat(agreement(id).lastDay()).isEqualTo(end);
        assertReverts(
                new AfterEnd(end), () -> client.order(new EndAgreement(client.party, id, LocalDate.of(9999, 12, 31))));
    }

    @Test
    void aProposalIsNotAmendedOrEnded() throws ContractRevert {
        Hash id = propose(draft());

        assertReverts(new NoAgreement(), () -> client.order(new ProposeTerms(client.party, id, 2, draft().terms())));
        assertReverts(new NoAgreement(), () -> client.order(new EndAgreement(client.party, id, LocalDate.EPOCH)));
    }

    @Test
    void anOrderFromBeforeADeclineDoesNotSignTheSameTermsWhenTheyComeAgain() throws Exception {
        DraftTerms draft = draft();
        Hash id = agree(draft);
        draft.wording = hash("another wording");
        Hash amended = draft.terms().hash();
        amend(id, draft);
        SignTerms sign = new SignTerms(supplier.party, id, 2, amended);
        Run waiting = harness.approve(supplier.office, sign);
        supplier.send(new DeclineTerms(supplier.party, id, 2, amended));
        amend(id, draft);

        assertThat(harness.call(thirdParty, waiting).failure().map(StepFailure::code))
                .contains("overtaken");

        supplier.order(sign);
        assertThat(agreement(id).version()).isEqualTo(2);
    }
}
