package org.tallystick.examples.municipality.demo;

import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Standing;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contracts.agreement.Agreement;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.NumberKind;
import org.tallystick.contracts.agreement.TermsRecords.Particulars;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.SupplierWord;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.agreements.AgreementOperations.AgreementView;
import org.tallystick.examples.municipality.agreements.AgreementOperations.GiveNotice;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SendSupplierWord;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ShowAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SignAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SigningTurn;
import org.tallystick.examples.municipality.agreements.AgreementOperations.TermsView;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeYearBudget;
import org.tallystick.examples.municipality.parties.PartiesPart.ShowOrganisation;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * HTTP client that simulates the screens for particulars, budgets and agreements. Stateless. Each step first checks the ledger
 * and open orders, so it is idempotent. Throws {@code OperationRejectedException} on rejection.
 */
public final class TermsDesk {
    private static final int NUMBERS = 90_000_000;

    private static final ContractCodec CODEC = new Agreement().codec();

    private TermsDesk() {}

    /** Derives details, including an OIN, from a name, so differently named organisations have no numbers in common. */
    public static Particulars particulars(String name) {
        String number = Long.toString(
                10_000_000 + Math.floorMod(Sha256.hash(Bytes.utf8(name)).word(0), NUMBERS));
        return new Particulars(
                name,
                "Raadhuisplein " + number.substring(0, 2),
                "9999 AA",
                "Kerfstede",
                NumberKind.OIN,
                "000000010" + number + "000",
                "NL0" + number + "B01",
                Shopkeepers.iban("28" + number));
    }

    /** The organisation as a party. */
    public static Party partyOf(DemoOrganisation organisation) {
        return new Party(organisation.id());
    }

    /** Publishes demo particulars, unless the organisation already has some. */
    public static void publish(DemoOrganisation organisation) {
        if (organisation
                .budgetHolder(0)
                .call(new ShowOrganisation())
                .particulars()
                .isEmpty()) {
            organisation.carryOut(
                    new ChangeParticulars(particulars(organisation.member().name())));
        }
    }

    /** Sets a year's budget, unless it is already at least that amount. */
    public static void budget(DemoOrganisation organisation, int year, long cents) {
        boolean isEnough = organisation.budgetHolder(0).call(new ShowOrganisation()).budgets().stream()
                .anyMatch(listed ->
                        listed.year() == year && listed.budget().maximum().units() >= cents);
        if (!isEnough) {
            organisation.carryOut(new ChangeYearBudget(year, Amount.of(cents)));
        }
    }

    /** Proposes an agreement, an amendment or a transfer, and has other members sign it. Returns its id once all their nodes have it. */
    public static Hash agree(OfferedTerms offer, DemoOrganisation proposer, DemoOrganisation... others) {
        Stream.of(others).forEach(proposer::catchUpWith);
        propose(proposer, offer);
        DemoOrganisation last = proposer;
        for (DemoOrganisation other : others) {
            other.catchUpWith(last);
            sign(other, offer);
            last = other;
        }
        proposer.catchUpWith(last);
        for (DemoOrganisation other : others) {
            other.catchUpWith(last);
        }
        return offer.agreement();
    }

    /** Has two budget holders propose the offer. */
    public static void propose(DemoOrganisation proposer, OfferedTerms offer) {
        carryOut(proposer, offer, new ProposeAgreement(offer));
    }

    /** Has two budget holders sign a proposal, which must have reached their node. */
    public static void sign(DemoOrganisation signer, OfferedTerms offer) {
        carryOut(
                signer,
                offer,
                new SignAgreement(
                        offer.agreement(), offer.version(), offer.terms().hash()));
    }

    /** Has an external supplier sign a proposal on its host's node. */
    public static void signAsSupplier(ApplicationClient supplier, OfferedTerms offer) {
        AgreementView view = supplier.call(new ShowAgreement(offer.agreement(), Optional.empty()));
        if (view.turn() == SigningTurn.OWN_PARTY) {
            SignTerms act = new SignTerms(
                    view.me(), offer.agreement(), offer.version(), offer.terms().hash());
            supplier.call(new SendSupplierWord(supplier.signStatement(
                    CODEC, (number, end) -> new SupplierWord(act, number, end, Optional.empty()))));
        }
    }

    /** The newest version of an agreement, for {@link TermsBuilder#after}. */
    public static OfferedTerms newest(DemoOrganisation party, Hash agreement) {
        TermsView shown = show(party, agreement).shown().after();
        return new OfferedTerms(
                agreement, shown.version(), shown.terms(), shown.wording().orElseThrow());
    }

    /** An agreement as a budget holder sees it. */
    public static AgreementView show(DemoOrganisation party, Hash agreement) {
        return party.budgetHolder(0).call(new ShowAgreement(agreement, Optional.empty()));
    }

    /** Has two budget holders give notice, unless notice was already given. */
    public static void giveNotice(DemoOrganisation party, Hash agreement, LocalDate lastDay) {
        AgreementView view = show(party, agreement);
        if (view.order().isPresent()) {
            finish(party, view.order().orElseThrow());
        } else if (view.row().flatMap(AgreementRow::notice).isEmpty()) {
            party.carryOut(new GiveNotice(agreement, lastDay));
        }
    }

    private static void carryOut(DemoOrganisation party, OfferedTerms offer, Operation.Write<Draft> operation) {
        Optional<AgreementView> known = find(party, offer);
        Optional<Summary> waiting = known.flatMap(AgreementView::order);
        if (waiting.isPresent()) {
            finish(party, waiting.orElseThrow());
        } else if (known.filter(TermsDesk::hasOwnSignature).isEmpty()) {
            party.carryOut(operation);
        }
    }

    private static Optional<AgreementView> find(DemoOrganisation party, OfferedTerms offer) {
        try {
            return Optional.of(party.budgetHolder(0)
                            .call(new ShowAgreement(offer.agreement(), Optional.of(offer.version()))))
                    .filter(view -> view.shown().after().terms().equals(offer.terms()));
        } catch (OperationRejectedException rejection) {
            if (rejection.getMessage().equals("NoAgreement")) {
                return Optional.empty();
            }
            throw rejection;
        }
    }

    private static boolean hasOwnSignature(AgreementView view) {
        return view.shown().after().parties().stream()
                .anyMatch(signer ->
                        signer.party().equals(view.me()) && signer.consent().isPresent());
    }

    private static void finish(DemoOrganisation party, Summary order) {
        ApplicationClient approver = party.budgetHolder(1);
        Summary ended =
                order.state() == Standing.PREPARED ? approver.approve(order.order()) : approver.awaitEnd(order.order());
        if (ended.done() < ended.steps()) {
            throw new IllegalStateException("the order " + ended.kind() + " has failed");
        }
    }
}
