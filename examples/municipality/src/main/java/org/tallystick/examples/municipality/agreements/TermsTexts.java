package org.tallystick.examples.municipality.agreements;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsConsent;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SigningParty;
import org.tallystick.examples.municipality.agreements.AgreementOperations.TermsChange;
import org.tallystick.examples.municipality.agreements.AgreementOperations.TermsView;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

/** Collects the data for a version's text: numeric terms, validated wording, particulars and signatures. Methods block. */
final class TermsTexts {
    private final Organisation organisation;
    private final Agreements agreements;
    private final OfferValidator offers;

    TermsTexts(Organisation organisation, Agreements agreements) {
        this.organisation = organisation;
        this.agreements = agreements;
        this.offers = new OfferValidator(organisation, agreements);
    }

    /** The text of an offer, if this organisation can propose it. */
    TermsChange ofOffer(OfferedTerms offer) {
        offers.check(offer);
        return ofDraft(offer.agreement(), offer.version(), offer.terms(), Optional.of(offer.wording()));
    }

    /** Returns the text for a call in one of this organisation's orders. */
    TermsChange ofCall(ShowTerms show) {
        Optional<TermsVersion> known = agreements
                .version(show.agreement(), show.version())
                .filter(version -> version.signers().contains(organisation.party()))
                .filter(version -> show.terms().map(version.terms()::equals).orElse(true));
        if (known.isPresent()) {
            return ofVersion(organisation.party(), new TermsId(show.agreement(), show.version()), known.orElseThrow());
        }
        AgreementTerms terms = show.terms().orElseThrow(() -> Operation.rejection("NoSuchProposal"));
        return ofDraft(
                show.agreement(), show.version(), terms, agreements.wordings().own(show.agreement(), terms));
    }

    /** The text of a version on the ledger, for one of its signers. */
    TermsChange ofVersion(Party reader, TermsId id, TermsVersion version) {
        return new TermsChange(before(reader, id), view(reader, id, version));
    }

    private TermsChange ofDraft(Hash agreement, int version, AgreementTerms terms, Optional<Wording> wording) {
        List<SigningParty> parties = offers.signersOf(agreement, version, terms).stream()
                .map(party -> new SigningParty(party, agreements.directory().find(party), Optional.empty(), List.of()))
                .toList();
        Optional<String> fault = wording.isPresent() ? Optional.empty() : Optional.of("WordingMissing");
        TermsView draft = new TermsView(version, terms, terms.hash(), Optional.empty(), wording, fault, parties);
        return new TermsChange(before(organisation.party(), new TermsId(agreement, version)), draft);
    }

    private Optional<TermsView> before(Party reader, TermsId id) {
        TermsId previous = new TermsId(id.agreement(), id.version() - 1);
        return agreements
                .version(previous.agreement(), previous.version())
                .filter(version -> version.signers().contains(reader))
                .map(version -> view(reader, previous, version));
    }

    private TermsView view(Party reader, TermsId id, TermsVersion version) {
        Optional<Wording> wording = Optional.empty();
        Optional<String> fault = Optional.empty();
        try {
            wording = Optional.of(agreements.wordings().of(id, version));
        } catch (OperationRejectedException rejection) {
            fault = Optional.of(rejection.getMessage());
        }
        List<SigningParty> parties = version.signers().stream()
                .map(party -> signingParty(reader, party, version))
                .toList();
        return new TermsView(
                id.version(), version.terms(), version.hash(), Optional.of(version.state()), wording, fault, parties);
    }

    private SigningParty signingParty(Party reader, Party party, TermsVersion version) {
        Optional<TermsConsent> consent = version.consents().stream()
                .filter(given -> given.party().equals(party))
                .findFirst();
        List<String> persons = consent
                .filter(given -> party.equals(reader) && !party.isOutside())
                .flatMap(given -> organisation.kit().orders().summary(given.order()))
                .stream()
                .flatMap(order -> Stream.concat(order.preparer().stream(), order.approver().stream()))
                .map(signed -> signed.staff().name())
                .filter(name -> !name.isEmpty())
                .toList();
        Instant proposed = version.consents().get(0).at();
        boolean mayKnow = !party.isOutside() || !reader.isOutside() || party.equals(reader);
        Optional<Particulars> particulars = mayKnow ? agreements.directory().findAt(party, proposed) : Optional.empty();
        return new SigningParty(party, particulars, consent, persons);
    }
}
