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
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.agreements.Agreements;
import org.tallystick.model.Hash;

/** Finds the signed agreements of a party, with what a list shows of each. Safe for use by several threads; methods block. */
public record PartyAgreements(Organisation organisation, Agreements agreements) {
    private static final String LAST_VERSIONS = "select agreement, max(version) from ledger_agreement_versions"
            + " where state = 'SIGNED' and (terms_client_name = ? or terms_supplier_name = ?) group by agreement";

    /**
     * An agreement as one party sees it.
     *
     * @param terms of the last version in which it is client or supplier
     * @param isTransferred whether another party has taken its place
     * @param title empty if the words cannot be read
     */
    public record PartyAgreement(
            Hash id,
            AgreementRow row,
            AgreementTerms terms,
            boolean isClient,
            boolean isTransferred,
            String title,
            String counterpart) {}

    /** In the order of their titles. */
    public List<PartyAgreement> of(Party party) {
        Map<Party, String> names = new HashMap<>();
        return organisation
                .kit()
                .lists()
                .select(
                        LAST_VERSIONS,
                        row -> new TermsId(Hash.fromHex(row.getString(1)), row.getInt(2)),
                        party.name(),
                        party.name())
                .stream()
                .map(id -> read(party, id, names))
                .sorted(Comparator.comparing(PartyAgreement::title, String.CASE_INSENSITIVE_ORDER)
                        .thenComparing(agreement -> agreement.id().toHex()))
                .toList();
    }

    private PartyAgreement read(Party party, TermsId id, Map<Party, String> names) {
        Kit kit = organisation.kit();
        AgreementRow row = kit.query(new AgreementOf(id.agreement())).orElseThrow();
        AgreementTerms terms = kit.query(new TermsOf(id.agreement(), id.version()))
                .orElseThrow()
                .terms();
        boolean isClient = terms.client().equals(party);
        return new PartyAgreement(
                id.agreement(),
                row,
                terms,
                isClient,
                !row.client().equals(party) && !row.supplier().equals(party),
                agreements.titleOf(id.agreement(), id.version()).orElse(""),
                names.computeIfAbsent(isClient ? terms.supplier() : terms.client(), agreements.directory()::nameOf));
    }
}
