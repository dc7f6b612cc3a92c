package org.tallystick.examples.municipality.agreements;

import java.time.LocalDate;
import java.util.stream.Stream;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.PartyAct;
import org.tallystick.contracts.agreement.TermsRecords.PartyOf;
import org.tallystick.contracts.agreement.TermsRecords.SignTerms;
import org.tallystick.contracts.agreement.TermsRecords.SupplierWord;
import org.tallystick.examples.municipality.HarnessOrganisation;
import org.tallystick.examples.municipality.HarnessRegion;
import org.tallystick.examples.municipality.agreements.AgreementOperations.OfferedTerms;
import org.tallystick.examples.municipality.agreements.AgreementOperations.ProposeAgreement;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SendSupplierWord;
import org.tallystick.examples.municipality.agreements.AgreementOperations.SignAgreement;
import org.tallystick.examples.municipality.demo.TermsBuilder;
import org.tallystick.examples.municipality.demo.TermsDesk;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeParticulars;
import org.tallystick.examples.municipality.parties.PartiesPart.ChangeYearBudget;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** Makes agreements on a {@link HarnessRegion}, through the operations. */
public final class HarnessTerms {
    private static final int YEAR = 2027;
    private static final long BUDGET = 100_000_000;

    private HarnessTerms() {}

    /** The organisation with an id. At the first call it publishes particulars, and budgets of a million euros for 2027 and 2028. */
    public static HarnessOrganisation member(HarnessRegion region, String id) {
        HarnessOrganisation member = region.organisation(id);
        if (region.query(new PartyOf(new Party(id))).isEmpty()) {
            member.carryOut(new ChangeParticulars(TermsDesk.particulars("Gemeente " + id)));
            member.carryOut(new ChangeYearBudget(YEAR, Amount.of(BUDGET)));
            member.carryOut(new ChangeYearBudget(YEAR + 1, Amount.of(BUDGET)));
        }
        return member;
    }

    /** Terms for 2027 and 2028 that have no prices yet. */
    public static TermsBuilder between(Party client, Party supplier) {
        return new TermsBuilder(client, supplier, LocalDate.of(YEAR, 1, 1), LocalDate.of(YEAR + 1, 12, 31));
    }

    /** The same for two members. */
    public static TermsBuilder between(HarnessOrganisation client, HarnessOrganisation supplier) {
        return between(client.organisation().party(), supplier.organisation().party());
    }

    /** One member proposes, and the others sign. Returns the offer, for {@link TermsBuilder#after}. */
    public static OfferedTerms agree(OfferedTerms offer, HarnessOrganisation proposer, HarnessOrganisation... others) {
        proposer.carryOut(new ProposeAgreement(offer));
        Stream.of(others).forEach(other -> other.carryOut(signing(offer)));
        return offer;
    }

    /** The operation that signs an offer. */
    public static SignAgreement signing(OfferedTerms offer) {
        return new SignAgreement(
                offer.agreement(), offer.version(), offer.terms().hash());
    }

    /** An outside supplier signs a proposal at its host. */
    public static void signAsSupplier(
            HarnessRegion region, HarnessOrganisation host, AccountId key, OfferedTerms offer) {
        Party party = host.organisation().supplierWith(key).orElseThrow();
        host.call(
                key,
                word(
                        region,
                        key,
                        new SignTerms(
                                party,
                                offer.agreement(),
                                offer.version(),
                                offer.terms().hash())));
    }

    /** An act that an outside supplier has signed. */
    public static SendSupplierWord word(HarnessRegion region, AccountId key, PartyAct act) {
        return new SendSupplierWord(
                region.sign(key, (number, end, submitter) -> new SupplierWord(act, number, end, submitter)));
    }
}
