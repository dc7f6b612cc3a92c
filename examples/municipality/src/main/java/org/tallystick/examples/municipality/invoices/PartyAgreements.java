package org.tallystick.examples.municipality.invoices;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.application.Kit;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.model.Hash;

/** Looks up summaries of a party's signed agreements. Thread-safe; methods block. */
public record PartyAgreements(Organisation organisation, Agreements agreements) {
    private static final String VERSIONS = "select agreement, min(version), max(version) from ledger_agreement_versions"
            + " where state = 'SIGNED' and (terms_client_name = ? or terms_supplier_name = ?) group by agreement";

    /**
     * One party's view of an agreement.
     *
     * @param terms the terms of the last version in which the party is client or supplier
     * @param isTransferred whether another party has replaced it
     * @param hasTakenOver whether it has replaced another party
     * @param title empty if the wording cannot be read
     */
    public record PartyAgreement(
            Hash id,
            AgreementRow row,
            AgreementTerms terms,
            boolean isClient,
            boolean isTransferred,
            boolean hasTakenOver,
            String title,
            String counterpart) {}

    /** The first and last version of an agreement in which a party is client or supplier. */
    private record PartyVersions(Hash agreement, int first, int last) {}

    /** Returns a party's agreements, sorted by title. */
    public List<PartyAgreement> of(Party party) {
        Map<Party, String> names = new HashMap<>();
        return organisation
                .kit()
                .lists()
                .select(
                        VERSIONS,
                        row -> new PartyVersions(Hash.fromHex(row.getString(1)), row.getInt(2), row.getInt(3)),
                        party.name(),
                        party.name())
                .stream()
                .map(membership -> read(party, membership, names))
                .sorted(Comparator.comparing(PartyAgreement::title, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(agreement -> agreement.id().toHex()))
                .toList();
    }

    private PartyAgreement read(Party party, PartyVersions membership, Map<Party, String> names) {
        Kit kit = organisation.kit();
        AgreementRow row = kit.query(new AgreementOf(membership.agreement())).orElseThrow();
        AgreementTerms terms = kit.query(new TermsOf(membership.agreement(), membership.last()))
                .orElseThrow()
                .terms();
        boolean isClient = terms.client().equals(party);
        return new PartyAgreement(
                membership.agreement(),
                row,
                terms,
                isClient,
                !row.client().equals(party) && !row.supplier().equals(party),
                membership.first() > 1,
                agreements.titleOf(membership.agreement(), membership.last()).orElse(""),
                names.computeIfAbsent(isClient ? terms.supplier() : terms.client(), agreements.directory()::nameOf));
    }
}
