package org.tallystick.examples.municipality.agreements;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.contracts.agreement.TermsRecords.AgreementOf;
import org.tallystick.contracts.agreement.TermsRecords.AgreementRow;
import org.tallystick.contracts.agreement.TermsRecords.AgreementTerms;
import org.tallystick.contracts.agreement.TermsRecords.Party;
import org.tallystick.contracts.agreement.TermsRecords.TermsId;
import org.tallystick.contracts.agreement.TermsRecords.TermsOf;
import org.tallystick.contracts.agreement.TermsRecords.TermsState;
import org.tallystick.contracts.agreement.TermsRecords.TermsVersion;
import org.tallystick.examples.municipality.Organisation;
import org.tallystick.examples.municipality.parties.PartyDirectory;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Hash;

/**
 * Loads this organisation's agreements with their wording. Wordings are cached, so each part should reuse one instance.
 * Thread-safe; methods block.
 */
public final class Agreements {
    static final int MAX_DECLINED = 50;

    private static final String VERSIONS_OF_PARTY = "select distinct agreement, version from ledger_agreement_versions"
            + " where (terms_client_name = ? or terms_supplier_name = ? or leaving_name = ?)";

    private final Organisation organisation;
    private final Wordings wordings;
    private final PartyDirectory directory;

    /**
     * One version of an agreement.
     *
     * @param row the agreement's current state, regardless of this version
     * @param wording the wording, verified against the commitment in the terms
     */
    public record Agreed(Hash id, int version, AgreementRow row, TermsVersion signed, Wording wording) {
        /** Returns the numeric terms of this version. */
        public AgreementTerms terms() {
            return signed.terms();
        }

        /** Whether a party is client or supplier in this version. */
        public boolean has(Party party) {
            return terms().client().equals(party) || terms().supplier().equals(party);
        }
    }

    /** Does not block. */
    public Agreements(Organisation organisation) {
        this.organisation = organisation;
        this.wordings = new Wordings(organisation);
        this.directory = new PartyDirectory(organisation);
    }

    /** Returns the directory of party names and details. */
    public PartyDirectory directory() {
        return directory;
    }

    /** Returns the active version; otherwise like {@link #get(Hash, int)}. */
    public Agreed get(Hash id) {
        return get(id, row(id).version());
    }

    /**
     * Returns a version signed by all parties, including this organisation. Rejects the operation with {@code NoAgreement} for
     * any other version, and with a reason starting with {@code Wording} if this node neither has nor can fetch the wording.
     */
    public Agreed get(Hash id, int version) {
        TermsVersion signed = version(id, version)
                .filter(found ->
                        found.state() == TermsState.SIGNED && found.signers().contains(organisation.party()))
                .orElseThrow(() -> Operation.rejection("NoAgreement"));
        return new Agreed(id, version, row(id), signed, wordings.of(new TermsId(id, version), signed));
    }

    /** Returns the active version to its client or supplier; rejects others with {@code NoAgreement}. */
    public Agreed getFor(Party party, Hash id) {
        Agreed agreed = get(id);
        Operation.require(agreed.has(party), "NoAgreement");
        return agreed;
    }

    /**
     * Returns the agreements that a party has signed or is invited to sign, including transferred ones. Includes at most 50
     * declined ones, because any member can propose and withdraw without limit.
     */
    public List<Hash> idsOf(Party party) {
        Stream<TermsId> declined =
                versionsOf(party, " and state = 'DECLINED'").stream().limit(MAX_DECLINED);
        return Stream.concat(versionsOf(party, " and state <> 'DECLINED'").stream(), declined)
                .map(TermsId::agreement)
                .distinct()
                .toList();
    }

    /** Returns the proposals awaiting a party's signature. */
    public List<TermsId> awaiting(Party party) {
        return versionsOf(party, " and state = 'PROPOSED'").stream()
                .filter(id -> version(id.agreement(), id.version())
                        .filter(version -> version.awaits(party))
                        .isPresent())
                .toList();
    }

    /**
     * Returns the title of a version, signed or not. Empty if this organisation is not a party, or the wording is missing or
     * invalid.
     */
    public Optional<String> titleOf(Hash id, int version) {
        try {
            return version(id, version)
                    .filter(found -> found.signers().contains(organisation.party()))
                    .map(found -> wordings.of(new TermsId(id, version), found).title());
        } catch (OperationRejectedException fault) {
            return Optional.empty();
        }
    }

    Wordings wordings() {
        return wordings;
    }

    AgreementRow row(Hash id) {
        return organisation.kit().query(new AgreementOf(id)).orElseThrow(() -> Operation.rejection("NoAgreement"));
    }

    Optional<TermsVersion> version(Hash id, int version) {
        return organisation.kit().query(new TermsOf(id, version));
    }

    List<TermsId> versionsOf(Party party, String condition) {
        return organisation
                .kit()
                .lists()
                .select(
                        VERSIONS_OF_PARTY + condition + " order by agreement, version",
                        row -> new TermsId(Hash.fromHex(row.getString(1)), row.getInt(2)),
                        party.name(),
                        party.name(),
                        party.name());
    }
}
