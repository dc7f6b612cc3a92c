package org.tallystick.examples.municipality.agreements;

import java.time.LocalDate;
import java.util.List;
import org.tallystick.application.Clerk;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Step;
import org.tallystick.application.WriteRequest;
import org.tallystick.contracts.agreement.TermsRecords.DeclineTerms;
import org.tallystick.contracts.agreement.TermsRecords.EndAgreement;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyAct;
import org.tallystick.contracts.agreement.TermsRecords.ProposeTerms;
import org.tallystick.contracts.agreement.TermsRecords.RelaySupplier;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.DeclineAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.GiveNotice;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SendSupplierWord;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SignAgreement;
import org.tallystick.examples.municipality.agreements.Agreements.Agreed;
import org.tallystick.model.Hash;

/**
 * Write operations that propose, sign, decline and terminate agreements. The node never signs a wording without a validated
 * local copy.
 */
final class TermsSigning {
    private final Organisation organisation;
    private final Agreements agreements;
    private final TermsOrders orders;

    TermsSigning(Organisation organisation, Agreements agreements, TermsOrders orders) {
        this.organisation = organisation;
        this.agreements = agreements;
        this.orders = orders;
    }

    Draft propose(ProposeAgreement operation, WriteRequest request) {
        OfferedTerms offer = operation.offer();
        List<Party> signers = new OfferValidator(organisation, agreements).check(offer);
        requireNoOrder(offer.agreement());
        agreements.wordings().file(request, offer.agreement(), offer.wording(), signers);
        ProposeTerms call = new ProposeTerms(organisation.party(), offer.agreement(), offer.version(), offer.terms());
        return request.prepare(orders.propose, Step.of(call));
    }

    Draft sign(SignAgreement operation, WriteRequest request) {
        SignTerms call =
                new SignTerms(organisation.party(), operation.agreement(), operation.version(), operation.hash());
        requireNoOrder(operation.agreement());
        copyWording(call, request);
        return request.prepare(orders.sign, Step.of(call));
    }

    void decline(DeclineAgreement operation, WriteRequest request) {
        request.call(
                new DeclineTerms(organisation.party(), operation.agreement(), operation.version(), operation.hash()));
    }

    Draft giveNotice(GiveNotice operation, WriteRequest request) {
        Agreed agreed = agreements.getFor(organisation.party(), operation.agreement());
        LocalDate end = agreed.row().lastDay();
        LocalDate earliest = organisation.today().plusDays(agreed.terms().noticeDays());
        Operation.require(operation.lastDay().isBefore(end) && earliest.isBefore(end), "EndsSooner", "lastDay", end);
        requireNoOrder(operation.agreement());
        EndAgreement call = new EndAgreement(organisation.party(), operation.agreement(), operation.lastDay());
        return request.prepare(orders.notice, Step.of(call));
    }

    void relay(SendSupplierWord operation, WriteRequest request) {
        PartyAct act = operation.signed().statement().act();
        boolean isOwn = act.by().equals(organisation.partyOf(request))
                && operation.signed().signer().equals(request.caller());
        Operation.require(isOwn, "NotAllowed");
        organisation.requireNotSuspended(act.by());
        Operation.require(organisation.kit().isSigned(operation.signed(), RelaySupplier.class), "WrongSignature");
        if (act instanceof SignTerms call) {
            copyWording(call, request);
        }
        request.call(new RelaySupplier(operation.signed()));
    }

    private void copyWording(SignTerms call, Clerk clerk) {
        TermsVersion proposal = agreements
                .version(call.agreement(), call.version())
                .filter(version -> version.hash().equals(call.hash()) && version.awaits(call.by()))
                .orElseThrow(() -> Operation.rejection("NoSuchProposal"));
        Wording wording = agreements.wordings().of(new TermsId(call.agreement(), call.version()), proposal);
        agreements.wordings().file(clerk, call.agreement(), wording, List.of(organisation.party()));
    }

    private void requireNoOrder(Hash agreement) {
        Operation.require(!orders.waiting().containsKey(agreement), "TermsOrderWaits");
    }
}
