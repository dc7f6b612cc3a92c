package org.tallystick.examples.municipality.agreements;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.PartyRow;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.VatCategory;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.Agreements.Agreed;
import org.tallystick.examples.municipality.parties.PartyDirectory;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** Validates terms on entry; the contract would reject them only after two people have signed. Methods block. */
final class OfferValidator {
    private final Organisation organisation;
    private final Agreements agreements;

    OfferValidator(Organisation organisation, Agreements agreements) {
        this.organisation = organisation;
        this.agreements = agreements;
    }

    /** Rejects the operation unless this organisation can propose the offer. Returns the parties that must sign it. */
    List<Party> check(OfferedTerms offer) {
        AgreementTerms terms = offer.terms();
        terms.fault().ifPresent(reason -> {
            throw Operation.rejection(reason.getClass().getSimpleName());
        });
        WordingValidator.check(offer.wording(), terms);
        VatCategory vat = terms.vat().category();
        requireReady(terms.client(), vat == VatCategory.AE);
        requireReady(terms.supplier(), vat != VatCategory.O);
        if (offer.version() == 1) {
            boolean isNew = offer.agreement().equals(terms.hash())
                    && agreements.version(offer.agreement(), 1).isEmpty();
            Operation.require(isNew, "OutOfDate");
        } else {
            checkAmendment(offer);
        }
        List<Party> signers = signersOf(offer.agreement(), offer.version(), terms);
        Operation.require(signers.contains(organisation.party()), "WrongParties");
        return signers;
    }

    /** Returns the client and supplier of terms that are not yet on-chain, followed by any party being replaced. */
    List<Party> signersOf(Hash agreement, int version, AgreementTerms terms) {
        Stream<Party> before = agreements.version(agreement, version - 1).stream()
                .flatMap(old -> Stream.of(old.terms().client(), old.terms().supplier()));
        return Stream.concat(Stream.of(terms.client(), terms.supplier()), before)
                .distinct()
                .toList();
    }

    private void requireReady(Party party, boolean needsVatNumber) {
        PartyDirectory directory = agreements.directory();
        Particulars particulars = directory.get(party, directory.versionOf(party));
        Operation.require(
                !needsVatNumber || !particulars.vatNumber().isEmpty(), "NoVatNumber", "name", particulars.name());
        boolean isSuspended = organisation
                .kit()
                .query(new PartyOf(party))
                .flatMap(PartyRow::suspended)
                .isPresent();
        Operation.require(!isSuspended, "SupplierSuspended");
    }

    private void checkAmendment(OfferedTerms offer) {
        Agreed present = agreements.getFor(organisation.party(), offer.agreement());
        AgreementTerms old = present.terms();
        AgreementTerms next = offer.terms();
        Operation.require(offer.version() == present.version() + 1, "OutOfDate");
        boolean isFree = agreements
                .version(offer.agreement(), offer.version())
                .filter(other -> other.state() == TermsState.PROPOSED)
                .isEmpty();
        Operation.require(isFree, "ProposalsOpen");
        boolean keepsParty =
                old.client().equals(next.client()) || old.supplier().equals(next.supplier());
        boolean keepsKind = old.cycle() == next.cycle() && (old.minCases() == 0) == (next.minCases() == 0);
        Operation.require(keepsParty && keepsKind, "WrongAmendment");
        Amount spent = present.row().totals().spent();
        Operation.require(spent.compareTo(next.maximum()) <= 0, "BelowAccepted", "amount", spent);
        agreements.wordings().requireSameSecret(new TermsId(offer.agreement(), offer.version()), offer.wording());
    }
}
